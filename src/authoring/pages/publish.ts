/** Makes the files of `build --pages`, other than the lab's: every page, whatever the pages link to, and a service worker for them. */
import type { Problem } from '#lessons';
import { CourseError } from '../folder/course-error.ts';
import { hashOf } from '../folder/identity.ts';
import { LAB_FOLDER, NO_JEKYLL } from '../folder/output-folder.ts';
import { isMarkdown } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import type { SiteFiles } from '../site/add-course.ts';
import { undecidedNotice } from '../site/question.ts';
import { HOME, isSvg } from './addresses.ts';
import worker from './browser/service-worker.mjs?raw';
import { CourseSite, lineOf, SITE_ASSETS } from './course-site.ts';
import { droppedTagWarnings } from './dropped-tags.ts';
import { outlineOf } from './outline.ts';
import type { Page } from './page.ts';
import { PictureDownloads, settingWarnings, type RemotePicture } from './remote-pictures.ts';

const MEBIBYTE = 1024 ** 2;
/** Every reader's browser downloads the offline copy unasked, so it leaves out large files. */
const OFFLINE_BYTES_MAX = { file: 5 * MEBIBYTE, total: 50 * MEBIBYTE } as const;
/** The lab's files that a page loads itself, so that the lab's service worker never sees the request. */
const LOADED_BY_PAGES = ['live.js', 'tabernetes-lab.js', 'scenario.js', 'favicon.svg'];

export interface PublishedPages {
  /** By their paths in the site. */
  readonly files: SiteFiles;
  /** The paths in the course of what is published. */
  readonly pages: readonly string[];
  readonly linked: readonly string[];
  /** The URLs of the pictures that are copied from other hosts. */
  readonly copied: readonly string[];
  /** The pages that aren't in the contents. */
  readonly unlisted: readonly string[];
  readonly warnings: readonly Problem[];
}

export const inLabFolder = (files: SiteFiles): SiteFiles =>
  Object.fromEntries(Object.entries(files).map(([path, content]) => [LAB_FOLDER + path, content]));

/** Chooses the files of the offline copy, the smallest first. */
function offlineFiles(files: SiteFiles): Map<string, string> {
  const sized = Object.entries(files).map(([path, content]) => ({ path, content, size: Buffer.byteLength(content) }));
  const hashes = new Map<string, string>();
  let total = 0;
  for (const { path, content, size } of sized.sort((one, other) => one.size - other.size)) {
    total += size;
    if (size <= OFFLINE_BYTES_MAX.file && total <= OFFLINE_BYTES_MAX.total) hashes.set(path, hashOf(content).slice(0, 16));
  }
  return hashes;
}

const withheldWarnings = (outline: readonly Page[]): Problem[] =>
  outline.flatMap(({ path: file, whyWithheld }) =>
    whyWithheld === undefined ? [] : { file, line: 1, message: `this isn't published as a page (${whyWithheld})` },
  );

/** Sums up the pages that need a site generator. `found` has an example from each. */
function generatorWarnings(found: ReadonlyMap<Page, string>): Problem[] {
  const others = found.size > 1 ? ` (${found.size} pages have such syntax)` : '';
  return [...found].slice(0, 1).map(([{ path, source = path, text }, start]) => ({
    file: source,
    line: lineOf(text, start),
    message: `"${start}" needs a site generator${others}. --pages doesn't run components, shortcodes or includes, so readers miss what they add.`,
  }));
}

/** `lab` has the lab's files, with the course in them. */
export async function publishPages(course: FolderCourse, lab: SiteFiles): Promise<PublishedPages> {
  const outline = outlineOf(course);
  const pages = outline.filter(({ whyWithheld }) => whyWithheld === undefined);
  const warnings = withheldWarnings(outline);
  const isEmpty = pages.length === 0 && course.content.length === 0;
  const hiddenPage = [...course.scan.hidden.keys()].find((path) => isMarkdown(path) || path.endsWith('index.json'));
  if (isEmpty && hiddenPage) warnings.push({ file: hiddenPage, line: 1, message: 'this is left out, and the site has no other page' });
  else if (isEmpty)
    throw new CourseError([`--pages: ${course.folder} has no Markdown pages to publish.`, undecidedNotice(course) ?? []].flat().join('\n'));
  const site = await CourseSite.of(course, pages, lab, new PictureDownloads());
  const { byAddress, byPath } = site.addresses;
  const targets = new Set([byAddress.get(HOME)!, ...pages.map(({ path }) => byPath.get(path)!)]);
  await site.downloadPictures([...targets]);
  const files = { ...inLabFolder({ ...SITE_ASSETS, ...site.downloads.files }) };
  const remotePictures: RemotePicture[] = [];
  const generatorSyntax = new Map<Page, string>();
  const dropped = new Map<Page, readonly string[]>();
  for (const target of targets) {
    const made = site.make(target)!;
    files[target.address] = made.body;
    warnings.push(...made.warnings);
    remotePictures.push(...made.remotePictures);
    if (target.kind === 'page' && made.generatorSyntax) generatorSyntax.set(target.page, made.generatorSyntax);
    if (target.kind === 'page') dropped.set(target.page, made.dropped);
    for (const linked of made.linked) targets.add(linked);
  }
  warnings.push(...droppedTagWarnings(dropped));
  // These come first, because a build shows only so many warnings.
  warnings.unshift(...generatorWarnings(generatorSyntax), ...settingWarnings(remotePictures, course.copyRemotePictures));
  const ofLab = Object.fromEntries(Object.entries(lab).filter(([name]) => LOADED_BY_PAGES.includes(name)));
  const hashes = offlineFiles({ ...files, ...inLabFolder(ofLab) });
  for (const { path, address } of targets)
    if (!hashes.has(address)) warnings.push({ file: path, line: 1, message: "this is published, but it's too large for the offline copy" });
  for (const { url, ...place } of remotePictures) {
    const copy = site.downloads.get(url);
    if (copy && 'name' in copy && !isSvg(copy.name) && !hashes.has(LAB_FOLDER + copy.name))
      warnings.push({ ...place, message: `${url} is copied, but it's too large for the offline copy` });
  }
  files[NO_JEKYLL] = '';
  files['service-worker.js'] = `const HASHES = new Map(${JSON.stringify([...hashes])});\n${worker}`;
  const linked = [...targets].filter(({ kind }) => kind === 'view' || kind === 'copy').map(({ path }) => path);
  const unlisted = pages.filter(({ isUnlisted }) => isUnlisted).map(({ path }) => path);
  const copied = [...new Set(remotePictures.map(({ url }) => url))].filter((url) => 'name' in (site.downloads.get(url) ?? {}));
  return {
    files,
    copied,
    unlisted,
    pages: pages.map(({ path, source = path }) => source),
    linked: [...new Set([...linked, ...site.embedded])].sort(),
    warnings,
  };
}
