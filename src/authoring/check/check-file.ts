/** Runs the commands of one page, lesson, task or figure on a simulated cluster, and reports the problems. */
import type { PageFolder } from '#course';
import type { Lab } from '#lab';
import type { SimulatedLab } from '#lab/simulated';
import { allSteps, LessonError, setsOwnPace, TaskSession, type Lesson, type Task } from '#lessons';
import { errorMessage } from '#stdlib';
import type { StartCluster } from './cluster.ts';
import { Failure } from './finding.ts';
import { gapsInCluster, gapsInOutput } from './gaps.ts';
import { pressFigureButton } from './lessons/figure-button.ts';
import { closeLearner, openLesson, type Learner } from './lessons/learner.ts';
import { LessonTrials, playThrough } from './lessons/lesson-trials.ts';
import { followText } from './lessons/run-buttons.ts';
import { attemptTask, taskTrials } from './lessons/task-trials.ts';
import { readPage } from './pages/page.ts';
import { Reader, workspaceOn } from './pages/reader.ts';
import type { FileReport } from './report.ts';

export interface CheckedFile {
  readonly text: string;
  /** Where Run puts the file's commands. */
  readonly folder: PageFolder | undefined;
  /** The same for all pages of the course. */
  readonly pageFolders: readonly PageFolder[];
  readonly report: FileReport;
}

/**
 * The shell sessions whose commands are reported: `lesson` runs setups and step buttons, `solution` runs solutions and deliberately wrong
 * solutions, and `learner` runs the Run buttons. The commands that a lesson's checks run aren't reported.
 */
const PLAYED_SESSIONS = ['lesson', 'solution', 'learner'];

/** Reports any error from `work` instead of throwing, so that the check can continue. Returns whether `work` succeeded. */
export async function completes(report: FileReport, work: () => unknown): Promise<boolean> {
  try {
    await work();
    return true;
  } catch (error) {
    if (error instanceof LessonError) for (const { line, message } of error.problems) report.add({ level: 'error', at: line, message });
    else report.add({ level: 'error', at: error instanceof Failure ? error.at : 1, message: errorMessage(error) });
    return false;
  }
}

function reportingCommands({ lab }: SimulatedLab, report: FileReport): Lab {
  const run = lab.run.bind(lab);
  return Object.assign<Lab, Pick<Lab, 'run'>>(lab, {
    async run(text, options) {
      const result = await run(text, options);
      if (!PLAYED_SESSIONS.includes(options?.session ?? '')) return result;
      const [at, output] = [text.split('\n', 1), result.stdout + result.stderr];
      report.command(at, text, output);
      for (const message of gapsInOutput(text, output)) report.add({ level: 'lacks', at, message });
      return result;
    },
  });
}

async function reportClusterGaps(cluster: SimulatedLab, { text, report }: CheckedFile): Promise<void> {
  for (const { message, image = '' } of await gapsInCluster(cluster))
    report.add({ level: 'lacks', at: text.split('\n').findIndex((line) => line.includes(image)) + 1 || 1, message });
}

export async function checkLesson(lesson: Lesson, file: CheckedFile, start: StartCluster): Promise<void> {
  const { text, pageFolders, report } = file;
  const folder = lesson.isPage ? file.folder : undefined;
  const trials = new LessonTrials(lesson, async (): Promise<Learner> => {
    const cluster = await start(lesson.id, lesson.cluster);
    return openLesson(lesson, cluster, reportingCommands(cluster, report));
  });
  const play = (name: string, work: () => Promise<void>): Promise<boolean> => {
    report.add({ level: 'note', at: 1, message: `testing that ${name}` });
    return completes(report, work);
  };
  if (allSteps(lesson).some(({ solutions, guess }) => solutions.length > 0 || guess)) {
    const isSolvable = await play('the first solutions pass', async () => {
      const learner = await trials.restart();
      await playThrough(learner, report.add).finally(() => reportClusterGaps(learner.cluster, file));
    });
    // Stop if a step's first solution failed, because the remaining trials rely on those solutions.
    if (!isSolvable) return trials.close();
    for (const { name, run } of trials.tricksAndOtherSolutions) await play(name, () => run(report.add));
  }
  await play('the Run buttons work', async () => {
    const learner = await trials.restart();
    const reader = setsOwnPace(lesson) ? undefined : new Reader(workspaceOn(learner.cluster, pageFolders), readPage(text), folder, report);
    await followText(learner, { onFinding: report.add, reader }).finally(() => reportClusterGaps(learner.cluster, file));
  });
  trials.close();
}

/** Presses the figure's button as a reader would. If that works, it gets the trials of any lesson too. */
export async function checkFigure(figure: Lesson, file: CheckedFile, start: StartCluster): Promise<void> {
  const { report } = file;
  report.add({ level: 'note', at: 1, message: "testing that the figure's button gives its answer" });
  const cluster = await start(figure.id, figure.cluster);
  const learner = await openLesson(figure, cluster, reportingCommands(cluster, report));
  const works = await completes(report, () => pressFigureButton(learner));
  closeLearner(learner);
  if (works) await checkLesson(figure, file, start);
}

export async function checkTask(task: Task, file: CheckedFile, start: StartCluster): Promise<void> {
  const { report } = file;
  const { solutions, tricks } = taskTrials(task);
  for (const trial of [...solutions, ...tricks]) {
    report.add({ level: 'note', at: 1, message: `testing that it gives ${trial.name}` });
    const cluster = await start(task.id, task.cluster);
    const session = new TaskSession(reportingCommands(cluster, report), task, task.variant?.ids.indexOf(task.variant.id));
    await attemptTask(cluster, session, async (attempt) => {
      await completes(report, () => trial.run(attempt, report.add));
      if (solutions.includes(trial)) await reportClusterGaps(cluster, file);
    });
  }
}
