import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTimeKeeper } from '../../../../../src/os/host/browser/time-keeper.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it.each([
  ['follows real time', 0, 60_000],
  ['leaves out all but a few seconds of a sleep', 3_600_000, 67_000],
])('free time %s', (_title, sleptMs, labMs) => {
  const keeper = createTimeKeeper();
  vi.advanceTimersByTime(60_000);
  const awakeMs = performance.now() + sleptMs;
  vi.spyOn(performance, 'now').mockReturnValue(awakeMs);
  keeper.setRate(0);
  expect(keeper.status().labMs).toBeCloseTo(labMs, -1);
  keeper.close();
});
