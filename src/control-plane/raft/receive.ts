/** Handles an incoming message: compares the terms (§5.1), then dispatches by message type. */
import { isDisruptive, receiveVoteReply, receiveVoteRequest, startCampaign } from './election.ts';
import { followLeader } from './follower.ts';
import { receiveHeartbeatReply } from './heartbeats.ts';
import { isMember } from './majority.ts';
import { enqueue, send, type Member } from './member.ts';
import type { Message } from './messages.ts';
import { propose } from './proposals.ts';
import { requestRead } from './reads.ts';
import { receiveAppendReply } from './replication.ts';
import { adoptTerm } from './roles.ts';

/** Handles a message from any sender and any term. */
export function receive(member: Member, message: Message): void {
  // A forwarded proposal gets no answer. If it's refused, its request times out.
  if (message.type === 'propose') return void propose(member, message.from, message.entries);
  if (message.type === 'readIndex') return requestRead(member, message.from, message.ctx);

  // Drop replies from non-members and disruptive vote requests before comparing terms, so that a removed or isolated member can't depose
  // the leader.
  if (message.type.endsWith('Reply') && !isMember(member.configuration, message.from)) return;
  if ((message.type === 'vote' || message.type === 'preVote') && isDisruptive(member, message)) return;

  if (message.term < member.term) return refuseOutdated(member, message);
  if (message.term > member.term && hasTermBegun(message)) adoptTerm(member, message.term);

  switch (message.type) {
    case 'preVote':
    case 'vote':
      return receiveVoteRequest(member, message);
    case 'preVoteReply':
    case 'voteReply':
      return receiveVoteReply(member, message);
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      return followLeader(member, message);
    case 'appendReply':
      return receiveAppendReply(member, message);
    case 'heartbeatReply':
      return receiveHeartbeatReply(member, message);
    case 'readIndexReply':
      return enqueue(member.confirmedReads, { ctx: message.ctx, index: message.index });
    case 'timeoutNow':
      return startCampaign(member, 'TIMEOUT_NOW');
  }
}

/**
 * Whether a message's term has really started. A pre-vote request and a granted pre-vote only name the term that the pre-candidate would
 * start (dissertation §9.6).
 */
function hasTermBegun(message: Message): boolean {
  return message.type === 'preVoteReply' ? !message.granted : message.type !== 'preVote';
}

/**
 * Refuses a message from an older term, so that the sender learns the newer one. Leaders and pre-candidates never raise their own term, and
 * could otherwise stay outdated forever.
 */
function refuseOutdated(member: Member, message: Message): void {
  const { type, from } = message;
  if (type === 'preVote') send(member, from, { type: 'preVoteReply', granted: false });
  else if (type === 'append' || type === 'heartbeat' || type === 'snapshot') {
    send(member, from, { type: 'appendReply', success: false, index: type === 'append' ? message.index : 0 });
  }
}
