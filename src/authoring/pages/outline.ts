/** Lists a course's pages in reading order, with what the site and the preview need to show them. */
import { posix } from 'node:path';
import { isDraft } from '../folder/content.ts';
import { CourseError } from '../folder/course-error.ts';
import { whyAnswers } from '../folder/home.ts';
import { isIndex, textOf } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { DRAFT, readAllowed } from '../folder/scan.ts';
import { scenarioPages } from '../scenarios/scenario-pages.ts';
import { splitFrontMatter } from './front-matter.ts';
import { withEmoji } from './markdown/emoji.ts';
import { renderMarkdown, type Rendered, type RenderOptions } from './markdown/render.ts';
import type { Page } from './page.ts';

/** How much of a page is searched for its first heading. */
const TITLE_WITHIN = 8_000;

function readableName(name: string): string {
  const spaced = name.replace(/[-_]+/g, ' ').trim() || name;
  return spaced.charAt(0).toUpperCase() + spaced.slice(1);
}

/** Renders a file's Markdown, and names the file if the parser runs out of stack. */
export function renderFile(file: string, text: string, options?: RenderOptions): Rendered {
  try {
    return renderMarkdown(text, options);
  } catch (error) {
    if (error instanceof RangeError) throw new CourseError([{ file, line: 1, message: 'the Markdown is nested too deeply' }]);
    throw error;
  }
}

/** Returns the title from the front matter, or else the first heading, or else the name of the file or of an index page's folder. */
export function titleOf(path: string, text: string): string {
  const name = isIndex(path) && path.includes('/') ? posix.basename(posix.dirname(path)) : posix.parse(path).name;
  const { title, body } = splitFrontMatter(text);
  // Most pages start with their heading, and `dev` asks for every title after each save.
  const start = /^\n*#{1,6} .*[\p{L}\p{N}].*/u.exec(body)?.[0] ?? text.slice(0, TITLE_WITHIN);
  return title === undefined ? (renderFile(path, start).headings[0]?.text ?? readableName(name)) : withEmoji(title);
}

/** Groups pages by their folders. A top folder that holds all of those, such as `docs`, isn't named. */
function groupsOf(paths: readonly string[]): (string | undefined)[] {
  const folders = paths.map((path) => path.split('/').slice(0, -1));
  const skipped = new Set(folders.flatMap((parts) => parts[0] ?? [])).size === 1 ? 1 : 0;
  return folders.map((parts) => parts.slice(skipped).map(readableName).join(' / ') || undefined);
}

/** Whether a page is about the repository. A name that a chapter could have, such as `security.md`, counts only in capitals. */
function isHousekeeping(path: string, title: string): boolean {
  const always =
    /^(contribut(ing|ions?|ors)|licen[cs]e|copying|change-?log|code[-_]of[-_]conduct|maintainers|claude)([._-][a-z]{2})?\.md$/i;
  const inCapitals = /^(SECURITY|SUPPORT|GOVERNANCE|AUTHORS|NOTICE|CHANGES|ROADMAP|RELEASING|AGENTS?|GEMINI|TODOS?)\.md$/;
  return always.test(path) || inCapitals.test(path) || (!path.includes('/') && !isIndex(path) && /^to-?dos?( list)?$/i.test(title));
}

/** Adds the folder's name to each repeated title, or else the file's name or the path. A scenario's pages keep their titles. */
export function distinctTitles(pages: readonly Page[]): Map<Page, string> {
  const namers: readonly ((path: string) => string)[] = [
    (path) => readableName(path.split('/').at(-2) ?? ''),
    (path) => readableName(posix.parse(path).name),
    (path) => path,
  ];
  const namesakes = new Map<string, Page[]>(pages.map(({ title }) => [title, []]));
  for (const page of pages) if (page.source === undefined) namesakes.get(page.title)!.push(page);
  const titles = new Map(pages.map((page) => [page, page.title]));
  for (const same of namesakes.values()) {
    const nameOf = namers.find((namer) => new Set(same.map(({ path }) => namer(path))).size === same.length)!;
    for (const page of same) if (same.length > 1 && nameOf(page.path)) titles.set(page, `${page.title} (${nameOf(page.path)})`);
  }
  return titles;
}

export function outlineOf(course: FolderCourse): Page[] {
  const { playable, broken } = course.foundScenarios;
  const groups = groupsOf(course.pages);
  return course.pages.flatMap((path, at) => {
    if (broken.has(path)) return [];
    const { hiding, whyUnpublished } = course.scan.files.get(path)!;
    if (playable.has(path)) return scenarioPages(playable.get(path)!, titleOf).map((page) => ({ ...page, whyWithheld: whyUnpublished }));
    const bytes = readAllowed(course.scan, path)!;
    const text = textOf(bytes);
    const draft = isDraft(text) ? DRAFT : (hiding?.reason ?? whyUnpublished);
    const whyWithheld = course.isEncrypted(path) ? 'encrypted in Git' : (whyAnswers(course.scan, path, bytes) ?? draft);
    const title = titleOf(path, text);
    const isUnlisted = isHousekeeping(path, title) && !course.listedPages.includes(path);
    return { path, title, group: groups[at], text, attributes: { 'data-tabernetes-source': path }, isUnlisted, whyWithheld };
  });
}
