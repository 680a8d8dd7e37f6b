/** What one process writes to its machine's disk, and how it waits for that disk. */
import type { DiskQueue, DiskTotals } from '../storage/disk-queue.ts';
import type { ProcessScope } from './process-scope.ts';

const IN_MEMORY = /^\/(?:dev|proc|run|sys)\//;

/** A program's view of the disk's queue. Each wait is undefined while the disk keeps up. */
export interface DiskDevice {
  readonly isBusy: boolean;
  totals(): DiskTotals;
  /** Takes the time of a synced write. If the program puts these bytes in a file later, they don't count again. */
  writeThrough(bytes: number): Promise<void> | undefined;
  /** Makes this process's next `files.sync()` wait for the unsynced bytes of all processes, as sync(2) does. */
  adoptDirty(): void;
}

export class ProcessWrites implements DiskDevice {
  /** As in /proc/PID/io, this includes the children that have exited. */
  bytes = 0;
  #dirtyBytes = 0;
  #aheadBytes = 0;

  constructor(
    private readonly queue: DiskQueue,
    private readonly scope: ProcessScope,
  ) {}

  get isBusy(): boolean {
    return this.queue.isBusy;
  }

  totals(): DiskTotals {
    return this.queue.totals();
  }

  writeThrough(bytes: number): Promise<void> | undefined {
    this.bytes += bytes;
    this.#aheadBytes += bytes;
    const wait = this.queue.submit(bytes, () => undefined);
    return wait && this.scope.guard(wait);
  }

  adoptDirty(): void {
    this.#dirtyBytes = Infinity;
  }

  noteFileWrite(path: string, length: number): void {
    if (IN_MEMORY.test(path)) return;
    const bytes = Math.max(0, length - this.#aheadBytes);
    this.#aheadBytes -= length - bytes;
    this.bytes += bytes;
    this.#dirtyBytes += bytes;
    this.queue.addDirty(bytes);
  }

  /** Calls `flush` when the disk has taken what this process wrote. */
  sync(flush: () => Promise<void>): Promise<void> {
    const bytes = this.queue.takeDirty(this.#dirtyBytes);
    this.#dirtyBytes = 0;
    return this.queue.submit(bytes, flush);
  }
}
