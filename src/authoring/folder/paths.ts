/** Compares paths on the author's disk. Paths inside a course always have forward slashes. */
import { existsSync, lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';

/** Returns `path` relative to `folder`: '' for the folder itself, and undefined for a path outside it. */
export function pathInside(folder: string, path: string): string | undefined {
  const parts = relative(folder, path).split(sep);
  return parts[0] === '..' || isAbsolute(parts.join(sep)) ? undefined : parts.join('/');
}

/** Resolves the symbolic links in an absolute path, even if its last components don't exist yet. */
export const realPath = (path: string): string =>
  existsSync(path) || dirname(path) === path ? realpathSync.native(path) : join(realPath(dirname(path)), basename(path));

/** Whether a file starts with the UTF-16LE byte order mark. Windows PowerShell's `>` writes such files. */
export const isUtf16 = (bytes: Uint8Array): boolean => bytes[0] === 0xff && bytes[1] === 0xfe;

/** Decodes a text file, removing any byte order mark and converting Windows line endings. */
export const textOf = (bytes: Uint8Array): string =>
  new TextDecoder(isUtf16(bytes) ? 'utf-16le' : 'utf-8').decode(bytes).replaceAll('\r\n', '\n');

/** Reads a text file. Returns '' if it's missing or isn't a regular file, so a symbolic link is never followed. */
export const optionalText = (path: string): string => (existsSync(path) && lstatSync(path).isFile() ? textOf(readFileSync(path)) : '');

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

export const isMarkdown = (path: string): boolean => /\.md$/i.test(path);
