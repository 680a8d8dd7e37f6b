/** Committing and applying entries (§5.3, §5.4.2). Once an entry is committed, every future leader has it, so it's safe to apply. */
import { reachedByMajority } from './majority.ts';
import type { Member } from './member.ts';
import { adoptConfiguration, reportMembership } from './membership.ts';
import type { Configuration, Entry, RaftId } from './types.ts';

/**
 * Returns the last log index that a leader knows to be on a member's disk. The leader's own entries also count only once they're written.
 */
export function matchIndexOf(member: Member, id: RaftId): number {
  if (!member.leadership) return 0;
  return id === member.id ? member.durable.index : (member.leadership.followers.get(id)?.matchIndex ?? 0);
}

/**
 * Commits what a majority has stored, if that ends with an entry of the leader's own term. An older entry isn't safe even on a
 * majority: a member whose log ends in a newer term could still win an election, and overwrite it (Figure 8 of the paper).
 */
export function advanceCommit(member: Member): void {
  if (!member.leadership) return;
  const index = reachedByMajority(member.configuration, (id) => matchIndexOf(member, id));
  if (index >= member.leadership.termStartIndex) member.commit = Math.max(member.commit, index);
}

/**
 * Applies the committed entries in order. It stops at the last entry that's on disk, so that a crash can't leave the application ahead of
 * the log.
 */
export function applyCommitted(member: Member, apply: (entry: Entry) => Configuration | undefined, maxIndex: number): void {
  if (member.receivedSnapshot) return;
  while (member.applied < Math.min(maxIndex, member.commit, member.durable.index)) {
    const entry = member.log.entryAt(member.applied + 1);
    if (!entry) throw new Error(`Committed entry ${member.applied + 1} is missing from the log.`);
    const configuration = apply(entry);
    member.applied = entry.index;
    if (configuration) {
      adoptConfiguration(member, configuration);
      // Recheck the commit index, because a majority of the new voters may already have more entries.
      advanceCommit(member);
    }
  }
  reportMembership(member);
}
