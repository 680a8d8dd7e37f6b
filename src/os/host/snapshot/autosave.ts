/**
 * Saves a machine's memory together with its files, so that it can resume whenever the page closes. Most changes are saved a moment later.
 * After a write that must not be lost, outgoing packets wait for the save, so the machine never acknowledges data that a resume would lack.
 */
import { ignoreFailure } from '#stdlib';
import { DiskError } from '../storage/disk.ts';
import type { FlushCompanion } from '../storage/file-persistence.ts';
import type { FileTree } from '../storage/file-tree.ts';
import { isVolatile, type TmpfsMounts } from '../storage/volatile-paths.ts';
import { EntryTracker, type Section } from './entries.ts';
import { FileTracker } from './file-entries.ts';
import { isForOutages } from './machine-image.ts';
import type { MachineStart, MemoryClock, MemoryJournal, RecordChanges } from './memory-journal.ts';

/** The debounce period for saves. A save runs after one period without changes, or at the latest after `BUSY_PERIODS_MAX` periods. */
const PERIOD_MS = 300;
const BUSY_PERIODS_MAX = 8;
/**
 * The interval of periodic saves. They're needed because countdowns, such as the one to an eviction, advance without reporting a change.
 */
const SAVE_EVERY_MS = 30_000;
const RETRY_AFTER_MS = 5_000;
/** After a save, the next one is postponed by 1 ms per this many characters saved, so that a growing file doesn't keep the machine busy. */
const CHARACTERS_PER_MS = 20_000;
/** The size limit for containers' writable layers plus in-memory files. Above it, the machine's memory isn't saved. */
const MEMORY_BYTES_MAX = 32 * 1024 ** 2;

/** The machine state and services that the autosave uses. */
export interface SavedMachine {
  sections(): Section[];
  files(): FileTree;
  readonly tmpfs: TmpfsMounts | undefined;
  layerBytes(): number;
  clock(): MemoryClock;
  /** Writes the dirty files through this autosave. */
  flush(): Promise<void>;
  /** Writes records without the simulated disk latency, which would never elapse while lab time is paused. */
  put(records: RecordChanges): Promise<void>;
  /** Sets a timer in real time, so that a paused lab is saved too. */
  after(ms: number, run: () => void): void;
  afterLabTime(ms: number, run: () => void): void;
  nextTurn(): Promise<void>;
  onFault(error: unknown): void;
}

const sumOf = <T>(items: Iterable<T>, size: (item: T) => number): number => [...items].reduce((sum, item) => sum + size(item), 0);

export class Autosave implements FlushCompanion {
  hasChanges = false;
  readonly #journal: MemoryJournal;
  readonly #entries: EntryTracker;
  /** Tracks the in-memory files. The others have their own journal. */
  readonly #files = new FileTracker((path) => {
    const { tmpfs } = this.machine;
    if (isVolatile(path, tmpfs)) return 'saved';
    return tmpfs?.parents.test(path) ? 'parent' : 'ignored';
  });
  /** Whether each file flush also saves the machine's memory. That's required once the disk holds saved memory. */
  #includesMemory: boolean;
  #timer: 'off' | 'idle' | 'set' | 'ended' = 'off';
  #delayMs = PERIOD_MS;
  #isBusy = false;
  #hasFailed = false;
  #hasWrite = false;
  /** The sends that are waiting for the latest save. */
  #waiting: (() => void)[] | undefined;

  constructor(
    { journal, entries }: NonNullable<MachineStart['saving']>,
    private readonly machine: SavedMachine,
  ) {
    this.#journal = journal;
    this.#includesMemory = entries !== undefined;
    this.#entries = new EntryTracker(entries?.filter(([key]) => !key.startsWith('/')));
  }

  /** Call this after a resume has restored the in-memory files. They become the baseline for the next save. */
  onResumed(): void {
    this.#files.changesTo(this.machine.files().root);
  }

  /** Saves each change from now on. Resolves when there is a save to resume from. */
  async start(): Promise<void> {
    if (this.#timer === 'off') {
      this.#timer = 'idle';
      this.#savePeriodically();
    }
    if (this.#includesMemory && !this.#hasFailed) return;
    this.#includesMemory = true;
    await this.#save();
  }

  /** Stops saving. Call it before a shutdown ends the processes, so that their exit isn't saved. */
  stop(): void {
    this.#timer = 'ended';
  }

  #savePeriodically(): void {
    this.noteChange();
    this.machine.afterLabTime(SAVE_EVERY_MS, () => this.#savePeriodically());
  }

  readonly noteChange = (): void => {
    this.hasChanges = this.#isBusy = true;
    if (this.#timer === 'idle') this.#saveWhenCalm(BUSY_PERIODS_MAX);
  };

  #saveWhenCalm(periods: number): void {
    this.#timer = 'set';
    this.#isBusy = false;
    this.machine.after(this.#hasFailed ? RETRY_AFTER_MS : this.#delayMs, () => {
      if (this.#timer === 'ended') return;
      if (this.#isBusy && periods > 1) return this.#saveWhenCalm(periods - 1);
      this.#timer = 'idle';
      void this.#save();
    });
  }

  /** Records a write that must be saved before the machine sends anything more (see `afterWrites`). */
  readonly noteWrite = (): void => {
    this.#hasWrite = true;
    this.noteChange();
  };

  /** Runs `send` once the writes so far are durable or refused, which is usually at once. Calls keep their order. */
  readonly afterWrites = (send: () => void): void => {
    if (this.#hasWrite) {
      this.#hasWrite = false;
      const waiting: (() => void)[] = (this.#waiting = []);
      void this.#save()
        .then(() => {
          try {
            for (const each of waiting) each();
          } finally {
            if (this.#waiting === waiting) this.#waiting = undefined;
          }
        })
        .catch(this.machine.onFault);
    }
    if (this.#waiting) this.#waiting.push(send);
    else send();
  };

  /** Waits for the next turn of the event loop, because programs' state is consistent only between turns. */
  untilSettled(): Promise<void> {
    return this.machine.nextTurn();
  }

  async write(files: RecordChanges): Promise<void> {
    if (this.#timer === 'ended') throw new DiskError('fenced', 'the machine has ended');
    this.hasChanges = false;
    if (!this.#includesMemory) return this.#put(files);
    try {
      const records = { ...files, ...this.#memoryRecords() };
      this.#delayMs = PERIOD_MS + sumOf(Object.values(records), (value) => value?.length ?? 0) / CHARACTERS_PER_MS;
      await this.machine.put(records);
      this.#hasFailed = false;
    } catch (error) {
      this.#hasFailed = true;
      this.noteChange();
      if (!(error instanceof DiskError)) this.machine.onFault(error);
      // Save the files without the memory. They matter more, and deleting the saved memory may free enough space for them.
      await this.machine.put(this.#journal.clear('not-saved'));
      await this.#put(files);
    }
  }

  async #put(files: RecordChanges): Promise<void> {
    if (Object.keys(files).length > 0) await this.machine.put(files);
  }

  #save(): Promise<unknown> {
    return ignoreFailure(this.machine.flush(), 'the write-back reports files that stay dirty, and the next visit a missing save');
  }

  #memoryRecords(): RecordChanges {
    const { machine } = this;
    if (this.#journal.needsAll) {
      this.#entries.forget();
      this.#files.forget();
    }
    const changedFiles = this.#files.changesTo(machine.files().root);
    if (machine.layerBytes() + this.#files.length > MEMORY_BYTES_MAX) return this.#journal.clear('too-large');
    // Leave out the state that is kept only for outages, such as an API server's cache. It's large, and a stale copy would hide
    // acknowledged writes.
    const changedEntries = this.#entries.changesTo(machine.sections().filter(({ prefix }) => !isForOutages(prefix)));
    return this.#journal.add(machine.clock(), [...changedEntries(), ...changedFiles()]);
  }
}
