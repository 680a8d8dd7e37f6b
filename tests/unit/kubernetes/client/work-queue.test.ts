import { describe, expect, it } from 'vitest';
import { workQueue } from '#client';
import type { Clock } from '#host';

/** A clock turned by hand. */
function handClock(): Clock & { turn(ms: number): void } {
  let now = 0;
  let timers: { atMs: number; run: () => void }[] = [];
  const after = (ms: number, run: () => void): (() => void) => {
    const timer = { atMs: now + ms, run };
    timers.push(timer);
    return () => (timers = timers.filter((other) => other !== timer));
  };
  return {
    monotonicMs: () => now,
    wallMs: () => now,
    after,
    sleep: (ms) => new Promise((resolve) => after(ms, resolve)),
    every: (ms, tick) => {
      const again = (): void => {
        tick();
        stop = after(ms, again);
      };
      let stop = after(ms, again);
      return () => stop();
    },
    turn(ms) {
      const end = now + ms;
      for (;;) {
        const [next] = timers.filter(({ atMs }) => atMs <= end).sort((a, b) => a.atMs - b.atMs);
        if (!next) break;
        now = next.atMs;
        timers = timers.filter((other) => other !== next);
        next.run();
      }
      now = end;
    },
  };
}

describe('a work queue', () => {
  it('hands out a key once, however often it was added, and again when it changed in work', async () => {
    const queue = workQueue({ name: 'q', clock: handClock() });
    queue.add('a');
    queue.add('a');
    queue.add('b');
    expect([await queue.get(), await queue.get(), queue.length]).toEqual(['a', 'b', 0]);
    queue.add('a');
    expect(queue.length).toBe(0);
    queue.done('a');
    expect(await queue.get()).toBe('a');
    queue.done('b');
    expect(queue.length).toBe(0);
  });

  it('brings a failing key back after 5 ms, 10 ms, 20 ms … until it is forgotten', () => {
    const clock = handClock();
    const queue = workQueue({ name: 'q', clock });
    const delays: number[] = [];
    for (let failure = 0; failure < 4; failure++) {
      queue.addRateLimited('a');
      let ms = 0;
      while (queue.length === 0) {
        clock.turn(1);
        ms++;
      }
      delays.push(ms);
      void queue.get();
      queue.done('a');
    }
    expect(delays).toEqual([5, 10, 20, 40]);
    expect(queue.numRequeues('a')).toBe(4);
    queue.forget('a');
    expect(queue.numRequeues('a')).toBe(0);
  });

  it('keeps the earliest of several waits and gives workers undefined once shut down', async () => {
    const clock = handClock();
    const queue = workQueue({ name: 'q', clock });
    queue.addAfter('a', 100);
    queue.addAfter('a', 10);
    queue.addAfter('a', 50);
    clock.turn(10);
    expect(await queue.get()).toBe('a');
    queue.done('a');
    clock.turn(200);
    expect(queue.length).toBe(0);
    const waiting = queue.get();
    queue.shutDown();
    expect(await waiting).toBeUndefined();
    queue.add('b');
    expect(await queue.get()).toBeUndefined();
  });
});
