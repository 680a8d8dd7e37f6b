/** Compares paths on the author's disk. Paths inside a course always have forward slashes. */
import { existsSync, lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { decode } from './encoding.ts';

export const relativePath = (folder: string, path: string): string => relative(folder, path).replaceAll(sep, '/');

/** Returns `path` relative to `folder`: '' for the folder itself, and undefined for a path outside it. */
export function pathInside(folder: string, path: string): string | undefined {
  const inside = relativePath(folder, path);
  return isAtOrIn(inside, '..') || isAbsolute(inside) ? undefined : inside;
}

/** Whether a path in a course is the file `name`, or is in the folder `name`. */
export const isAtOrIn = (path: string, name: string): boolean => name === '.' || `${path}/`.startsWith(`${name}/`);

/** Returns the folders that contain a path in a course, innermost first. The last is `.`. */
export const foldersAbove = (path: string): string[] =>
  path.split('/').map((_, at, parts) => parts.slice(0, parts.length - 1 - at).join('/') || '.');

/** Resolves the symbolic links in an absolute path, even if its last components don't exist yet. */
export const realPath = (path: string): string =>
  existsSync(path) || dirname(path) === path ? realpathSync.native(path) : join(realPath(dirname(path)), basename(path));

/** Decodes a text file, removing any byte order mark and converting its line endings. */
export const textOf = (bytes: Uint8Array): string => decode(bytes).replace(/\r\n?/g, '\n');

/** Reads a text file. Returns '' if it's missing or isn't a regular file, so a symbolic link is never followed. */
export const optionalText = (path: string): string => (existsSync(path) && lstatSync(path).isFile() ? textOf(readFileSync(path)) : '');

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** Whether a file's name or first line says that a shell or another interpreter reads it. */
export const isScript = (path: string, bytes: Buffer): boolean =>
  (/\.(sh|bash|env)$/i.test(path) || bytes.toString('latin1', 0, 2) === '#!') && !bytes.includes(0);

export const isMarkdown = (path: string): boolean => /\.md$/i.test(path);

/** Whether a site generator would make a page of a file. The lab's own sites have only Markdown. */
export const isPage = (path: string): boolean => /\.(mdx?|markdown|html?)$/i.test(path);

/** Whether a page stands for its folder. */
export const isIndex = (path: string): boolean => /(^|\/)(readme|_?index)\.\w+$/i.test(path) && isPage(path);
