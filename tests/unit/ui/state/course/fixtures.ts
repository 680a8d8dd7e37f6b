import { ProgressStore } from '#lessons';
import type { Views } from '../../../../../src/ui/state/context.ts';
import { FakeDevice } from '../../../../lessons/fake-device.ts';

/** A page with a course whose progress the test records. Each record is later than the one before. */
export function learner() {
  const progress = new ProgressStore(new FakeDevice().storeOf);
  let atMs = 0;
  return {
    views: { learning: { course: { progress }, watch: <Part>(part: Part) => part } } as unknown as Views,
    study: (id: string, isDone: boolean) =>
      progress.update('lessons', id, () => ({ seed: 0, passed: [], isDone, spentMs: 0, atMs: ++atMs })),
    /** Grades a task that has four points. */
    grade(id: string, points: number) {
      const score = { points, of: 4 };
      progress.update('tasks', id, () => ({ seed: 0, attempts: 1, first: score, best: score, hints: 0, atMs: ++atMs }));
    },
  };
}
