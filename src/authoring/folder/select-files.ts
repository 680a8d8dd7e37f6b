/**
 * Scans a course's folder and its home directory, and leaves in the scans what a build publishes. A preview then gets the rest back, each
 * with the reason why a build leaves it out.
 */
import { join, posix } from 'node:path';
import type { Problem } from '#lessons';
import { scenarioFoldersIn } from '../scenarios/find-scenarios.ts';
import { COURSE_FILE } from '../settings/course-file.ts';
import { includedIn, isRefused, namedIn, REFUSED, UNCHOSEN, unchosenIn } from './choice.ts';
import { CourseError } from './course-error.ts';
import { usedOnlyByDrafts } from './drafts.ts';
import { dropHidden, isAskedFor, type HidingRules } from './hidden-files.ts';
import { restoreForPreview, restoreUsed } from './hidden-uses.ts';
import { matcherOf } from './home.ts';
import { dropMapped, type Place } from './mappings.ts';
import { keepUsed, mentionsIn, type Mentions } from './named-files.ts';
import { isPage, optionalText, pathInside, relativePath } from './paths.ts';
import { FOR_DRAFT, leaveOut, scanFolder, type Scan, type ScenarioFolders } from './scan.ts';
import { UNTRACKED, type Tracking } from './tracking.ts';
import { Uses } from './uses.ts';

/** A scanned folder, and what its structure files hide. */
interface Source {
  readonly scan: Scan;
  readonly root: string;
  readonly scenarioFolders: ScenarioFolders;
  /** The paths of the mapped files that course.yaml also names. The mapping's own rule has chosen them. */
  readonly mapped?: ReadonlySet<string>;
}

export interface Selection {
  readonly scan: Scan;
  readonly homeScan: Scan;
  readonly mentions: readonly Mentions[];
  /** The files of both scans before any was left out for not being chosen, by their paths in the course. */
  readonly all: Scan;
  /** Why nobody chose each of those. It has none that the author hid. */
  readonly unchosen: ReadonlyMap<string, string>;
  readonly warnings: readonly Problem[];
  /** Applies the same rules to the scan of a mapped folder. */
  readonly dropFromMapped: (scan: Scan, root: string) => void;
}

/** Removes the files that course.yaml excludes, so that they don't become pages or lessons either. Explicitly listed files stay. */
function dropExcluded(scan: Scan, root: string, { filesFolder, file }: Place): void {
  const isExcluded = matcherOf(file.files.exclude, '');
  for (const [path, { source, isListed }] of scan.files) {
    // A symbolic link is excluded if a pattern matches either its own path or its target's.
    const names = [join(root, path), source].map((each) => pathInside(filesFolder, each));
    if (!isListed && names.some((name) => name && isExcluded(name))) leaveOut(scan, path, `excluded in ${COURSE_FILE}`);
  }
}

function requireGit({ isTrackedOnly, purpose }: Place, root: string, { isCheckout, failure }: Tracking): void {
  if (isTrackedOnly && !isCheckout)
    throw new CourseError(
      `--tracked: ${root} isn't in a Git checkout.\nRun "git init" and "git add" your course's files, or leave out --tracked.`,
    );
  if (failure !== undefined && (isTrackedOnly || purpose === 'build'))
    throw new CourseError(
      `Git decides what a checkout publishes, but it can't list its files (${failure}).\nInstall Git and make "git status" work.`,
    );
}

function rulesOf({ folder, filesFolder, file }: Place, scenarioFolders: ScenarioFolders): HidingRules {
  const pages = (file.pages ?? []).filter((name) => name !== '.').map((name) => join(folder, name));
  return { scenarioFolders, include: includedIn(file), filesFolder, pages };
}

/** Scans a folder, without the files that the author hid, or that course.yaml excludes or maps. */
function scanSource(place: Place, root: string, listed: readonly string[], tracking: Tracking, course?: Source): Source {
  const { folder, out, onFolder, purpose } = place;
  requireGit(place, root, tracking);
  const scan = scanFolder(root, { top: folder, listed: new Set(listed), tracking, out, onFolder });
  dropExcluded(scan, root, place);
  const scenarioFolders = new Map([...scenarioFoldersIn(scan, root, purpose === 'build'), ...(course?.scenarioFolders ?? [])]);
  const mapped = dropMapped(scan, root, place);
  // This comes before the choice, so that a structure.json or a draft hides its folder even before it's committed.
  dropHidden(scan, root, rulesOf(place, scenarioFolders));
  return { scan, root, scenarioFolders, mapped };
}

const nameIn = ({ folder }: Place, root: string, path = ''): string => relativePath(folder, join(root, path)) || '.';

/** Joins the files of several scans, hidden ones too, by their paths in the course. Reading from the result changes none of them. */
function joined(place: Place, sources: readonly Source[]): { all: Scan; uses: Uses } {
  const all: Scan = { ...sources[0]!.scan, files: new Map(), leftOut: new Map(), hidden: new Map() };
  for (const part of ['hidden', 'files'] as const)
    for (const { scan, root } of sources) for (const [path, file] of scan[part]) all.files.set(nameIn(place, root, path), file);
  const { repository } = place.file;
  const homes = new Set(sources.map(({ root }) => nameIn(place, root)).toReversed());
  return { all, uses: new Uses(all, [...homes], repository ? posix.basename(repository.url) : undefined) };
}

/** Leaves out the files that aren't chosen, and hides those of drafts. Both are given by their paths in the course. */
function withhold(place: Place, source: Source, whyUnchosen: (name: string) => string | undefined, ofDrafts: ReadonlySet<string>): void {
  const { scan, root, scenarioFolders } = source;
  const rules = rulesOf(place, scenarioFolders);
  for (const [path, file] of scan.files) {
    const name = nameIn(place, root, path);
    const reason = whyUnchosen(name);
    const hiding = { reason: FOR_DRAFT, top: path };
    const isOfDraft = ofDrafts.has(name) || ofDrafts.has(nameIn(place, file.source));
    if (isOfDraft && !isAskedFor(join(root, path), hiding, rules)) {
      leaveOut(scan, path, FOR_DRAFT);
      scan.hidden.set(path, { ...file, hiding });
    } else if (reason) {
      leaveOut(scan, path, reason);
      if (!place.isTrackedOnly) scan.unchosen.set(path, { ...file, whyUnpublished: reason });
    }
  }
  for (const [path, file] of scan.hidden) {
    const reason = whyUnchosen(nameIn(place, root, path));
    if (reason && place.isTrackedOnly) scan.hidden.delete(path);
    else scan.hidden.set(path, { ...file, whyUnchosen: reason });
  }
}

function restoreUnchosen(place: Place, { scan, root }: Source, isWanted: (name: string) => boolean): void {
  for (const [path, file] of scan.unchosen) {
    if (!isWanted(nameIn(place, root, path))) continue;
    scan.leftOut.delete(path);
    scan.files.set(path, file);
  }
}

/** `check` plays the pages that aren't chosen too, with their files. Any other file is missing, as it is for readers. */
function wantedByCheck(unchosen: ReadonlyMap<string, string>, all: Scan, uses: Uses): Set<string> {
  const isPlayed = (path: string): boolean => (isPage(path) || uses.scenarios.has(path)) && unchosen.get(path) !== REFUSED;
  const starts = [...all.files].filter(([path, { hiding }]) => isPlayed(path) && (hiding || unchosen.has(path))).map(([path]) => path);
  return uses.reach(starts, ({ path }) => unchosen.has(path) && unchosen.get(path) !== REFUSED, true);
}

/** Warns where a published page needs a file that isn't. A build reports links and pictures itself. */
function missingFileWarnings({ purpose }: Place, all: Scan, uses: Uses, unchosen: ReadonlyMap<string, string>): Problem[] {
  if ([...unchosen.values()].every((reason) => reason === UNCHOSEN)) return [];
  return [...all.files].flatMap(([file, { source, hiding }]) => {
    if (!isPage(file) || hiding || unchosen.has(file)) return [];
    const needed = uses.of(file).filter(({ path, kind }) => unchosen.has(path) && (kind === 'command' || purpose === 'preview'));
    return Array.from(new Set(needed.map(({ path }) => path)), (path) => ({
      file,
      line:
        optionalText(source)
          .split('\n')
          .findIndex((row) => row.includes(posix.basename(path))) + 1 || 1,
      message: `readers won't have "${path}" (${unchosen.get(path)})`,
      neverFails: true,
    }));
  });
}

function dropFromMapped(place: Place, course: Source, unchosen: ReadonlyMap<string, string>, scan: Scan, root: string): void {
  dropExcluded(scan, root, place);
  // The course's structure.json has no reason to list a mapped folder, so only the folder's own hides anything in an unlisted one.
  const inherited = course.scenarioFolders.get(root) === undefined ? course.scenarioFolders : [];
  const source = { scan, root, scenarioFolders: new Map([...scenarioFoldersIn(scan, root, place.purpose === 'build'), ...inherited]) };
  dropHidden(scan, root, rulesOf(place, source.scenarioFolders));
  const { all, uses } = joined(place, [course, source]);
  // Mapping a folder chooses its files, unless it's the course's own.
  const isOwn = pathInside(root, place.filesFolder) !== undefined;
  function whyUnchosen(name: string): string | undefined {
    const file = all.files.get(name)!;
    if (isRefused(place, name, file)) return REFUSED;
    return isOwn ? (unchosen.get(name) ?? (place.tracking.isCheckout && !file.isTracked ? UNTRACKED : undefined)) : undefined;
  }
  const ofDrafts = usedOnlyByDrafts(all, uses, (name) => !whyUnchosen(name));
  withhold(place, source, whyUnchosen, ofDrafts);
  restoreUsed(scan, root, course.scan, !isOwn);
  if (place.purpose === 'preview' && isOwn) restoreUnchosen(place, source, () => true);
  if (place.purpose !== 'build') restoreForPreview(scan, root, course.scan, !isOwn);
}

export function selectFiles(place: Place, homeTracking: Tracking): Selection {
  const { folder, filesFolder, file, tracking, purpose } = place;
  const included = includedIn(file);
  const includedInCourse = included.map((path) => posix.join(pathInside(folder, filesFolder) ?? '..', path));
  const course = scanSource(place, folder, [...namedIn(file), ...includedInCourse], tracking);
  const home = scanSource(place, filesFolder, included, homeTracking, course);
  const sources = [course, home];
  const { all, uses } = joined(place, sources);
  const isInCheckout = (name: string): boolean => (pathInside(filesFolder, join(folder, name)) ? homeTracking : tracking).isCheckout;
  const mapped = sources.flatMap((source) => Array.from(source.mapped ?? [], (path) => nameIn(place, source.root, path)));
  const whyUnchosen = unchosenIn(place, { all, uses, scenarioFolders: course.scenarioFolders, mapped, isInCheckout });
  const ofDrafts = usedOnlyByDrafts(all, uses, (name) => !whyUnchosen.has(name));
  for (const source of sources) withhold(place, source, (name) => whyUnchosen.get(name), ofDrafts);
  restoreUsed(course.scan, folder);
  restoreUsed(home.scan, filesFolder, course.scan);
  const unchosen = new Map([...whyUnchosen].filter(([name]) => !all.files.get(name)!.hiding && !ofDrafts.has(name)));
  if (purpose !== 'build') {
    const wanted = purpose === 'check' ? wantedByCheck(unchosen, all, uses) : unchosen;
    for (const source of sources) restoreUnchosen(place, source, (name) => wanted.has(name));
    restoreForPreview(course.scan, folder);
    restoreForPreview(home.scan, filesFolder, course.scan);
  }
  const mentions = mentionsIn(course.scan);
  for (const { scan, root } of sources) keepUsed(scan, root, mentions);
  return {
    scan: course.scan,
    homeScan: home.scan,
    mentions,
    all,
    unchosen,
    warnings: missingFileWarnings(place, all, uses, unchosen),
    dropFromMapped: (scan, root) => dropFromMapped(place, course, whyUnchosen, scan, root),
  };
}
