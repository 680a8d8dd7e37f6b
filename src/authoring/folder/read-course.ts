/** Reads an author's folder as a course. The caller validates the contents of lessons and tasks. */
import { existsSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import type { AuthorCourse, CourseFiles, CoursePart } from '#course';
import type { Problem } from '#lessons';
import { findScenarios, scenarioFoldersIn, type FoundScenarios } from '../scenarios/find-scenarios.ts';
import { COURSE_FILE, readCourseFile, requireId, type CourseFile } from '../settings/course-file.ts';
import { readTexts } from '../settings/texts-file.ts';
import { findContent, type Content } from './content.ts';
import { CourseError } from './course-error.ts';
import type { Output } from './embeds.ts';
import { encodingWarnings } from './encoding.ts';
import { dropHidden, UNLISTED_SCENARIO, type ScenarioFolders } from './hidden-files.ts';
import { restoreForPreview, restoreUsed } from './hidden-uses.ts';
import { executablesIn, matcherOf, readHome } from './home.ts';
import { defaultId, hashOf, hashOfFiles, repositoryOf, type IdSource } from './identity.ts';
import { dropMapped, mappingsOf, partsOf, readMappings, type MappedSource, type Place } from './mappings.ts';
import { keepUsed, mentionsIn } from './named-files.ts';
import { namedSamples } from './named-samples.ts';
import { foldersAbove, isAtOrIn, isFolder, pathInside, realPath, relativePath, textOf } from './paths.ts';
import { PRIVATE_REASONS } from './private-files.ts';
import { inReadingOrder } from './reading-order.ts';
import { leaveOut, readAllowed, scanFolder, whyMissing, type Scan, type ScanOptions } from './scan.ts';
import { settingsWarnings } from './settings-warnings.ts';
import { readTracking, UNTRACKED, type Tracking } from './tracking.ts';

export interface ReadOptions extends Pick<ScanOptions, 'out' | 'onFolder'> {
  /** The folder whose contents go into the home directory. It replaces `files.folder`, and may be outside the course's folder. */
  readonly files?: string;
  readonly id?: string;
  /** Whether to read only files that Git tracks. */
  readonly tracked?: boolean;
  /** Whether the pages get published. In a checkout, that implies `tracked`, except for the paths that course.yaml names. */
  readonly pages?: boolean;
  /** Whether the course gets published. Otherwise it keeps Jekyll's drafts, so that the author can preview and check them. */
  readonly isBuild?: boolean;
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
  readonly gitFailure: string | undefined;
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

/** Removes the files that course.yaml excludes, so that they don't become pages or lessons either. Explicitly listed files stay. */
function dropExcluded(scan: Scan, root: string, filesFolder: string, { files }: CourseFile): void {
  const isExcluded = matcherOf(files.exclude, '');
  for (const [path, { source, isListed }] of scan.files) {
    // A symbolic link is excluded if a pattern matches either its own path or its target's.
    const names = [join(root, path), source].map((each) => pathInside(filesFolder, each));
    if (!isListed && names.some((name) => name && isExcluded(name))) leaveOut(scan, path, `excluded in ${COURSE_FILE}`);
  }
}

function requireTracking(root: string, tracking: Tracking): void {
  const instead = 'leave out --tracked, list what to publish under "files.include" in course.yaml, and check the result with --verbose.';
  if (!tracking.isCheckout)
    throw new CourseError(`--tracked: ${root} isn't in a Git checkout.\nRun "git init" and "git add" your course's files. Or ${instead}`);
  if (tracking.failure !== undefined)
    throw new CourseError(
      `--tracked: Git can't list its files (${tracking.failure}).\nInstall Git and make "git status" work. Or ${instead}`,
    );
}

function dropUntracked(scan: Scan, isExempt: (path: string) => boolean): void {
  const { failure } = scan.tracking;
  if (failure !== undefined)
    throw new CourseError(`--pages: Git can't list its files (${failure}).\nInstall Git and make "git status" work.`);
  for (const [path, { isTracked }] of scan.files) if (!isTracked && !isExempt(path)) leaveOut(scan, path, UNTRACKED);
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

const namedIn = ({ content = [], texts }: CourseFile): string[] => [...content, ...(texts ? [texts] : [])];
const includedIn = ({ files }: CourseFile): string[] => files.include.filter((pattern) => pattern !== '.');

/** Returns a test for the full paths of the files that course.yaml names one by one, or in `files.include`. */
function namedTest(file: CourseFile, folder: string, filesFolder: string): (full: string) => boolean {
  const names = new Set([...namedIn(file), ...(file.pages ?? [])].map((name) => join(folder, name)));
  const isIncluded = matcherOf(includedIn(file));
  return (full) => {
    const inFiles = pathInside(filesFolder, full);
    return names.has(full) || (inFiles !== undefined && isIncluded(inFiles));
  };
}

/** Returns the interface texts, if any. Throws for every mistake in them and in course.yaml, such as a name of a missing file. */
function checkSettings(file: CourseFile, scan: Scan, homeScan: Scan): ReturnType<typeof readTexts> | undefined {
  const textsBytes = file.texts && readAllowed(scan, file.texts);
  const texts = textsBytes ? readTexts(textOf(textsBytes), file.texts!) : undefined;
  const unmatched = includedIn(file).filter((pattern) => ![...homeScan.files.keys(), ...homeScan.hidden.keys()].some(matcherOf([pattern])));
  const problems = [
    ...file.problems,
    ...namedIn(file)
      .filter((path) => !scan.files.has(path))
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
  const names = new Set([...pages, ...scenarios.paths, ...scan.hidden.keys()].flatMap((path) => [path, ...foldersAbove(path)]));
  const unmatched = (file.pages ?? []).filter((name) => !names.has(name));
  if (unmatched.length > 0) throw new CourseError(unmatched.map((name) => file.problemAt(name, `pages: ${whyNoPage(name)}`)));
  return inReadingOrder(pages, file.pages, scenarios.paths);
}

/** A scan, and what its structure files hide. */
interface Source {
  readonly scan: Scan;
  readonly scenarioFolders: ScenarioFolders;
}

function withholdHidden(place: Place, { scan, scenarioFolders }: Source, root: string, course?: Scan, isMapped = false): void {
  const { folder, filesFolder, file, isBuild } = place;
  const pages = (file.pages ?? []).filter((name) => name !== '.').map((name) => join(folder, name));
  dropHidden(scan, root, { scenarioFolders, include: includedIn(file), filesFolder, pages });
  restoreUsed(scan, root, course, isMapped);
  if (!isBuild) restoreForPreview(scan, root, course, isMapped);
}

/** Scans a folder, without the files that the author hid, or that course.yaml or the options leave out. */
function scanSource(
  place: Place,
  root: string,
  listed: readonly string[],
  tracking: Tracking,
  options: ReadOptions,
  course?: Source,
): Source {
  const { folder, filesFolder, file, out, onFolder } = place;
  const isNamed = namedTest(file, folder, filesFolder);
  const scan = scanFolder(root, { top: folder, listed: new Set(listed), tracking, out, onFolder });
  dropExcluded(scan, root, filesFolder, file);
  // This comes first, so that a structure.json hides scenarios even before it's committed.
  const scenarioFolders = new Map([...scenarioFoldersIn(scan, root, place.isBuild), ...(course?.scenarioFolders ?? [])]);
  const mapped = dropMapped(scan, root, place);
  if (options.tracked) requireTracking(root, tracking);
  if (place.isTrackedOnly && tracking.isCheckout)
    dropUntracked(scan, (path) => mapped.has(path) || (!options.tracked && isNamed(join(root, path))));
  withholdHidden(place, { scan, scenarioFolders }, root, course?.scan);
  return { scan, scenarioFolders };
}

function scanCourse(place: Place, homeTracking: Tracking, options: ReadOptions) {
  const { folder, filesFolder, file, tracking } = place;
  const included = includedIn(file);
  const includedInCourse = included.map((path) => posix.join(pathInside(folder, filesFolder) ?? '..', path));
  const source = scanSource(place, folder, [...namedIn(file), ...includedInCourse], tracking, options);
  const { scan } = source;
  const homeScan = scanSource(place, filesFolder, included, homeTracking, options, source).scan;
  const mentions = mentionsIn(scan);
  keepUsed(scan, folder, mentions);
  keepUsed(homeScan, filesFolder, mentions);
  return { source, scan, homeScan, mentions };
}

function dropFromMapped(place: Place, course: Source, scan: Scan, root: string): void {
  const { filesFolder, file, tracking, isTrackedOnly } = place;
  dropExcluded(scan, root, filesFolder, file);
  // The course's structure.json has no reason to list a mapped folder, so only the folder's own hides anything in an unlisted one.
  const inherited = course.scenarioFolders.get(root) === undefined ? course.scenarioFolders : [];
  const scenarioFolders = new Map([...scenarioFoldersIn(scan, root, place.isBuild), ...inherited]);
  // A mapped folder that holds the course has the author's untracked files too.
  if (pathInside(root, filesFolder) !== undefined && isTrackedOnly && tracking.isCheckout) dropUntracked(scan, () => false);
  withholdHidden(place, { scan, scenarioFolders }, root, course.scan, pathInside(root, filesFolder) === undefined);
}

/** `nameOf` makes a path in the home directory relative to the course's folder. */
function hiddenIn(scan: Scan, homeScan: Scan, nameOf: (path: string) => string): Map<string, string> {
  const hidden = new Map(Array.from(scan.hidden, ([path, { hiding }]) => [path, hiding.reason]));
  for (const [path, { hiding }] of homeScan.hidden) hidden.set(nameOf(path), hiding.reason);
  // course.yaml can name a hidden folder as the home directory, or a hidden lesson as content.
  for (const path of [...scan.files.keys(), ...Array.from(homeScan.files.keys(), nameOf)]) hidden.delete(path);
  return hidden;
}

function outputOf({ isBuild, pages }: ReadOptions): Output {
  if (!isBuild) return undefined;
  return pages ? 'pages' : 'lab';
}

const untrackedIn = (scan: Scan, paths: readonly string[]): string[] => paths.filter((path) => !scan.files.get(path)!.isTracked);

/** Reads the course in the folder `given`. Rejects with a CourseError that lists every mistake in course.yaml. */
export async function readCourse(given: string, options: ReadOptions = {}): Promise<FolderCourse> {
  if (!isFolder(given)) throw new CourseError(`"${given}" isn't a folder.`);
  if (options.id !== undefined) requireId(options.id);
  const folder = realPath(resolve(given));
  const { onFolder, isBuild = false } = options;
  onFolder?.(folder);
  const file = readCourseFile(folder);
  const filesFolder = filesFolderOf(folder, file, options.files);
  const out = options.out === undefined ? undefined : outputFolderOf(options.out, [resolve(given), folder, filesFolder]);
  const mappedPaths = file.mappedUrls.map(({ path }) => join(folder, path)).filter((path) => pathInside(path, filesFolder) === undefined);
  const tracking = readTracking(folder, mappedPaths);
  const homeTracking = filesFolder === folder ? tracking : readTracking(filesFolder, mappedPaths);
  const isTrackedOnly = Boolean(options.tracked || options.pages);
  const place: Place = { folder, filesFolder, file, tracking, out, onFolder, isTrackedOnly, isBuild };
  const { source, scan, homeScan, mentions } = scanCourse(place, homeTracking, options);

  await file.images.checkLikes();
  const texts = checkSettings(file, scan, homeScan);
  const content = findContent(folder, scan, file.content, outputOf(options));
  const settingsFiles = [COURSE_FILE, file.texts ?? COURSE_FILE].map((path) => join(folder, path));
  const named: string[] = [];
  const files = sorted(readHome(homeScan, file.files.include, content, settingsFiles, (path) => named.push(path)));
  const foundScenarios = findScenarios(scan, file.cluster);
  const mapped = readMappings({ ...place, content, mentions, dropExcluded: (found, root) => dropFromMapped(place, source, found, root) });
  const parts = { files, content: sorted(content.files), texts: texts?.files ?? {}, ...partsOf(mapped) };
  const executables = executablesIn(homeScan, Object.entries(files));
  const ofSettings = [...file.warnings, ...settingsWarnings(file, folder, filesFolder, homeScan), ...mapped.flatMap((one) => one.warnings)];
  const nameOf = (path: string): string => relativePath(folder, join(filesFolder, path));
  const id = options.id ?? file.id;
  const derived = defaultId(folder, file);
  return {
    id: id ?? derived.id,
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
    pages: orderedPages(file, scan, content, foundScenarios),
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
    gitFailure: homeTracking.failure ?? tracking.failure,
    idSource: id === undefined ? derived.source : undefined,
    scan,
    homeSources: new Set(Object.keys(files).map((path) => homeScan.files.get(path)!.source)),
  };
}
