/**
 * The undo history of one cluster. Each action begins with a snapshot, which is kept only if a change follows. The lab doesn't report which
 * action caused a change, so it's attributed to the newest one that is still running.
 */
import type { Lab, SnapshotInfo } from '#lab';
import { ignoreFailure } from '#stdlib';
import { undoTexts } from '#texts/en/undo.ts';
import type { Translatable } from '#texts/text-of.ts';

export const STEPS_MAX = 50;
/** The most actions that can be waiting for a change. A limit is needed because commands such as `kubectl get --watch` never end. */
const ACTIONS_MAX = 12;
/**
 * How long after an action ends a change is still attributed to it, in real time. The lab reports a change about 100 ms late, and later on
 * a busy device.
 */
export const CHANGE_DELAY_MS = 1_500;
/** How long an action waits for its snapshot, in real time. An ordinary action then goes ahead, and a destructive one asks. */
export const SNAPSHOT_WAIT_MS = 3_000;

/** An undo step, with a snapshot of the cluster from before the learner's action. */
export interface Step {
  readonly snapshot: SnapshotInfo;
  readonly label: Translatable;
  /** The step's sort key. Steps are in the order of their snapshots, which isn't always the order of their changes. */
  readonly order: number;
  /** Whether the snapshot belongs to a lesson, so that the history must never remove it. */
  readonly isBorrowed?: boolean;
}

/** The cluster as it was before an Undo: a snapshot for Redo, and the steps that were undone. */
interface Undone {
  readonly snapshot: SnapshotInfo;
  readonly steps: readonly Step[];
}

/** A command or UI action in progress. It becomes an undo step if it changes the cluster. */
export interface Action {
  readonly label: Translatable;
  readonly before: SnapshotInfo | NoSnapshot;
  /** Set for a command that is known to only read, so that another command's change isn't attributed to it. */
  isReadOnly: boolean;
  end(): void;
  /** Cancels `end`, as when the shell runs a line that was typed ahead. */
  resume(): void;
}

/** Why there is no snapshot: the cluster was still starting, the snapshot took too long, or the lab refused it. */
export type NoSnapshot = { readonly why: 'booting' | 'slow' } | { readonly why: 'refused'; readonly error: unknown };

const SLOW: NoSnapshot = { why: 'slow' };

const unlessSlow = <T>(promise: Promise<T>): Promise<T | void> =>
  // eslint-disable-next-line no-restricted-globals -- the user's clock
  Promise.race([promise, new Promise<void>((resolve) => setTimeout(resolve, SNAPSHOT_WAIT_MS))]);

interface OpenAction extends Action {
  before: Action['before'];
  readonly order: number;
  hasChanged: boolean;
  /** The timer that waits for late changes. It's set once the action has ended. */
  timer?: ReturnType<typeof setTimeout> | undefined;
}

export interface HistoryOptions {
  readonly snapshots: Pick<Lab['snapshots'], 'take' | 'restore' | 'remove'>;
  isBooting(): boolean;
  onStep(step: Step): void;
  /** Asks whether a destructive action may go ahead without its snapshot. `signal` withdraws the question. */
  mayGoWithout(label: Translatable, reason: NoSnapshot, signal?: AbortSignal): Promise<boolean>;
  /** Called when an action has changed something without a snapshot before it. */
  onIrreversible(label: Translatable, reason: NoSnapshot): void;
}

/** The undo history of one cluster. Call `undo`, `goBack` and `redo` one at a time. */
export class History {
  /** Oldest first. */
  steps = $state.raw<readonly Step[]>([]);
  /** The redo stack: the cluster's state before each Undo. Redo restores the last entry. */
  undone = $state.raw<readonly Undone[]>([]);
  readonly #options: HistoryOptions;
  #actions: OpenAction[] = [];
  #order = 0;
  /** A step from `add` that isn't listed yet, because nothing has changed since its snapshot. */
  #pending: Step | undefined;
  /** The restore in progress. An action that begins meanwhile waits for it, because that action belongs to the restored cluster. */
  #restoring: Promise<unknown> | undefined;

  constructor(options: HistoryOptions) {
    this.#options = options;
  }

  /** The Undo or Redo in progress, if any. It resolves when that is over. */
  get restoring(): Promise<unknown> | undefined {
    return this.#restoring;
  }

  /** Takes the snapshot for an action, and resolves when the action may start. It never rejects. */
  async begin(label: Translatable): Promise<Action> {
    await this.#restoring;
    return this.#open(label, this.#options.isBooting() ? { why: 'booting' } : await this.#takeInTime());
  }

  /** Like `begin`, for an action that must have its snapshot or the learner's consent. Resolves to undefined if they cancel. */
  async beginDestructive(label: Translatable): Promise<Action | undefined> {
    await this.#restoring;
    const before = await this.#takeOrAsk(label);
    return before && this.#open(label, before);
  }

  /**
   * Gives the running command a snapshot, because it has turned out to be destructive, and resolves to whether it may continue. Returns
   * undefined if no command lacks one.
   */
  protectCommand(): Promise<boolean> | undefined {
    const action = this.#actions.findLast(({ isReadOnly, timer }) => !isReadOnly && timer === undefined);
    if (!action || 'id' in action.before) return undefined;
    return this.#takeOrAsk(action.label).then((before) => {
      if (before && this.#actions.includes(action)) [action.before, action.hasChanged] = [before, false];
      else if (before) this.#remove(before);
      return before !== undefined;
    });
  }

  #open(label: Translatable, before: Action['before']): Action {
    const action: OpenAction = {
      label,
      before,
      order: ++this.#order,
      hasChanged: false,
      isReadOnly: false,
      // eslint-disable-next-line no-restricted-globals -- the user's clock
      end: () => void (action.timer ??= setTimeout(() => this.#close((each) => each === action), CHANGE_DELAY_MS)),
      // eslint-disable-next-line no-restricted-globals -- the user's clock
      resume: () => (action.timer = void clearTimeout(action.timer)),
    };
    this.#actions.push(action);
    this.#close((_, at) => at < this.#actions.length - ACTIONS_MAX);
    return action;
  }

  noteChange(): void {
    this.#addPending();
    const action = this.#actions.findLast(({ isReadOnly }) => !isReadOnly);
    if (!action || action.hasChanged) return;
    action.hasChanged = true;
    const { before, label, order } = action;
    if ('id' in before) return this.#addStep({ snapshot: before, label, order });
    this.#forgetUndone();
    this.#options.onIrreversible(label, before);
  }

  /** Handles the lab's `restore` event. A restore that an action requested counts as a change, and it ends all commands. */
  noteRestore(): void {
    if (this.#restoring) this.#pending = undefined;
    if (!this.#restoring) this.noteChange();
    this.#close(() => true);
  }

  /** Adds a step whose snapshot belongs to the caller. With `isPending`, it appears once a change or another step follows. */
  add(snapshot: SnapshotInfo, label: Translatable, isPending = false): void {
    if (this.steps.some((step) => step.snapshot.id === snapshot.id)) return;
    this.#addPending();
    this.#pending = { snapshot, label, order: ++this.#order, isBorrowed: true };
    if (!isPending) this.#addPending();
  }

  #addPending(): void {
    const step = this.#pending;
    this.#pending = undefined;
    if (step) this.#addStep(step);
  }

  /** Removes the steps whose snapshots the lab no longer has. */
  keepOnly(snapshots: readonly SnapshotInfo[]): void {
    const exists = ({ snapshot }: Step | Undone): boolean => snapshots.some(({ id }) => id === snapshot.id);
    if (this.#pending && !exists(this.#pending)) this.#pending = undefined;
    if (!this.steps.every(exists)) this.steps = this.steps.filter(exists);
    this.undone = this.undone.filter(exists).map(({ snapshot, steps }) => ({ snapshot, steps: steps.filter(exists) }));
  }

  /**
   * Undoes a step, by default the last one, and everything after it. `onBegin` is called with that step. It resolves to the reason why Redo
   * isn't possible, if there is one. If it rejects, or the learner cancels before `onBegin`, the cluster and the history are unchanged.
   */
  goBack(wanted: Step | undefined, onBegin: (step: Step) => void): Promise<NoSnapshot | undefined> {
    return this.#whileRestoring(async () => {
      const known = this.steps.at(-1);
      // Wait however long it takes, because the lab would start the restore only after this snapshot anyway.
      const present = await this.#take();
      if (!('id' in present) && !(await this.#options.mayGoWithout(() => undoTexts().undo, present))) return undefined;
      // Look for the last step again: taking the snapshot may have added a step for a late change, or evicted older snapshots.
      const step = wanted ?? this.steps.at(-1) ?? known;
      try {
        if (!step) throw new Error('there is no step to undo');
        onBegin(step);
        await this.#options.snapshots.restore(step.snapshot.id);
      } catch (error) {
        this.#remove(present);
        throw error;
      }
      const steps = this.steps.filter(({ order }) => order >= step.order);
      this.steps = this.steps.filter(({ order }) => order < step.order);
      if ('id' in present) return void (this.undone = [...this.undone, { snapshot: present, steps }]);
      this.#release(steps);
      this.#forgetUndone();
      return present;
    });
  }

  /** Reverses the last Undo. The next Undo then returns to the cluster as it is now. */
  redo(): Promise<void> {
    return this.#whileRestoring(async () => {
      const target = this.undone.at(-1);
      if (!target) return;
      const present = await this.#take();
      try {
        await this.#options.snapshots.restore(target.snapshot.id);
      } catch (error) {
        this.#remove(present);
        throw error;
      }
      this.undone = this.undone.filter(({ snapshot }) => snapshot.id !== target.snapshot.id);
      this.#remove(target.snapshot);
      const [first, ...rest] = target.steps;
      const isReplaced = first && !first.isBorrowed && 'id' in present;
      this.steps = [...this.steps, ...(isReplaced ? [{ ...first, snapshot: present }, ...rest] : target.steps)];
      this.#remove(isReplaced ? first.snapshot : present);
    });
  }

  async #whileRestoring<T>(work: () => Promise<T>): Promise<T> {
    const working = work();
    this.#restoring = ignoreFailure(working, 'the caller gets the error');
    try {
      return await working;
    } finally {
      this.#restoring = undefined;
    }
  }

  async #take(): Promise<Action['before']> {
    const ended = this.#actions.filter(({ timer }) => timer !== undefined);
    const taken = await this.#options.snapshots.take().catch((error: unknown): NoSnapshot => ({ why: 'refused', error }));
    // Close the actions that had ended, because the snapshot has made the lab report all their changes.
    if ('id' in taken) this.#close((action) => action.timer !== undefined && ended.includes(action));
    return taken;
  }

  async #takeInTime(): Promise<Action['before']> {
    const taking = this.#take();
    return (await unlessSlow(taking)) ?? this.#giveUp(taking);
  }

  /** Waits for a snapshot, and asks if it's slow or fails. Resolves to undefined if the learner cancels. */
  async #takeOrAsk(label: Translatable): Promise<Action['before'] | undefined> {
    const taking = this.#take();
    if (!(await unlessSlow(taking))) {
      const waiting = new AbortController();
      void taking.then(() => waiting.abort());
      const isSure = await this.#options.mayGoWithout(label, SLOW, waiting.signal);
      if (!waiting.signal.aborted) {
        const reason = this.#giveUp(taking);
        return isSure ? reason : undefined;
      }
    }
    const taken = await taking;
    return 'id' in taken || (await this.#options.mayGoWithout(label, taken)) ? taken : undefined;
  }

  #giveUp(taking: Promise<Action['before']>): NoSnapshot {
    void taking.then((tooLate) => this.#remove(tooLate));
    return SLOW;
  }

  #addStep(step: Step): void {
    this.#forgetUndone();
    const steps = [...this.steps, step].sort((one, other) => one.order - other.order);
    this.steps = steps.slice(-STEPS_MAX);
    this.#release(steps.slice(0, -STEPS_MAX));
    this.#options.onStep(step);
  }

  #forgetUndone(): void {
    const { undone } = this;
    this.undone = [];
    this.#release(undone.flatMap(({ snapshot, steps }) => [{ snapshot }, ...steps]));
  }

  #close(isOver: (action: OpenAction, at: number) => boolean): void {
    const over = this.#actions.filter(isOver);
    this.#actions = this.#actions.filter((action) => !over.includes(action));
    for (const { before, hasChanged } of over) if (!hasChanged) this.#remove(before);
  }

  #release(steps: readonly Pick<Step, 'snapshot' | 'isBorrowed'>[]): void {
    for (const { snapshot, isBorrowed } of steps) if (!isBorrowed) this.#remove(snapshot);
  }

  #remove(snapshot: SnapshotInfo | NoSnapshot): void {
    if ('id' in snapshot) void ignoreFailure(this.#options.snapshots.remove(snapshot.id), 'the lab has ended, or dropped it already');
  }
}
