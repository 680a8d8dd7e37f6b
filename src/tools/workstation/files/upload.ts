/** Checks an upload as a whole, and then writes it. */
import type { workstation } from '#contracts';
import { cleanPath, FileError, PATH_LENGTH_MAX, type Files } from '#host';
import { ExistingFilesError, UploadError } from './refusals.ts';
import type { Transaction } from './transaction.ts';

/** A file or, without `data`, a directory. Its path is relative and not yet checked. */
export interface Item {
  readonly path: string;
  readonly data?: Uint8Array | undefined;
  readonly mode?: number | undefined;
}

/** Throws if the path contains NUL or is too long. */
export function checkCharacters(path: string): void {
  if (path.includes('\0')) throw new FileError('EINVAL', path);
  if (path.length > PATH_LENGTH_MAX) throw new FileError('ENAMETOOLONG', path);
}

/** Returns the path without `.` and needless slashes. Throws if it could lead out of the directory that it's relative to. */
export function containedPath(path: string): string {
  if (path.startsWith('/') || path.split('/').includes('..')) throw new UploadError('OUTSIDE', path);
  checkCharacters(path);
  return cleanPath(path).slice(1);
}

/** Throws if `name` is a symbolic link in `directory`, or leads through one. */
function checkNoSymlinks(files: Files, directory: string, name: string): void {
  let at = directory;
  for (const part of name === '' ? [] : name.split('/')) {
    const kind = files.stat((at += `/${part}`), { follow: false })?.kind;
    if (kind === 'symlink') throw new UploadError('LINK', name);
    if (kind !== 'directory') return;
  }
}

/** Writes the items below `directory`, and returns the relative paths of the files that it wrote. */
export function writeUpload(
  files: Files,
  transaction: Transaction,
  directory: string,
  items: readonly Item[],
  existing: workstation.Existing,
): string[] {
  const seen = new Set<string>();
  const planned = items.map((item) => {
    // Normalize the name to NFC, because macOS stores Ü as U plus a combining mark, while a keyboard types it as one character.
    const name = containedPath(item.path.normalize('NFC'));
    const path = cleanPath(`${directory}/${name}`);
    checkNoSymlinks(files, directory, name);
    const kind = files.stat(path)?.kind;
    if (!item.data && kind === 'file') throw new FileError('ENOTDIR', path);
    if (item.data && (kind === 'directory' || name === '')) throw new FileError('EISDIR', path);
    if (item.data && seen.has(name)) throw new UploadError('DUPLICATE', name);
    if (item.data) seen.add(name);
    return { ...item, name, path, isReplacing: kind === 'file' };
  });
  const replaced = planned.filter(({ isReplacing }) => isReplacing).map(({ path }) => path);
  if (replaced.length > 0 && existing === 'refuse') throw new ExistingFilesError(replaced);
  const written = planned.filter(({ isReplacing }) => !isReplacing || existing === 'replace');
  for (const { path, data, mode } of written) {
    if (data) transaction.write(path, data, mode);
    else transaction.makeDirectory(path);
  }
  return written.filter(({ data }) => data).map(({ name }) => name);
}
