/**
 * Filters tables of flags or commands by release. An entry that only some releases have names the change that added it (`since`) or removed
 * it (`until`).
 */
import type { Change, Release } from './release.ts';

export interface Availability {
  readonly since?: Change | undefined;
  readonly until?: Change | undefined;
}

/** Whether the release has removed the entry. */
export const isRemovedIn = (release: Release, { until }: Availability): boolean => until !== undefined && release.has(until);

/** Returns the entries that a program of this release accepts. */
export const availableIn = <T extends Availability>(release: Release, entries: readonly T[]): T[] =>
  entries.filter((entry) => (!entry.since || release.has(entry.since)) && !isRemovedIn(release, entry));
