/** Plays a lesson as a learner would, on a simulated cluster of its own. */
import type { Lab } from '#lab';
import { LessonSession, type Lesson } from '#lessons';
import { resumedCluster, type Student } from '../simulation/student.ts';

/** Lab time that the cluster of a lesson and its first state may take. */
const BEGIN_LIMIT_MS = 10 * 60_000;
/** Lab time that a step may take: nodes that go silent need six minutes. */
const STEP_LIMIT_MS = 30 * 60_000;

/** Somebody in a lesson. */
export interface Learner {
  readonly session: LessonSession;
  readonly student: Student;
  /** Runs the cluster until this promise has settled. */
  settle(promise: Promise<unknown>, what: string): Promise<void>;
}

/** Starts the lesson's cluster and opens its first step. `seenAs` gives the lab as the lesson gets it. */
export async function beginLesson(
  lesson: Lesson,
  seed = lesson.id,
  seenAs = ({ lab }: Student): Lab => lab,
  wallMs?: number,
): Promise<Learner> {
  const student = await resumedCluster(seed, lesson.cluster, wallMs);
  const session = new LessonSession({ lab: seenAs(student), lesson, schedule: queueMicrotask, onChange: () => undefined });
  const settle = async (promise: Promise<unknown>, what: string): Promise<void> =>
    void (await student.settle(promise, STEP_LIMIT_MS, what));
  await student.settle(session.begin(), BEGIN_LIMIT_MS, `${lesson.id} begins`);
  return { session, student, settle };
}

/** Ids of the open step's checks that have passed. */
export const passedChecks = ({ session }: Learner): string[] => session.state.checks.filter(({ passed }) => passed).map(({ id }) => id);

/** Passes the steps before `step` by their first solutions. The step after the last is "Your turn". */
export async function solveUntil(learner: Learner, step: number): Promise<void> {
  const { session, settle } = learner;
  while (session.state.step < step) await settle(session.solve(), `${session.lesson.id}, step ${session.state.step + 1}`);
  if (step === session.lesson.steps.length) await settle(session.beginYourTurn(), 'the setup of "Your turn"');
}

/** Ends the learner's cluster. */
export function leave({ session, student }: Learner): void {
  session.close();
  student.lab.close();
}
