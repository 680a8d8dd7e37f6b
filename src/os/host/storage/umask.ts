/** The umask: the permissions that a process withholds from the files that it creates. */
import type { Files } from './files.ts';
import { withFileMethods } from './files-view.ts';

export const DEFAULT_UMASK = 0o022;

/** Returns a view in which new files and directories get their mode from `umask`, unless their writer names one. */
export function withUmask(files: Files, umask: number): Files {
  const mode = 0o666 & ~umask;
  return withFileMethods(files, {
    write: (path, content, options) => files.write(path, content, files.stat(path) ? options : { ...options, mode: options?.mode ?? mode }),
    append: (path, content, options) =>
      files.stat(path) ? files.append(path, content, options) : files.write(path, content, { ...options, mode }),
    makeDirectory: (path, options) => files.makeDirectory(path, { ...options, mode: options?.mode ?? 0o777 & ~umask }),
  });
}
