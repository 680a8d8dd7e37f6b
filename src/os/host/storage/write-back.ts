/**
 * Logs without fsync. As with Linux's page cache, an append is acknowledged from memory and reaches the disk a few seconds later. A process
 * crash loses nothing, but a power cut loses the unwritten batches.
 */
import { DiskError, type Disk, type Log, type LogBatch } from './disk.ts';
import type { DiskImage } from './disk-image.ts';
import { WRITE_BACK_MS } from './file-persistence.ts';

interface Cached {
  readonly log: Log;
  waiting: LogBatch[];
  /** Batches on their way to the disk, which a reader must see too. */
  underWay: LogBatch[];
  writing: Promise<void>;
  failure: DiskError | undefined;
}

/** A disk with a write-back cache. `unwritten` returns the batches that were acknowledged but aren't on disk yet. */
export type WriteBackDisk = Disk & { unwritten(): DiskImage['batches']; flush(): Promise<unknown> };

/** Adds `relaxed` logs to a disk. `after` sets a timer on the machine's clock. A failed write-back makes the next append reject. */
export function withWriteBack(disk: Disk, after: (ms: number, run: () => void) => void): WriteBackDisk {
  const cache = new Map<string, Cached>();
  const cachedLog = (name: string): Cached => {
    const known = cache.get(name) ?? { log: disk.log(name), waiting: [], underWay: [], writing: Promise.resolve(), failure: undefined };
    cache.set(name, known);
    return known;
  };
  const writeBack = (cached: Cached): Promise<void> => {
    cached.writing = cached.writing.then(async () => {
      cached.underWay = cached.waiting;
      cached.waiting = [];
      try {
        for (const { firstIndex, entries, meta } of cached.underWay) await cached.log.append(firstIndex, entries, meta);
      } catch (error) {
        if (!(error instanceof DiskError)) throw error;
        cached.failure = error;
      }
      cached.underWay = [];
    });
    return cached.writing;
  };
  const relaxed = (name: string): Log => {
    const cached = cachedLog(name);
    return {
      append(firstIndex, entries, meta) {
        const { failure } = cached;
        cached.failure = undefined;
        if (failure) return Promise.reject(failure);
        cached.waiting.push({ firstIndex, entries: [...entries], meta });
        if (cached.waiting.length === 1) after(WRITE_BACK_MS, () => void writeBack(cached));
        return Promise.resolve();
      },
      async compactTo(index) {
        await writeBack(cached);
        await cached.log.compactTo(index);
      },
      async read() {
        const stored = await cached.log.read();
        return [...stored, ...cached.underWay, ...cached.waiting];
      },
    };
  };
  return {
    log: (name, durability = 'strict') => (durability === 'relaxed' ? relaxed(name) : disk.log(name)),
    records: (name) => disk.records(name),
    unwritten: () => [...cache].flatMap(([log, { underWay, waiting }]) => [...underWay, ...waiting].map((batch) => ({ log, ...batch }))),
    flush: () => Promise.all([...cache.values()].map(writeBack)),
    async remove(name) {
      const cached = cache.get(name);
      cache.delete(name);
      // Drop the unwritten batches, or a later write-back would recreate the log.
      cached?.waiting.splice(0);
      if (cached?.underWay.length) await cached.writing;
      await disk.remove(name);
    },
  };
}
