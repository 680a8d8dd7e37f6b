/**
 * The follower's half of log replication (§5.3, §7), which learners run too. A follower accepts entries only if it has the entry
 * before them. By induction, two logs that share an entry are then identical up to it: the paper's Log Matching Property.
 */
import { invalidateDiskAfter } from './durability.ts';
import { Log } from './log.ts';
import { isMember } from './majority.ts';
import { send, type Member } from './member.ts';
import type { MessageOf } from './messages.ts';
import { reportEvent } from './roles.ts';
import type { Entry } from './types.ts';

/** Handles a message that only this term's leader can have sent. It ends a campaign, and postpones the next one. */
export function followLeader(member: Member, message: MessageOf<'append' | 'heartbeat' | 'snapshot'>): void {
  if (member.leadership) throw new Error(`Members ${member.id} and ${message.from} both lead term ${member.term}.`);
  if (member.campaign) reportEvent(member, 'LEADER_FOUND');
  member.leader = message.from;
  member.ticksWaited = 0;
  member.ticksSinceLeader = 0;
  if (message.type === 'append') receiveAppend(member, message);
  else if (message.type === 'snapshot') receiveSnapshot(member, message);
  else receiveHeartbeat(member, message);
}

function receiveAppend(member: Member, { from, index, logTerm, entries, commit }: MessageOf<'append'>): void {
  const { log } = member;
  // Refuse the append if this log lacks the entry before it. An entry below the commit index needs no such check, even if it's compacted,
  // because the leader has every committed entry.
  if (index >= member.commit && log.termAt(index) !== logTerm) {
    const hintIndex = log.lastPossibleMatch(index, logTerm);
    return send(member, from, { type: 'appendReply', success: false, index, hintIndex, hintTerm: log.termAt(hintIndex) ?? 0 });
  }
  for (const entry of entries) acceptEntry(member, entry);
  // Only commit and acknowledge up to the end of this append, because later entries may be left over from another leader.
  const matchIndex = index + entries.length;
  member.commit = Math.max(member.commit, Math.min(commit, matchIndex));
  oweAcknowledgment(member, Math.max(matchIndex, member.commit));
}

/**
 * Adds an entry unless the log already has it. Only a conflicting entry truncates the log, so a delayed append can't remove entries that
 * were acknowledged after it.
 */
function acceptEntry(member: Member, entry: Entry): void {
  const { log } = member;
  if (entry.index < log.firstIndex || log.termAt(entry.index) === entry.term) return;
  if (entry.index <= member.commit) throw new Error(`Entry ${entry.index} of term ${entry.term} would overwrite a committed entry.`);
  invalidateDiskAfter(member, entry.index - 1);
  log.put(entry);
}

function receiveSnapshot(member: Member, { snapshot }: MessageOf<'snapshot'>): void {
  if (snapshot.index > member.commit && isMember(snapshot.conf, member.id)) {
    // Replace the log only if it lacks the snapshot's last entry. Otherwise keep it: this member may already have acknowledged later
    // entries.
    if (member.log.termAt(snapshot.index) !== snapshot.term) {
      invalidateDiskAfter(member, member.commit);
      member.log = new Log(snapshot, []);
      member.receivedSnapshot = snapshot;
    }
    member.commit = snapshot.index;
  }
  oweAcknowledgment(member, member.commit);
}

/** Updates the commit index and replies. The reply says nothing about the log, so it doesn't wait for the disk. */
function receiveHeartbeat(member: Member, { from, commit, round }: MessageOf<'heartbeat'>): void {
  const { lastIndex } = member.log;
  // A heartbeat's commit index never exceeds what this member has acknowledged, so a shorter log means that the disk has lost entries. The
  // error text is etcd's.
  if (commit > lastIndex) {
    throw new Error(`tocommit(${commit}) is out of range [lastIndex(${lastIndex})]. Was the raft log corrupted, truncated, or lost?`);
  }
  member.commit = Math.max(member.commit, commit);
  send(member, from, { type: 'heartbeatReply', round });
}

function oweAcknowledgment(member: Member, index: number): void {
  const owed = (member.acknowledgment ??= { to: member.leader, matchIndex: index, dueIndex: index });
  owed.matchIndex = Math.max(owed.matchIndex, index);
  owed.dueIndex = Math.min(owed.dueIndex, index);
}

/**
 * Acknowledges the leader's entries as far as they're on the disk, because the leader counts on them to survive a crash.
 * The term must be there too. Otherwise the member could restart in an older term, and let that term's leader overwrite them.
 */
export function sendAcknowledgment(member: Member): void {
  const { acknowledgment: owed, durable } = member;
  if (!owed || durable.index < owed.dueIndex || durable.term !== member.term) return;
  const index = Math.min(owed.matchIndex, durable.index);
  owed.dueIndex = index < owed.matchIndex ? index + 1 : Infinity;
  send(member, owed.to, { type: 'appendReply', success: true, index });
}
