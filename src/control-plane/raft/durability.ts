/**
 * Writes the term, the vote and the log to the disk (dissertation §3.8). In the paper, a member waits for each write. Here it keeps
 * working, so its memory runs ahead of its disk, and each write stores the difference. Votes and acknowledgments are only sent once
 * `member.durable` covers them.
 */
import type { Member } from './member.ts';
import { adoptConfiguration, reportMembership } from './membership.ts';
import type { Write } from './types.ts';

export function isTermAndVoteDurable({ durable, term, vote }: Member): boolean {
  return durable.term === term && durable.vote === vote;
}

/**
 * Starts a write if none is in progress and the disk is behind. A changed commit index alone doesn't cause a write, because the member can
 * learn it again. It's always stored along with new entries, though, and membership.ts relies on that.
 */
export function startWrite(member: Member): Write | undefined {
  const { log, durable, term, vote, commit, receivedSnapshot: snapshot } = member;
  if (member.writing || (isTermAndVoteDurable(member) && durable.index === log.lastIndex)) return undefined;
  const firstIndex = (snapshot ?? durable).index + 1;
  const write = { state: { term, vote, commit }, snapshot, firstIndex, entries: log.entriesFrom(firstIndex) };
  member.writing = { write, index: log.lastIndex };
  return write;
}

/** Marks the log after `index` as not durable, because it's about to be replaced. That includes entries in the write in progress. */
export function invalidateDiskAfter({ durable, writing }: Member, index: number): void {
  durable.index = Math.min(durable.index, index);
  if (writing) writing.index = Math.min(writing.index, index);
}

/** Updates `member.durable` with what the finished write stored. The member may have another term, vote, log or snapshot by now. */
export function finishWrite(member: Member): void {
  if (!member.writing) throw new Error('No write is in progress.');
  const { state, snapshot } = member.writing.write;
  member.durable = { term: state.term, vote: state.vote, index: member.writing.index };
  member.writing = undefined;
  if (!snapshot) return;
  if (member.receivedSnapshot === snapshot) member.receivedSnapshot = undefined;
  member.applied = snapshot.index;
  adoptConfiguration(member, snapshot.conf);
  reportMembership(member);
}
