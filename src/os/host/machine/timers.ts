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
  /** The timer's position in the heap, or -1 once it has left it. */
  index: number;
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
  const ownMs = Math.min(boundMs, timer.latestMs);
  return deadlineBelow(heap, 2 * index + 2, deadlineBelow(heap, 2 * index + 1, ownMs));
}

const isBefore = (a: Timer, b: Timer): boolean => a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);

/** Puts `timer` into the heap's gap at `gap`, or as far above or below it as the order requires. */
function fillGap(heap: Timer[], gap: number, timer: Timer): void {
  let at = gap;
  while (at > 0 && isBefore(timer, heap[(at - 1) >> 1]!)) at = moveInto(heap, at, heap[(at - 1) >> 1]!);
  for (let child = 2 * at + 1; child < heap.length; child = 2 * at + 1) {
    if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
    if (!isBefore(heap[child]!, timer)) break;
    at = moveInto(heap, at, heap[child]!);
  }
  moveInto(heap, at, timer);
}

/** Moves a timer into a gap, and returns the position that it has left. */
function moveInto(heap: Timer[], gap: number, timer: Timer): number {
  const left = timer.index;
  heap[gap] = timer;
  timer.index = gap;
  return left;
}

function remove(heap: Timer[], timer: Timer): void {
  const last = heap.pop()!;
  if (last !== timer) fillGap(heap, timer.index, last);
  timer.index = -1;
}

class Timers implements TimerHeap {
  nowMs = 0;
  readonly #heap: Timer[] = [];
  #nextOrder = 0;

  constructor(private readonly onSet: () => void) {}

  count(): number {
    return this.#heap.length;
  }

  set(delayMs: number, run: () => void, slackMs = 0): Stop {
    const heap = this.#heap;
    const atMs = this.nowMs + Math.max(0, delayMs);
    const timer: Timer = { atMs, latestMs: atMs + slackMs, order: this.#nextOrder++, run, index: -1 };
    fillGap(heap, heap.length, timer);
    if (timer.index === 0 || atMs < heap[0]!.latestMs) this.onSet();
    return () => {
      timer.run = undefined;
      if (timer.index >= 0) remove(heap, timer);
    };
  }

  nextAtMs(): number | undefined {
    return this.#heap[0]?.atMs;
  }

  deadlineMs(): number {
    return deadlineBelow(this.#heap, 0, Infinity);
  }

  moveTo(ms: number): void {
    if (ms > this.nowMs) this.nowMs = ms;
  }

  takeDue(untilMs: number): readonly (() => void)[] | undefined {
    const heap = this.#heap;
    if (heap.length === 0 || heap[0]!.atMs > untilMs) return undefined;
    this.moveTo(heap[0]!.atMs);
    const due: (() => void)[] = [];
    while (heap.length > 0 && heap[0]!.atMs <= this.nowMs) {
      const timer = heap[0]!;
      remove(heap, timer);
      // Read `run` late, because an earlier timer in this batch may cancel this one.
      due.push(() => timer.run?.());
    }
    return due;
  }
}

/** Creates a timer heap at time 0. It calls `onSet` for each new timer that may have the earliest due time or deadline. */
export const createTimerHeap = (onSet: () => void = () => undefined): TimerHeap => new Timers(onSet);
