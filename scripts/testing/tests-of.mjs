// @ts-check
/** Finds the tests of a source file or folder. The folders in `MIRRORS` repeat the source's paths. */
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../paths.mjs';
import { filesIn } from './selection.mjs';

/**
 * - `file`: `A/b.test.ts` and `A/b.ASPECT.test.ts` need the source file `A/b`. For `A/index.test.ts`, the folder `A` is enough.
 * - `folder`: `A/NAME.test.ts` needs the folder `A`, and may have any name.
 *
 * @typedef {'file' | 'folder'} Mirror
 */

/** @type {Readonly<Record<string, Mirror>>} */
export const MIRRORS = { 'tests/unit': 'file', 'tests/browser': 'file', 'tests/simulation': 'folder', 'tests/page': 'folder' };

/** @type {{ test: string, source: string }[] | undefined} */
let tags;

/** Reads the lines `// @covers PATH`, with which a test names a source file or folder that its own path doesn't lead to. */
export const coversTags = () =>
  (tags ??= filesIn('.').flatMap((test) =>
    [...readFileSync(join(root, test), 'utf8').matchAll(/^\/\/ @covers (\S+)/gm)].map(([, source = '']) => ({ test, source })),
  ));

/** @type {(path: string, folder: string) => boolean} */
const isWithin = (path, folder) => `${path}/`.startsWith(`${folder}/`);

/** @type {(path: string) => string} Drops every extension, so `a/b.aspect.test.ts` and `a/b.svelte.ts` both become `a/b`. */
const stemOf = (path) => path.replace(/\.[^/]*$/, '');

/** @type {(files: string[], folder: string) => string[]} The files directly in `folder`, or else in the nearest folder above it that has any. */
function nearest(files, folder) {
  const found = files.filter((file) => posix.dirname(file) === folder);
  const parent = posix.dirname(folder);
  return found.length > 0 || parent in MIRRORS || folder in MIRRORS ? found : nearest(files, parent);
}

/**
 * A folder has all the tests under its path. A file has the tests that have its name or a tag for it, or else those of the nearest folder in
 * each mirror.
 *
 * @param {string} source A path from the repository's root, such as `src/node/kubelet/kubelet.ts`.
 * @returns {string[]}
 */
export function testsOf(source) {
  const files = filesIn('.');
  const paths = Object.keys(MIRRORS).map((top) => `${top}/${source.replace(/^src\//, '')}`);
  const isFolder = statSync(join(root, source)).isDirectory();
  /** @type {(fits: (covered: string) => boolean) => string[]} */
  const tagged = (fits) => coversTags().flatMap((tag) => (fits(tag.source) ? [tag.test] : []));
  const named = [
    ...files.filter((file) => paths.some((path) => (isFolder ? isWithin(file, path) : stemOf(file) === stemOf(path)))),
    ...tagged((covered) => isWithin(covered, source)),
  ];
  if (named.length > 0 && !isFolder) return [...new Set(named)];
  // A file such as `a/b.ts` often keeps its parts in the folder `a/b`.
  const around = () =>
    paths.flatMap((path) => [...files.filter((file) => isWithin(file, stemOf(path))), ...nearest(files, posix.dirname(path))]);
  return [...new Set([...(named.length > 0 ? named : around()), ...tagged((covered) => isWithin(source, covered))])];
}
