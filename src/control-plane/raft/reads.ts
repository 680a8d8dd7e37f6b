/**
 * Linearizable reads (dissertation §6.4). A read must see every write that finished before it started, but a leader may have been replaced
 * without knowing it. If a majority answers a heartbeat that left after the read arrived, no newer leader existed at that time. Heartbeats
 * carry a round number, so that a delayed answer to an earlier one confirms nothing.
 */
import { reachedByMajority } from './majority.ts';
import { enqueue, send, type Member } from './member.ts';
import { NONE, type RaftId } from './types.ts';

/** Queues or forwards a read for the member `from`. Without a leader the read is lost, and the host repeats it. */
export function requestRead(member: Member, from: RaftId, ctx: string): void {
  const { leadership, leader } = member;
  if (leadership) enqueue(leadership.reads, { from, ctx, round: leadership.round + 1 });
  else if (leader !== NONE) enqueue(member.outbox, { type: 'readIndex', from, to: leader, term: 0, ctx });
}

/** Answers the reads whose round a majority of the current voters has answered. */
export function confirmReads(member: Member): void {
  const { leadership, commit: index } = member;
  // Wait until the leader has committed an entry of its own term. Before that, its commit index may be behind the previous leader's.
  if (!leadership || leadership.reads.length === 0 || index < leadership.termStartIndex) return;
  const { reads, followers } = leadership;
  const round = reachedByMajority(member.configuration, (id) => (id === member.id ? Infinity : (followers.get(id)?.answeredRound ?? 0)));
  const firstWaiting = reads.findIndex((read) => read.round > round);
  for (const { from, ctx } of reads.splice(0, firstWaiting === -1 ? reads.length : firstWaiting)) {
    if (from === member.id) enqueue(member.confirmedReads, { ctx, index });
    else send(member, from, { type: 'readIndexReply', index, ctx });
  }
}
