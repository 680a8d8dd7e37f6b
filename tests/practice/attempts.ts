/** Plays tasks on simulated clusters, and says what is wrong with their grades. */
import type { Lab } from '#lab';
import { taskOf, type Grade, type Task } from '#lessons';
import type { Play } from '../../src/lessons/engine/file/lesson.ts';
import { TaskSession } from '../../src/lessons/engine/practice/task-session.ts';
import { resumedCluster, type Student } from '../simulation/student.ts';
import { TypedSolution } from '../terminal/typed-solution.ts';

/** Lab time that a setup, a solution or a grading may take. */
const LIMIT_MS = 20 * 60_000;

export interface Attempt {
  readonly session: TaskSession;
  readonly student: Student;
  play(plays: readonly Play[]): Promise<void>;
  grade(): Promise<Grade>;
}

export async function withAttempt<T>(
  task: Task,
  work: (attempt: Attempt) => Promise<T>,
  seenAs = ({ lab }: Student): Lab => lab,
): Promise<T> {
  const student = await resumedCluster(task.id, task.cluster);
  const session = new TaskSession(seenAs(student), task);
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

const failuresOf = ({ checks, damage }: Grade): string[] => [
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

async function problemsWhenTyped(task: Task): Promise<string[]> {
  const typed = new TypedSolution();
  const problems = await withAttempt(task, (attempt) => problemsOfSolution(attempt, task.solutions[0]!), typed.labOf);
  return [...problems, ...(await typed.problems())];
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
  const trial = (what: string, seed: number, play: (attempt: Attempt, task: Task) => Promise<string[]>): Trial => {
    const task = variants[seed % variants.length]!;
    const name = task.variant ? `${what} (${task.variant.id})` : what;
    return { name, isBasic: seed === 0, run: () => withAttempt(task, (attempt) => play(attempt, task)) };
  };
  return [
    ...variants.map((_task, seed) =>
      trial('no points before any work, and all for the model solution', seed, async (attempt, { solutions }) => [
        ...(await problemsBeforeWork(attempt)),
        ...(await problemsOfSolution(attempt, solutions[0]!)),
      ]),
    ),
    { name: 'all points for the typed model solution, and shows its output', isBasic: true, run: () => problemsWhenTyped(variants[0]!) },
    ...first.solutions
      .slice(1)
      .map((_plays, at) =>
        trial(`all points for solution ${at + 2}`, at + 1, (attempt, { solutions }) => problemsOfSolution(attempt, solutions[at + 1]!)),
      ),
    ...first.tricks.map((_plays, at) =>
      trial(`fewer points for trick ${at + 1}`, at + 2, (attempt, { tricks }) => problemsOfTrick(attempt, tricks[at]!)),
    ),
  ];
}
