/**
 * A machine's timers, in a heap ordered by due time and then by creation. Time advances only through `moveTo` and `takeDue`. As in Linux,
 * a timer may have slack: it can wait that much longer to share a wake-up. It never runs early.
 */
import type { Stop } from './clock.ts';

interface Timer {
  readonly atMs: number;
  readonly latestMs: number;
  readonly order: number;
  run: (() => void) | undefined;
  cancelled: boolean;
  inHeap: boolean;
}

/** Timers and the machine's monotonic time. */
export interface TimerHeap {
  /** Monotonic lab time of this machine in milliseconds. */
  readonly nowMs: number;
  /** Timers set and not yet due or stopped. */
  count(): number;
  set(delayMs: number, run: () => void, slackMs?: number): Stop;
  /** Returns the next timer's due time, or undefined if there is none. */
  nextAtMs(): number | undefined;
  /** The latest time for the next wake-up: the earliest due time plus slack of any timer, or Infinity if there are none. */
  deadlineMs(): number;
  /** Moves time forward to `ms` without running anything; never backwards. */
  moveTo(ms: number): void;
  /**
   * Removes and returns the timers with the earliest due time, and advances the clock to that time. Returns undefined if no timer is due by
   * `untilMs`.
   */
  takeDue(untilMs: number): readonly (() => void)[] | undefined;
}

/**
 * Returns the earliest deadline (due time plus slack) in the subtree at `index`, or `boundMs` if that's earlier. It skips timers that are
 * due after the bound.
 */
function deadlineBelow(heap: readonly Timer[], index: number, boundMs: number): number {
  const timer = heap[index];
  if (!timer || timer.atMs >= boundMs) return boundMs;
  const ownMs = timer.cancelled ? boundMs : Math.min(boundMs, timer.latestMs);
  return deadlineBelow(heap, 2 * index + 2, deadlineBelow(heap, 2 * index + 1, ownMs));
}

/** Creates a timer heap at time 0. It calls `onSet` for each new timer that may have the earliest due time or deadline. */
export function createTimerHeap(onSet: () => void = () => undefined): TimerHeap {
  const heap: Timer[] = [];
  let nextOrder = 0;
  let cancelledCount = 0;
  const before = (a: Timer, b: Timer): boolean => a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);
  const up = (start: number): void => {
    let at = start;
    const timer = heap[at]!;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!before(timer, heap[parent]!)) break;
      heap[at] = heap[parent]!;
      at = parent;
    }
    heap[at] = timer;
  };
  const down = (): void => {
    const timer = heap[0]!;
    let at = 0;
    for (;;) {
      let child = at * 2 + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && before(heap[child + 1]!, heap[child]!)) child++;
      if (!before(heap[child]!, timer)) break;
      heap[at] = heap[child]!;
      at = child;
    }
    heap[at] = timer;
  };
  const pop = (): Timer => {
    const top = heap[0]!;
    const last = heap.pop()!;
    if (heap.length > 0) {
      heap[0] = last;
      down();
    }
    return top;
  };
  const skipCancelled = (): void => {
    while (heap.length > 0 && heap[0]!.cancelled) {
      pop();
      cancelledCount--;
    }
  };
  /** Removes the canceled timers once they fill half of the heap. They would otherwise stay in it until they're due. */
  const maybeSweep = (): void => {
    if (cancelledCount < 256 || cancelledCount * 2 < heap.length) return;
    const live = heap.filter((timer) => !timer.cancelled).sort((a, b) => (before(a, b) ? -1 : 1));
    heap.length = 0;
    heap.push(...live);
    cancelledCount = 0;
  };
  const timers: TimerHeap & { nowMs: number } = {
    nowMs: 0,
    count: () => heap.length - cancelledCount,
    set(delayMs, run, slackMs = 0) {
      const atMs = timers.nowMs + Math.max(0, delayMs);
      const timer: Timer = { atMs, latestMs: atMs + slackMs, order: nextOrder++, run, cancelled: false, inHeap: true };
      heap.push(timer);
      up(heap.length - 1);
      if (heap[0] === timer || heap[0]!.cancelled || atMs < heap[0]!.latestMs) onSet();
      return () => {
        if (timer.cancelled) return;
        timer.cancelled = true;
        // Release the closure now. It may hold a whole request, and the timer can stay in the heap for a long time.
        timer.run = undefined;
        if (!timer.inHeap) return;
        cancelledCount++;
        maybeSweep();
      };
    },
    nextAtMs() {
      skipCancelled();
      return heap[0]?.atMs;
    },
    deadlineMs() {
      skipCancelled();
      return deadlineBelow(heap, 0, Infinity);
    },
    moveTo(ms) {
      if (ms > timers.nowMs) timers.nowMs = ms;
    },
    takeDue(untilMs) {
      skipCancelled();
      const dueMs = heap[0]?.atMs;
      if (dueMs === undefined || dueMs > untilMs) return undefined;
      if (dueMs > timers.nowMs) timers.nowMs = dueMs;
      const due: (() => void)[] = [];
      while (heap.length > 0 && heap[0]!.atMs <= timers.nowMs) {
        const timer = pop();
        if (timer.cancelled) {
          cancelledCount--;
          continue;
        }
        timer.inHeap = false;
        // Read `run` late, because an earlier timer in this batch may cancel this one.
        due.push(() => timer.run?.());
      }
      return due;
    },
  };
  return timers;
}
