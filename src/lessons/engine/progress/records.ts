/** The types and helpers shared by all kinds of progress records, such as lesson results and review cards. */
import { errorMessage } from '#stdlib';

/** Stores one string. Both methods may throw, and the stored string may be malformed. */
export interface TextStore {
  read(): string | null;
  write(text: string): void;
  /** Reads the format 1 data, which a tab with an older release may still be writing under another key. */
  readOld?(): string | null;
}

export interface RecordKind<T> {
  /** The storage key under which all records of this kind are stored, as one string. */
  readonly key: string;
  readonly isValid: (value: unknown) => value is T;
  /** Merges two records without losing an achievement. A tie goes to `stored`, or two tabs would overwrite each other forever. */
  readonly combine: (stored: T, other: T) => T;
  /** How many of the newest records to keep, and how to read a record's time. */
  readonly limit?: { readonly count: number; readonly timeOf: (record: T) => number };
}

export const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

export const newer = <T extends { readonly atMs: number }>(stored: T, other: T): T => (other.atMs > stored.atMs ? other : stored);

/** Returns the timestamp for a change to `record`. It's always later than the record's own, even if the device's clock was set back. */
export const timeAfter = (record: { readonly atMs: number } | undefined, nowMs: number): number =>
  Math.max(nowMs, (record?.atMs ?? -1) + 1);

/** Runs `work`, and returns why it failed, or an empty string. */
export function problemOf(work: () => void): string {
  try {
    work();
    return '';
  } catch (error) {
    return errorMessage(error);
  }
}
