/**
 * A machine's side of taking a snapshot. The lab suspends every machine. Each one records its state (the "cut") and then neither runs nor
 * sends until it's released, so no machine's state can reflect anything that another did after its cut. Serializing the changes is slow, so
 * it happens after the release.
 */
import type { Recorder, RecordedLog, ComponentRecord } from '../machine/recorder.ts';
import type { TimerHeap } from '../machine/timers.ts';
import type { Capacity, SavedUsage } from '../capacity/capacity.ts';
import type { NetworkStack, SavedNetwork } from '../network/network-stack.ts';
import { isVolatile, type TmpfsMounts } from '../storage/volatile-paths.ts';
import type { FileTree } from '../storage/file-tree.ts';
import { replay } from '../storage/stored-files.ts';
import type { Checkpoints } from './checkpoints.ts';
import type { DiskTracker } from './disk-tracker.ts';
import { EntryTracker, SavedText, type Section } from './entries.ts';
import { filesIn, FileTracker } from './file-entries.ts';
import type { MachineChanges } from './machine-image.ts';

const KERNEL = 'kernel';
const NETWORK = 'network';
const JOURNAL_LINE = 'j';

/** The kernel's saved state, apart from the network. */
export interface SavedKernel {
  readonly bootId: string;
  readonly hostname: string;
  readonly nextPid: number;
  readonly usage: SavedUsage;
  readonly components: readonly ComponentRecord[];
}

/** The parts of a machine that a snapshot copies. */
export interface SnapshotParts {
  readonly files: FileTree;
  readonly tmpfs: TmpfsMounts | undefined;
  readonly timers: TimerHeap;
  readonly recorder: Recorder;
  readonly stack: NetworkStack;
  readonly capacity: Capacity;
  readonly disk: DiskTracker;
  readonly checkpoints: Checkpoints;
  readonly identity: () => Pick<SavedKernel, 'bootId' | 'hostname' | 'nextPid'>;
}

/** Returns the kernel's state in a snapshot's entries, if they have it. */
export const savedKernelIn = (entries: ReadonlyMap<string, string>): SavedKernel | undefined =>
  entries.has(KERNEL) ? (JSON.parse(entries.get(KERNEL)!) as SavedKernel) : undefined;

export class MachineSnapshots {
  readonly #parts: SnapshotParts;
  #entries = new EntryTracker();
  readonly #files = new FileTracker();
  #collect: (() => Promise<MachineChanges>) | undefined;

  constructor(parts: SnapshotParts) {
    this.#parts = parts;
  }

  /**
   * Restores the in-memory state. Call it after the durable files are loaded and before any process starts. Log times are shifted back by
   * `pausedMs`, so that they keep their wall clock dates.
   */
  resume(entries: ReadonlyMap<string, string>, pausedMs: number): void {
    const { files, recorder, stack } = this.#parts;
    for (const file of filesIn(entries)) replay(files, file);
    const kernel = savedKernelIn(entries)!;
    stack.restore(JSON.parse(entries.get(NETWORK)!) as SavedNetwork);
    const lines = [...entries].filter(([key]) => key.startsWith(JOURNAL_LINE));
    recorder.restore(
      kernel.components,
      lines.map(([key, text]) => {
        const line = JSON.parse(text) as RecordedLog;
        return [Number(key.slice(JOURNAL_LINE.length)), { ...line, atMs: line.atMs - pausedMs }];
      }),
    );
  }

  /** Call it right after `resume` if the lab has the snapshot that `entries` came from, so that the next cut records only the changes. */
  continueFrom(entries: ReadonlyMap<string, string>): void {
    this.#entries = new EntryTracker([...entries].filter(([key]) => !key.startsWith('/')));
    this.#files.changesTo(this.#parts.files.root);
  }

  /**
   * Records the machine's state at this instant. With `isWhole`, it records everything, because the lab has no earlier snapshot to apply
   * changes to. That includes the case that it hasn't collected the last cut.
   */
  cut(isWhole: boolean): void {
    const { timers, disk: tracker } = this.#parts;
    if (isWhole) {
      this.#entries.forget();
      this.#files.forget();
      tracker.forget();
    }
    const uptimeMs = Math.ceil(timers.nowMs);
    const changedEntries = this.#entries.changesTo(this.sections());
    const changedFiles = this.#files.changesTo(this.#parts.files.root);
    const { disk, writes } = tracker.cut();
    // Avoid an unhandled rejection if the lab never calls `collect`. If it does, `collect` rejects with the error.
    disk?.catch(() => undefined);
    this.#collect = async () => {
      const files = changedFiles();
      const isInMemory = ([key]: (typeof files)[number]): boolean => isVolatile(key.split('\0', 1)[0]!, this.#parts.tmpfs);
      const memory = [...changedEntries(), ...files.filter(isInMemory)];
      return { uptimeMs, memory, files: files.filter((file) => !isInMemory(file)), disk: await disk, writes };
    };
  }

  /** Returns the changes that the last call of `cut` recorded. */
  async collect(): Promise<MachineChanges> {
    const collect = this.#collect;
    if (!collect) throw new Error('the machine was not held for a snapshot');
    this.#collect = undefined;
    return collect();
  }

  /** Returns everything in memory but the files. */
  sections(): Section[] {
    const { recorder, stack, capacity, checkpoints, identity } = this.#parts;
    const kernel: SavedKernel = { ...identity(), usage: capacity.save(), components: recorder.components() };
    const sections: Section[] = [
      { prefix: KERNEL, list: () => [['', new SavedText(JSON.stringify(kernel))]] },
      { prefix: NETWORK, list: () => [['', new SavedText(JSON.stringify(stack.save()))]] },
      { prefix: JOURNAL_LINE, list: recorder.numberedJournal },
    ];
    checkpoints.addTo(sections);
    return sections;
  }
}
