/** A disk's contents as plain data. All disk implementations use this form, and saved clusters store it. */
import type { LogBatch } from './disk.ts';

/** A disk's logs and records. The batches of each log are in the order in which they were written. */
export interface DiskImage {
  readonly batches: readonly (LogBatch & { readonly log: string })[];
  readonly records: readonly { readonly set: string; readonly key: string; readonly value: string }[];
}

/** The image of logs and record sets that are held in memory. */
export const imageOf = (
  logs: ReadonlyMap<string, readonly LogBatch[]>,
  sets: ReadonlyMap<string, ReadonlyMap<string, string>>,
): DiskImage => ({
  batches: [...logs].flatMap(([log, batches]) => batches.map(({ firstIndex, entries, meta }) => ({ log, firstIndex, entries, meta }))),
  records: [...sets].flatMap(([set, records]) => [...records].map(([key, value]) => ({ set, key, value }))),
});

/** Leaves out one record set. */
export const withoutSet = ({ batches, records }: DiskImage, name: string): DiskImage => ({
  batches,
  records: records.filter(({ set }) => set !== name),
});
