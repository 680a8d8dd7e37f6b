/** Compares the members' Raft logs: chooses the entries to show, and determines their state on each member. */
import type { etcdInside } from '#lab';

/** The running members, keyed by machine name. */
export type MemberStates = ReadonlyMap<string, etcdInside.Member>;

/** A log entry's replication state on one member. */
export type EntryState = 'committed' | 'written' | 'received' | 'inSnapshot' | 'missing';

const NEWEST_ROWS = 5;

/** Returns the indexes to show, newest first: each member's last committed, first uncommitted and last entry, plus the newest overall. */
export function indexesToShow(insides: MemberStates): number[] {
  const members = [...insides.values()];
  const newest = Math.max(0, ...members.map(({ lastIndex }) => lastIndex));
  const edges = new Set(members.flatMap(({ commit, lastIndex }) => [commit, Math.min(commit + 1, lastIndex), lastIndex]));
  // Fill up to a fixed number of rows with the newest entries, so that the table's height rarely changes.
  for (let index = newest; index > 0 && edges.size < NEWEST_ROWS; index--) edges.add(index);
  return [...edges].filter((index) => index > 0).sort((a, b) => b - a);
}

/**
 * Builds a consistent view from members that respond at different times. Commit indexes come from the first read and logs from the second.
 * So every committed entry is in a quorum of the logs shown, and a leader's commit index is never behind its followers'.
 */
export function mergeConsistently(first: MemberStates, second: MemberStates): MemberStates {
  return new Map(
    [...second].map(([name, member]) => {
      const before = first.get(name);
      if (before?.term !== member.term) return [name, member];
      const knowing = member.role === 'leader' ? [...first.values()].filter(({ term }) => term === member.term) : [before];
      return [
        name,
        { ...member, applied: before.applied, commit: Math.min(member.commit, Math.max(...knowing.map(({ commit }) => commit))) },
      ];
    }),
  );
}

export const entryAt = (member: etcdInside.Member, index: number): etcdInside.Entry | undefined =>
  member.entries.find((entry) => entry.index === index);

export function entryStateOn(member: etcdInside.Member, index: number): EntryState {
  const entry = entryAt(member, index);
  if (!entry) return index < member.firstIndex ? 'inSnapshot' : 'missing';
  if (!entry.isOnDisk) return 'received';
  return index <= member.commit ? 'committed' : 'written';
}

/** Sorts the most up-to-date member first: by term, then leadership, then applied index. */
export const bestFirst = (insides: MemberStates): etcdInside.Member[] =>
  [...insides.values()].sort(
    (a, b) => b.term - a.term || Number(b.role === 'leader') - Number(a.role === 'leader') || b.applied - a.applied,
  );
