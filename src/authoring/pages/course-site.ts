/**
 * A course's Markdown as a site. `dev` asks for one address at a time, and `build --pages` follows the links from the pages. Start here:
 * outline.ts lists the pages, markdown/ renders them, frame.ts surrounds them, and browser/ has the site's own scripts and styles.
 */
import { posix } from 'node:path';
import type { Problem } from '#lessons';
import { decodePercent } from '#stdlib';
import { inLanguage } from '#texts/bundled.ts';
import { SITE_TEXTS } from '#texts/en/site.ts';
import { hashOf } from '../folder/identity.ts';
import { LAB_FOLDER } from '../folder/output-folder.ts';
import { realPath, textOf } from '../folder/paths.ts';
import { looksPrivate } from '../folder/private-files.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { readAllowed } from '../folder/scan.ts';
import { textsWithPrefix } from '../settings/texts-file.ts';
import type { SiteFiles } from '../site/add-course.ts';
import { addressesOf, HOME, isSvg, urlBetween, type Addresses, type Target } from './addresses.ts';
import styles from './browser/pages.css?inline';
import script from './browser/turn-pages.mjs?raw';
import { framed, linkList, type Content, type Frame } from './frame.ts';
import { escapeHtml } from './html.ts';
import { createLinker, lessonQuery, svgUrlOf } from './links.ts';
import { filesIn, fileView, pageListing } from './listings.ts';
import { createHighlight } from './markdown/code.ts';
import { labTagsIn } from './markdown/find-tags.ts';
import { isLabAttribute, LAB_TAG } from './markdown/lab-tag.ts';
import { distinctTitles, renderFile, titleOf } from './outline.ts';
import type { Page } from './page.ts';
import type { PictureDownloads, RemotePicture } from './remote-pictures.ts';

/** The site's own files, which are served from the lab's folder. */
export const SITE_ASSETS: SiteFiles = { 'pages.css': styles, 'pages.js': script };

/** What making a page comes across. */
interface Found {
  readonly linked: Target[];
  readonly warnings: Problem[];
  readonly remotePictures: RemotePicture[];
  /** The names of the tags that the page has lost. */
  readonly dropped: string[];
}

export interface Made extends Found {
  readonly body: Buffer | string;
  /** The start of something in the page that only a site generator can run. */
  readonly generatorSyntax?: string;
}

/** The frame of a preview whose course can't be read. */
export const plainFrame = (title: string, labFolder: string): Frame => ({
  title,
  language: 'en',
  texts: SITE_TEXTS.en,
  labFolder,
  version: '',
  isStoredOffline: false,
  pages: [],
  lessons: [],
});

/** Names a course that has no title. A derived ID ends in a hash, which says nothing to readers. */
const nameOf = ({ repository, id, idSource }: FolderCourse): string =>
  posix.basename(repository?.url ?? (idSource ? id.replace(/-[^-]+$/, '') : id));

async function frameOf(
  course: FolderCourse,
  pages: readonly Page[],
  addresses: Addresses,
  lab: SiteFiles,
  labFolder: string,
): Promise<Frame> {
  const { language = 'en' } = course;
  const own = Object.entries(await textsWithPrefix(course, 'site.')).map(([key, text]) => [key.slice('site.'.length), text] as const);
  const texts = { ...inLanguage(SITE_TEXTS, language), ...Object.fromEntries(own) };
  const home = addresses.byAddress.get(HOME)!;
  const content = await course.read('content');
  const titles = distinctTitles(pages.filter(({ isUnlisted }) => !isUnlisted));
  // Only the preview has what isn't published.
  const marked = (title: string, whyWithheld?: string): string => (whyWithheld ? `${title} (not published)` : title);
  return {
    title: course.title ?? (home.kind === 'page' ? home.page.title : (course.foundScenarios.title ?? nameOf(course))),
    language,
    texts,
    labFolder,
    version: hashOf([lab['index.html'], lab['live.js'], styles, script].join('\n')).slice(0, 8),
    isStoredOffline: labFolder === LAB_FOLDER,
    pages: Array.from(titles, ([{ path, group, entry, attributes, whyWithheld }, title]) => ({
      address: addresses.byPath.get(path)!.address,
      title: marked(entry?.title ?? title, whyWithheld),
      group: entry?.group ?? group,
      keepsGroup: entry !== undefined,
      step: attributes?.['data-tabernetes-verify'],
    })),
    lessons: course.content.map((item) => ({
      address: labFolder,
      query: lessonQuery(item),
      title: marked(titleOf(item.path, textOf(content[item.path] ?? new Uint8Array())), course.unpublished.get(item.path)),
      group: texts.lessons,
      keepsGroup: true,
    })),
  };
}

/** Returns the line of a piece of a page, such as a link's target, which the renderer may have percent-encoded. */
export function lineOf(text: string, target: string): number {
  const forms = [`](${target}`, target, decodePercent(target), target.replaceAll('&', '&amp;')];
  return text.slice(0, forms.map((form) => text.indexOf(form)).find((at) => at >= 0) ?? 0).split('\n').length;
}

function labAttributeWarnings(file: string, text: string): Problem[] {
  return labTagsIn(text).flatMap(({ line, attributes }) =>
    [...attributes.keys()]
      .filter((name) => !isLabAttribute(name))
      .map((name) => {
        const reason = name === 'src' ? "a page always shows the site's own lab" : `<${LAB_TAG}> has no such attribute in these pages`;
        return { file, line, message: `"${name}" is dropped: ${reason}` };
      }),
  );
}

export class CourseSite {
  /** The paths of the pictures that the pages made so far embed. */
  readonly embedded = new Set<string>();
  readonly #highlight = createHighlight();
  readonly #anchors = new Map<Page, readonly string[]>();
  readonly #linksFor: ReturnType<typeof createLinker>;

  private constructor(
    private readonly course: FolderCourse,
    readonly addresses: Addresses,
    readonly frame: Frame,
    readonly downloads: PictureDownloads,
  ) {
    this.#linksFor = createLinker({
      course,
      addresses,
      labFolder: frame.labFolder,
      embedded: this.embedded,
      read: (path) => this.#read(path),
      anchorsOf: (page) => this.#anchorsOf(page),
    });
  }

  /** `lab` has the lab's files, with the course in them. */
  static async of(
    course: FolderCourse,
    pages: readonly Page[],
    lab: SiteFiles,
    downloads: PictureDownloads,
    labFolder = LAB_FOLDER,
  ): Promise<CourseSite> {
    const addresses = addressesOf(course, pages);
    return new CourseSite(course, addresses, await frameOf(course, pages, addresses, lab, labFolder), downloads);
  }

  /** Downloads the pictures that the targets show from other hosts, if course.yaml asks for that. Call it before `make`. */
  async downloadPictures(targets: readonly Target[]): Promise<void> {
    if (this.course.copyRemotePictures) await this.downloads.download(targets.flatMap((target) => this.make(target)?.remotePictures ?? []));
  }

  /** Returns what is at a target's address, or undefined if its file mustn't be published. `extra` is the preview's own HTML. */
  make(target: Target, extra: Pick<Frame, 'head' | 'banner'> = {}): Made | undefined {
    const { address, path } = target;
    const found: Found = { linked: [], warnings: [], remotePictures: [], dropped: [] };
    const made = (content: Content): Made => ({ body: framed({ ...this.frame, ...extra }, content), ...found });
    if (target.kind === 'page') {
      const { generatorSyntax, ...content } = this.#pageContent(target.page, address, found);
      return { ...made(content), generatorSyntax };
    }
    const title = path === '.' ? this.frame.title : path;
    const titled = (html: string): Made => made({ address, title, html: `<h1>${escapeHtml(title)}</h1>\n${html}` });
    if (target.kind === 'folder') {
      const files = filesIn(this.addresses, path).filter((file) => file.name.endsWith('/') || this.#read(file.target.path));
      found.linked.push(...files.map((file) => file.target));
      const entries = files.map((file) => ({ address: file.target.address, title: file.name }));
      return titled(pageListing(this.frame, address) + (files.length > 0 ? linkList(address, entries) : ''));
    }
    const bytes = this.#read(path);
    if (!bytes) return undefined;
    return target.kind === 'copy' ? { body: bytes, ...found } : titled(fileView(path, bytes, this.#highlight));
  }

  #pageContent(page: Page, address: string, found: Found): Content & Pick<Made, 'generatorSyntax'> {
    const { linked, warnings, remotePictures } = found;
    const { text, title, readMarker, attributes, source = page.path } = page;
    const links = this.#linksFor({
      address,
      source,
      onLinked: (target) => void linked.push(target),
      onBroken: (written, reason) => void warnings.push({ file: source, line: lineOf(text, written), message: `broken link: ${reason}` }),
      copyOf: (url) => {
        const place = { file: source, line: lineOf(text, url) };
        remotePictures.push({ ...place, url });
        const copy = this.course.copyRemotePictures && this.downloads.get(url);
        if (!copy) return undefined;
        if ('failure' in copy) return void warnings.push({ ...place, message: `${url} shows as a link: ${copy.failure}` });
        return isSvg(copy.name) ? svgUrlOf(copy.bytes) : urlBetween(address, this.frame.labFolder + copy.name);
      },
    });
    const { html, headings, generatorSyntax, dropped } = renderFile(source, text, {
      links,
      title,
      readMarker,
      texts: this.frame.texts,
      highlight: this.#highlight,
    });
    found.dropped.push(...dropped);
    warnings.push(...labAttributeWarnings(source, text));
    // An index page that has only front matter leaves its content to a generator's theme.
    const isEmpty = posix.basename(address) === HOME && html.replace(/<h1[^]*?<\/h1>/, '').trim() === '';
    return { address, title, headings, attributes, generatorSyntax, html: isEmpty ? html + pageListing(this.frame, address) : html };
  }

  #anchorsOf(page: Page): readonly string[] {
    if (!this.#anchors.has(page)) this.#anchors.set(page, renderFile(page.path, page.text, page).anchors);
    return this.#anchors.get(page)!;
  }

  #read(path: string): Buffer | undefined {
    const { scan, homeSources, isEncrypted } = this.course;
    const { source } = scan.files.get(path)!;
    // Check the real path again, because the file may have been replaced by a symbolic link since the scan.
    const bytes = realPath(source) === source ? readAllowed(scan, path) : undefined;
    if (!bytes || (!homeSources.has(source) && (isEncrypted(path) || looksPrivate(path, bytes)))) return undefined;
    const isUnreadable = this.addresses.byPath.get(path)!.kind === 'view' && textOf(bytes).includes('\0');
    return isUnreadable ? undefined : bytes;
  }
}
