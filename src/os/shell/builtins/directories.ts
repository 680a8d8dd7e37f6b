/** Builtins about the working directory: cd and pwd. */
import { FileError, isPermitted } from '#host';
import { tryStat } from '../io.ts';
import { failureText } from '../messages.ts';
import type { GivenOptions } from '../options.ts';
import { canonicalPath, resolvePath } from '../paths.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { setVariable, variableText } from '../state.ts';
import { fail, printLines, refuse, withOptions, type BuiltinBody } from './builtin.ts';

const EXECUTE = 1;

/** Changes the directory, or prints an error with the prefix `command`. With `isPhysical`, symbolic links are resolved before `..`. */
export async function enter(
  target: string,
  shell: RunningShell,
  command: string,
  isPhysical = shell.state.options['physical'],
): Promise<number> {
  const { state, files } = shell;
  let path = target.startsWith('/') ? '/' : state.cwd;
  try {
    for (const part of [...target.split('/'), undefined]) {
      if (isPhysical) path = canonicalPath(files, path) ?? path;
      // Check that the target, and any directory followed by `..`, exists and may be entered. Skip the check before `..` for the working
      // directory and its parents, so that `cd ..` still works after they have been removed.
      if (part === undefined || (part === '..' && (isPhysical || state.dialect === 'bash') && !`${state.cwd}/`.startsWith(`${path}/`))) {
        const stat = files.stat(path);
        if (stat?.kind !== 'directory') throw new FileError(stat ? 'ENOTDIR' : 'ENOENT', path);
        if (!isPermitted(shell.host.process.credentials, stat, EXECUTE)) throw new FileError('EACCES', path);
      }
      path = resolvePath(path, part || '.');
    }
  } catch (error) {
    const reason = failureText(error);
    return fail(shell, command, { bash: `${target}: ${reason}`, dash: `can't cd to ${target}`, ash: `can't cd to ${target}: ${reason}` });
  }
  setVariable(state, 'OLDPWD', state.cwd, true);
  state.cwd = path;
  setVariable(state, 'PWD', path, true);
  return 0;
}

const wantsPhysical = (options: GivenOptions, { state }: RunningShell): boolean =>
  (options.last('L', 'P')?.name ?? (state.options['physical'] && 'P')) === 'P';

const cd: BuiltinBody = async (options, shell) => {
  const { state } = shell;
  const [word, extra] = options.operands;
  if (extra !== undefined && state.dialect === 'bash') return refuse(shell, 'cd', 'too many arguments');
  const variable = word === undefined ? 'HOME' : word === '-' && 'OLDPWD';
  const target = variable ? variableText(state, variable) : word;
  if (target === undefined && state.dialect === 'bash') return refuse(shell, 'cd', `${variable} not set`);
  const bases = variable || /^\/|^\.(\/|$)|(^|\/)\.\.(\/|$)/.test(word!) ? [] : variableText(state, 'CDPATH')?.split(':');
  const base = bases?.find(
    (directory) => tryStat(shell.files, resolvePath(state.cwd, `${directory || '.'}/${target}`))?.kind === 'directory',
  );
  const status = await enter(base ? `${base}/${target}` : (target ?? ''), shell, 'cd', wantsPhysical(options, shell));
  return status === 0 && (base || word === '-') ? printLines(shell, [state.cwd]) : status;
};

const pwd: BuiltinBody = (options, shell) =>
  printLines(shell, [(wantsPhysical(options, shell) && canonicalPath(shell.files, shell.state.cwd)) || shell.state.cwd]);

export const directoryBuiltins: readonly Builtin[] = [withOptions('cd', { bash: 'LPe', dash: 'LP' }, cd), withOptions('pwd', 'LP', pwd)];
