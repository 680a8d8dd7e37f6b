/** Keeps the latest image of one running machine, and applies the changes that the machine sends for each snapshot. */
import type { management } from '#contracts';
import type { MachineImage } from '../storage/cluster-snapshot.ts';

type Batch = management.DiskImage['batches'][number];
type StoredRecord = management.DiskImage['records'][number];
type Entries = Map<string, management.ImageEntry>;

const entriesOf = (list: readonly management.ImageEntry[] = []): Entries => new Map(list.map((entry) => [entry[0], entry]));
const keyOf = (set: string, key: string): string => `${set}\0${key}`;

function update(entries: Entries, changes: management.MachineChanges['files'], intern: (text: string) => string): management.ImageEntry[] {
  for (const [key, text] of changes) {
    const before = entries.get(key);
    if (text === undefined) entries.delete(key);
    // Share the key with earlier snapshots, and the whole entry if its text is the same.
    else if (text !== before?.[1]) entries.set(key, [before?.[0] ?? key, intern(text)]);
  }
  return [...entries.values()];
}

/**
 * Returns a function that deduplicates equal strings. etcd members have the same log entries and API servers the same
 * caches, so a snapshot needs only one copy of each.
 */
export function createInterner(): (text: string) => string {
  const known = new Map<string, string>();
  return (text) => known.get(text) ?? (known.set(text, text), text);
}

/** Builds a machine's snapshot image from successive changes. It's valid until the machine reboots. */
export class ImageBuilder {
  readonly #memory: Entries;
  readonly #files: Entries;
  readonly #logs = new Map<string, Batch[]>();
  readonly #records = new Map<string, StoredRecord>();

  /** Creates a builder. `base` is the image that the machine has resumed from, if any. */
  constructor(base?: MachineImage) {
    this.#memory = entriesOf(base?.memory?.entries);
    this.#files = entriesOf(base?.files);
    if (base) this.#replaceDisk(base.disk);
  }

  apply({ uptimeMs, memory, files, disk, writes }: management.MachineChanges, intern: (text: string) => string): MachineImage {
    if (disk) this.#replaceDisk({ ...disk, batches: disk.batches.map((batch) => ({ ...batch, entries: batch.entries.map(intern) })) });
    for (const write of writes) this.#write(write, intern);
    return {
      memory: { uptimeMs, entries: update(this.#memory, memory, intern) },
      files: update(this.#files, files, intern),
      disk: { batches: ([] as Batch[]).concat(...this.#logs.values()), records: [...this.#records.values()] },
    };
  }

  #replaceDisk({ batches, records }: management.DiskImage): void {
    this.#logs.clear();
    this.#records.clear();
    for (const batch of batches) this.#logOf(batch.log).push(batch);
    for (const record of records) this.#records.set(keyOf(record.set, record.key), record);
  }

  #logOf(name: string): Batch[] {
    if (!this.#logs.has(name)) this.#logs.set(name, []);
    return this.#logs.get(name)!;
  }

  #write(write: management.DiskWrite, intern: (text: string) => string): void {
    const { name } = write;
    switch (write.type) {
      case 'append':
        return void this.#logOf(name).push({ log: name, ...write.batch, entries: write.batch.entries.map(intern) });
      case 'compact': {
        // Drop the log batches up to the compaction index, but always keep the last batch, because it holds the latest state.
        const batches = this.#logOf(name);
        const kept = batches.findIndex(({ firstIndex, entries }) => firstIndex + entries.length > write.index);
        return void batches.splice(0, kept < 0 ? batches.length - 1 : kept);
      }
      case 'put':
        for (const [key, value] of Object.entries(write.entries)) {
          if (value === undefined) this.#records.delete(keyOf(name, key));
          else this.#records.set(keyOf(name, key), { set: name, key, value: intern(value) });
        }
        return;
      case 'remove':
        this.#logs.delete(name);
        for (const [key, { set }] of this.#records) if (set === name) this.#records.delete(key);
    }
  }
}
