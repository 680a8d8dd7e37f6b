/** The logs of the members beside each other: which entries are worth a row, and how each member holds them. Pure. */
import type { etcdInside } from '#lab';

/** The members that run, by the names of their machines. */
export type Insides = ReadonlyMap<string, etcdInside.Member>;

/** How far an entry has come in one member. */
export type Held = 'committed' | 'written' | 'received' | 'inSnapshot' | 'missing';

const NEWEST_ROWS = 5;

/** Newest first: the end of the longest log, and of each member its last entry and the two at the edge of what it knows as committed. */
export function indexesToShow(insides: Insides): number[] {
  const members = [...insides.values()];
  const newest = Math.max(0, ...members.map(({ lastIndex }) => lastIndex));
  const edges = new Set(members.flatMap(({ commit, lastIndex }) => [commit, Math.min(commit + 1, lastIndex), lastIndex]));
  // Edges take the place of the newest rows, so that what stands below the table seldom moves.
  for (let index = newest; index > 0 && edges.size < NEWEST_ROWS; index--) edges.add(index);
  return [...edges].filter((index) => index > 0).sort((a, b) => b - a);
}

/**
 * Members answer one after the other. So what is committed is taken from a first look and the logs from a second: whatever is shown as
 * committed is on a quorum of the logs shown, and a leader knows at least what it has told its followers.
 */
export function asOneMoment(first: Insides, second: Insides): Insides {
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

/** A member's entry at an index, where it has told one. */
export const entryAt = (member: etcdInside.Member, index: number): etcdInside.Entry | undefined =>
  member.entries.find((entry) => entry.index === index);

/** How a member holds the entry at an index. */
export function heldBy(member: etcdInside.Member, index: number): Held {
  const entry = entryAt(member, index);
  if (!entry) return index < member.firstIndex ? 'inSnapshot' : 'missing';
  if (!entry.isOnDisk) return 'received';
  return index <= member.commit ? 'committed' : 'written';
}

/** The members, the one that knows best first: by term, a leader before its followers, then by what they have applied. */
export const bestFirst = (insides: Insides): etcdInside.Member[] =>
  [...insides.values()].sort(
    (a, b) => b.term - a.term || Number(b.role === 'leader') - Number(a.role === 'leader') || b.applied - a.applied,
  );
