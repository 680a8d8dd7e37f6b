/** Lists the files of a folder that may be published. The build, the preview and the checker read no others. */
import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { CourseError } from './course-error.ts';
import { GENERATED_SITE, generatorOutputs, OWN_OUTPUT, whyFileGenerated, whyFolderGenerated } from './generated.ts';
import { enterFolder, ignoreRulesOf, isIgnored, type IgnoreRules } from './git.ts';
import { isSharedOutput, labPathsIn } from './output-folder.ts';
import { isIndex, isMarkdown, isScript, optionalText, pathInside, realPath } from './paths.ts';
import { secretIn } from './secrets.ts';
import type { Tracking } from './tracking.ts';

const ENTRIES_MAX = 100_000;
export const FILE_BYTES_MAX = 256 * 1024 ** 2;
const HIDDEN = 'hidden';
const IGNORED = 'git-ignored';
export const DRAFT = 'draft';
export const FOR_DRAFT = 'only a draft uses it';
export const UNLISTED_SCENARIO = "scenario that structure.json doesn't list";
export const UNLISTED_FOLDER = "in a folder of scenarios that structure.json doesn't list";

/** By their full paths, the folders that are or contain scenarios, each with the reason if it's hidden. */
export type ScenarioFolders = ReadonlyMap<string, string | undefined>;

/** How the author hid a file. */
export interface Hiding {
  readonly reason: string;
  /** The path of what is hidden: the file itself, or a folder that contains it. */
  readonly top: string;
}

export interface FoundFile {
  /** The real path on the disk. */
  readonly source: string;
  readonly sizeBytes: number;
  readonly isExecutable: boolean;
  readonly isListed: boolean;
  /** A file that is reached through a link needs both the link and its target tracked. */
  readonly isTracked: boolean;
  /** Whether the course names it. `keepUsed` sets this. */
  readonly isUsed?: boolean;
  /** Set for a tracked file that is hidden or ignored. `keepUsed` leaves it out for this reason, unless the course names it. */
  readonly whyOnlyIfUsed?: string;
  /** Set for a file that stays although the author hid it, for example because a command uses it. */
  readonly hiding?: Hiding;
  /** Why a build leaves out this file, which only `dev` or `check` has. */
  readonly whyUnpublished?: string;
}

export interface Scan {
  readonly files: Map<string, FoundFile>;
  /** Why each path was excluded. A folder's path ends in a slash. */
  readonly leftOut: Map<string, string>;
  /** The files of `leftOut` that the author hid. One that nobody chose stays out even if the course uses it. */
  readonly hidden: Map<string, FoundFile & { readonly hiding: Hiding; readonly whyUnchosen?: string }>;
  /** The other files that nobody chose, which `dev` and `check` may put back. */
  readonly unchosen: Map<string, FoundFile>;
  /** The output folders that hold the author's pages too, each with a slash at its end. */
  readonly sharedOutputs: string[];
  readonly tracking: Tracking;
}

export interface ScanOptions {
  /** The course's root folder. Its ignore rules also apply when a subfolder is scanned. */
  readonly top: string;
  /** The exact paths that the author listed. Listing a folder allows that folder, but nothing hidden, ignored or secret in it. */
  readonly listed: ReadonlySet<string>;
  readonly tracking: Tracking;
  readonly out?: string;
  /** Called before each folder is read. */
  readonly onFolder?: (folder: string) => void;
}

export function leaveOut({ files, leftOut }: Scan, path: string, reason: string): void {
  files.delete(path);
  leftOut.set(path, reason);
}

/**
 * Adds symbolic links to the scan, but only as second names for files that the scan already allows. So a link can't expose an excluded file
 * or cause a loop.
 */
function addLinks(root: string, links: readonly string[], { files, leftOut, tracking }: Scan, listed: ReadonlySet<string>): void {
  const regular = [...files];
  for (const link of links) {
    const target = pathInside(root, realPath(join(root, link)));
    if (!existsSync(join(root, link))) leftOut.set(link, 'broken link');
    else if (target === undefined) leftOut.set(link, 'link out of the folder');
    else if (target === '' || link.startsWith(`${target}/`)) leftOut.set(link, 'link to a folder above it');
    else {
      const reached = regular.filter(([path]) => path === target || path.startsWith(`${target}/`));
      if (reached.length === 0) leftOut.set(link, 'link to something that is left out');
      for (const [path, file] of reached) {
        const alias = link + path.slice(target.length);
        files.set(alias, { ...file, isListed: listed.has(alias), isTracked: file.isTracked && tracking.isTracked(join(root, link)) });
      }
    }
  }
}

/** Lists the files under `root` that may be published. `root` and the paths in `options` must be real paths, without symbolic links. */
export function scanFolder(root: string, { top, listed, tracking, out, onFolder }: ScanOptions): Scan {
  const scan: Scan = { files: new Map(), leftOut: new Map(), hidden: new Map(), unchosen: new Map(), sharedOutputs: [], tracking };
  const links: string[] = [];
  const sites = new Set<string>();
  const built = new Set<string>();
  let count = 0;

  function whyLeftOut(path: string, isFolder: boolean, rules: IgnoreRules): string | undefined {
    const source = join(root, path);
    if (/^\.(?!dockerignore$)/.test(posix.basename(path))) return HIDDEN;
    if (isIgnored(rules, source, isFolder)) return IGNORED;
    if (built.has(source)) return OWN_OUTPUT;
    if (!isFolder) return undefined;
    const reason = sites.has(source) ? GENERATED_SITE : whyFolderGenerated(source, out);
    if (reason !== OWN_OUTPUT || !isSharedOutput(source)) return reason;
    scan.sharedOutputs.push(`${path}/`);
    for (const each of labPathsIn(source)) built.add(each);
    return undefined;
  }

  /** Scans a folder recursively. If `outerReason` is set, the folder is excluded, and is searched only for listed and tracked paths. */
  function visit(folder: string, rules: IgnoreRules, outerReason?: string): void {
    onFolder?.(join(root, folder));
    const paths = readdirSync(join(root, folder))
      .sort()
      .map((name) => posix.join(folder, name));
    count += paths.length;
    if (count > ENTRIES_MAX) throw new CourseError(`${root} has more than ${ENTRIES_MAX} files and folders. Name the course's own folder.`);
    for (const site of paths.flatMap((path) => generatorOutputs(join(root, path)))) sites.add(site);
    for (const path of paths) {
      const source = join(root, path);
      const stats = lstatSync(source, { throwIfNoEntry: false });
      if (!stats) continue;
      const isListed = listed.has(path);
      const reason = isListed && source !== out ? undefined : (outerReason ?? whyLeftOut(path, stats.isDirectory(), rules));
      const isTracked = tracking.isTracked(source);
      const mayBeUsed = isTracked && (reason === HIDDEN || reason === IGNORED) && !isMarkdown(path) && !stats.isSymbolicLink();
      if (stats.isDirectory()) {
        const hasListed = !reason || [...listed].some((each) => each.startsWith(`${path}/`));
        if (!hasListed) scan.leftOut.set(`${path}/`, reason);
        if (hasListed || (mayBeUsed && source !== out)) visit(path, enterFolder(rules, source), reason);
      } else if (reason && !mayBeUsed) scan.leftOut.set(path, reason);
      else if (/[\\\p{Cc}]/u.test(path)) scan.leftOut.set(path, 'backslash or control character in the name');
      else if (stats.isSymbolicLink()) links.push(path);
      else if (!stats.isFile()) scan.leftOut.set(path, 'not a regular file');
      else {
        const isExecutable = (stats.mode & 0o100) !== 0;
        scan.files.set(path, { source, sizeBytes: stats.size, isExecutable, isListed, isTracked, whyOnlyIfUsed: reason });
      }
    }
  }

  visit('', ignoreRulesOf(root, top));
  addLinks(root, links, scan, listed);
  return scan;
}

/** Undoes the CRLF of a checkout on Windows. If Git doesn't know a file, only a script is changed, because it can't run otherwise. */
function withCommittedLineEnds(source: string, bytes: Buffer, tracking: Tracking): Buffer {
  const isAdded = bytes.includes('\r\n') && !bytes.includes(0) && (tracking.hasAddedCrlf(source) ?? isScript(source, bytes));
  return isAdded ? Buffer.from(bytes.toString('latin1').replaceAll('\r\n', '\n'), 'latin1') : bytes;
}

/**
 * Returns a file's bytes, or undefined if it's missing or excluded. A file that is rejected for its content is added to `leftOut`. `isUsed`
 * says that the course needs the file.
 */
export function readAllowed({ files, leftOut, tracking }: Scan, path: string, isUsed = files.get(path)?.isUsed): Buffer | undefined {
  const file = files.get(path);
  if (!file) return undefined;
  if (file.sizeBytes > FILE_BYTES_MAX)
    throw new CourseError(`${path} is too large for a course. Add it to "files.exclude" in course.yaml, or to .gitignore.`);
  const bytes = readFileSync(file.source);
  const reason = file.isListed ? undefined : (whyFileGenerated(path, bytes) ?? secretIn(path, bytes, file.isTracked && isUsed));
  if (!reason) return withCommittedLineEnds(file.source, bytes, tracking);
  leftOut.set(path, reason);
  return undefined;
}

export const hiddenPagesOf = ({ hidden }: Scan): string[] =>
  [...hidden].filter(([path, file]) => isMarkdown(path) && file.sizeBytes <= FILE_BYTES_MAX).map(([, file]) => optionalText(file.source));

/** Explains why a path that the author named can't be read. */
export function whyMissing({ leftOut }: Scan, path: string): string {
  if (path.startsWith('../')) return `"${path}" is outside the course's folder`;
  const isIndexPage = (each: string): boolean => isIndex(each) && posix.dirname(each) === path;
  const [, reason] = [...leftOut].find(([each]) => `${path}/`.startsWith(posix.join(each, '/')) || isIndexPage(each)) ?? [];
  return reason ? `"${path}" is left out (${reason})` : `no file matches "${path}"`;
}
