/** When a disk's writes finish, by their sizes and its latency. */
import { expect, it } from 'vitest';
import { createTimerHeap } from '../../../../../src/os/host/machine/timers.ts';
import { DiskQueue, queuedDisk } from '../../../../../src/os/host/storage/disk-queue.ts';
import { WRITE_BACK_MS } from '../../../../../src/os/host/storage/file-persistence.ts';
import { newSimulation } from '../machines.ts';

function createDisk() {
  const timers = createTimerHeap();
  const queue = new DiskQueue(
    () => timers.nowMs,
    (ms, run) => timers.set(ms, run),
  );
  const finished: string[] = [];
  const write = (name: string, mebibytes = 0): void =>
    void queue.submit(mebibytes * 1024 ** 2, () => void finished.push(`${name} ${Math.round(timers.nowMs)}`));
  const runUntil = (ms: number): void => {
    for (let due = timers.takeDue(ms); due; due = timers.takeDue(ms)) for (const run of due) run();
    timers.moveTo(ms);
  };
  return { timers, queue, finished, write, runUntil };
}

it('sets no timer below saturation', () => {
  const { timers, finished, write, runUntil } = createDisk();
  write('first', 24);
  runUntil(1_000);
  write('second', 24);
  expect(finished).toEqual(['first 0', 'second 1000']);
  expect(timers.nextAtMs()).toBeUndefined();
});

it('makes a small write wait for a large one', () => {
  const { queue, finished, write, runUntil } = createDisk();
  write('large', 75);
  write('small');
  runUntil(5_000);
  expect(finished).toEqual(['large 2000', 'small 2000']);
  expect(queue.totals().busyMs).toBeCloseTo(2_000);
});

it('releases waiting writes in order when the disk is repaired', () => {
  const { queue, finished, write, runUntil } = createDisk();
  queue.setLatency(60_000);
  write('slow');
  runUntil(100);
  queue.setLatency(0);
  write('behind');
  runUntil(200);
  expect(finished).toEqual(['slow 100', 'behind 100']);
});

it('forgets dirty bytes once they are synced or written back', () => {
  const { queue, runUntil } = createDisk();
  queue.addDirty(100);
  queue.addDirty(50);
  expect(queue.takeDirty(120)).toBe(120);
  runUntil(WRITE_BACK_MS + 1);
  expect(queue.takeDirty(Infinity)).toBe(0);
});

it("counts all of a disk's writes, but only the bytes of log entries", async () => {
  const { queue } = createDisk();
  const simulation = newSimulation();
  const disk = queuedDisk(simulation.disk('a').disk, queue);
  const log = disk.log('wal');
  const writes = [log.append(1, ['ab', 'cde'], 'meta'), log.compactTo(1), disk.records('set').put({ key: 'value' }), disk.remove('old')];
  await simulation.settle(Promise.all(writes), 100, 'the writes');
  expect(queue.totals()).toMatchObject({ writes: 4, bytes: 5 });
});
