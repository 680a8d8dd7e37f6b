/**
 * An exam hands a task's cluster back from a snapshot, and grades it from another. Neither may repair the task's fault or undo the
 * learner's work.
 */
import { expect, test } from 'vitest';
import { decodeSnapshot, encodeSnapshot } from '#lab';
import { simulatedLab } from '#lab/simulated';
import { taskHeads, taskOf, type Grade, type Task, type TaskHead } from '#lessons';
import { TaskSession } from '../../src/lessons/engine/practice/task-session.ts';
import { prepared } from '../simulation/student.ts';

const LIMIT_MS = 20 * 60_000;

const failed = ({ checks, damage }: Grade): string[] => [
  ...checks.filter(({ passed }) => !passed).map(({ id }) => id),
  ...damage.map(({ name }) => name),
];

/** The variants of a troubleshooting task have different faults. Those of other tasks differ only in names and numbers. */
async function variantsOf({ id, domain }: TaskHead): Promise<Task[]> {
  const count = domain === 'troubleshooting' ? ((await taskOf(id))!.variant?.ids.length ?? 1) : 1;
  return Promise.all(Array.from({ length: count }, async (_each, seed) => (await taskOf(id, 'en', seed))!));
}

for (const task of (await Promise.all((await taskHeads()).map(variantsOf))).flat()) {
  const id = `${task.id} (${task.variant?.id})`;
  test(`${id} is graded the same after a resume`, async () => {
    let site = await simulatedLab(id, task.cluster, undefined, { prepared });
    let session = new TaskSession(site.lab, task);
    const settle = <T>(promise: Promise<T>): Promise<T> => site.settle(promise, LIMIT_MS);
    async function resume(): Promise<void> {
      const taken = await settle(site.lab.snapshots.take());
      const from = decodeSnapshot(structuredClone(encodeSnapshot(await site.lab.snapshots.read(taken.id))));
      session.close();
      site.lab.close();
      site = await simulatedLab(`${id} ${taken.wallMs}`, task.cluster, undefined, { from, wallMs: taken.wallMs });
      session = new TaskSession(site.lab, task, 0, structuredClone(session.baseline));
      await settle(session.setUp());
    }
    try {
      await settle(session.setUp());
      await resume();
      expect(failed(await settle(session.grade()))).toEqual(task.checks.filter(({ points }) => points > 0).map((check) => check.id));
      await settle(session.play(task.solutions[0]!));
      await resume();
      expect(failed(await settle(session.grade()))).toEqual([]);
    } finally {
      session.close();
      site.lab.close();
    }
  });
}
