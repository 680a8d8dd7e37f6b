/** Finds the kuberc file from --kuberc, $KUBERC or the home directory. */
import { FileError, type Process } from '#host';
import { releaseOf } from '#releases';
import { resolvePath } from '#shell';
import { CommandError } from '../errors.ts';

export interface KubercFile {
  /** The path as the user wrote it. */
  readonly name: string;
  readonly path: string;
  readonly isExplicit: boolean;
}

/** `flag` is the value of --kuberc. Returns undefined if KUBERC is `off`. Throws CommandError. */
export function findKuberc(process: Process, flag: string): KubercFile | undefined {
  const { KUBERC = '', HOME = '/root' } = process.env;
  if (KUBERC === 'off' && flag) throw new CommandError('disabling kuberc via KUBERC=off and passing kuberc flag are mutually exclusive');
  if (KUBERC === 'off') return undefined;
  const chosen = flag || (releaseOf(process).has('kubercVariable') ? KUBERC : '');
  const name = chosen || `${HOME}/.kube/kuberc`;
  return { name, path: resolvePath(process.cwd, name), isExplicit: chosen !== '' };
}

/** Whether there may be a kuberc file to apply, or a kuberc error to print. If not, kubectl doesn't need to load kuberc/apply.ts. */
export function mayHavePreferences(process: Process): boolean {
  if (process.argv.some((word) => word.startsWith('--kuberc'))) return true;
  const file = findKuberc(process, '');
  try {
    return file !== undefined && (file.isExplicit || process.files.stat(file.path) !== undefined);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return true;
  }
}
