/** A table of flags or commands serves every release. An entry that only some releases have names the change that added or removed it. */
import type { Change, Release } from './release.ts';

export interface Availability {
  readonly since?: Change | undefined;
  readonly until?: Change | undefined;
}

/** Whether the real release lacks the entry. If `keepsRemoved` keeps it, the program hides it in its help and warns when it's used. */
export const isRemovedIn = (release: Release, { until }: Availability): boolean => until !== undefined && release.has(until);

/** Returns the entries that a program of this release accepts. */
export const availableIn = <T extends Availability>(release: Release, entries: readonly T[]): T[] =>
  entries.filter((entry) => (!entry.since || release.has(entry.since)) && (release.keepsRemoved || !isRemovedIn(release, entry)));
