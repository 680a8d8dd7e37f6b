import { expect, test } from 'vitest';
import { SinceTimes } from '../../../../src/ui/model/since-times.ts';

function resumed() {
  const times = new SinceTimes();
  times.continueFrom([{ part: 'worker-1', state: 'running', sinceMs: 5 }]);
  function enter(state: string, nowMs: number, isResuming = false): number {
    times.advance(nowMs, isResuming);
    return times.note('worker-1', state, nowMs);
  }
  return { times, enter };
}

test('a resume does not change since when a machine has run, but a later restart does', () => {
  const { times, enter } = resumed();
  expect(enter('booting', 100, true)).toBe(100);
  expect(times.list()).toEqual([{ part: 'worker-1', state: 'running', sinceMs: 5 }]);
  expect([enter('running', 200, true), enter('off', 300), enter('running', 400)]).toEqual([5, 300, 400]);
});

test('a machine that returns much later, or had to boot, gets a new time', () => {
  const late = resumed();
  expect([late.enter('off', 100), late.enter('running', 60_000)]).toEqual([100, 60_000]);
  const booted = resumed();
  booted.times.forgetEarlier();
  expect(booted.enter('running', 100, true)).toBe(100);
});
