/**
 * A machine's run queue. Due timers, network frames, disk completions and signals all become tasks here, and urgent ones (Raft) go first.
 * A "turn" is one pass of the event loop. Tasks run in the current turn when possible. A barrier task gets its own turn, so that no other
 * task's microtasks are pending.
 */

/** Schedules a callback, as a macrotask or a microtask depending on the implementation. */
export type Turn = (callback: () => void) => void;

export interface RunQueue {
  enqueue(task: () => void, options?: { urgent?: boolean; barrier?: boolean }): void;
  /** Runs a task in the next turn, after all work that the current turn triggers. It doesn't block other tasks. */
  enqueueForNextTurn(task: () => void): void;
  /**
   * Calls `act` and runs the tasks that it enqueues at once. Use it from a fresh macrotask, such as an arriving frame. If a run is already
   * scheduled, the tasks wait for it, which preserves their order.
   */
  inTurn(act: () => void): void;
  /** Call this after work outside the queue, so that the `IdleWatch` is notified when the queue is next idle. */
  checkIdle(): void;
  /** Whether the queue is empty and its tasks' microtasks have run. The latter is tracked only while the `IdleWatch` is on. */
  readonly isIdle: boolean;
  /** Resolves when the queue is next idle. */
  drained(): Promise<void>;
  /** Stops running tasks. They accumulate until `resume` is called. */
  pause(): void;
  resume(): void;
  /** Pauses or releases the queue independently of `pause` and `resume`. Tasks run only if it's neither held nor paused. */
  setHeld(isHeld: boolean): void;
  readonly isPaused: boolean;
}

/** The most tasks that run before the queue yields to the event loop. */
const TASKS_PER_TURN = 128;

interface Task {
  readonly run: () => void;
  readonly barrier: boolean;
  next: Task | undefined;
}

/** A linked-list queue with constant-time removal. */
class TaskList {
  first: Task | undefined;
  private last: Task | undefined;

  push(run: () => void, barrier: boolean): void {
    const task = { run, barrier, next: undefined };
    if (this.last) this.last.next = task;
    else this.first = task;
    this.last = task;
  }

  shift(): Task | undefined {
    const { first } = this;
    if (!first) return undefined;
    this.first = first.next;
    first.next = undefined;
    if (!this.first) this.last = undefined;
    return first;
  }
}

/** A listener for the queue becoming idle. */
export interface IdleWatch {
  /** Whether notifications are needed now. Detecting idleness costs an extra turn, which is skipped while this is false. */
  isOn(): boolean;
  /** Called whenever the queue drains, and when a task reaches a paused queue, which always counts as idle. */
  onIdle(): void;
}

const ALWAYS: IdleWatch = { isOn: () => true, onIdle: () => undefined };

/** The platform's scheduling functions. */
export interface Turns {
  /** A macrotask. */
  readonly turn: Turn;
  /** Schedules a microtask. A platform overrides it to do its own work first. */
  readonly soon?: Turn;
  /** Runs a callback after all microtasks without yielding, on platforms where that's cheaper than `turn`. */
  readonly settled?: Turn;
}

const RESOLVED = Promise.resolve();
const microtask: Turn = (callback) => void RESOLVED.then(callback);

/** Creates a run queue. `onFault` receives exceptions thrown by tasks, which are bugs in the machine itself. */
export function createRunQueue(
  { turn, soon = microtask, settled = turn }: Turns,
  onFault: (error: unknown) => void,
  watch = ALWAYS,
): RunQueue {
  const urgent = new TaskList();
  const normal = new TaskList();
  /** Whether `run` is scheduled, as a microtask or for the next turn. */
  let scheduled = false;
  /** Whether a turn is scheduled. By the time it starts, all earlier microtasks have run. */
  let awaitsTurn = false;
  const forNextTurn: (() => void)[] = [];
  /** Tasks that may still run in this turn. */
  let left = TASKS_PER_TURN;
  let paused = false;
  const reasons = { isPaused: false, isHeld: false };
  let drainers: (() => void)[] = [];
  const runOne = (): void => {
    left--;
    try {
      (urgent.shift() ?? normal.shift())?.run();
    } catch (error) {
      onFault(error);
    }
  };
  const head = (): Task | undefined => urgent.first ?? normal.first;
  const mustYield = (): boolean => left <= 0 || forNextTurn.length > 0;
  const beginTurn = (): void => {
    awaitsTurn = false;
    left = TASKS_PER_TURN;
    while (forNextTurn.length > 0) normal.push(forNextTurn.shift()!, false);
    run(true);
  };
  const takeTurn = (): void => {
    if (awaitsTurn) return;
    awaitsTurn = true;
    if (settled === turn || mustYield()) turn(beginTurn);
    else settled(() => (mustYield() ? turn(beginTurn) : beginTurn()));
  };
  const schedule = (): void => {
    if (paused) return watch.onIdle();
    if (scheduled) return;
    if (!head()) return takeTurn();
    scheduled = true;
    if (left <= 0 || head()!.barrier) takeTurn();
    else soon(runIfScheduled);
  };
  const runIfScheduled = (): void => {
    if (scheduled) run(false);
  };
  const notifyDrained = (): void => {
    if (drainers.length === 0) return;
    const waiting = drainers;
    drainers = [];
    for (const resolve of waiting) resolve();
  };
  const idle = (): void => {
    notifyDrained();
    watch.onIdle();
  };
  /** Runs a batch of tasks. `isTurn` means that a turn has just begun, so no microtask is pending. */
  const run = (isTurn: boolean): void => {
    scheduled = false;
    if (paused) return;
    if (!head()) return awaitsTurn ? undefined : idle();
    if (head()!.barrier) {
      if (isTurn) runOne();
    } else {
      while (left > 0 && head()?.barrier === false) runOne();
    }
    scheduled = head() !== undefined;
    // Even an empty queue needs another turn to detect idleness, because pending microtasks may enqueue more.
    if (scheduled || drainers.length > 0 || watch.isOn()) takeTurn();
  };
  const change = (changed: Partial<typeof reasons>): void => {
    const { isPaused, isHeld } = Object.assign(reasons, changed);
    const wasPaused = paused;
    paused = isPaused || isHeld;
    if (paused) return notifyDrained();
    if (!wasPaused) return;
    schedule();
    if (forNextTurn.length > 0) takeTurn();
  };

  return {
    enqueue(task, options) {
      (options?.urgent ? urgent : normal).push(task, options?.barrier ?? false);
      schedule();
    },
    enqueueForNextTurn(task) {
      forNextTurn.push(task);
      if (!paused) takeTurn();
    },
    inTurn(act) {
      if (scheduled || paused) {
        act();
        if (paused) watch.onIdle();
        return;
      }
      scheduled = true;
      left = TASKS_PER_TURN;
      try {
        act();
      } finally {
        run(false);
      }
    },
    checkIdle() {
      if (paused) watch.onIdle();
      else if (watch.isOn()) takeTurn();
    },
    get isIdle() {
      return paused || (!scheduled && !awaitsTurn && head() === undefined);
    },
    drained() {
      if (paused) return Promise.resolve();
      return new Promise((resolve) => {
        drainers.push(resolve);
        takeTurn();
      });
    },
    pause: () => change({ isPaused: true }),
    resume: () => change({ isPaused: false }),
    setHeld: (isHeld) => change({ isHeld }),
    get isPaused() {
      return paused;
    },
  };
}
