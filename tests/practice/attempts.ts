/** Plays tasks on simulated clusters, and says what is wrong with their grades. */
import { decodeSnapshot, encodeSnapshot, type Lab } from '#lab';
import { simulatedLab } from '#lab/simulated';
import { taskOf, type Grade, type Task } from '#lessons';
import { isSampled } from '../simulation/sample.ts';
import type { Play } from '../../src/lessons/engine/file/lesson.ts';
import { TaskSession } from '../../src/lessons/engine/practice/task-session.ts';
import { atTheKeyboard, resumedCluster, type Student } from '../simulation/student.ts';
import { TypedSolution } from '../terminal/typed-solution.ts';

/** Lab time that a setup, a solution or a grading may take. */
const LIMIT_MS = 20 * 60_000;

export interface Attempt {
  readonly session: TaskSession;
  readonly student: Student;
  play(plays: readonly Play[]): Promise<void>;
  grade(): Promise<Grade>;
}

type Work<T> = (attempt: Attempt) => Promise<T>;

export async function withAttempt<T>(task: Task, work: Work<T>, seenAs = ({ lab }: Student): Lab => lab): Promise<T> {
  const student = await resumedCluster(task.id, task.cluster);
  return withSession(student, new TaskSession(seenAs(student), task), work);
}

/** Continues an attempt on a new cluster from a stored snapshot, as an exam does. The original stands still meanwhile. */
export async function withCopy<T>({ student, session: { task, baseline } }: Attempt, work: Work<T>): Promise<T> {
  const { snapshots } = student.lab;
  const { id, wallMs } = await student.settle(snapshots.take(), LIMIT_MS, 'the snapshot');
  const from = decodeSnapshot(structuredClone(encodeSnapshot(await snapshots.read(id))));
  const copy = atTheKeyboard(await simulatedLab(`${task.id} (${task.variant?.id}) ${wallMs}`, task.cluster, undefined, { from, wallMs }));
  return withSession(copy, new TaskSession(copy.lab, task, 0, structuredClone(baseline)), work);
}

async function withSession<T>(student: Student, session: TaskSession, work: Work<T>): Promise<T> {
  try {
    await student.settle(session.setUp(), LIMIT_MS, 'the setup');
    return await work({
      session,
      student,
      play: (plays) => student.settle(session.play(plays), LIMIT_MS, 'the actions'),
      grade: () => student.settle(session.grade(), LIMIT_MS, 'the grading'),
    });
  } finally {
    session.close();
    student.lab.close();
  }
}

export const failuresOf = ({ checks, damage }: Grade): string[] => [
  ...checks.filter(({ passed }) => !passed).map(({ id }) => id),
  ...damage.map(({ what, name }) => `${name} ${what}`),
];

async function problemsBeforeWork({ grade }: Attempt): Promise<string[]> {
  const { checks, damage } = await grade();
  const wrong = checks.filter(({ passed, of }) => passed === of > 0);
  return wrong.map(
    ({ id, passed }) => `before any work, "${id}" ${passed ? 'passes' : 'fails'} ${id === 'collateral' ? JSON.stringify(damage) : ''}`,
  );
}

async function problemsOfSolution({ play, grade }: Attempt, solution: readonly Play[]): Promise<string[]> {
  await play(solution);
  return failuresOf(await grade()).map((failure) => `after the solution, this fails: ${failure}`);
}

async function problemsOfTrick({ play, grade }: Attempt, trick: readonly Play[]): Promise<string[]> {
  await play(trick);
  const { points, of } = await grade();
  return points < of ? [] : ['the trick gets full points'];
}

/** An exam hands a cluster back from one snapshot, and grades another. Neither may repair the fault or undo the learner's work. */
async function problemsInExam(attempt: Attempt): Promise<string[]> {
  const problems = await withCopy(attempt, async (copy) => [
    ...(await problemsBeforeWork(copy)),
    ...(await problemsOfSolution({ ...copy, grade: () => withCopy(copy, ({ grade }) => grade()) }, copy.session.task.solutions[0]!)),
  ]);
  return problems.map((problem) => `resumed from a snapshot: ${problem}`);
}

/** The first variant is typed into a terminal. */
function problemsOfModelSolution(task: Task, isFirstVariant: boolean): Promise<string[]> {
  const typed = isFirstVariant ? new TypedSolution() : undefined;
  // The variants of a troubleshooting task have different faults. Those of other tasks differ only in names and numbers.
  const isResumed = isFirstVariant || task.domain === 'troubleshooting';
  const work: Work<string[]> = async (attempt) => [
    ...(isResumed ? await problemsInExam(attempt) : []),
    ...(await problemsBeforeWork(attempt)),
    ...(await problemsOfSolution(attempt, task.solutions[0]!)),
    ...((await typed?.problems()) ?? []),
  ];
  return withAttempt(task, work, typed?.labOf);
}

/** One way to play a task. Each needs a cluster of its own. */
export interface Trial {
  readonly name: string;
  /** It's the model solution of the first variant. */
  readonly isBasic: boolean;
  run(): Promise<string[]>;
}

/** The model solution in every variant, the other solutions, and the tricks. Those two move on to the next variant each time. */
export async function trialsOf(id: string): Promise<Trial[]> {
  const first = await taskOf(id);
  if (!first) throw new Error(`there is no task "${id}"`);
  const variants = await Promise.all((first.variant?.ids ?? ['']).map(async (_id, seed) => (await taskOf(id, 'en', seed))!));
  const trial = (what: string, seed: number, play: (task: Task) => Promise<string[]>): Trial => {
    const task = variants[seed % variants.length]!;
    const name = task.variant ? `${what} (${task.variant.id})` : what;
    return { name, isBasic: seed === 0, run: () => play(task) };
  };
  // Outside troubleshooting, a seed only fills in other names and numbers. The solutions and tricks below still use several seeds.
  const seeds = isSampled && first.domain !== 'troubleshooting' ? [0] : [...variants.keys()];
  return [
    ...seeds.map((seed) =>
      trial('no points before any work, and all for the model solution', seed, (task) => problemsOfModelSolution(task, seed === 0)),
    ),
    ...first.solutions
      .slice(1)
      .map((_plays, at) =>
        trial(`all points for solution ${at + 2}`, at + 1, (task) =>
          withAttempt(task, (attempt) => problemsOfSolution(attempt, task.solutions[at + 1]!)),
        ),
      ),
    ...first.tricks.map((_plays, at) =>
      trial(`fewer points for trick ${at + 1}`, at + 2, (task) =>
        withAttempt(task, (attempt) => problemsOfTrick(attempt, task.tricks[at]!)),
      ),
    ),
  ];
}
