/** Gives each page, folder and file that a link may reach its address: its path in the built site. */
import { posix } from 'node:path';
import { isMedia } from '../folder/media.ts';
import { foldersAbove, isIndex, isMarkdown } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import type { Page } from './page.ts';

export const HOME = 'index.html';

/**
 * - A `folder` has no index page, and gets a list of its contents.
 * - A `view` is a page that shows a file. So an HTML or SVG file never runs, and a browser doesn't download a manifest.
 * - A `copy` is published as it is.
 */
export type Target = { readonly address: string; readonly path: string } & (
  { readonly kind: 'page'; readonly page: Page } | { readonly kind: 'folder' | 'view' | 'copy' }
);

export interface Addresses {
  readonly byAddress: ReadonlyMap<string, Target>;
  /** By the path in the course, which is `.` for its own folder. */
  readonly byPath: ReadonlyMap<string, Target>;
  /** The paths of the pages, and of the home directory's files. Other pictures and slides are published only if a page links to them. */
  readonly listed: readonly string[];
}

export const isSvg = (path: string): boolean => /\.svg$/i.test(path);
const isCopied = (path: string): boolean => (isMedia(path) && !isSvg(path)) || /\.(zip|t?gz|tar|jar|docx|xlsx|od[st]|ico|bmp)$/i.test(path);

/** Renames what a host would hide, and what would end up in the lab's folder. */
const servable = (path: string): string => path.replace(/(?<=^|\/)\./g, 'dot-').replace(/^(tabernetes|_lab)(?=\/)/i, '$1-course');

/** Returns the relative URL of `to`. It leaves out `index.html`, because some servers redirect that to a URL without the last slash. */
export function urlBetween(from: string, to: string): string {
  const [start, end] = [from.split('/').slice(0, -1), to.replace(/(?<=^|\/)index\.html$/, '').split('/')];
  let shared = 0;
  while (shared < start.length && shared < end.length - 1 && start[shared] === end[shared]) shared++;
  return '../'.repeat(start.length - shared) + end.slice(shared).map(encodeURIComponent).join('/') || './';
}

export function addressesOf({ scan, homeSources }: FolderCourse, pages: readonly Page[]): Addresses {
  const byAddress = new Map<string, Target>();
  const byPath = new Map<string, Target>();
  // A folder may be named like a page, as in `v1.html/`.
  const taken = new Set([...scan.files.keys()].flatMap((path) => foldersAbove(servable(path).toLowerCase())));
  /** Letter case doesn't tell addresses apart, because it doesn't on every disk. */
  function freeAddress(wanted: string): string {
    const first = servable(wanted);
    let address = first;
    for (let count = 2; taken.has(address.toLowerCase()); count++) address = first.replace(/\.[^.]+$/, `-${count}$&`);
    taken.add(address.toLowerCase());
    return address;
  }
  function add(target: Target): void {
    byAddress.set(target.address, target);
    byPath.set(target.path, target);
  }
  // An index.md comes first, so that it wins over a README.md beside it.
  const isReadme = ({ path }: Page): number => Number(/readme\.md$/i.test(path));
  for (const page of pages.toSorted((one, other) => isReadme(one) - isReadme(other))) {
    const { path } = page;
    const folder = posix.dirname(path);
    const isFolderPage = isIndex(path) && !byPath.has(folder);
    add({ kind: 'page', page, path, address: freeAddress(isFolderPage ? posix.join(folder, HOME) : `${path.replace(/\.md$/i, '')}.html`) });
    if (isFolderPage) byPath.set(folder, byPath.get(path)!);
  }
  const files = [...scan.files.keys()].filter((path) => !isMarkdown(path) && !byPath.has(path));
  const isInHome = (path: string): boolean => homeSources.has(scan.files.get(path)!.source);
  const listed = [...pages.map(({ path }) => path), ...files.filter(isInHome)];
  for (const path of new Set(['.', ...listed.flatMap(foldersAbove)]))
    if (!byPath.has(path)) add({ kind: 'folder', path, address: freeAddress(posix.join(path, HOME)) });
  for (const path of files.filter((each) => isInHome(each) || isMedia(each)))
    add(isCopied(path) ? { kind: 'copy', path, address: freeAddress(path) } : { kind: 'view', path, address: freeAddress(`${path}.html`) });
  return { byAddress, byPath, listed };
}
