/** Describes what a build publishes, and what it leaves out. */
import { existsSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import type { Problem } from '#lessons';
import { problemLine } from '../folder/course-error.ts';
import { sizeText, UNUSED_MEDIA } from '../folder/home.ts';
import { pagesIn } from '../folder/output-folder.ts';
import { foldersAbove, isMarkdown, relativePath } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import type { PublishedPages } from '../pages/publish.ts';
import { COURSE_FILE } from '../settings/course-file.ts';
import { kindsOf, printable, shortened } from './lists.ts';
import { undecidedNotice } from './question.ts';
import { figuresOf } from './read-content.ts';
import type { TeacherFiles } from './teacher-files.ts';

/** The most items of each kind that a summary shows. */
const SHOWN = { published: 12, folders: 40, examples: 3, warnings: 20, hidden: 40 } as const;

const section = (heading: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`${heading}:`, ...lines.map((line) => `  ${printable(line)}`), ''];

function grouped(paths: readonly string[], keyOf: (path: string) => string): [key: string, paths: string[]][] {
  const groups = new Map(paths.map((path): [string, string[]] => [keyOf(path), []]));
  for (const path of paths) groups.get(keyOf(path))!.push(path);
  return [...groups];
}

/** Lists up to `max` paths in full. Beyond that, top folders get one line each, so that they don't hide a stray file. */
function outline(paths: readonly string[], max: number): readonly string[] {
  if (paths.length <= max) return paths;
  const lines = grouped(paths, (path) => path.split('/')[0]!).flatMap(([folder, inside]) =>
    inside.length > 1 ? `${folder}/ (${inside.length} files${kindsOf(inside)})` : inside,
  );
  return shortened(lines, SHOWN.folders);
}

export function amountOf(files: Readonly<Record<string, Uint8Array | string>>): string {
  const sizes = Object.values(files).map((content) => Buffer.byteLength(content));
  return `${sizes.length} ${sizes.length === 1 ? 'file' : 'files'}, ${sizeText(sizes.reduce((sum, size) => sum + size, 0))}`;
}

/** Names everything that the author hid, with the reason. If there's much, the files of one folder share a line. */
function hiddenLines(hidden: ReadonlyMap<string, string>, isVerbose: boolean): string[] {
  const paths = [...hidden.keys()].sort();
  const isShort = isVerbose || paths.length <= SHOWN.hidden;
  return grouped(paths, (path) => hidden.get(path)!).flatMap(([reason, same]) => {
    const folders = new Set(isShort ? [] : same.map(posix.dirname).filter((folder) => folder !== '.'));
    const groups = grouped(same, (path) => foldersAbove(path).findLast((folder) => folders.has(folder)) ?? path);
    return groups.map(([folder, inside]) =>
      inside.length > 1 ? `${inside.length} files in ${folder}/ (${reason})` : `${inside[0]} (${reason})`,
    );
  });
}

const MAPPING_KINDS = { git: 'Git repository', charts: 'chart repository', folder: 'downloads', file: 'download' } as const;

function describeMappings({ mapped }: FolderCourse, isVerbose: boolean): string[] {
  return mapped.flatMap(({ path, published, sources, leftOut, hidden }) => [
    ...published.map(({ url, kind, files }) => `${url}: ${path} (${MAPPING_KINDS[kind]}, ${amountOf(files)})`),
    ...(isVerbose ? Array.from(sources.keys(), (each) => `  ${each}`) : []),
    ...hiddenLines(new Map(hidden.map((each) => [each, leftOut.get(each)!])), isVerbose).map((line) => `  left out: ${line}`),
    ...grouped(
      [...leftOut.keys()].filter((each) => !hidden.includes(each)),
      (each) => leftOut.get(each)!,
    ).map(([reason, paths]) => `  left out: ${shortened(paths, isVerbose ? Infinity : SHOWN.examples).join(', ')} (${reason})`),
  ]);
}

const ID_NOTES = {
  repository: '',
  'local origin': ` (from the last name in the path of Git's origin; set "id" in course.yaml, or courses with the same name share saved work)`,
  folder: ` (from the folder's name; set "id" in course.yaml to keep it after a rename)`,
} as const;

function describePages(course: FolderCourse, { pages, linked, unlisted }: PublishedPages): string[] {
  const isByPath = course.listedPages.length === 0 && course.pages.filter(isMarkdown).length > 1;
  return [
    `Pages: ${pages.length}, with ${linked.length} linked pictures and files`,
    ...(isByPath ? ['Reading order: by path (to set it, list files and folders in course.yaml, as in "pages: [README.md, labs]")'] : []),
    ...(unlisted.length > 0
      ? [printable(`Not in the contents: ${unlisted.join(', ')} (to add one, list it under "pages" in course.yaml)`)]
      : []),
  ];
}

/**
 * Names every untracked file that is published, whichever archive or page it's in. `others` are the course's files that are published
 * outside the home directory. Without a checkout, that's every file, so those in `shown` aren't repeated.
 */
function describeUntracked(course: FolderCourse, others: readonly string[], packed: readonly string[], shown: Set<string>): string[] {
  const { folder, scan, isCheckout } = course;
  const settings = join(folder, COURSE_FILE);
  const paths = new Set([
    ...course.untracked,
    ...others.filter((path) => scan.files.get(path)?.isTracked === false),
    ...course.mapped.flatMap(({ sources }) => [...sources.keys()].filter((path) => !sources.get(path))),
    ...[...packed, ...(existsSync(settings) && !scan.tracking.isTracked(settings) ? [settings] : [])].map((path) =>
      relativePath(folder, path),
    ),
  ]);
  if (isCheckout) return section("Published, although Git doesn't track them", [...paths].sort());
  return section('Also published (without a Git checkout, every file is named)', [...paths].filter((path) => !shown.has(path)).sort());
}

export async function describeCourse(
  course: FolderCourse,
  teacherFiles?: TeacherFiles,
  isVerbose = false,
  site?: PublishedPages,
): Promise<string> {
  const [files, content, texts] = await Promise.all([course.read('files'), course.read('content'), course.read('texts')]);
  const listed = (paths: readonly string[]): readonly string[] => (isVerbose ? paths : outline(paths, SHOWN.published));
  const reasonOf = (path: string): string => course.leftOut.get(path)!;
  const inSite = new Set(site ? [...site.pages, ...site.linked, ...course.foundScenarios.sources] : []);
  const homePrefix = relativePath(course.folder, course.filesFolder);
  // The settings aren't in the home directory, but they're published.
  const others = [...inSite, ...(course.textsPath ? [course.textsPath] : [])];
  const namedElsewhere = new Set([...others, ...Object.keys(content), ...course.hidden.keys(), ...course.undecided, COURSE_FILE]);
  const leftOut = [...course.leftOut.keys()].filter((path) => !namedElsewhere.has(posix.join(homePrefix, path))).sort();
  // Nobody needs to check a long list of pictures that aren't published.
  const leftOutLines = grouped(leftOut, reasonOf).flatMap(([reason, paths]) =>
    isVerbose && reason !== UNUSED_MEDIA
      ? paths.map((path) => `${path} (${reason})`)
      : `${shortened(paths, SHOWN.examples).join(', ')} (${reason})`,
  );
  // Most of a site's pages are in the home directory too, and are listed only once.
  const onlyInSite = listed([...inSite].filter((path) => !course.homeSources.has(course.scan.files.get(path)?.source ?? '')).sort());
  const inHome = listed(Object.keys(files));
  const asContent = listed([...new Set([...course.content.map(({ path }) => path), ...Object.keys(content)])]);
  const shown = new Set([...inHome.map((path) => posix.join(homePrefix, path)), ...onlyInSite, ...asContent]);
  return [
    ...section('Published in the home directory', inHome),
    ...section('Published only in the site', onlyInSite),
    ...section(figuresOf(course).length > 0 ? 'Published as lessons, tasks and figures' : 'Published as lessons and tasks', asContent),
    ...section('Published for URLs', describeMappings(course, isVerbose)),
    ...section('Pictures copied from other hosts', shortened(site?.copied ?? [], isVerbose ? Infinity : SHOWN.examples)),
    ...section('Packed from the output folder', listed(Object.keys(teacherFiles?.files ?? {}))),
    ...describeUntracked(course, others, teacherFiles?.untracked ?? [], shown),
    ...section('Left out (to publish a hidden, ignored or secret file, list it in course.yaml, as in "files: [., PATH]")', [
      ...hiddenLines(course.hidden, isVerbose),
      ...leftOutLines,
    ]),
    ...(isVerbose ? [] : ['Add --verbose to list each published file.']),
    `Course ID: ${course.id}${course.idSource ? ID_NOTES[course.idSource] : ''}`,
    `Repository: ${course.repository?.url ?? 'none'}`,
    `Home directory: ${amountOf(files)}`,
    ...(site ? describePages(course, site) : []),
    `Lessons and tasks: ${course.content.length}`,
    ...(Object.keys(texts).length > 0 ? [`Interface texts: ${course.language}`] : []),
  ].join('\n');
}

/** A site generator turns both `lab/index.md` and `lab.md` into `lab/index.html`. */
function outputWarnings({ folder }: FolderCourse, out: string): string[] {
  const names = (paths: readonly string[]): string =>
    shortened(
      paths.map((path) => relative(folder, path)),
      SHOWN.examples,
    ).join(', ');
  const inside = pagesIn(out);
  const beside = ['md', 'mdx', 'html'].map((extension) => `${out}.${extension}`).filter(existsSync);
  return [
    ...(inside.length > 0 ? [`holds your own pages (${names(inside)})`] : []),
    ...(beside.length > 0 ? [`has the same name as your page ${names(beside)}`] : []),
  ].map((clash) => printable(`the output folder ${clash}. A page can replace the lab's own, so give --out a folder for the lab alone.`));
}

/** Returns the warnings with which a build ends. `out` is a real path. */
export const buildWarnings = (course: FolderCourse, problems: readonly Problem[], out: string, isVerbose = false): string[] => [
  ...shortened(problems.map(problemLine).map(printable), isVerbose ? Infinity : SHOWN.warnings, ', which --verbose shows'),
  ...outputWarnings(course, out),
  ...[undecidedNotice(course, isVerbose) ?? []].flat(),
];
