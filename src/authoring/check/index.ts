/**
 * `tabernetes check` runs a course's commands on simulated clusters, without a browser or a network. This file parses the arguments. Read
 * course-check.ts next.
 */
import { parseArgs } from 'node:util';
import type { PreparedClusterCache } from '#lab';
import { createPreparedClusters } from '#lab/simulated';
import { errorMessage } from '#stdlib';
import { CourseError } from '../folder/course-error.ts';
import { siteDownloadWarnings } from '../folder/mappings.ts';
import { readCourse, type FolderCourse } from '../folder/read-course.ts';
import { expandWildcards } from '../folder/wildcards.ts';
import { pageFoldersOf } from '../pages/page-folders.ts';
import { unpublishedLines } from '../site/lists.ts';
import { figuresOf } from '../site/read-content.ts';
import { clusterStarter } from './cluster.ts';
import { CourseCheck } from './course-check.ts';
import { Report, type Print } from './report.ts';
import { selectFiles } from './selection.ts';

const USAGE = `Play a course's pages, lessons, tasks and figures on a simulated cluster. For each page, scenario or figure,
it says that all commands ran, where it stopped, or why the result isn't confirmed. It also names
what the lab lacks, and prints the lines of course.yaml that supply it.

Usage:
  tabernetes check FOLDER          check everything in the folder
  tabernetes check FOLDER FILE...  check these files or subfolders, in this order

Options:
  --files DIR  the folder whose contents go into the home directory, as for "build"
  --tracked    use only files that Git tracks, whatever course.yaml names
  --fresh      give each page a new cluster, instead of the previous page's
  --strict     also fail after a warning
  --verbose    print each command with its output
  -h, --help

The exit code is 1 after an error, and 2 for wrong arguments or if there's nothing to check.
A result that isn't confirmed never fails the check.`;

const ORDER_NOTE = 'The pages ran in the order of their paths. If readers follow another, list them under "pages" in course.yaml.';

const OPTIONS = {
  files: { type: 'string' },
  tracked: { type: 'boolean' },
  fresh: { type: 'boolean' },
  strict: { type: 'boolean' },
  verbose: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

interface Environment {
  readonly print?: Print;
  readonly printError?: Print;
  readonly prepared?: PreparedClusterCache;
}

const usageError = (message: string): CourseError => new CourseError(`${message}\nSee "tabernetes check --help".`);

function readArguments(args: string[]): ReturnType<typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>> {
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw usageError(errorMessage(error).replace(/ To specify a positional.*/s, ''));
  }
}

function reportWarnings(course: FolderCourse, report: Report): void {
  const { warnings, notes } = course.foundScenarios;
  for (const { file, line, message, neverFails } of [...course.warnings, ...warnings, ...siteDownloadWarnings(course)])
    report.forFile(file).add({ level: neverFails ? 'skipped' : 'warning', at: line, message });
  for (const { file, line, message } of notes) report.forFile(file).add({ level: 'skipped', at: line, message });
}

async function run(args: string[], { print = console.log, prepared = createPreparedClusters() }: Environment): Promise<number> {
  const { values, positionals } = readArguments(args);
  const [folder, ...names] = [...expandWildcards(positionals.slice(0, 1)), ...positionals.slice(1)];
  if (values.help) {
    print(USAGE);
    return 0;
  }
  if (!folder) throw usageError('Name the course\'s folder, as in "tabernetes check .".');
  const report = new Report(folder, values.verbose ?? false, print);
  let hasFigure = false;
  try {
    const read = await readCourse(folder, { files: values.files, tracked: values.tracked, purpose: 'check' });
    const course = { ...read, pageFolders: await pageFoldersOf(read, true) };
    hasFigure = course.embeds.hasFigure;
    const check = new CourseCheck(course, report, clusterStarter(course, prepared));
    if (names.length === 0) reportWarnings(course, report);
    for (const line of unpublishedLines(course)) print(`A build leaves out ${line}.`);
    for (const file of selectFiles(course, names, figuresOf(course))) {
      await check.check(file);
      if (values.fresh) check.closeCluster();
    }
    check.closeCluster();
    const isByPath = names.length === 0 && course.listedPages.length === 0 && report.played.page > 1;
    if (isByPath && report.hasErrors && !values.fresh) print(ORDER_NOTE);
    report.printVerdicts({ addons: course.cluster.addons ?? [], include: course.include });
  } catch (error) {
    if (!(error instanceof CourseError) || error.problems.length === 0) throw error;
    for (const { file, line, message } of error.problems) report.forFile(file).add({ level: 'error', at: line, message });
  }
  if (!report.hasErrors && !hasFigure && !Object.values(report.played).some(Boolean))
    throw new CourseError("There's nothing to check: no lesson, no task and no Markdown page with commands.");
  print(report.summary);
  return report.hasErrors || (values.strict && report.hasWarnings) ? 1 : 0;
}

/** Takes the arguments after `check`, and resolves to the exit code. */
export async function checkCourse(args: string[], environment: Environment = {}): Promise<number> {
  try {
    return await run(args, environment);
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    (environment.printError ?? console.error)(error.message);
    return 2;
  }
}
