/** Finds the paths in a course that a page's link can stand for. */
import { posix } from 'node:path';
import { decodePercent } from '#stdlib';
import { foldersAbove } from './paths.ts';

/** Where VitePress, Hugo and Docusaurus keep the files that they serve from the root. */
const STATIC_FOLDERS = ['', 'public', 'static'];

/** Lists the paths that a link may mean, the likeliest first. A site's root may be any folder above the page. */
export function pathsMeant(source: string, written: string): string[] {
  const path = decodePercent(written).replaceAll('\\', '/');
  const roots = foldersAbove(source).flatMap((folder) => STATIC_FOLDERS.map((name) => posix.join(folder, name)));
  // A generator serves a.md as a/, so its relative links may start one level deeper.
  const starts = path.startsWith('/') ? ['.', ...roots] : [posix.dirname(source), source.replace(/\.md$/i, '')];
  return starts
    .map((start) => posix.join(start, path).replace(/\/$/, ''))
    .flatMap((each) => [each, `${each.replace(/\.html?$/, '')}.md`, each.replace(/(^|\/)index\.html?$/, '') || '.']);
}
