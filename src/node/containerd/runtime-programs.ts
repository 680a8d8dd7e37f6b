/** Checks that the shim and runc are installed. containerd checks whenever it starts a sandbox, so installing them needs no restart. */
import type { Process } from '#host';
import { DEFAULT_PATH } from '#shell';
import { RUNC, type ContainerdSettings } from './configuration.ts';

/** Returns why the default runtime can't start a sandbox, if it can't. */
export function runtimeProblem({ files, env }: Process, { runtimeType, runtimeBinary }: ContainerdSettings): string | undefined {
  const isExecutable = (path: string): boolean => ((files.stat(path)?.mode ?? 0) & 0o111) !== 0;
  const canRun = (name: string): boolean => (env['PATH'] ?? DEFAULT_PATH).split(':').some((folder) => isExecutable(`${folder}/${name}`));
  const shim = `containerd-shim-${runtimeType.split('.').slice(-2).join('-')}`;
  if (runtimeType !== RUNC || !canRun(shim))
    return `failed to start shim: failed to resolve runtime path: runtime "${runtimeType}" binary not installed "${shim}": file does not exist`;
  const isPath = runtimeBinary.includes('/');
  if (isPath ? isExecutable(runtimeBinary) : canRun(runtimeBinary)) return undefined;
  const reason = isPath
    ? `fork/exec ${runtimeBinary}: ${files.stat(runtimeBinary) ? 'permission denied' : 'no such file or directory'}`
    : `exec: "${runtimeBinary}": executable file not found in $PATH`;
  return `failed to create shim task: OCI runtime create failed: ${reason}`;
}
