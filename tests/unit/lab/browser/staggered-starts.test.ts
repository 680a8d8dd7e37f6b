/** The order in which a page's workers load their code. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { staggeredStarts } from '../../../../src/lab/browser/staggered-starts.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Creates workers, and lists the numbers of those that have begun to load. */
function createWorkers(count: number, inTurn = staggeredStarts()): { loading: number[]; finish: (() => void)[] } {
  const loading: number[] = [];
  const finish: (() => void)[] = [];
  for (let at = 0; at < count; at++)
    inTurn((mayLoad) => {
      void mayLoad.then(() => loading.push(at));
      return { loaded: new Promise<void>((resolve) => finish.push(resolve)) };
    });
  return { loading, finish };
}

test('at first, three workers load one after the other, and then all others together', async () => {
  const { loading, finish } = createWorkers(5);
  await vi.advanceTimersByTimeAsync(1);
  expect(loading).toEqual([0]);
  finish[0]!();
  await vi.advanceTimersByTimeAsync(1);
  expect(loading).toEqual([0, 1]);
  finish[1]!();
  await vi.advanceTimersByTimeAsync(1);
  expect(loading).toEqual([0, 1, 2]);
  finish[2]!();
  await vi.advanceTimersByTimeAsync(1);
  expect(loading).toEqual([0, 1, 2, 3, 4]);
});

test('a later group waits for one worker, also after an earlier wait has timed out', async () => {
  const inTurn = staggeredStarts();
  createWorkers(1, inTurn).finish[0]!();
  await vi.advanceTimersByTimeAsync(5_000);
  const { loading, finish } = createWorkers(3, inTurn);
  await vi.advanceTimersByTimeAsync(1);
  expect(loading).toEqual([0]);
  finish[0]!();
  await vi.advanceTimersByTimeAsync(1);
  expect(loading).toEqual([0, 1, 2]);
});

test("a slow download doesn't hold up the other workers for long", async () => {
  const { loading } = createWorkers(3);
  await vi.advanceTimersByTimeAsync(1_999);
  expect(loading).toEqual([0]);
  await vi.advanceTimersByTimeAsync(1);
  expect(loading).toEqual([0, 1, 2]);
});
