/** Saves the open attempt after each change, and before a command's result is printed, as long as this tab holds the attempt's lock. */
import { internalsOf, type HomeFile, type Lab } from '#lab';
import { errorMessage, ignoreFailure } from '#stdlib';
import type { CommandLog } from '../command-log.ts';
import { problemOf, timeAfter } from '../progress/records.ts';
import { isExamKey, type AttemptHead, type AttemptStore, type AttemptView, type StoredAttempt } from './attempt-store.ts';
import type { Claim, Device } from './device.ts';
import { writeLateLog } from './late-log.ts';

/** The delay before the first save, so that it doesn't compete with a cluster that has just started or been restored. */
const FIRST_SAVE_AFTER_MS = 1_000;
/** The pause between snapshots while a command keeps making changes. */
const SAVE_AGAIN_AFTER_MS = 500;
/** The time that a long-running command, such as a port-forward, gets to start before its shell is saved again. */
const COMMAND_STARTS_WITHIN_MS = 2_000;
/** How long to postpone the last write of an attempt that the learner leaves with no unsaved work, so that the next one opens first. */
const LAST_WRITE_AFTER_MS = 3_000;
/** How often, and how many times after the learner's last change, to save the cluster's own progress, such as a rollout. */
const IDLE_SAVES = { everyMs: 30_000, count: 12 };
/** How soon, and how many times after the learner's last change, to save what is new on the timeline, such as the end of an outage. */
const TIMELINE_SAVES = { afterMs: 2_000, count: 40 };
/** The longest that output waits for a save. After that, the page still asks before it closes. */
const OUTPUT_WAIT_MS = 5_000;
/** How long the learner's work may wait for a save before the page says so. */
const LATE_AFTER_MS = 3_000;
/** How many saves one command's output gets without a pause between them. */
const PROMPT_SAVES_MAX = 4;

/** The lesson, task or scenario that an attempt saves. */
export interface AttemptSubject extends Pick<AttemptHead, 'key' | 'title' | 'seed' | 'fingerprint'> {
  readonly lab: Lab;
  readonly isResumed: boolean;
  /** The metadata of the stored attempt that is being resumed, if any. */
  readonly from: AttemptHead | undefined;
  readonly picture?: unknown;
  /** Why an earlier attempt couldn't be resumed. */
  readonly loss: 'gone' | 'changed' | 'version' | undefined;
  /** The Kubernetes version that the lesson or task was written for, if a URL has overridden it. */
  readonly neededVersion?: string | undefined;
  /** Returns the lesson's or task's state, to store with a snapshot taken at `wallMs`. */
  state(wallMs: number): unknown;
  /** Returns a small value that changes whenever the state needs to be saved. */
  summary(): unknown;
  /** Whether the cluster's changes come from a setup right now. They're saved, but aren't the learner's work. */
  isOnlySetup?(): boolean;
  /** Whether it's safe to take a snapshot now. Saving waits while this returns false. */
  isAtRest?(): boolean;
  /** Resolves once a brief transition, in which `isAtRest` is false, is over. */
  untilSettled?(): Promise<unknown>;
}

export interface AttemptHost {
  readonly device: Device;
  readonly store: AttemptStore;
  realWallMs(): number;
  onChange(): void;
}

/** Returns the map's picture, or undefined if drawing fails, as it can after a malformed object was written straight to etcd. */
function pictureFrom(device: Device): string | undefined {
  let picture: string | undefined;
  problemOf(() => (picture = device.picture?.()));
  return picture;
}

const timesOf = (files: readonly HomeFile[]): AttemptHead['given'] =>
  Object.fromEntries(files.map(({ path, modifiedMs }) => [path, modifiedMs]));

export class OpenAttempt {
  head: AttemptHead;
  /**
   * `kept` means that the attempt is being saved, and `temporary` that this page doesn't store attempts. With `elsewhere` or `moved`,
   * another tab holds the lock and this tab shows an unsaved copy.
   */
  status: 'kept' | 'temporary' | 'elsewhere' | 'moved';
  /** The error message if the latest snapshot failed, and otherwise empty. */
  problem = '';
  /** Whether a command was running at the latest snapshot. */
  isBusy = false;
  /** Whether the learner's work has been waiting for a save for more than a few seconds. */
  isLate = false;
  #phase: 'preparing' | 'working' | 'ended' = 'preparing';
  #claim: Claim | undefined;
  #changes = 0;
  #savedChanges = 0;
  #idleSaves = 0;
  #timelineSaves = 0;
  #cancelTimelineSave: (() => void) | undefined;
  #summary = '';
  /** Whether a command has started or ended since the latest snapshot. */
  #hasNewCommand = false;
  /** Whether the cluster has changed since `completeSave` was last called. */
  #hasNewWork = false;
  /** The time of the stored save that has all changes that the latest output reports. It's undefined if that output couldn't wait for one. */
  #outputSaveMs: number | undefined;
  #savedView = '';
  #savesForOutput = 0;
  /** Whether a save has taken too long for output to wait for it. */
  #isSaveOverdue = false;
  /** Writes the snapshot that `#postpone` has held back. It's undefined if there is none. */
  #writeLast: (() => void) | undefined;
  #onLastWrite: (() => void) | undefined;
  /** The learner's files that no snapshot has yet. They're copied to "Recovered files" if the attempt ends now. */
  #unsavedFiles: readonly HomeFile[] = [];
  #cancelTimer: (() => void) | undefined;
  #cancelLateTimer: (() => void) | undefined;
  #queue: Promise<void>;
  readonly #cleanups: (() => void)[] = [];
  /** Stops waiting for the current save, whose call to the cluster would never settle if the cluster closes. */
  #abandonSave: (() => void) | undefined;

  /** Creates the attempt. `previous` resolves when the earlier attempt with the same key has released its lock. */
  constructor(
    readonly subject: AttemptSubject,
    private readonly host: AttemptHost,
    resets: number,
    previous: Promise<void>,
  ) {
    const { key, title, seed, fingerprint, from } = subject;
    const { keepsAttempts } = host.device;
    this.head = { key, seed, resets, atMs: 0, hasWork: false, given: {}, view: {}, ...from, title, fingerprint };
    this.status = keepsAttempts || isExamKey(key) ? 'kept' : 'temporary';
    // Take the attempt's lock, except for an exam task, because the exam holds one lock for all of its tasks.
    this.#queue = keepsAttempts && !isExamKey(key) ? previous.then(() => this.#lock()) : previous;
  }

  /** Whether a reload at this instant would lose a change. */
  get isUnsaved(): boolean {
    return this.#savedChanges !== this.#changes;
  }

  get isCopy(): boolean {
    return this.status === 'elsewhere' || this.status === 'moved';
  }

  async #lock(): Promise<void> {
    const claim = (this.#claim = await this.host.device.claim(this.head.key));
    if (!claim.isOwner) this.loseLock('elsewhere');
    claim.onTakenOver(async () => {
      this.writePostponed();
      await this.save();
      this.loseLock('moved');
      await this.host.store.settled;
    });
  }

  loseLock(status: 'elsewhere' | 'moved'): void {
    this.status = status;
    this.#stopExpectingSave();
    this.host.onChange();
  }

  /** Makes the other tab save and release the lock. The caller then replaces this attempt with the stored one. */
  async takeOver(): Promise<void> {
    await this.#claim?.takeOver();
  }

  /**
   * Starts saving once the setup is done, because only later changes are the learner's work. An earlier stored attempt is kept until then.
   */
  start(): void {
    if (this.#phase !== 'preparing') return;
    this.#phase = 'working';
    const { lab, from, isResumed } = this.subject;
    const cluster = internalsOf(lab);
    const given = isResumed ? undefined : ignoreFailure(cluster.homeFiles(), "all files then count as the learner's");
    const onWork = (): void => (this.subject.isOnlySetup?.() ? this.#noteChange() : this.noteWork());
    const onRestore = (): void => {
      onWork();
      this.#saveAfter(FIRST_SAVE_AFTER_MS);
    };
    this.#cleanups.push(lab.on('change', onWork), lab.on('restore', onRestore));
    cluster.holdOutput(() => this.#untilStored());
    cluster.timeline.onNews = () => this.#saveTimeline();
    this.#cleanups.push(() => this.#cancelTimelineSave?.());
    cluster.onDiscard = (files) => this.host.store.recover(this.head, files);
    this.#summary = JSON.stringify(this.subject.summary());
    void this.#enqueue(async () => {
      const files = await given;
      if (files) this.head = { ...this.head, given: timesOf(files) };
      if (this.status === 'kept') await this.host.store.begin(this.head.key, from);
    });
    this.#saveAfter(FIRST_SAVE_AFTER_MS);
  }

  noteWork(): void {
    const hadWork = this.head.hasWork;
    this.head = { ...this.head, hasWork: true };
    this.#hasNewWork = true;
    this.#noteChange();
    this.#expectSave();
    if (!hadWork) this.host.onChange();
  }

  /** Sets `isLate` unless a snapshot is taken soon. */
  #expectSave(): void {
    if (this.#phase !== 'working' || this.status !== 'kept' || !this.isUnsaved) return;
    this.#cancelLateTimer ??= this.host.device.after(LATE_AFTER_MS, () => {
      this.isLate = true;
      this.host.onChange();
    });
  }

  #stopExpectingSave(): void {
    this.#cancelLateTimer?.();
    this.#cancelLateTimer = undefined;
    this.isLate = false;
  }

  /** Records files that a later setup has written, so that they don't count as the learner's. */
  addGiven(files: readonly HomeFile[]): void {
    this.head = { ...this.head, given: { ...this.head.given, ...timesOf(files) } };
    this.#noteChange();
  }

  /** Schedules a save if the state of the lesson or task has changed. */
  follow(): void {
    const summary = this.#summary;
    this.#summary = JSON.stringify(this.subject.summary());
    if (this.status === 'kept' && summary !== this.#summary) this.#noteChange();
  }

  setView(change: AttemptView): void {
    const { view } = this.head;
    this.head = { ...this.head, view: { ...view, ...change } };
    if (!this.isUnsaved && JSON.stringify(view) !== JSON.stringify(this.head.view)) this.#saveAfter(0);
  }

  /** Schedules a save when a command starts or ends. A command such as `cd` changes only its shell, which emits no `change` event. */
  noteCommand(): void {
    if (!this.isUnsaved && !this.#hasNewCommand) this.#saveAfter(SAVE_AGAIN_AFTER_MS);
    this.#hasNewCommand = true;
    this.#savesForOutput = 0;
    this.#idleSaves = 0;
  }

  /**
   * Adds the end of a command to the save that its output has waited for. A command that has changed nothing waits for the next save, like
   * its effects on its shell and on the checks.
   */
  completeSave(log: CommandLog): void {
    const [fromMs, hasNewWork] = [this.#outputSaveMs, this.#hasNewWork];
    this.#hasNewWork = false;
    if (!hasNewWork || fromMs === undefined || this.status !== 'kept') return;
    const { key, atMs } = this.head;
    if (!writeLateLog(this.host.device.lateLog, { key, fromMs, untilMs: atMs, log })) this.#noteChange();
  }

  /** Resolves when output may be printed. If saving fails, the page says so, and output doesn't wait. */
  #untilStored(): Promise<boolean> | undefined {
    if (this.#phase !== 'working' || this.status !== 'kept' || this.#isSaveOverdue) return undefined;
    return new Promise((resolve) => {
      const cancel = this.host.device.after(OUTPUT_WAIT_MS, () => {
        this.#isSaveOverdue = true;
        this.#outputSaveMs = undefined;
        resolve(false);
      });
      void ignoreFailure(this.#storeChanges(), 'only a lesson that has closed rejects').then((wasUnsaved = false) => {
        this.#isSaveOverdue = false;
        cancel();
        resolve(wasUnsaved);
      });
    });
  }

  /** Stores the changes so far, and resolves to whether there were any. */
  async #storeChanges(): Promise<boolean> {
    const { subject, host } = this;
    await internalsOf(subject.lab).collectChanges();
    const changes = this.#changes;
    const isMissing = (): boolean => this.#savedChanges < changes && this.problem === '';
    const wasUnsaved = isMissing() || host.store.isUnsaved;
    if (isMissing()) {
      if (this.isBusy && this.#savesForOutput++ >= PROMPT_SAVES_MAX)
        await new Promise<void>((resolve) => host.device.after(SAVE_AGAIN_AFTER_MS, resolve));
      await this.#queue;
      await subject.untilSettled?.();
    }
    if (isMissing() && subject.isAtRest?.() !== false) {
      this.#cancelTimer?.();
      await this.save();
    }
    const saveMs = this.#savedChanges < changes ? undefined : this.head.atMs;
    if (host.store.isUnsaved) await host.store.settled;
    this.#outputSaveMs = host.store.problem ? undefined : saveMs;
    return wasUnsaved;
  }

  #noteChange(): void {
    if (this.#phase !== 'working') return;
    this.#idleSaves = 0;
    this.#timelineSaves = 0;
    if (this.#changes++ === this.#savedChanges) this.#saveAfter(0);
  }

  #saveTimeline(): void {
    if (this.#phase !== 'working' || this.status !== 'kept') return;
    if (this.#cancelTimelineSave || this.#timelineSaves >= TIMELINE_SAVES.count) return;
    this.#timelineSaves++;
    this.#cancelTimelineSave = this.host.device.after(TIMELINE_SAVES.afterMs, () => {
      this.#cancelTimelineSave = undefined;
      // This save doesn't use up one of the idle saves.
      this.#idleSaves--;
      void this.save();
    });
  }

  #saveAfter(ms: number): void {
    this.#cancelTimer?.();
    if (this.#phase !== 'working' || this.status !== 'kept') return;
    this.#cancelTimer = this.host.device.after(ms, () =>
      this.subject.isAtRest?.() === false ? this.#saveAfter(SAVE_AGAIN_AFTER_MS) : void this.save(),
    );
  }

  /**
   * Saves the attempt, and resolves when its cluster can be closed safely, even if storage is still writing. Pass `leaving` if another
   * attempt is opening.
   */
  save(reason?: 'leaving'): Promise<void> {
    return this.#enqueue(async () => {
      const canSave = this.status === 'kept' && this.subject.isAtRest?.() !== false;
      if (canSave) await this.#takeSnapshot(reason === 'leaving');
      else this.#saveAfter(SAVE_AGAIN_AFTER_MS);
      const isSafe = canSave ? this.problem === '' : this.status !== 'temporary' && !this.isUnsaved;
      this.#unsavedFiles = isSafe ? [] : await internalsOf(this.subject.lab).homeFiles();
    });
  }

  /** Saves after a file was written. If no snapshot can be taken now, it copies the learner's files to "Recovered files" instead. */
  async saveFiles(): Promise<void> {
    if (this.subject.isAtRest?.() === false) this.#noteChange();
    await this.save();
    await this.host.store.recover(this.head, this.#unsavedFiles);
  }

  async #takeSnapshot(isLeaving: boolean): Promise<void> {
    const { device, store } = this.host;
    const [changes, hadNewCommand] = [this.#changes, this.#hasNewCommand];
    this.#hasNewCommand = false;
    try {
      const { snapshot, isBusy } = await internalsOf(this.subject.lab).copy();
      if (this.#phase === 'ended') return;
      this.isBusy = isBusy;
      this.head = { ...this.head, atMs: timeAfter(this.head, this.host.realWallMs()) };
      const attempt = { head: this.head, snapshot, state: this.subject.state(snapshot.state.lastWallMs), picture: pictureFrom(device) };
      const view = JSON.stringify(this.head.view);
      const hasNews = this.isUnsaved || hadNewCommand || view !== this.#savedView;
      this.writePostponed();
      // When leaving, postpone a write that has no new work. Never do so in an exam, which is graded from storage.
      if (isLeaving && !hasNews && !isExamKey(this.head.key)) this.#postpone(attempt);
      else void store.write(attempt);
      [this.#savedChanges, this.#savedView, this.problem] = [changes, view, ''];
      this.#stopExpectingSave();
      if (this.head.hasWork) this.#expectSave();
    } catch (error) {
      this.problem = errorMessage(error);
    }
    if (changes !== this.#changes || this.#hasNewCommand) this.#saveAfter(SAVE_AGAIN_AFTER_MS);
    else if (hadNewCommand && this.isBusy) this.#saveAfter(COMMAND_STARTS_WITHIN_MS);
    else if (this.problem || this.#idleSaves++ < IDLE_SAVES.count) this.#saveAfter(IDLE_SAVES.everyMs);
    this.host.onChange();
  }

  #postpone(attempt: StoredAttempt): void {
    const { device, store } = this.host;
    const cancel = device.after(LAST_WRITE_AFTER_MS, () => this.writePostponed());
    this.#writeLast = () => {
      cancel();
      void store.write(attempt);
    };
  }

  /** Writes the postponed snapshot now, if there is one. */
  writePostponed(): void {
    this.#writeLast?.();
    this.#writeLast = undefined;
    this.#onLastWrite?.();
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const unlessEnded = (): Promise<void> | undefined =>
      this.#phase === 'working' ? Promise.race([work(), new Promise<void>((resolve) => (this.#abandonSave = resolve))]) : undefined;
    return (this.#queue = this.#queue.then(unlessEnded).catch((error: unknown) => {
      this.problem = errorMessage(error);
      this.host.onChange();
    }));
  }

  /** Stops saving, and resolves when the lock is free. */
  async end(): Promise<void> {
    this.#phase = 'ended';
    this.#cancelTimer?.();
    this.#stopExpectingSave();
    this.#abandonSave?.();
    for (const cleanup of this.#cleanups) cleanup();
    await Promise.all([this.#queue, this.host.store.recover(this.head, this.#unsavedFiles)]);
    if (this.#writeLast) await new Promise<void>((resolve) => (this.#onLastWrite = resolve));
    await this.host.store.settled;
    await this.#claim?.release();
  }
}
