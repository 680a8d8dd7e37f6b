/**
 * Reads the files that `repositories` and `downloads` in course.yaml map URLs to. They're often copies that no Git tracks, so Git decides
 * only in a folder that has tracked files. The other rules for the home directory always do.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import type { CourseFiles, CourseMapping } from '#course';
import { UPLOAD_LIMITS } from '#lab';
import type { Problem } from '#lessons';
import { COURSE_FILE } from '../settings/course-file.ts';
import type { MappedUrl } from '../settings/mapped-urls.ts';
import { chartRepositoryOf } from './chart-repository.ts';
import { answerFor, isRefused, REFUSED, type Chooser } from './choice.ts';
import { isDraft, type Content } from './content.ts';
import { CourseError } from './course-error.ts';
import { OWN_OUTPUT } from './generated.ts';
import { ANSWERS, executablesIn, matcherOf, sizeText, UNUSED_MEDIA, whyAnswers } from './home.ts';
import { hashOf } from './identity.ts';
import { isMedia, unusedMediaTest } from './media.ts';
import { keepUsed, mentionsIn, type Mentions } from './named-files.ts';
import { labFolderIn } from './output-folder.ts';
import { isAtOrIn, isFolder, isPage, optionalText, pathInside, realPath, relativePath } from './paths.ts';
import { whyPrivate } from './private-files.ts';
import { DRAFT, hiddenPagesOf, leaveOut, readAllowed, scanFolder, type Scan, type ScanOptions } from './scan.ts';
import { UNTRACKED } from './tracking.ts';

const MAPPED = `mapped in ${COURSE_FILE}`;
const GIT_HOST = /^https?:\/\/(www\.)?(github\.com|gitlab\.com|bitbucket\.org|codeberg\.org)\/(?!api\/)/;
/** Matches the URLs that can't be a Git repository's: they have a host that only serves files, or no OWNER/NAME. */
const NOT_GIT = /^oci:|^https?:\/\/([^/]+\.git(hub|lab)\.io|raw\.githubusercontent\.com)(\/|$)|^https?:\/\/[^/]+(\/[^/]+)?$/;

/** What one entry of course.yaml publishes. */
export interface MappedSource extends MappedUrl {
  /** A Git repository on an unknown host that has charts is published as both kinds of repository. */
  readonly published: readonly (CourseMapping & { readonly files: CourseFiles })[];
  /** Whether Git tracks each file that is published, by itself or in a chart. The paths are relative to the course's folder. */
  readonly sources: ReadonlyMap<string, boolean>;
  /** Why each path was left out. The paths are relative to the course's folder. */
  readonly leftOut: ReadonlyMap<string, string>;
  /** Those of `leftOut` that the author hid. */
  readonly hidden: readonly string[];
  readonly warnings: readonly Problem[];
}

export interface Place extends Chooser, Pick<ScanOptions, 'out' | 'onFolder' | 'tracking'> {
  readonly purpose: 'build' | 'check' | 'preview';
}

interface Context extends Place {
  readonly content: Content;
  readonly mentions: readonly Mentions[];
  /** Removes what course.yaml and the options leave out of a mapped folder, and what its author hid. */
  readonly dropExcluded: (scan: Scan, root: string) => void;
}

/** Leaves out the untracked files of the mapped folder `top` if it has tracked ones. A hidden file, such as `.gitkeep`, doesn't decide that. */
function preferTracked(scan: Scan, top: string, isChosen: (path: string) => boolean): void {
  const inside = [...scan.files].filter(([path]) => isAtOrIn(path, top));
  if (!inside.some(([path, { isTracked }]) => isTracked && !posix.basename(path).startsWith('.'))) return;
  for (const [path, { isTracked, isListed }] of inside) if (!isTracked && !isListed && !isChosen(path)) leaveOut(scan, path, UNTRACKED);
}

/**
 * Takes the mapped files out of a scan of `root`, so that they become neither pages nor files in the home directory. Returns those that
 * stay, because course.yaml names them. A mapped folder that holds the course itself hides nothing.
 */
export function dropMapped(scan: Scan, root: string, { folder, filesFolder, file }: Place): Set<string> {
  const isIncluded = matcherOf(file.files.include.filter((pattern) => pattern !== '.'));
  const kept = new Set<string>();
  const isChosen = (path: string): boolean => answerFor(file, relativePath(folder, join(root, path))) === true;
  for (const mapped of file.mappedUrls) {
    const top = pathInside(root, join(folder, mapped.path));
    if (!top || pathInside(join(folder, mapped.path), filesFolder) !== undefined) continue;
    const isInside = (path: string): boolean => isAtOrIn(path, top);
    preferTracked(scan, top, isChosen);
    for (const path of scan.leftOut.keys()) if (isInside(path)) scan.leftOut.delete(path);
    for (const [path, { isListed }] of scan.files) {
      if (!isInside(path)) continue;
      const inHome = pathInside(filesFolder, join(root, path));
      if (isListed || (inHome && isIncluded(inHome))) kept.add(path);
      else scan.files.delete(path);
    }
    if (![...kept].some(isInside)) scan.leftOut.set(isFolder(join(root, top)) ? `${top}/` : top, MAPPED);
  }
  return kept;
}

function requireUsable({ folder, out }: Context, { field, path }: MappedUrl): void {
  const full = join(folder, path);
  const fail = (problem: string): never => {
    throw new CourseError(`"${path}" ${problem}`);
  };
  const real = pathInside(folder, realPath(full));
  if (real === undefined) fail("is a link out of the course's folder");
  if (!existsSync(full)) fail("doesn't exist. Clone or copy the files there");
  if (real !== pathInside(folder, full)) fail(`is another name for "${real}". Name that instead`);
  if (/(^|\/)\.git(\/|$)/i.test(path)) fail("is Git's own data");
  if (out !== undefined && pathInside(out, full) !== undefined) fail('is in the output folder');
  if (!isFolder(full) && !statSync(full).isFile()) fail("isn't a regular file");
  if (!isFolder(full) && field === 'repositories') fail('must be a folder');
  if (isFolder(full) && readdirSync(full).length === 0) fail(`is empty. If it's a submodule, run "git submodule update --init"`);
}

/** Scans a mapped folder, or lists a single file as the only one of its folder. As elsewhere, `files.include` can lift an exclusion. */
function scanMapped(context: Context, full: string, root: string): Scan {
  const { folder, filesFolder, file, tracking, out, onFolder } = context;
  const listed = new Set(file.files.include.flatMap((path) => pathInside(root, join(filesFolder, path)) || []));
  if (full !== root) {
    onFolder?.(root);
    const facts = { isListed: listed.has(basename(full)), isTracked: tracking.isTracked(full) };
    const found = { source: full, sizeBytes: statSync(full).size, isExecutable: false, ...facts, isUsed: facts.isTracked };
    const scan: Scan = {
      files: new Map([[basename(full), found]]),
      leftOut: new Map(),
      hidden: new Map(),
      unchosen: new Map(),
      sharedOutputs: [],
      tracking,
    };
    if (isRefused(context, relativePath(folder, full), found)) leaveOut(scan, basename(full), REFUSED);
    else if (isPage(full) && !found.isListed && !found.isTracked && isDraft(optionalText(full))) leaveOut(scan, basename(full), DRAFT);
    return scan;
  }
  const scan = scanFolder(root, { top: folder, listed, tracking, out, onFolder });
  preferTracked(scan, '.', (path) => answerFor(file, relativePath(folder, join(root, path))) === true);
  context.dropExcluded(scan, root);
  keepUsed(scan, root, [...mentionsIn(scan), ...context.mentions], true);
  return scan;
}

function readFiles(context: Context, scan: Scan): Map<string, Uint8Array> {
  const files = new Map<string, Uint8Array>();
  for (const [path, { source }] of scan.files) {
    const bytes = readAllowed(scan, path);
    if (!bytes) continue;
    const reason = context.content.sources.has(source) ? ANSWERS : (whyAnswers(scan, path, bytes) ?? whyPrivate(scan, path, bytes));
    if (reason) scan.leftOut.set(path, reason);
    else files.set(path, bytes);
  }
  return files;
}

function withoutUnusedMedia(files: ReadonlyMap<string, Uint8Array>, scan: Scan): Map<string, Uint8Array> {
  const isUnused = unusedMediaTest(files, hiddenPagesOf(scan));
  const kept = new Map(files);
  for (const [path, bytes] of files) {
    if (!isMedia(path) || scan.files.get(path)!.isListed || !isUnused(path, bytes.length)) continue;
    kept.delete(path);
    scan.leftOut.set(path, UNUSED_MEDIA);
  }
  return kept;
}

function publish(kind: CourseMapping['kind'], url: string, files: ReadonlyMap<string, Uint8Array>, scan: Scan): MappedSource['published'] {
  const totalBytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
  if (totalBytes > UPLOAD_LIMITS.bytes || files.size > UPLOAD_LIMITS.entries)
    throw new CourseError(
      `it has ${files.size} files with ${sizeText(totalBytes)}, and the limit is ${UPLOAD_LIMITS.entries} files with ${sizeText(UPLOAD_LIMITS.bytes)}. ` +
        'Delete what the course doesn\'t need, or add it to "files.exclude"',
    );
  const executables = kind === 'git' ? executablesIn(scan, files) : [];
  // Name the part after its URL, so that a page from an earlier build finds the same mapping's new archive.
  const part = `url${hashOf(`${kind} ${url}`).slice(0, 8)}` as const;
  return files.size === 0 ? [] : [{ kind, url, part, executables, files: Object.fromEntries(files) }];
}

function readSource(context: Context, mapped: MappedUrl): MappedSource {
  requireUsable(context, mapped);
  const { field, url, written, path, line } = mapped;
  const full = join(context.folder, path);
  const root = isFolder(full) ? full : dirname(full);
  const scan = scanMapped(context, full, root);
  const files = readFiles(context, scan);
  const nameOf = (each: string): string => posix.join(pathInside(context.folder, root)!, each);
  if (files.size === 0 && scan.hidden.size === 0) {
    const [name, reason] = [...scan.leftOut].at(-1) ?? ['', 'empty'];
    throw new CourseError(`"${nameOf(name)}" is left out (${reason}), so there's nothing to publish. See "files.include"`);
  }
  const warnings: Problem[] = [];
  const warn = (message: string): void => void warnings.push({ file: COURSE_FILE, line, message: `${field}: in ${path}, ${message}` });
  const published: MappedSource['published'][number][] = [];
  const used = new Set<string>();
  if (field === 'downloads') published.push(...publish(root === full ? 'folder' : 'file', url, files, scan));
  else {
    const isGit = !/^(https?|oci):/i.test(written) || /\.git\/?$/.test(written) || (GIT_HOST.test(url) && !/\/raw\//.test(url));
    if (isGit || !NOT_GIT.test(url)) published.push(...publish('git', url, withoutUnusedMedia(files, scan), scan));
    if (!isGit) published.push(...publish('charts', url, chartRepositoryOf({ root, files, warn, used }), scan));
    if (published.length === 0 && files.size > 0)
      throw new CourseError(`"${path}" has no index.yaml, packed chart or Chart.yaml. If it's a Git repository, end its URL in .git`);
  }
  const leftOut = new Map([...scan.leftOut].filter(([each]) => !/^\.git\/?$/.test(each)).map(([each, reason]) => [nameOf(each), reason]));
  const paths = new Set([...published.flatMap((each) => (each.kind === 'charts' ? [] : Object.keys(each.files))), ...used]);
  const sources = new Map(Array.from(paths, (each) => [nameOf(each), scan.files.get(each)!.isTracked]));
  return { ...mapped, published, sources, leftOut, hidden: [...scan.hidden.keys()].map(nameOf), warnings };
}

/** Reads every mapping. Throws CourseError with each mistake at its line of course.yaml. */
export function readMappings(context: Context): MappedSource[] {
  const problems: Problem[] = [];
  const sources = context.file.mappedUrls.flatMap((mapped) => {
    try {
      return [readSource(context, mapped)];
    } catch (error) {
      if (!(error instanceof CourseError)) throw error;
      problems.push({ file: COURSE_FILE, line: mapped.line, message: `${mapped.field}: ${error.message}` });
      return [];
    }
  });
  if (problems.length > 0) throw new CourseError(problems);
  return sources;
}

/** Returns the mappings as the lab gets them, without paths on the author's disk. A course without any has none in its manifest. */
export function mappingsOf(sources: readonly MappedSource[]): CourseMapping[] | undefined {
  const mappings = sources.flatMap(({ published }) => published).map(({ files: _, ...mapping }) => mapping);
  return mappings.length > 0 ? mappings : undefined;
}

export const partsOf = (sources: readonly MappedSource[]): Record<string, CourseFiles> =>
  Object.fromEntries(sources.flatMap(({ published }) => published).map(({ part, files }) => [part, files]));

/** Warns about the `downloads` folder of each built lab in the course, which only the published site serves. */
export function siteDownloadWarnings({ folder, scan }: { readonly folder: string; readonly scan: Scan }): Problem[] {
  const outputs = [...scan.leftOut].filter(([, reason]) => reason === OWN_OUTPUT).map(([path]) => path);
  return [
    ...new Set(
      outputs.map((path) => (path.endsWith('downloads/') ? path : posix.join(path, labFolderIn(join(folder, path)), 'downloads/'))),
    ),
  ]
    .filter((path) => isFolder(join(folder, path)))
    .map((path) => ({
      file: COURSE_FILE,
      line: 1,
      message: `only the built site serves ${path}. For "check" and "dev" too, move those files out of it, and list them under "downloads"`,
    }));
}
