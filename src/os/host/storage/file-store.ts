/**
 * A store: a log and a record set on the disk, which hold the content of a database's files. It keeps a copy in memory, because files are
 * read synchronously.
 */
import { ignoreFailure } from '#stdlib';
import type { Disk, Durability, Log, LogBatch, Records } from './disk.ts';
import type { StoreContents } from './store-text.ts';

export class FileStore {
  modifiedMs = 0;
  isLoaded = false;
  /** Whether the store is new and its files aren't durable yet. */
  isUnsynced = false;
  #lastChange: Promise<void> = Promise.resolve();
  #batches: LogBatch[] = [];
  #records = new Map<string, string>();

  constructor(
    readonly name: string,
    private readonly disk: Disk,
    private readonly nowMs: () => number,
  ) {}

  get contents(): StoreContents {
    return { batches: this.#batches, records: this.#records };
  }

  /** Loads the store after pending writes finish. Later calls reread only the log, to detect corruption. Rejects with DiskError. */
  async load(): Promise<void> {
    const { disk, name } = this;
    await ignoreFailure(this.#lastChange, 'its writer gets the error');
    const [batches, records] = await Promise.all([
      disk.log(`${name}.wal`, 'relaxed').read(),
      this.isLoaded ? this.#records : disk.records(`${name}.snap`).entries(''),
    ]);
    [this.#batches, this.#records, this.isLoaded] = [batches, new Map(records), true];
  }

  async remove(): Promise<void> {
    await ignoreFailure(this.#lastChange, 'its writer gets the error');
    await Promise.all([this.disk.remove(`${this.name}.wal`), this.disk.remove(`${this.name}.snap`)]);
  }

  log(durability: Durability): Log {
    const log = this.disk.log(`${this.name}.wal`, durability);
    return {
      read: () => Promise.resolve([...this.#batches]),
      append: (firstIndex, entries, meta) =>
        this.#after(log.append(firstIndex, entries, meta), () => this.#batches.push({ firstIndex, entries, meta })),
      compactTo: (index) =>
        this.#after(log.compactTo(index), () => {
          // Drop the batches before `index`. If that's all of them, `findIndex` returns -1, so the newest one is kept, as on the disk.
          this.#batches = this.#batches.slice(this.#batches.findIndex(({ firstIndex, entries }) => firstIndex + entries.length > index));
        }),
    };
  }

  records(): Records {
    const records = this.disk.records(`${this.name}.snap`);
    return {
      ...records,
      entries: (prefix) => Promise.resolve(new Map([...this.#records].filter(([key]) => key.startsWith(prefix)))),
      put: (entries) =>
        this.#after(records.put(entries), () => {
          // Copy the map before changing it, because its size in bytes is cached by identity.
          this.#records = new Map(this.#records);
          for (const [key, value] of Object.entries(entries))
            if (value === undefined) this.#records.delete(key);
            else this.#records.set(key, value);
        }),
    };
  }

  /**
   * Applies `change` to the in-memory copy once the write has succeeded. Changes are chained, because the writes' promises may settle out
   * of order.
   */
  #after(written: Promise<void>, change: () => void): Promise<void> {
    return (this.#lastChange = Promise.allSettled([this.#lastChange, written]).then(async () => {
      await written;
      change();
      this.modifiedMs = this.nowMs();
    }));
  }
}
