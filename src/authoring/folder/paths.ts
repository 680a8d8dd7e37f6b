/** Compares paths on the author's disk. Paths inside a course always have forward slashes. */
import { existsSync, lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';

/** Returns '' for the folder itself, and undefined for a path outside it. */
export function pathInside(folder: string, path: string): string | undefined {
  const parts = relative(folder, path).split(sep);
  return parts[0] === '..' || isAbsolute(parts.join(sep)) ? undefined : parts.join('/');
}

/** Resolves the links in an absolute path whose end may not exist yet. */
export const realPath = (path: string): string =>
  existsSync(path) || dirname(path) === path ? realpathSync.native(path) : join(realPath(dirname(path)), basename(path));

/** Windows PowerShell redirects into UTF-16. */
export const isUtf16 = (bytes: Uint8Array): boolean => bytes[0] === 0xff && bytes[1] === 0xfe;

/** Drops a byte order mark, and accepts Windows line ends. */
export const textOf = (bytes: Uint8Array): string =>
  new TextDecoder(isUtf16(bytes) ? 'utf-16le' : 'utf-8').decode(bytes).replaceAll('\r\n', '\n');

/** Returns '' for anything but a regular file, so it never follows a link. */
export const optionalText = (path: string): string => (existsSync(path) && lstatSync(path).isFile() ? textOf(readFileSync(path)) : '');

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

export const isMarkdown = (path: string): boolean => /\.md$/i.test(path);
