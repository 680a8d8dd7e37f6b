/**
 * Wraps a lab so that it can run lessons. The page, the bridge and scripts keep one `Lab` object, which forwards to the active cluster.
 * That is the learner's own cluster, unless a lesson is open: then it's the lesson's cluster, and the learner's cluster is paused.
 */
import { INTERNALS } from '#lab/internals-key';
import { ASYNC_DISPOSE } from './dispose.ts';
import { createEvents } from './events.ts';
import { internalsOf } from './internals.ts';
import type { Lab, LabEvents } from './lab.ts';
import type { LessonEvent, Lessons } from './lessons.ts';
import type { Tasks } from './tasks.ts';

/** The lab operations that the lesson engine can use. */
export interface Classroom {
  /**
   * Switches to a lesson's cluster, or to the learner's own if `lab` is undefined. The previous lesson cluster is closed, unless
   * `keepsPrevious` is set, in which case the caller closes it or shows it again later. Resolves once any reusable workers are free for the
   * new cluster.
   */
  show(lab: Lab | undefined, keepsPrevious?: boolean): Promise<void>;
  /**
   * Closes the learner's own, paused cluster while a lesson is open, so that another tab can open it. `reopen` is called to get a cluster
   * back when the lesson closes. Does nothing and returns false if no lesson is open.
   */
  giveUpOwn(reopen: () => Promise<Lab>): boolean;
  /** Whether a lesson's cluster is the one shown, and every machine in the learner's own cluster is off. */
  isOwnUnused(): Promise<boolean>;
  emit(event: LessonEvent): void;
  /** Counts the machines that are on, in the learner's own cluster and in the lesson's. */
  countMachines(): Promise<number>;
  /** Resolves when the lab is closed. */
  readonly closed: Promise<void>;
}

export interface LessonOptions {
  /** Loads the lesson engine on first use. `save` stores the cluster of the open lesson or task. */
  load(room: Classroom): Promise<Lessons & { readonly practice: Tasks; save?(): Promise<void> }>;
  /** The lesson or task to open at startup. The learner's own cluster boots only after it closes, or if it can't be opened. */
  readonly first?: { open(load: () => Promise<Lessons>): Promise<unknown>; onRefused(error: unknown, retry: () => unknown): void };
}

/** Forwards each call to the lessons that `load` returns. */
export function lessonsFrom(load: () => Promise<Lessons>): Lessons {
  return {
    list: async () => (await load()).list(),
    open: async (id, step) => (await load()).open(id, step),
    state: async () => (await load()).state(),
    guess: async (answer) => (await load()).guess(answer),
    act: async () => (await load()).act(),
    next: async () => (await load()).next(),
    solve: async () => (await load()).solve(),
    reset: async () => (await load()).reset(),
    resetStep: async (step) => (await load()).resetStep(step),
    yourTurn: async (id) => (await load()).yourTurn(id),
    close: async () => (await load()).close(),
  };
}

/** Forwards each call to the tasks that `load` returns. */
export const tasksFrom = (load: () => Promise<Tasks>): Tasks => ({
  list: async () => (await load()).list(),
  open: async (id, seed) => (await load()).open(id, seed),
  grade: async () => (await load()).grade(),
  timeline: async () => (await load()).timeline(),
  solve: async () => (await load()).solve(),
  close: async () => (await load()).close(),
});

/** Returns a proxy that looks up each member on `current()` at every use, so even a stored `lab.run` follows a cluster switch. */
function forwardingTo<T extends object>(current: () => T): T {
  const memberOf = (name: string): PropertyDescriptor => {
    const now = (): unknown => Reflect.get(current(), name);
    if (typeof now() !== 'function') return { get: now };
    return { writable: true, value: (...args: unknown[]): unknown => Reflect.apply(now() as () => unknown, current(), args) };
  };
  const members = Object.keys(current()).map((name) => [name, { ...memberOf(name), enumerable: true, configurable: true }] as const);
  return Object.defineProperties({}, Object.fromEntries(members)) as T;
}

/** Adds lessons to the lab `own`, which must not have booted yet. Resolves when the first cluster to be shown starts to boot. */
export async function withLessons(own: Lab, { load, first }: LessonOptions): Promise<Lab> {
  const events = createEvents();
  /** The unsubscribe function for each event type that is forwarded from the active cluster. */
  const subscriptions = new Map<keyof LabEvents, () => void>();
  let active = own;
  let ownRate = own.time.rate;
  let isBooted = false;
  let isClosed = false;
  const bootOwn = (): void => {
    if (!isBooted) internalsOf(own).start();
    isBooted = true;
  };
  const subscribe = (type: keyof LabEvents): void => {
    subscriptions.get(type)?.();
    subscriptions.set(
      type,
      active.on(type, (event) => events.emit(type, event)),
    );
  };
  const activate = (lab: Lab): void => {
    internalsOf(lab).takeOverClients(internalsOf(active));
    const hadVisitors = active.visitors.isOn;
    active = lab;
    for (const type of [...subscriptions.keys()]) subscribe(type);
    if (lab === own) bootOwn();
    events.emit('cluster', lab.spec);
    events.emit('faults', lab.faults.list());
    if (hadVisitors || lab.visitors.isOn) events.emit('visitors', lab.visitors.record());
  };

  /** The most recently requested lesson cluster. If undefined, the learner's own cluster is shown as soon as it has resumed. */
  let lessonLab: Lab | undefined;
  let suspended: Promise<void> | undefined;
  /** Reopens the learner's own cluster. It's set from when `giveUpOwn` closes that cluster until it has been reopened. */
  let reopenOwn: (() => Promise<void>) | undefined;
  /** Stops `show` from waiting for the learner's own cluster to pause, which would never happen once that cluster is closed. */
  let onGivenUp: (() => void) | undefined;
  async function showOwn(): Promise<void> {
    while (reopenOwn) await reopenOwn();
    if (isClosed) return own.close();
    if (lessonLab) return own.time.setRate(0);
    await Promise.all([own.time.setRate(ownRate), internalsOf(own).wake(() => lessonLab || activate(own))]);
  }

  async function show(lab: Lab | undefined, keepsPrevious = false): Promise<void> {
    if (isClosed) return lab?.close();
    const previous = lessonLab;
    lessonLab = lab;
    if (lab === previous) return;
    if (!keepsPrevious) previous?.close({ isReplaced: true });
    if (!lab) return showOwn();
    const isLeavingOwn = !previous && !reopenOwn;
    if (isLeavingOwn) ownRate = own.time.rate;
    const paused = isLeavingOwn && own.time.setRate(0);
    activate(lab);
    if (isLeavingOwn && isBooted) suspended = internalsOf(own).suspend();
    // Wait until the learner's own cluster has freed its workers. `suspended` may still be pending from the previous lesson.
    await Promise.race([Promise.all([suspended, paused]), new Promise<void>((resolve) => (onGivenUp = resolve))]);
  }

  function giveUpOwn(reopen: () => Promise<Lab>): boolean {
    if (!lessonLab) return false;
    own.close({ isReplaced: true });
    suspended = undefined;
    onGivenUp?.();
    let reopening: Promise<void> | undefined;
    async function replaceOwn(): Promise<void> {
      const lab = await reopen().finally(() => (reopening = undefined));
      // Discard the reopened lab if `giveUpOwn` was called again during the await.
      if (reopenOwn === reopenOnce) [own, isBooted, reopenOwn] = [lab, true, undefined];
      else lab.close();
    }
    const reopenOnce = (): Promise<void> => (reopening ??= replaceOwn());
    reopenOwn = reopenOnce;
    return true;
  }

  async function countMachines(labs = lessonLab ? [own, lessonLab] : [own]): Promise<number> {
    const machines = await Promise.all(labs.map((lab) => lab.machines.list()));
    return machines.flat().filter(({ power }) => power === 'on').length;
  }

  const isOwnUnused = async (): Promise<boolean> => (await countMachines([own])) === 0 && lessonLab !== undefined;

  let onClosed = (): void => undefined;
  const closed = new Promise<void>((resolve) => (onClosed = resolve));
  let loading: ReturnType<typeof load> | undefined;
  const course = (): ReturnType<typeof load> =>
    (loading ??= load({ show, giveUpOwn, isOwnUnused, countMachines, closed, emit: (event) => events.emit('lesson', event) }).catch(
      (error: unknown) => {
        loading = undefined;
        throw error;
      },
    ));
  const lessonApi = { lessons: lessonsFrom(course), practice: tasksFrom(async () => (await course()).practice) };
  /** Saves the open lesson's cluster, then returns `result`. A lesson's disks are in memory, so a written file could otherwise be lost. */
  async function afterSaving<T>(result: T): Promise<T> {
    if (lessonLab) await (await course()).save?.();
    return result;
  }
  const overrides: Partial<Lab> = {
    cluster: own.cluster,
    get storage() {
      return own.storage;
    },
    files: {
      ...forwardingTo(() => active.files),
      write: (...args) => active.files.write(...args).then(afterSaving),
      upload: (...args) => active.files.upload(...args).then(afterSaving),
    },
    machines: forwardingTo(() => active.machines),
    network: forwardingTo(() => active.network),
    disk: forwardingTo(() => active.disk),
    faults: forwardingTo(() => active.faults),
    visitors: forwardingTo(() => active.visitors),
    time: forwardingTo(() => active.time),
    snapshots: forwardingTo(() => active.snapshots),
    ...lessonApi,
    on(type, listener) {
      if (!subscriptions.has(type)) subscribe(type);
      return events.on(type, listener);
    },
    close() {
      isClosed = true;
      lessonLab?.close();
      own.close();
      onClosed();
    },
    [ASYNC_DISPOSE]: async () => overrides.close!(),
  };
  if (first)
    await new Promise((onShown) => {
      events.on('cluster', onShown);
      const open = (): Promise<unknown> => first.open(course).catch((error: unknown) => first.onRefused(error, open));
      void open().then(onShown);
    });
  if (active === own) bootOwn();
  return Object.defineProperties(
    forwardingTo(() => active),
    { ...Object.getOwnPropertyDescriptors(overrides), [INTERNALS]: { get: () => internalsOf(active) } },
  );
}
