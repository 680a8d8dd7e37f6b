/**
 * The leader's half of log replication (§5.3), including snapshots (§7). Silence can mean a lost message or just a slow disk, so the
 * leader never repeats entries on a timer. It assumes that they arrived, and checks that with an empty append after them.
 * A follower that's missing something refuses the check at once, and only a refusal makes the leader go back.
 */
import { advanceCommit } from './commit.ts';
import { send, type Follower, type Member } from './member.ts';
import type { MessageOf } from './messages.ts';
import type { Entry } from './types.ts';

/** Sends a follower what it's missing and has room for. The entries don't have to be on the leader's disk yet (dissertation §10.2.1). */
export function replicate(member: Member, follower: Follower): void {
  const { log, settings } = member;
  if (follower.nextIndex >= log.firstIndex) {
    while (follower.nextIndex <= log.lastIndex && hasRoom(follower, settings.maxAppendsInFlight)) {
      sendAppend(member, follower, log.entriesFrom(follower.nextIndex, settings.maxAppendLength));
    }
  } else if (follower.outstanding.size === 0) {
    // A snapshot is expensive, so the leader doesn't create one for a member that may be down.
    if (follower.hasAnswered) sendSnapshot(member, follower);
    return;
  }
  const canCommitMore = follower.canPipeline && follower.sentCommit < Math.min(member.commit, follower.nextIndex - 1);
  if (follower.isCheckDue || canCommitMore) sendAppend(member, follower, []);
}

/**
 * Whether another append may be sent. Until `nextIndex` is confirmed, only one is in flight, because a second would be refused along with
 * the first. After that, up to `limit` are (dissertation §10.2.2).
 */
function hasRoom({ canPipeline, outstanding, nextIndex }: Follower, limit: number): boolean {
  if (!canPipeline) return outstanding.size === 0;
  // An empty append doesn't count toward the limit. Only the last one in the map can be empty, because the next one would start at the same
  // index and replace it.
  return outstanding.size - (outstanding.has(nextIndex - 1) ? 1 : 0) < limit;
}

function sendAppend(member: Member, follower: Follower, entries: readonly Entry[]): void {
  const index = follower.nextIndex - 1;
  const logTerm = member.log.termAt(index) ?? follower.sentTerm;
  send(member, follower.id, { type: 'append', index, logTerm, commit: member.commit, entries });
  recordSent(member, follower, index, entries.at(-1) ?? { index, term: logTerm });
}

/** Sends a snapshot, and tracks it as one large append of everything that the follower hasn't acknowledged. */
function sendSnapshot(member: Member, follower: Follower): void {
  const snapshot = member.settings.snapshot();
  send(member, follower.id, { type: 'snapshot', snapshot });
  recordSent(member, follower, follower.matchIndex, snapshot);
  follower.canPipeline = false;
}

function recordSent(member: Member, follower: Follower, afterIndex: number, last: Pick<Entry, 'index' | 'term'>): void {
  if (last.index > follower.matchIndex) follower.outstanding.set(afterIndex, last.index);
  follower.nextIndex = last.index + 1;
  follower.sentTerm = last.term;
  follower.sentCommit = Math.min(member.commit, last.index);
  follower.isCheckDue = false;
}

/** Learns from the answer to an append or a snapshot how much of the log a follower has. */
export function receiveAppendReply(member: Member, reply: MessageOf<'appendReply'>): void {
  const follower = member.leadership?.followers.get(reply.from);
  if (!follower) return;
  follower.hasAnswered = true;
  // Ignore a reply about entries that are already acknowledged (it was delayed or repeated), or about an index beyond this leader's log.
  if (reply.index <= follower.matchIndex || reply.index > member.log.lastIndex) return;
  if (reply.success) receiveAcknowledgment(member, follower, reply.index);
  else receiveRefusal(member, follower, reply);
}

/**
 * Advances the follower's progress to `index`. An acknowledgment covers all earlier entries too, so it doesn't matter which append it
 * answers.
 */
function receiveAcknowledgment(member: Member, follower: Follower, index: number): void {
  follower.matchIndex = index;
  follower.nextIndex = Math.max(follower.nextIndex, index + 1);
  for (const [afterIndex, lastIndex] of follower.outstanding) {
    if (lastIndex > index) break;
    follower.outstanding.delete(afterIndex);
  }
  if (follower.outstanding.size === 0) follower.canPipeline = true;
  advanceCommit(member);
}

function receiveRefusal(member: Member, follower: Follower, { index, hintIndex, hintTerm }: MessageOf<'appendReply'>): void {
  // A refusal without a hint answers a message from an earlier term, and says nothing about the log.
  if (hintIndex === undefined || hintTerm === undefined) return;
  // Only act on the first refusal. When one append is lost, all later ones are refused too, and the leader should go back only once.
  if (!follower.outstanding.has(index)) return;
  follower.outstanding.clear();
  follower.canPipeline = false;
  // Go back to the last index at which the logs could match, starting from the follower's hint. Each round trip rules out a whole term.
  follower.nextIndex = Math.max(follower.matchIndex, member.log.lastPossibleMatch(hintIndex, hintTerm)) + 1;
}
