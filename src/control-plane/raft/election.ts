/**
 * Leader election (§5.2). A member that stops hearing from its leader asks the others for their votes. Each member votes once per term, and
 * the winner needs a majority, so a term can't have two leaders. A pre-vote is a trial run that changes nothing (dissertation §9.6).
 */
import { isTermAndVoteDurable } from './durability.ts';
import { hasMajority, isVoter } from './majority.ts';
import { send, type Member } from './member.ts';
import { hasChangeToApply } from './membership.ts';
import type { MessageOf } from './messages.ts';
import { reportEvent } from './roles.ts';
import { NONE } from './types.ts';

type VoteRequest = MessageOf<'vote' | 'preVote'>;

/** Advances the election timer of a member that isn't the leader by one tick. */
export function waitForLeader(member: Member): void {
  member.ticksSinceLeader++;
  if (++member.ticksWaited >= member.timeoutTicks) expireTimeout(member);
}

/** Restarts the wait for a leader, and campaigns if the member may. */
export function expireTimeout(member: Member): void {
  member.ticksWaited = 0;
  startCampaign(member, 'ELECTION_TIMEOUT');
}

/** Starts a campaign, unless the member isn't a voter or has a committed membership change still to apply. */
export function startCampaign(member: Member, event: 'ELECTION_TIMEOUT' | 'TIMEOUT_NOW'): void {
  if (!isVoter(member.configuration, member.id) || hasChangeToApply(member)) return;
  if (reportEvent(member, event)) countVotes(member);
}

/** Sends the campaign's vote or pre-vote requests to the other voters, once per campaign. */
export function sendVoteRequests(member: Member): void {
  const { campaign, log } = member;
  if (!campaign || campaign.hasAsked) return;
  // Don't ask for votes until the log is on disk. After a crash, the candidate may campaign in the same term again and receive these votes,
  // so it must still have the log that they were granted for.
  if (campaign.type === 'vote' && member.durable.index < log.lastIndex) return;
  campaign.hasAsked = true;
  const request = { type: campaign.type, index: log.lastIndex, logTerm: log.lastTerm, transfer: campaign.isTransfer };
  for (const id of member.configuration.voters) {
    if (id !== member.id) send(member, id, request, campaign.term);
  }
}

/** Whether the request would depose a working leader. A member that was cut off or removed sends such requests (dissertation §4.2.3). */
export function isDisruptive(member: Member, request: VoteRequest): boolean {
  const { checkQuorum, electionTicks } = member.settings;
  const hasWorkingLeader = member.leadership !== undefined || member.ticksSinceLeader < electionTicks;
  return checkQuorum && hasWorkingLeader && request.term > member.term && !request.transfer;
}

/**
 * Decides on a vote or a pre-vote. The member doesn't consult its configuration, which may be behind the candidate's (dissertation §4.1).
 */
export function receiveVoteRequest(member: Member, request: VoteRequest): void {
  const granted = isFreeToVote(member, request) && isCandidateUpToDate(member, request);
  if (request.type === 'preVote') {
    send(member, request.from, { type: 'preVoteReply', granted }, granted ? request.term : member.term);
  } else if (granted) {
    member.vote = request.from;
    member.owesVoteReply = true;
    member.ticksWaited = 0;
  } else {
    send(member, request.from, { type: 'voteReply', granted });
  }
}

function isFreeToVote(member: Member, { term, from }: VoteRequest): boolean {
  return term > member.term || [member.vote, member.leader].every((id) => id === NONE || id === from);
}

/**
 * Whether the candidate's log is at least as up to date as this member's. A committed entry is on a majority, so every winner needs a vote
 * from a member that has it. This check therefore ensures that every leader has every committed entry (§5.4.1).
 */
function isCandidateUpToDate({ log }: Member, { index, logTerm }: VoteRequest): boolean {
  return logTerm === log.lastTerm ? index >= log.lastIndex : logTerm > log.lastTerm;
}

/** Sends a granted vote once it's on the disk. If it were sent earlier, the member could restart and vote again in the same term. */
export function sendGrantedVote(member: Member): void {
  if (!member.owesVoteReply || !isTermAndVoteDurable(member)) return;
  member.owesVoteReply = false;
  send(member, member.vote, { type: 'voteReply', granted: true });
}

/** Counts a vote reply. It ignores a reply of the wrong type (vote or pre-vote), and a vote that was granted for another term. */
export function receiveVoteReply(member: Member, reply: MessageOf<'voteReply' | 'preVoteReply'>): void {
  const { campaign } = member;
  if (!campaign || reply.type !== `${campaign.type}Reply`) return;
  if (reply.granted && reply.term !== campaign.term) return;
  campaign.answers.set(reply.from, reply.granted);
  countVotes(member);
}

/** Ends the campaign if a majority has granted it, or can no longer do so. */
export function countVotes(member: Member): void {
  const { campaign, configuration } = member;
  if (!campaign) return;
  if (hasMajority(configuration, (id) => campaign.answers.get(id) === true)) {
    // Only become the leader once the term is on disk. Otherwise the member could forget the term in a crash, win it again, and give
    // different entries the same index and term.
    if (campaign.type === 'preVote' || isTermAndVoteDurable(member)) reportEvent(member, 'MAJORITY_GRANTED');
  } else if (!hasMajority(configuration, (id) => campaign.answers.get(id) !== false)) {
    reportEvent(member, 'MAJORITY_REFUSED');
  }
}
