/**
 * Finds the Killercoda and Katacoda scenarios in a course's folder. Every file is looked up among the scanned ones, so no name in a
 * scenario can reach outside the folder. Read read-scenario.ts next, and then scenario-pages.ts.
 */
import { join, posix } from 'node:path';
import type { Problem } from '#lessons';
import type { ClusterSpec } from '#spec';
import { CourseError } from '../folder/course-error.ts';
import { whyAnswers } from '../folder/home.ts';
import { foldersAbove, optionalText, textOf } from '../folder/paths.ts';
import { IN_OUTPUT, whyPrivate } from '../folder/private-files.ts';
import { readAllowed, UNLISTED_FOLDER, UNLISTED_SCENARIO, whyMissing, type Scan, type ScenarioFolders } from '../folder/scan.ts';
import type { CourseReader } from './assets.ts';
import { JsonFile } from './json-file.ts';
import { readScenario, type FolderScenario } from './read-scenario.ts';
import { Structure } from './structure.ts';

/** Other programs have an index.json too. These recognize a scenario's by its image or by its pages, even if it isn't valid JSON. */
const IMAGE_FIELD = /"backend"\s*:\s*\{[^{}]*"(?:imageid|dockerimage)"\s*:/;
const PAGE_FIELDS = [/"details"\s*:\s*\{/, /"(?:intro|steps|finish)"\s*:/, /"(?:text|intro)"\s*:\s*"(?:[^"\s]+|[^"]*\.md)"/];
const STRUCTURE_FIELDS = /"items"\s*:\s*\[\s*\{[^{}]*"path"\s*:/;
const INDEX_BYTES_MAX = 1024 ** 2;

const isScenario = (json: string): boolean => IMAGE_FIELD.test(json) || PAGE_FIELDS.every((field) => field.test(json));

export interface FoundScenarios {
  /** The scenarios that can be played, by the path of their index.json. */
  readonly playable: ReadonlyMap<string, FolderScenario>;
  /** Why each of the others can't, by the same path. */
  readonly broken: ReadonlyMap<string, Problem>;
  /** The paths of both kinds, in reading order. */
  readonly paths: readonly string[];
  /** The paths of the files that the scenarios are made from. */
  readonly sources: ReadonlySet<string>;
  /** The title of the top folder's structure file, or of the only scenario. */
  readonly title: string | undefined;
  readonly warnings: readonly Problem[];
  /** The entries of structure files that aren't shown, and that `warnings` lacks, such as repeated ones. They never fail a check. */
  readonly notes: readonly Problem[];
  /** Whether a Markdown file belongs to a scenario, and so isn't a page of its own. */
  owns(path: string): boolean;
}

function readerOf(scan: Scan, sources: Set<string>): CourseReader {
  function whyWithheld(path: string, bytes: Buffer): string | undefined {
    const reason = whyAnswers(scan, path, bytes) ?? whyPrivate(scan, path, bytes);
    return reason === IN_OUTPUT ? undefined : reason;
  }
  const withheld = new Map<string, string>();
  return {
    paths: new Set(scan.files.keys()),
    read(path) {
      const bytes = readAllowed(scan, path, true);
      const reason = bytes && whyWithheld(path, bytes);
      if (reason) withheld.set(path, reason);
      else if (bytes) sources.add(path);
      return reason ? undefined : bytes;
    },
    whyMissing: (path) => (withheld.has(path) ? `"${path}" is left out (${withheld.get(path)})` : whyMissing(scan, path)),
  };
}

/** Returns the warnings, and one for each scenario that can't be played. */
export const scenarioWarnings = ({ broken, warnings, notes }: FoundScenarios): Problem[] => [
  ...Array.from(broken.values(), (problem) => ({ ...problem, message: `${problem.message}, so this scenario is left out` })),
  ...warnings,
  ...notes,
];

/** Runs `work`. If it throws a CourseError, `onProblem` gets its problems. */
function attempt<Result>(work: () => Result, onProblem: (problem: Problem) => unknown): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof CourseError) || error.problems.length === 0) throw error;
    error.problems.forEach(onProblem);
    return undefined;
  }
}

function readStructure(scan: Scan, warnings: Problem[]) {
  const sources = new Set<string>();
  const course = readerOf(scan, sources);
  const textAt = (path: string): string => textOf(course.read(path) ?? Buffer.alloc(0));
  function isIndex(file: string): boolean {
    const name = posix.basename(file);
    const bytes = name.toLowerCase() === 'index.json' && scan.files.get(file)!.sizeBytes < INDEX_BYTES_MAX && course.read(file);
    if (!bytes) return false;
    const text = textOf(bytes);
    if (text.trim() === '') warnings.push({ file, line: 1, message: "this is empty, so its folder isn't read as a scenario" });
    if (!isScenario(text)) return false;
    if (name !== 'index.json')
      warnings.push({ file, line: 1, message: "rename this to index.json, or its folder isn't read as a scenario" });
    return name === 'index.json';
  }
  const folders = new Set([...course.paths].filter(isIndex).map(posix.dirname));
  // Other programs' index.json files have been read too.
  sources.clear();
  // Without any scenario, the file may be another program's, so its problems don't fail a check.
  const notes: Problem[] = [];
  const problems = folders.size > 0 ? warnings : notes;
  const warnOf = <Result>(work: () => Result): Result | undefined => attempt(work, (problem) => problems.push(problem));
  function open(path: string): JsonFile | undefined {
    if (!scan.files.has(path)) return undefined;
    if (folders.size === 0 && !STRUCTURE_FIELDS.test(String(readAllowed(scan, path)))) return undefined;
    return warnOf(() => new JsonFile(path, textAt(path), problems));
  }
  const structure = new Structure(folders, open, warnOf);
  return { structure, folders, course, sources, textAt, notes: [...notes, ...structure.repeated] };
}

/** Finds which folders the structure files of a scan of `root` hide. `findScenarios` reports their problems. */
export function scenarioFoldersIn(scan: Scan, root: string, isBuild: boolean): ScenarioFolders {
  if (![...scan.files.keys()].some((path) => posix.basename(path) === 'structure.json')) return new Map();
  // Reading a file can add it to `leftOut`, which has to wait until it's known which files the course uses.
  const { structure, folders } = readStructure({ ...scan, leftOut: new Map() }, []);
  const whyHidden = (folder: string): string => (folders.has(folder) ? UNLISTED_SCENARIO : UNLISTED_FOLDER);
  return new Map(
    Array.from(structure.shownFolders(isBuild), ([folder, isShown]) => [join(root, folder), isShown ? undefined : whyHidden(folder)]),
  );
}

export interface ScenarioParts {
  /** The paths of its pages' texts, and of all the files that it's made from. */
  readonly texts: readonly string[];
  readonly files: readonly string[];
  readonly isDraft: boolean;
}

/** Finds what each scenario's index.json names, without reading those files. */
export function scenarioPartsIn(scan: Scan): Map<string, ScenarioParts> {
  const paths = new Set(scan.files.keys());
  const parts = new Map<string, ScenarioParts>();
  for (const [path, { source, sizeBytes }] of scan.files) {
    const text = posix.basename(path) === 'index.json' && sizeBytes < INDEX_BYTES_MAX ? optionalText(source) : '';
    if (!isScenario(text)) continue;
    const files: string[] = [];
    function read(each: string): Buffer | undefined {
      if (!paths.has(each)) return undefined;
      files.push(each);
      return Buffer.alloc(0);
    }
    // `findScenarios` reports the problems.
    const json = attempt(() => new JsonFile(path, text, []), String);
    const pages = json && attempt(() => readScenario(json, { paths, read, whyMissing: String }, {}).pages, String);
    const isDraft = json ? json.fields['draft'] === true || json.fields['published'] === false : /"draft"\s*:\s*true/.test(text);
    parts.set(path, { texts: pages?.flatMap((page) => page.files.text ?? []) ?? [], files, isDraft });
  }
  return parts;
}

export function findScenarios(scan: Scan, cluster: Partial<ClusterSpec>): FoundScenarios {
  const warnings: Problem[] = [];
  const { structure, folders, course, sources, textAt, notes } = readStructure(scan, warnings);
  const playable = new Map<string, FolderScenario>();
  const broken = new Map<string, Problem>();
  const paths = structure.placed.map(({ folder, title, groups }) => {
    const path = posix.join(folder, 'index.json');
    const read = (): FolderScenario => readScenario(new JsonFile(path, textAt(path), warnings), course, cluster);
    const scenario = attempt(read, (problem) => broken.set(path, problem));
    if (scenario) playable.set(path, { ...scenario, title: title ?? scenario.title, groups });
    return path;
  });
  const texts = new Set([...playable.values()].flatMap(({ pages }) => pages.map(({ files }) => files.text)));
  // A scenario at the top owns only the names of its own pages, because the rest of the course is in its folder too.
  const isInFolder = (path: string): boolean =>
    foldersAbove(path).some((folder) => folders.has(folder) && (folder !== '.' || /^(intro|step-\d+|finish)\.md$/.test(path)));
  const title = structure.title ?? (playable.size === 1 ? [...playable.values()][0]!.title : undefined);
  return {
    playable,
    broken,
    paths,
    sources,
    title,
    warnings,
    notes,
    owns: (path) => texts.has(path) || isInFolder(path),
  };
}
