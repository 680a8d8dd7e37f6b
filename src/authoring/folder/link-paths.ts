/** Finds a page's links, and the paths in a course that each can stand for. */
import { posix } from 'node:path';
import { decodePercent } from '#stdlib';
import { isElsewhere } from '../pages/markdown/filter.ts';
import { renderMarkdown } from '../pages/markdown/render.ts';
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

interface Targets {
  /** The links and pictures without a host. */
  readonly links: string[];
  /** The URLs of the other links, and of the other pictures. */
  readonly urls: string[];
  readonly pictures: string[];
  /** The figures, lessons and tasks. */
  readonly embedded: string[];
}

/** Returns the targets that readers of a page get, without queries and fragments. Those in comments and code don't count. */
export function targetsIn(text: string): Targets {
  const targets: Targets = { links: [], urls: [], pictures: [], embedded: [] };
  const add = (kind: keyof Targets, target: string): undefined => void targets[kind].push(target.replace(/[?#].*/, ''));
  try {
    renderMarkdown(text, {
      links: {
        link: (target) => add('links', target),
        ownLink: (url) => add('urls', url),
        picture: (target) => add(isElsewhere(target) ? 'pictures' : 'links', target),
        embedded: (target) => add('embedded', target),
      },
    });
  } catch (error) {
    // Publishing reports a page that is nested too deeply for the parser.
    if (!(error instanceof RangeError)) throw error;
  }
  return targets;
}
