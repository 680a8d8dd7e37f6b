/**
 * Stores a machine's memory on its own disk, as a header record and a journal of snapshot entries. These records are in the same record set
 * as the files, so one transaction writes both, and they always describe the same instant.
 */
import type { BootReason, MachineMemory, ResumeSettings } from '#host/contracts';
import type { Disk, Records } from '../storage/disk.ts';
import { FILES, journalOf, MEMORY } from '../storage/stored-files.ts';
import type { EntryChange } from './entries.ts';

/** The journal is rewritten when it reaches twice its initial size plus `slack`. `record` is the estimated overhead per record. */
const WEIGHT = { slack: 500_000, record: 2_000 } as const;

/** The clock state that is saved with a machine's memory. */
export interface MemoryClock {
  readonly uptimeMs: number;
  /** The wall clock at uptime 0. */
  readonly bootedWallMs?: number;
  readonly skewMs?: number;
  readonly isFrozen?: boolean;
}

/** The header record. `length` is the total length of the journal's records, so that a missing one is detected. */
type Head = (MemoryClock & { readonly length: number; readonly rewriteAt: number }) | { readonly problem: BootReason };

export type StoredMemory = MemoryClock & MachineMemory;
export type RecordChanges = Record<string, string | undefined>;

const keyOf = (number: number): string => `${MEMORY}-${String(number).padStart(10, '0')}`;

/** Encodes changes to a machine's memory as disk records. The caller writes them to the disk. */
export class MemoryJournal {
  /** The keys of all memory records that may be on the disk. */
  #keys = new Set<string>();
  #count = 0;
  #length = 0;
  #rewriteAt = 0;

  /** Whether the next `add` rewrites the journal, and therefore needs all entries. */
  get needsAll(): boolean {
    return this.#weight >= this.#rewriteAt;
  }

  get #weight(): number {
    return this.#length + this.#count * WEIGHT.record;
  }

  /** Returns the memory on the disk, or the reason why there is none. */
  async load(records: Records): Promise<StoredMemory | BootReason> {
    const found = new Map(await records.entries(MEMORY));
    this.#keys = new Set(found.keys());
    if (found.size === 0) return 'missing';
    try {
      const head = JSON.parse(found.get(MEMORY) ?? '') as Head;
      if ('problem' in head) return head.problem;
      found.delete(MEMORY);
      const entries = new Map<string, string>();
      let length = 0;
      for (const value of found.values()) {
        length += value.length;
        for (const [key, text] of JSON.parse(value) as EntryChange[]) {
          if (text === undefined) entries.delete(key);
          else entries.set(key, text);
        }
      }
      if (length !== head.length) return 'damaged';
      [this.#count, this.#length, this.#rewriteAt] = [found.size, length, head.rewriteAt];
      return { ...head, entries: [...entries] };
    } catch {
      // Treat any parse error as damage. The lab then tells the user, and the machine boots from its files instead of resuming.
      return 'damaged';
    }
  }

  add(clock: MemoryClock, changes: readonly EntryChange[]): RecordChanges {
    const { needsAll } = this;
    const records = needsAll ? this.clear() : {};
    for (const value of changes.length > 0 ? journalOf(changes) : []) {
      records[keyOf(++this.#count)] = value;
      this.#keys.add(keyOf(this.#count));
      this.#length += value.length;
    }
    if (needsAll) this.#rewriteAt = 2 * this.#weight + WEIGHT.slack;
    return { ...records, [MEMORY]: JSON.stringify({ ...clock, length: this.#length, rewriteAt: this.#rewriteAt } satisfies Head) };
  }

  /**
   * Returns the changes that delete the saved memory. `problem` is stored in its place, so that the next start can report why it couldn't
   * resume.
   */
  clear(problem?: BootReason): RecordChanges {
    this.#count = this.#length = this.#rewriteAt = 0;
    const deleted = Object.fromEntries([...this.#keys].map((key) => [key, undefined]));
    return { ...deleted, [MEMORY]: problem && JSON.stringify({ problem } satisfies Head) };
  }
}

export type StartRequest = Pick<ResumeSettings, 'resume' | 'memory'>;

/** Whether a machine boots or resumes, and from which memory. */
export interface MachineStart {
  readonly resume?: StoredMemory | undefined;
  /** Whether `resume` came from the machine's own disk. The lab then has no snapshot that the next one could build on. */
  readonly isFromDisk?: boolean;
  /** Set if the machine saves its memory. `entries` are the ones already on disk. */
  readonly saving?: { readonly journal: MemoryJournal; readonly entries: StoredMemory['entries'] | undefined };
  readonly bootReason?: BootReason | undefined;
}

/** Decides whether a machine boots or resumes. Saved memory that won't be reused is deleted now, before disk writes can make it stale. */
export async function findStart(disk: Disk, { resume: given, memory }: StartRequest): Promise<MachineStart> {
  if (memory === undefined) return { resume: given };
  const [journal, records] = [new MemoryJournal(), disk.records(FILES)];
  const found = await journal.load(records);
  const isWanted = memory === 'resume' || (memory === 'save' && given !== undefined);
  const stored = isWanted && typeof found !== 'string' ? found : undefined;
  if (!stored && found !== 'missing') await records.put(journal.clear());
  return {
    resume: given ?? stored,
    isFromDisk: !given && stored !== undefined,
    ...(memory !== 'discard' && { saving: { journal, entries: stored?.entries } }),
    bootReason: typeof found === 'string' ? found : undefined,
  };
}
