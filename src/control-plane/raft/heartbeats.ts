/**
 * The leader's heartbeats, which keep the others from campaigning (§5.2). The paper uses empty appends. Here they're separate
 * messages, so the Raft core can reply to them without waiting for a disk write.
 */
import { hasMajority } from './majority.ts';
import { send, type Leadership, type Member } from './member.ts';
import type { MessageOf } from './messages.ts';
import { reportEvent } from './roles.ts';

/**
 * Advances a leader's timers by one tick. A leader that's cut off from the majority steps down, so that its clients try another member
 * (dissertation §6.2).
 */
export function tickLeader(member: Member, leadership: Leadership): void {
  leadership.ticksSinceHeartbeat++;
  if (++member.ticksWaited < member.settings.electionTicks) return;
  member.ticksWaited = 0;
  const { followers } = leadership;
  const hasQuorum = hasMajority(member.configuration, (id) => id === member.id || followers.get(id)?.hasAnswered === true);
  for (const follower of followers.values()) follower.hasAnswered = false;
  if (member.settings.checkQuorum && !hasQuorum) reportEvent(member, 'QUORUM_LOST');
}

/**
 * Sends heartbeats when they're due, or at once if a read is waiting for a new round. While reads wait, each heartbeat repeats the latest
 * round number.
 */
export function sendHeartbeats(member: Member, leadership: Leadership): void {
  const round = leadership.reads.at(-1)?.round ?? 0;
  if (leadership.ticksSinceHeartbeat >= member.settings.heartbeatTicks) leadership.ticksSinceHeartbeat = 0;
  else if (round <= leadership.round) return;
  leadership.round = Math.max(leadership.round, round);
  for (const { id, matchIndex } of leadership.followers.values()) {
    // Cap the commit index at the follower's match index. Beyond that, it may have another leader's entries, which it mustn't commit.
    send(member, id, { type: 'heartbeat', commit: Math.min(member.commit, matchIndex), round });
  }
}

/** Notes that a follower is reachable. If it's also behind, an append may have been lost, so replication.ts sends an empty one to check. */
export function receiveHeartbeatReply(member: Member, { from, round }: MessageOf<'heartbeatReply'>): void {
  const follower = member.leadership?.followers.get(from);
  if (!follower) return;
  follower.hasAnswered = true;
  follower.answeredRound = Math.max(follower.answeredRound, round);
  follower.isCheckDue = follower.matchIndex < member.log.lastIndex;
}
