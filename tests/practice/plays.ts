/** Declares a test for each way in which `tabernetes check` plays a task, and adds the terminal's screen and an exam's snapshots. */
import { taskHeads, taskOf, type Domain, type Task } from '#lessons';
import { describe, expect, it } from 'vitest';
import { gradeSolution, gradeUntouched, taskTrials, type TaskTrial } from '../../src/authoring/check/lessons/task-trials.ts';
import { failOnFinding } from '../lessons/player.ts';
import { isInSample, isSampled } from '../simulation/sample.ts';
import { TypedSolution } from '../terminal/typed-solution.ts';
import { withAttempt, withCopy, type Attempt } from './attempts.ts';

/** The full suite plays only the model solutions of the other tasks. An incident is slow to play. */
const hasAllTrials = ({ id, incident }: Task): boolean => isInSample(id, incident ? 10 : 5);

/** An exam hands a cluster back from one snapshot, and grades another. Neither may repair the fault or undo the learner's work. */
function playAsInExam(attempt: Attempt): Promise<void> {
  const fail: typeof failOnFinding = (finding) => failOnFinding({ ...finding, message: `resumed from a snapshot: ${finding.message}` });
  return withCopy(attempt, async (copy) => {
    await gradeUntouched(copy, fail);
    await gradeSolution({ ...copy, grade: () => withCopy(copy, ({ grade }) => grade()) }, 0, fail);
  });
}

/** The first variant is typed into a terminal. */
function playModelSolution(task: Task, { run }: TaskTrial, isFirstVariant: boolean): Promise<void> {
  const typed = isFirstVariant ? new TypedSolution() : undefined;
  const work = async (attempt: Attempt): Promise<void> => {
    if (hasAllTrials(task) && (isFirstVariant || task.domain === 'troubleshooting')) await playAsInExam(attempt);
    await run(attempt, failOnFinding);
    if (typed) expect(await typed.problems()).toEqual([]);
  };
  return withAttempt(task, work, typed?.labOf);
}

/** The long run plays the model solution in every variant. The other solutions and the tricks move on to the next variant each time. */
async function testTask(id: string): Promise<void> {
  const first = (await taskOf(id))!;
  const variants = await Promise.all((first.variant?.ids ?? ['']).map(async (_id, seed) => (await taskOf(id, 'en', seed))!));
  const { solutions, tricks } = taskTrials(first);
  const declare = (trial: TaskTrial, seed: number): void => {
    const task = variants[seed % variants.length]!;
    it(`gives ${trial.name}${task.variant ? ` (${task.variant.id})` : ''}`, () =>
      trial === solutions[0]
        ? playModelSolution(task, trial, seed === 0)
        : withAttempt(task, (attempt) => trial.run(attempt, failOnFinding)));
  };
  // The variants of a troubleshooting task have different faults. Those of other tasks differ only in names and numbers.
  const samplesVariants = first.domain === 'troubleshooting' && !first.incident;
  for (const [seed, { variant }] of variants.entries())
    if (seed === 0 || !isSampled || (samplesVariants && isInSample(`${id}/${variant?.id}`, 5))) declare(solutions[0]!, seed);
  if (!hasAllTrials(first)) return;
  solutions.slice(1).forEach((trial, index) => declare(trial, index + 1));
  tricks.forEach((trial, index) => declare(trial, index + 2));
}

export async function testTasks(...domains: Domain[]): Promise<void> {
  for (const { id, domain } of await taskHeads()) if (domains.includes(domain)) describe(id, () => testTask(id));
}
