/** Reads an author's folder as a course. The caller validates the contents of lessons and tasks. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { AuthorCourse, CourseFiles, CoursePart } from '#course';
import type { Problem } from '#lessons';
import { findScenarios, type FoundScenarios } from '../scenarios/find-scenarios.ts';
import { COURSE_FILE, readCourseFile, requireId, type CourseFile } from '../settings/course-file.ts';
import { readTexts } from '../settings/texts-file.ts';
import { includedIn, namedIn } from './choice.ts';
import { findContent, type Content } from './content.ts';
import { CourseError } from './course-error.ts';
import type { Output } from './embeds.ts';
import { encodingWarnings } from './encoding.ts';
import { executablesIn, matcherOf, readHome } from './home.ts';
import { defaultId, hashOf, hashOfFiles, repositoryOf, type IdSource } from './identity.ts';
import { mappingsOf, partsOf, readMappings, type MappedSource, type Place } from './mappings.ts';
import { namedSamples } from './named-samples.ts';
import { foldersAbove, isAtOrIn, isFolder, pathInside, realPath, relativePath, textOf } from './paths.ts';
import { PRIVATE_REASONS } from './private-files.ts';
import { inReadingOrder } from './reading-order.ts';
import { readAllowed, UNLISTED_SCENARIO, whyMissing, type Scan, type ScanOptions } from './scan.ts';
import { selectFiles } from './select-files.ts';
import { settingsWarnings } from './settings-warnings.ts';
import { readTracking, type Tracking } from './tracking.ts';
import { undecidedIn } from './undecided.ts';

export interface ReadOptions extends Pick<ScanOptions, 'out' | 'onFolder'> {
  /** The folder whose contents go into the home directory. It replaces `files.folder`, and may be outside the course's folder. */
  readonly files?: string;
  readonly id?: string;
  /** Whether to read only files that Git tracks, whatever course.yaml names. */
  readonly tracked?: boolean;
  /** Whether the pages get published. */
  readonly pages?: boolean;
  /**
   * A `build` has only what is published. A `check` also has the other pages, lessons, tasks and scenarios, with their files. A `preview`,
   * the default, has every file that could be chosen.
   */
  readonly purpose?: Place['purpose'];
}

export interface FolderCourse extends AuthorCourse, Pick<Content, 'tolerated' | 'embeds'> {
  readonly folder: string;
  readonly filesFolder: string;
  /** The Markdown files that aren't lessons, tasks or their translations, and each scenario's index.json, in reading order. */
  readonly pages: string[];
  /** The entries of `pages` in course.yaml. */
  readonly listedPages: readonly string[];
  readonly copyRemotePictures: boolean | undefined;
  readonly foundScenarios: FoundScenarios;
  /** The file with the interface texts. */
  readonly textsPath: string | undefined;
  /** Whether Git encrypts a file of `scan`. */
  isEncrypted(path: string): boolean;
  /** The patterns of `files.include`. */
  readonly include: readonly string[];
  /** The paths in `filesFolder` that aren't copied to the home directory, each with the reason. */
  readonly leftOut: ReadonlyMap<string, string>;
  /** The paths that are left out because the author hid them, each with the reason. They're relative to `folder`. */
  readonly hidden: ReadonlyMap<string, string>;
  /** What each entry of `repositories` and `downloads` publishes. */
  readonly mapped: readonly MappedSource[];
  readonly warnings: readonly Problem[];
  /** The untracked files of the lessons and tasks, and in the home directory, relative to `folder`. */
  readonly untracked: readonly string[];
  readonly isCheckout: boolean;
  /** The entries of `publish` in course.yaml. */
  readonly publish: CourseFile['publish'];
  /** The files that a build leaves out only because nobody has chosen or refused them, relative to `folder`. */
  readonly undecided: readonly string[];
  /** Those, and what else `dev` or `check` has although a build leaves it out, each with the reason. */
  readonly unpublished: ReadonlyMap<string, string>;
  /** It's undefined if the author set the ID. */
  readonly idSource: IdSource | undefined;
  /** The files of `folder` that a preview may serve. */
  readonly scan: Scan;
  /** The real paths of the home directory's files. */
  readonly homeSources: ReadonlySet<string>;
}

const escapesViaSymlink = (folder: string, path: string): boolean =>
  pathInside(folder, path) !== undefined && pathInside(realPath(folder), realPath(path)) === undefined;
const sorted = (files: Map<string, Uint8Array>): CourseFiles =>
  Object.fromEntries([...files].sort(([one], [other]) => (one < other ? -1 : 1)));

function filesFolderOf(folder: string, file: CourseFile, option: string | undefined): string {
  const named = option ?? file.files.folder;
  // `--files` may also be relative to the working directory, because that's how a shell completes it.
  const path = option !== undefined && !isFolder(resolve(folder, named)) ? resolve(named) : resolve(folder, named);
  const problem = escapesViaSymlink(folder, path) ? "is a link out of the course's folder" : isFolder(path) ? undefined : "isn't a folder";
  if (!problem) return realPath(path);
  const message = `"${named}" ${problem}`;
  throw new CourseError(option === undefined ? [...file.problems, file.problemAt(named, message)] : `--files: ${message}.`);
}

function outputFolderOf(out: string, sources: readonly string[]): string {
  const real = realPath(resolve(out));
  if (sources.some((source) => pathInside(real, source) !== undefined))
    throw new CourseError(`--out: "${out}" contains the course. Name a folder for the output alone, such as docs/tabernetes.`);
  if (sources.some((source) => escapesViaSymlink(source, resolve(out))))
    throw new CourseError(`--out: "${out}" follows a link out of the course's folder. To write there, name ${real}.`);
  return real;
}

/** `nameOf` makes a path in the home directory relative to the course's folder. */
function privacyWarnings(
  scan: Scan,
  homeScan: Scan,
  content: Content,
  named: readonly string[],
  nameOf: (path: string) => string,
): Problem[] {
  const withheld = [...homeScan.leftOut].filter(([path, reason]) => PRIVATE_REASONS.includes(reason) && !homeScan.hidden.has(path));
  const encrypted = [...content.files.keys()].filter((path) => scan.tracking.isEncrypted(scan.files.get(path)!.source));
  const advice = `List it in ${COURSE_FILE} under "files.include" or "files.exclude".`;
  return [
    ...encrypted.map((file) => ({ file, line: 1, message: "this is encrypted in Git, but it's published as part of a lesson or task" })),
    ...named.map((path) => ({
      file: nameOf(path),
      line: 1,
      message: `published because a command names it, although it looks private. ${advice}`,
    })),
    ...withheld.map(([path, reason]) => ({ file: nameOf(path), line: 1, message: `left out (${reason}). ${advice}` })),
  ];
}

/**
 * Returns the course's folder and the options to read it with. The default is the working directory. But if that has no course.yaml and
 * `--files` points outside it, the `--files` folder is the course.
 */
export function locateCourse(folder: string | undefined, options: ReadOptions): [folder: string, options: ReadOptions] {
  const { files = '.' } = options;
  const isElsewhere = folder === undefined && pathInside('.', files) === undefined && !existsSync(COURSE_FILE);
  return isElsewhere ? [files, { ...options, files: '.' }] : [folder ?? '.', options];
}

/** Returns the interface texts, if any. Throws for every mistake in them and in course.yaml, such as a name of a missing file. */
function checkSettings(file: CourseFile, scan: Scan, homeScan: Scan): ReturnType<typeof readTexts> | undefined {
  const textsBytes = file.texts && readAllowed(scan, file.texts);
  const texts = textsBytes ? readTexts(textOf(textsBytes), file.texts!) : undefined;
  const unmatched = includedIn(file).filter((pattern) => ![...homeScan.files.keys(), ...homeScan.hidden.keys()].some(matcherOf([pattern])));
  const problems = [
    ...file.problems,
    ...namedIn(file)
      .filter((path) => !scan.files.has(path) && (path === file.texts || !scan.hidden.has(path)))
      .map((path) => file.problemAt(path, whyMissing(scan, path))),
    ...unmatched.map((pattern) => file.problemAt(pattern, whyMissing(homeScan, pattern))),
  ]
    .sort((one, other) => one.line - other.line)
    .concat(texts?.problems ?? []);
  if (problems.length > 0) throw new CourseError(problems);
  if (textsBytes) texts?.warnings.push(...encodingWarnings(file.texts!, textsBytes));
  return texts;
}

/** Throws if an entry of `pages` in course.yaml names no page. */
function orderedPages(file: CourseFile, scan: Scan, content: Content, scenarios: FoundScenarios): string[] {
  const isInUnlisted = (path: string): boolean => scan.files.get(path)!.hiding?.reason === UNLISTED_SCENARIO;
  const pages = content.pages.filter((path) => !scenarios.owns(path) && !isInUnlisted(path));
  function whyNoPage(name: string): string {
    const exists = [...scan.files.keys()].some((path) => isAtOrIn(path, name));
    return exists ? `"${name}" isn't a page or a folder of pages. Lessons and tasks go under "content".` : whyMissing(scan, name);
  }
  const names = new Set(
    [...pages, ...scenarios.paths, ...scan.hidden.keys(), ...scan.unchosen.keys()].flatMap((path) => [path, ...foldersAbove(path)]),
  );
  const unmatched = (file.pages ?? []).filter((name) => !names.has(name));
  if (unmatched.length > 0) throw new CourseError(unmatched.map((name) => file.problemAt(name, `pages: ${whyNoPage(name)}`)));
  return inReadingOrder(pages, file.pages, scenarios.paths);
}

/** `nameOf` makes a path in the home directory relative to the course's folder. */
function hiddenIn(scan: Scan, homeScan: Scan, nameOf: (path: string) => string): Map<string, string> {
  const hidden = new Map(Array.from(scan.hidden, ([path, { hiding }]) => [path, hiding.reason]));
  for (const [path, { hiding }] of homeScan.hidden) hidden.set(nameOf(path), hiding.reason);
  // course.yaml can name a hidden folder as the home directory, or a hidden lesson as content.
  for (const path of [...scan.files.keys(), ...Array.from(homeScan.files.keys(), nameOf)]) hidden.delete(path);
  return hidden;
}

function unpublishedIn(
  scan: Scan,
  shown: readonly string[],
  homeScan: Scan,
  home: readonly string[],
  nameOf: (path: string) => string,
): Map<string, string> {
  const reasons = [
    ...shown.map((path) => [path, scan.files.get(path)!.whyUnpublished] as const),
    ...home.map((path) => [nameOf(path), homeScan.files.get(path)!.whyUnpublished] as const),
  ];
  return new Map(reasons.filter((entry): entry is [string, string] => entry[1] !== undefined));
}

function outputOf({ purpose, pages }: ReadOptions): Output {
  if (purpose !== 'build') return undefined;
  return pages ? 'pages' : 'lab';
}

const untrackedIn = (scan: Scan, paths: readonly string[]): string[] => paths.filter((path) => !scan.files.get(path)!.isTracked);

function placeOf(given: string, options: ReadOptions): { place: Place; homeTracking: Tracking } {
  if (!isFolder(given)) throw new CourseError(`"${given}" isn't a folder.`);
  if (options.id !== undefined) requireId(options.id);
  const folder = realPath(resolve(given));
  const { onFolder, purpose = 'preview', tracked: isTrackedOnly = false } = options;
  onFolder?.(folder);
  const file = readCourseFile(folder);
  const filesFolder = filesFolderOf(folder, file, options.files);
  const out = options.out === undefined ? undefined : outputFolderOf(options.out, [resolve(given), folder, filesFolder]);
  const mappedPaths = file.mappedUrls.map(({ path }) => join(folder, path)).filter((path) => pathInside(path, filesFolder) === undefined);
  const tracking = readTracking(folder, mappedPaths);
  const homeTracking = filesFolder === folder ? tracking : readTracking(filesFolder, mappedPaths);
  const place: Place = { folder, filesFolder, file, tracking, out, onFolder, isTrackedOnly, purpose };
  return { place, homeTracking };
}

/** Reads the course in the folder `given`. Rejects with a CourseError that lists every mistake in course.yaml. */
export async function readCourse(given: string, options: ReadOptions = {}): Promise<FolderCourse> {
  const { place, homeTracking } = placeOf(given, options);
  const { folder, filesFolder, file, tracking, isTrackedOnly, purpose } = place;
  const selection = selectFiles(place, homeTracking);
  const { scan, homeScan, mentions } = selection;

  await file.images.checkLikes();
  const texts = checkSettings(file, scan, homeScan);
  const content = findContent(folder, scan, file.content, outputOf(options));
  const settingsFiles = [COURSE_FILE, file.texts ?? COURSE_FILE].map((path) => join(folder, path));
  const named: string[] = [];
  const files = sorted(readHome(homeScan, file.files.include, content, settingsFiles, (path) => named.push(path)));
  const foundScenarios = findScenarios(scan, file.cluster);
  const mapped = readMappings({ ...place, content, mentions, dropExcluded: selection.dropFromMapped });
  const parts = { files, content: sorted(content.files), texts: texts?.files ?? {}, ...partsOf(mapped) };
  const executables = executablesIn(homeScan, Object.entries(files));
  const ofSettings = [
    ...file.warnings,
    ...settingsWarnings(file, folder, filesFolder, homeScan),
    ...mapped.flatMap((one) => one.warnings),
    ...selection.warnings,
  ];
  const nameOf = (path: string): string => relativePath(folder, join(filesFolder, path));
  const derived = defaultId(folder, file);
  const pages = orderedPages(file, scan, content, foundScenarios);
  const undecided = purpose === 'preview' || isTrackedOnly ? [] : undecidedIn(selection, place, options.pages ?? false);
  return {
    id: options.id ?? file.id ?? derived.id,
    title: file.title,
    repository: repositoryOf(folder, filesFolder, file),
    mappings: mappingsOf(mapped),
    mapped,
    cluster: file.cluster,
    values: file.values,
    servicesOnLocalhost: file.servicesOnLocalhost ?? false,
    images: file.images.byName,
    content: content.content,
    builtInContent: file.builtInContent ?? true,
    language: file.language,
    executables,
    namedSamples: namedSamples(scan, files),
    filesHash: hashOf([hashOfFiles(files), ...executables].join('\n')),
    read: (part) => Promise.resolve((parts as Partial<Record<CoursePart, CourseFiles>>)[part] ?? {}),
    folder,
    filesFolder,
    pages,
    listedPages: file.pages ?? [],
    copyRemotePictures: file.copyRemotePictures,
    foundScenarios,
    textsPath: file.texts,
    isEncrypted: (path) => tracking.isEncrypted(scan.files.get(path)!.source),
    include: file.files.include,
    leftOut: homeScan.leftOut,
    hidden: hiddenIn(scan, homeScan, nameOf),
    warnings: [...ofSettings, ...content.warnings, ...privacyWarnings(scan, homeScan, content, named, nameOf), ...(texts?.warnings ?? [])],
    tolerated: content.tolerated,
    embeds: content.embeds,
    untracked: [...new Set([...untrackedIn(homeScan, Object.keys(files)).map(nameOf), ...untrackedIn(scan, [...content.files.keys()])])],
    isCheckout: tracking.isCheckout,
    publish: file.publish,
    undecided,
    unpublished: new Map([
      ...undecided.map((path) => [path, selection.unchosen.get(path)!] as const),
      ...unpublishedIn(scan, [...pages, ...content.files.keys()], homeScan, Object.keys(files), nameOf),
    ]),
    idSource: (options.id ?? file.id) === undefined ? derived.source : undefined,
    scan,
    homeSources: new Set(Object.keys(files).map((path) => homeScan.files.get(path)!.source)),
  };
}
