/** The simulation's clock. It jumps from one timer to the next, whenever all machines have finished their work. */
import type { Machine } from '../machine/machine.ts';
import type { RunQueue, Turn } from '../machine/run-queue.ts';
import { createTimerHeap } from '../machine/timers.ts';
import type { TraceHash } from './trace.ts';

/** A machine, unless it's off, and the lab time at which its own clock read 0. */
interface ClockedSlot {
  readonly machine: Machine | undefined;
  readonly bootedMs: number;
}

interface Waiter {
  readonly predicate: () => boolean;
  readonly deadlineMs: number;
  /** Creates the error for reaching the deadline. If undefined, reaching it counts as success. */
  readonly timeoutError: (() => Error) | undefined;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

const isBusy = ({ machine }: ClockedSlot): boolean => machine !== undefined && !machine.queue.isIdle;

/** Moves a machine's clock to the lab time `labMs`. Returns a promise only if the machine has timers to run. */
function advance({ machine, bootedMs }: ClockedSlot, labMs: number): Promise<void> | undefined {
  const dueMs = machine?.nextTimerAtMs();
  // `Math.max` keeps a floating-point error from stopping just short of the timer.
  if (machine && dueMs !== undefined && dueMs + bootedMs <= labMs) return machine.advanceTo(Math.max(dueMs, labMs - bootedMs));
  machine?.timers.moveTo(labMs - bootedMs);
  return undefined;
}

/** The clock is `running` while anyone waits for it. All callers share one loop, so that two never advance it concurrently. */
export class VirtualClock {
  /** How many times it has stopped to run timers. */
  instants = 0;
  trace: TraceHash | undefined;
  /** Called when `nextWorkAtMs` may have become earlier. */
  onWork = (): void => undefined;
  readonly #slots: readonly ClockedSlot[];
  readonly #turn: Turn;
  /** The timers that belong to no machine. */
  readonly #events = createTimerHeap();
  /** Pending real I/O, such as lazy imports. Each runs alone while all machines are idle, so its duration can't affect the outcome. */
  readonly #loads: (() => Promise<void>)[] = [];
  readonly #waiters = new Set<Waiter>();
  #state: 'stopped' | 'running' = 'stopped';

  /** The owner adds to `slots` as machines appear. */
  constructor(slots: readonly ClockedSlot[], turn: Turn) {
    this.#slots = slots;
    this.#turn = turn;
  }

  get nowMs(): number {
    return this.#events.nowMs;
  }

  after(ms: number, run: () => void): void {
    this.#events.set(ms, run);
    this.onWork();
  }

  nextWorkAtMs(): number | undefined {
    return this.#loads.length > 0 ? this.nowMs : this.#nextAtMs();
  }

  outsideTime<T>(work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#loads.push(() => work().then(resolve, reject));
      this.onWork();
    });
  }

  /** Runs until `predicate` holds, or for `limitMs`. Reaching the limit is a failure only with a `timeoutError`. */
  runUntil(predicate: () => boolean, limitMs: number, timeoutError?: () => Error): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiters.add({ predicate, deadlineMs: this.nowMs + limitMs, timeoutError, resolve, reject });
      if (this.#state === 'running') return;
      this.#pump().catch((error: unknown) => {
        this.#state = 'stopped';
        for (const waiter of this.#waiters) waiter.reject(error as Error);
        this.#waiters.clear();
      });
    });
  }

  /**
   * Runs until no machine has work. Disk completions and the caller's promises bypass the run queues, so their microtasks have to run too.
   * `lastDrained` is a queue that has just drained. It has waited for all microtasks, unless it drained by being paused.
   */
  async #drainAll(lastDrained?: RunQueue): Promise<void> {
    for (let queue = lastDrained; ;) {
      if (!queue || queue.isPaused) await new Promise<void>(this.#turn);
      queue = this.#slots.find(isBusy)?.machine?.queue;
      if (queue) await queue.drained();
      else if (this.#loads.length > 0) await this.#loads.shift()!();
      else return;
    }
  }

  #nextAtMs(): number | undefined {
    let earliest = this.#events.nextAtMs();
    for (const slot of this.#slots) {
      const next = slot.machine?.nextTimerAtMs();
      if (next !== undefined && (earliest === undefined || next + slot.bootedMs < earliest)) earliest = next + slot.bootedMs;
    }
    return earliest;
  }

  /** Advances to the next timer, but not past `limitMs`, and runs everything that is due then. Returns the queue that drained last. */
  async #step(limitMs: number): Promise<RunQueue | undefined> {
    const next = this.#nextAtMs();
    if (next === undefined || next > limitMs) {
      this.#events.moveTo(limitMs);
      for (const slot of this.#slots) slot.machine?.timers.moveTo(limitMs - slot.bootedMs);
      return undefined;
    }
    this.instants++;
    this.trace?.addNumber(next);
    for (const run of this.#events.takeDue(next) ?? []) run();
    this.#events.moveTo(next);
    let lastDrained: RunQueue | undefined;
    for (let at = 0, { length } = this.#slots; at < length; at++) {
      const slot = this.#slots[at]!;
      const running = advance(slot, next);
      if (!running) continue;
      lastDrained = slot.machine?.queue;
      await running;
    }
    return lastDrained;
  }

  /** Settles the waiters that are done, and returns whether there were any. */
  #answerWaiters(): boolean {
    let hasAnswered = false;
    for (const waiter of [...this.#waiters]) {
      const isOverdue = this.#events.nowMs >= waiter.deadlineMs;
      if (!waiter.predicate() && !isOverdue) continue;
      this.#waiters.delete(waiter);
      hasAnswered = true;
      if (isOverdue && waiter.timeoutError && !waiter.predicate()) waiter.reject(waiter.timeoutError());
      else waiter.resolve();
    }
    return hasAnswered;
  }

  #earliestDeadlineMs(): number {
    let earliest = Infinity;
    for (const { deadlineMs } of this.#waiters) earliest = Math.min(earliest, deadlineMs);
    return earliest;
  }

  /** Runs the simulation until no caller is waiting. */
  async #pump(): Promise<void> {
    this.#state = 'running';
    await this.#drainAll();
    for (let hasAnswered = this.#answerWaiters(); this.#waiters.size > 0; hasAnswered = this.#answerWaiters()) {
      const limitMs = this.#earliestDeadlineMs();
      // Give waiters that were just resolved a chance to wait again.
      if (hasAnswered) await this.#drainAll();
      await this.#drainAll(await this.#step(limitMs));
    }
    this.#state = 'stopped';
  }
}
