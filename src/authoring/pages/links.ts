/** Finds what a page's links and pictures mean, as GitHub and the usual generators would, and turns that into relative URLs. */
import { existsSync } from 'node:fs';
import { posix, resolve } from 'node:path';
import type { CourseSettings } from '#course';
import { decodePercent } from '#stdlib';
import { originalOf } from '../folder/content.ts';
import { embeddedPath } from '../folder/embeds.ts';
import { pathsMeant } from '../folder/link-paths.ts';
import { isImage } from '../folder/media.ts';
import { pathInside } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { whyMissing } from '../folder/scan.ts';
import { isSvg, urlBetween, type Addresses, type Target } from './addresses.ts';
import { isElsewhere, isWeb, type Links } from './markdown/filter.ts';
import type { Page } from './page.ts';

export interface LinkedSite {
  readonly course: FolderCourse;
  readonly addresses: Addresses;
  readonly labFolder: string;
  /** Returns a file's bytes, or undefined if it mustn't be published. */
  read(path: string): Buffer | undefined;
  anchorsOf(page: Page): readonly string[];
  /** Collects the paths of the pictures that are embedded in a page. */
  readonly embedded: Set<string>;
}

export interface Linking {
  readonly address: string;
  /** The Markdown file that has the links. */
  readonly source: string;
  onLinked(target: Target): void;
  onBroken(written: string, reason: string): void;
  /** Returns the URL of the site's copy of a picture from another host, if it has one. */
  copyOf(url: string): string | undefined;
}

export const lessonQuery = ({ kind, path }: CourseSettings['content'][number]): string => `?${kind}=${encodeURIComponent(path)}`;

export const svgUrlOf = (bytes: Buffer): string => `data:image/svg+xml;base64,${bytes.toString('base64')}`;

/** Ignores letter case and the form of accents, as the author's disk may. */
const folded = (path: string): string => path.normalize().toLowerCase();
/** Generators differ in what they do with a heading's punctuation. */
const lettersOf = (id: string): string => folded(id).replace(/[^\p{L}\p{N}]/gu, '');

/** Returns the path in the course that a URL of its own repository names, on GitHub or GitLab. Every ref means the course's files. */
function pathInRepository(url: string, { repository, folder, filesFolder }: FolderCourse): string | undefined {
  const addressOf = (each: string): string => each.replace(/^(https?:)?\/\/(www\.)?|[?#].*/gi, '');
  const address = addressOf(url).replace(/^raw\.githubusercontent\.com(\/[^/]+\/[^/]+)/, 'github.com$1/raw');
  const own = repository && `${addressOf(repository.url)}/`;
  if (!own || !address.toLowerCase().startsWith(own.toLowerCase())) return undefined;
  const match = /^(?:-\/)?(?:blob|tree|raw)\/(?:refs\/(?:heads|tags)\/)?(.+)/.exec(address.slice(own.length));
  if (!match) return undefined;
  const [ref = '', ...names] = match[1]!.split('/').map(decodePercent);
  const onDisk = (parts: readonly string[]): string => resolve(filesFolder, posix.relative(`/${repository.folder}`, `/${parts.join('/')}`));
  // A branch's name may have a slash, as in release/1.0.
  const isInRef = names.length > 1 && !/^(main|master|HEAD|[\da-f]{7,40})$/.test(ref) && !existsSync(onDisk(names.slice(0, 1)));
  const path = pathInside(folder, onDisk(isInRef ? names.slice(1) : names));
  return path === '' ? '.' : path;
}

export function createLinker(site: LinkedSite): (linking: Linking) => Links {
  const { course, addresses, labFolder } = site;
  // A link may also name the file that a scenario's page comes from.
  const bySource = [...addresses.byAddress.values()].flatMap((target) =>
    target.kind === 'page' && target.page.source ? [[target.page.source, target] as const] : [],
  );
  const byFoldedPath = new Map([...bySource, ...addresses.byPath].map(([path, target]) => [folded(path), target]));
  const listed = new Set(addresses.listed);
  /** Each file is searched for secrets only once, however many pages show it. */
  const published = new Map<Target, boolean>();

  function isPublished(target: Target): boolean {
    if (target.kind === 'page' || target.kind === 'folder') return true;
    if (!published.has(target)) published.set(target, site.read(target.path) !== undefined);
    return published.get(target)!;
  }

  function find(paths: readonly string[]): Target | undefined {
    const found = [...paths.map((path) => addresses.byPath.get(path)), ...paths.map((path) => byFoldedPath.get(folded(path)))];
    return found.find((target) => target && isPublished(target));
  }

  const whyBroken = ([path = '']: readonly string[]): string =>
    course.scan.files.has(path) ? `"${path}" isn't published` : whyMissing(course.scan, path);

  function fragmentIn(page: Page, fragment: string): string | undefined {
    const [wanted, anchors] = [decodePercent(fragment), site.anchorsOf(page)];
    const id = anchors.includes(wanted) ? wanted : anchors.find((each) => lettersOf(each) === lettersOf(wanted));
    return id === undefined ? undefined : `#${encodeURIComponent(id)}`;
  }

  function link(written: string, linking: Linking): string | undefined {
    const { address, source, onBroken } = linking;
    const [, path = '', query = '', fragment = ''] = /^([^?#]*)(\?[^#]*)?(?:#(.*))?/.exec(written)!;
    const paths = pathsMeant(source, path);
    const lab = urlBetween(address, labFolder);
    const lesson = course.content.find((each) => paths.slice(0, 2).map(originalOf).includes(each.path));
    if (path && lesson) return lab + lessonQuery(lesson);
    const target = path ? find(paths) : addresses.byAddress.get(address);
    if (!target && /(^|\/)(tabernetes|_lab)(\/(index\.html?)?)?$/.test(path)) return lab + query;
    if (!target) return void onBroken(written, whyBroken(paths));
    return urlOf(target, fragment, linking, (reason) => onBroken(written, reason));
  }

  /** Unlike a relative link, a URL of the repository publishes no file, because the repository may be private. */
  function ownLink(url: string, linking: Linking): string | undefined {
    const isView = /\/(blob|tree)\//.test(url) && !/[?&](raw|plain)=/.test(url);
    const path = isView ? pathInRepository(url, course) : undefined;
    if (path === undefined) return undefined;
    const lesson = course.content.find((each) => each.path === originalOf(path));
    if (lesson) return urlBetween(linking.address, labFolder) + lessonQuery(lesson);
    const target = find([path]);
    const isPublic = target?.kind === 'page' ? !target.page.whyWithheld : target?.kind === 'folder' || listed.has(path);
    return target && isPublic ? urlOf(target, /#(?:user-content-)?(.*)/.exec(url)?.[1] ?? '', linking) : undefined;
  }

  function urlOf(target: Target, fragment: string, { address, onLinked }: Linking, onBroken?: (reason: string) => void): string {
    onLinked(target);
    const url = urlBetween(address, target.address);
    if (target.kind === 'copy' && fragment) return `${url}#${fragment}`;
    if (target.kind !== 'page' || fragment === '') return url;
    const anchor = fragmentIn(target.page, fragment);
    if (anchor === undefined && fragment !== 'top') onBroken?.(`${target.path} has no such heading`);
    return anchor && target.address === address ? anchor : url + (anchor ?? '');
  }

  function picture(written: string, { address, source, onLinked, onBroken, copyOf }: Linking): string | undefined {
    const isRemote = isElsewhere(written);
    const path = isRemote ? pathInRepository(written, course) : written.replace(/[?#].*/, '');
    if (!path) return isWeb(written) ? copyOf(written) : undefined;
    const paths = isRemote ? [path] : pathsMeant(source, path);
    const target = find(paths);
    const svg = target?.kind === 'view' && isSvg(target.path) && site.read(target.path);
    if (svg) site.embedded.add(target.path);
    if (svg) return svgUrlOf(svg);
    if (target?.kind === 'copy' && (isImage(target.path) || /\.(ico|bmp)$/i.test(target.path))) {
      onLinked(target);
      return urlBetween(address, target.address);
    }
    if (isRemote) return copyOf(written);
    return void onBroken(written, target ? `"${target.path}" isn't a picture` : whyBroken(paths));
  }

  return (linking) => ({
    link: (written) => link(written, linking),
    ownLink: (url) => ownLink(url, linking),
    picture: (written) => picture(written, linking),
    embedded: (written) => embeddedPath(course.scan, linking.source, written),
  });
}
