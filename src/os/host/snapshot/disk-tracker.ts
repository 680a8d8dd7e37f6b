/** Records what a machine's processes write to logs and records, so that a snapshot doesn't have to read the whole disk again. */
import type { Disk } from '../storage/disk.ts';
import type { DiskImage } from '../storage/disk-image.ts';
import type { WriteBackDisk } from '../storage/write-back.ts';
import type { DiskWrite } from './machine-image.ts';

/** The size limit for the recorded writes, in characters. Beyond it they're dropped, and the next snapshot reads the whole disk. */
const NOTED_LENGTH_MAX = 4 * 1024 ** 2;

function lengthOf(write: DiskWrite): number {
  const texts =
    write.type === 'append' ? [write.batch.meta, ...write.batch.entries] : write.type === 'put' ? Object.values(write.entries) : [];
  return texts.reduce<number>((sum, text) => sum + (text?.length ?? 0), write.name.length);
}

/**
 * Records each disk write when it's issued, not when it completes. Otherwise a snapshot could lack entries that a Raft leader is still
 * writing but its followers already have, and that leader couldn't be reelected. Replaying a write that's also in the disk's image is
 * harmless, because writes are idempotent.
 */
export class DiskTracker {
  readonly disk: Disk;
  readonly #unfinished = new Set<DiskWrite>();
  /** The writes since the last snapshot, or undefined if they aren't all known. */
  #noted: DiskWrite[] | undefined;
  #length = 0;

  /** `isKnown` is whether the last snapshot already has everything that's on the disk. */
  constructor(
    private readonly inner: WriteBackDisk,
    private readonly readImage: () => Promise<DiskImage>,
    isKnown: boolean,
  ) {
    this.#noted = isKnown ? [] : undefined;
    this.disk = {
      log: (name, durability) => {
        const log = inner.log(name, durability);
        return {
          read: () => log.read(),
          append: (firstIndex, entries, meta) =>
            this.#note({ type: 'append', name, batch: { firstIndex, entries, meta } }, log.append(firstIndex, entries, meta)),
          compactTo: (index) => this.#note({ type: 'compact', name, index }, log.compactTo(index)),
        };
      },
      records: (name) => {
        const records = inner.records(name);
        return { ...records, put: (entries) => this.#note({ type: 'put', name, entries }, records.put(entries)) };
      },
      remove: (name) => this.#note({ type: 'remove', name }, inner.remove(name)),
    };
  }

  forget(): void {
    this.#noted = undefined;
  }

  /** Returns the writes since the last snapshot. If they aren't all known, it reads the whole disk, ahead of any later write. */
  cut(): { readonly disk: Promise<DiskImage> | undefined; readonly writes: readonly DiskWrite[] } {
    const noted = this.#noted;
    this.#noted = [];
    this.#length = 0;
    if (noted) return { disk: undefined, writes: noted };
    const cached = this.inner.unwritten().map(({ log, ...batch }): DiskWrite => ({ type: 'append', name: log, batch }));
    return { disk: this.readImage(), writes: [...cached, ...this.#unfinished] };
  }

  #note(write: DiskWrite, done: Promise<void>): Promise<void> {
    this.#unfinished.add(write);
    if (this.#noted && (this.#length += lengthOf(write)) > NOTED_LENGTH_MAX) this.forget();
    this.#noted?.push(write);
    // If the write fails, discard the recorded writes, because they no longer match the disk. The caller handles the error itself.
    done.then(
      () => this.#unfinished.delete(write),
      () => {
        this.#unfinished.delete(write);
        this.forget();
      },
    );
    return done;
  }
}
