/**
 * Decides which files someone chose to publish. Every output is made from what is left afterward.
 *
 * - course.yaml chooses what it names, and `publish` can also refuse a file.
 * - In a checkout, Git chooses the rest.
 * - Outside one, the home page and the named files choose whatever they lead to.
 */
import { join } from 'node:path';
import { COURSE_FILE, type CourseFile } from '../settings/course-file.ts';
import { originalOf } from './content.ts';
import { matcherOf } from './home.ts';
import { foldersAbove, isAtOrIn, isMarkdown, isPage, pathInside, relativePath } from './paths.ts';
import { UNLISTED_FOLDER, type FoundFile, type Scan, type ScenarioFolders } from './scan.ts';
import { UNTRACKED } from './tracking.ts';
import type { Use, Uses } from './uses.ts';

export const UNCHOSEN = `no page or ${COURSE_FILE} leads to it`;
export const REFUSED = `"publish" in ${COURSE_FILE} says no`;

export interface Chooser {
  readonly folder: string;
  readonly filesFolder: string;
  readonly file: CourseFile;
  /** Whether `--tracked` is given, so that course.yaml can't add an untracked file. */
  readonly isTrackedOnly: boolean;
}

/** The files to choose from. Their paths are relative to the course's folder. */
interface Candidates {
  /** The files of the course and of its home directory, hidden ones too. */
  readonly all: Scan;
  readonly uses: Uses;
  readonly scenarioFolders: ScenarioFolders;
  /** Those that a mapping has chosen. */
  readonly mapped: readonly string[];
  readonly isInCheckout: (path: string) => boolean;
}

export const namedIn = ({ content = [], texts }: CourseFile): string[] => [...content, ...(texts ? [texts] : [])];
export const includedIn = ({ files }: CourseFile): string[] => files.include.filter((pattern) => pattern !== '.');

/** Returns what the most exact entry of `publish` says about a path in the course. */
export const answerFor = ({ publish }: Pick<CourseFile, 'publish'>, path: string): boolean | undefined =>
  [path, ...foldersAbove(path)].map((name) => publish.get(name.normalize())).find((answer) => answer !== undefined);

/** A symbolic link is refused with its target. */
export const isRefused = ({ folder, file }: Chooser, path: string, { source }: FoundFile): boolean =>
  [path, relativePath(folder, source)].some((each) => answerFor(file, each) === false);

/** Returns a test for the files that course.yaml names one by one, in `files.include` or in `publish`. */
function namedTest({ folder, filesFolder, file }: Chooser): (path: string) => boolean {
  const names = new Set([COURSE_FILE, ...namedIn(file), ...(file.pages ?? [])]);
  const isIncluded = matcherOf(includedIn(file));
  return (path) => {
    const inFiles = pathInside(filesFolder, join(folder, path));
    return names.has(path) || answerFor(file, path) === true || (inFiles !== undefined && isIncluded(inFiles));
  };
}

/** Returns what a course outside a checkout starts from, besides its named files. */
function startsOf({ folder, filesFolder, file }: Chooser, { all, uses, scenarioFolders }: Candidates): string[] {
  const paths = [...all.files.keys()];
  const tops = paths.filter((path) => !path.includes('/'));
  const home = tops.find((path) => /^_?index\.md$/i.test(path)) ?? tops.find((path) => /^readme\.md$/i.test(path));
  const isListedScenario = (path: string): boolean =>
    uses.scenarios.has(path) && (path === 'index.json' || (tops.includes('structure.json') && scenarioFolders.has(folder)));
  const pageFolders = (file.pages ?? []).filter((name) => name !== '.');
  const isListedPage = (path: string): boolean =>
    pageFolders.some((name) => isAtOrIn(path, name)) && (isMarkdown(path) ? !uses.isLessonOrTask(path) : uses.scenarios.has(path));
  // The course's own folder is the default, so naming it chooses nothing. With a list in `include`, only that counts.
  const isHomeNamed = pathInside(filesFolder, folder) === undefined && file.files.include.includes('.');
  const isInHome = (path: string): boolean => isHomeNamed && pathInside(filesFolder, join(folder, path)) !== undefined;
  return paths.filter((path) => path === home || isListedScenario(path) || isListedPage(path) || isInHome(path));
}

/** Returns why each file that isn't chosen is left out. */
export function unchosenIn(chooser: Chooser, candidates: Candidates): Map<string, string> {
  const { all, uses, mapped, isInCheckout } = candidates;
  const paths = [...all.files.keys()];
  const isNamed = chooser.isTrackedOnly ? () => false : namedTest(chooser);
  const refused = new Set(paths.filter((path) => isRefused(chooser, path, all.files.get(path)!)));
  const chosen = new Set([...mapped, ...paths.filter((path) => all.files.get(path)!.isTracked || isNamed(path))]);
  if (!paths.every(isInCheckout)) {
    /** A hidden page may be chosen, but it isn't shown, so it leads nowhere. */
    function isFollowed({ path, kind }: Use): boolean {
      const { hiding } = all.files.get(path)!;
      const isShown = !hiding || kind === 'part' || hiding.reason === UNLISTED_FOLDER || !(isPage(path) || uses.scenarios.has(path));
      if (!isShown && !isInCheckout(path)) chosen.add(path);
      return isShown && !refused.has(path) && (chosen.has(path) || !isInCheckout(path));
    }
    const starts = [...chosen, ...startsOf(chooser, candidates).filter((path) => !isInCheckout(path))];
    for (const path of starts) chosen.add(path);
    const shown = starts.filter((path) => !refused.has(path) && !all.files.get(path)!.hiding);
    for (const path of uses.reach(shown, isFollowed)) chosen.add(path);
  }
  const whyNot = (path: string): string | undefined => {
    if (refused.has(path)) return REFUSED;
    if (chosen.has(path)) return undefined;
    return isInCheckout(path) ? UNTRACKED : UNCHOSEN;
  };
  const unchosen = new Map<string, string>();
  for (const path of paths) {
    // Without its lesson or task, a translation would pass for a page.
    const original = originalOf(path);
    const isOrphan = original !== path && all.files.has(original) && whyNot(original) && uses.isLessonOrTask(original);
    const reason = whyNot(isOrphan ? original : path);
    if (reason) unchosen.set(path, reason);
  }
  return unchosen;
}
