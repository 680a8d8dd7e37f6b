/** File access with the error messages of Go's `os` package. */
import { FileError, type Process } from '#host';
import { resolvePath } from '#shell';
import { HelmError } from '../command.ts';

/** Runs `work`, and turns a FileError into a HelmError such as `open values.yaml: no such file or directory`. */
export function withPathError<Result>(operation: string, path: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new HelmError(`${error.code === 'EISDIR' && operation === 'open' ? 'read' : operation} ${path}: ${error.message}`);
  }
}

/** Reads a file whose path may be relative. Throws HelmError. */
export const readLocalFile = ({ files, cwd }: Process, path: string): Uint8Array =>
  withPathError('open', path, () => {
    if (path === '') throw new FileError('ENOENT', path);
    return files.readBytes(resolvePath(cwd, path));
  });
