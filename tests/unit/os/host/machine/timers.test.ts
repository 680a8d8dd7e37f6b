import { expect, it } from 'vitest';
import { seededRandom } from '../../../../../src/os/host/machine/random.ts';
import { createTimerHeap } from '../../../../../src/os/host/machine/timers.ts';

it('runs timers by due time and then by creation, whichever are stopped in between', () => {
  const random = seededRandom('timers');
  const timers = createTimerHeap();
  const ran: number[] = [];
  const all = Array.from({ length: 500 }, (_, order) => {
    const atMs = random.below(100);
    return { order, atMs, isStopped: random.next() < 0.5, stop: timers.set(atMs, () => ran.push(order)) };
  });
  for (const { stop } of [...all, ...all].filter(({ isStopped }) => isStopped)) stop();
  const kept = all.filter(({ isStopped }) => !isStopped).sort((one, other) => one.atMs - other.atMs);
  expect(timers.count()).toBe(kept.length);
  for (let due = timers.takeDue(100); due; due = timers.takeDue(100)) for (const run of due) run();
  expect(ran).toEqual(kept.map(({ order }) => order));
});

it('skips a timer that an earlier one of the same instant has stopped', () => {
  const timers = createTimerHeap();
  timers.set(1, () => stop());
  const stop = timers.set(1, () => expect.fail('It ran.'));
  timers.set(2, () => undefined);
  for (const run of timers.takeDue(1)!) run();
  expect(timers.nextAtMs()).toBe(2);
});
