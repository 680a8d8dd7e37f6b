/** The plain-data types for a machine's part of a snapshot, and for its incremental updates. */
import type { LogBatch } from '../storage/disk.ts';
import type { DiskImage } from '../storage/disk-image.ts';
import { FILES, journalKey, journalOf } from '../storage/stored-files.ts';
import { FOR_OUTAGES } from './checkpoint.ts';
import type { EntryChange } from './entries.ts';
import { filesIn } from './file-entries.ts';
import { MemoryJournal } from './memory-journal.ts';

type Entries = readonly (readonly [key: string, text: string])[];

/** The in-memory state that a machine needs to resume. */
export interface MachineMemory {
  /** The machine's monotonic clock. */
  readonly uptimeMs: number;
  readonly entries: Entries;
}

/** A machine's disk in a snapshot. `files` includes writes that were still in the page cache. */
export interface DiskContents {
  readonly disk: DiskImage;
  readonly files: Entries;
  /** The saved memory that the machine resumes from. Only the disks of a stored cluster have it. */
  readonly memory?: MachineMemory | undefined;
}

/** One operation that changed a log or a record set. */
export type DiskWrite = { readonly name: string } & (
  | { readonly type: 'append'; readonly batch: LogBatch }
  | { readonly type: 'compact'; readonly index: number }
  | { readonly type: 'put'; readonly entries: Readonly<Record<string, string | undefined>> }
  | { readonly type: 'remove' }
);

/** The changes since the last snapshot. */
export interface MachineChanges {
  readonly uptimeMs: number;
  readonly memory: readonly EntryChange[];
  readonly files: readonly EntryChange[];
  /** If set, it replaces all logs and records, and `writes` are applied on top. */
  readonly disk: DiskImage | undefined;
  readonly writes: readonly DiskWrite[];
}

export const isForOutages = (key: string): boolean => key.includes(`\0${FOR_OUTAGES}/`);

/** Removes the checkpoint entries under `FOR_OUTAGES`. */
export const withoutOutageParts = ({ uptimeMs, entries }: MachineMemory): MachineMemory => ({
  uptimeMs,
  entries: entries.filter(([key]) => !isForOutages(key)),
});

/** Builds the disk image that a machine boots or resumes from, by encoding a snapshot's files and memory as disk records. */
export function diskImageOf({ disk, files, memory }: DiskContents): DiskImage {
  if (files.length === 0) return disk;
  const journal = journalOf(filesIn(new Map(files))).map((value, at) => ({ set: FILES, key: journalKey(at + 1), value }));
  const saved = memory ? new MemoryJournal().add({ uptimeMs: memory.uptimeMs }, withoutOutageParts(memory).entries) : {};
  const ofMemory = Object.entries(saved).map(([key, value]) => ({ set: FILES, key, value: value! }));
  return { batches: disk.batches, records: [...disk.records, ...journal, ...ofMemory] };
}
