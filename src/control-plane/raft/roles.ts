/**
 * Terms and roles (§5.1). Terms are Raft's logical clock: each has at most one leader, and a newer one overrules all older ones.
 * The core never picks a role. It reports an event to the role machine, and does what entering the chosen role requires.
 */
import { drawTimeout, type Follower, type Member } from './member.ts';
import { NONE, type RaftId, type Role, type RoleEvent } from './types.ts';

/** Reports an event to the role machine, and returns whether the member entered a role. */
export function reportEvent(member: Member, event: RoleEvent): boolean {
  const role = member.settings.roles.decide(event, member.term);
  if (role) enterRole(member, role, event);
  return role !== undefined;
}

/** Moves to a newer term that another member has started. */
export function adoptTerm(member: Member, term: number): void {
  startTerm(member, term, NONE);
  if (!reportEvent(member, 'NEWER_TERM')) restartTimeout(member);
}

function startTerm(member: Member, term: number, vote: RaftId): void {
  member.term = term;
  member.vote = vote;
  forgetLeader(member);
  // Drop the replies that were waiting for the disk. They're about the old term, and would be wrong in the new one.
  member.owesVoteReply = false;
  member.acknowledgment = undefined;
}

function enterRole(member: Member, role: Role, event: RoleEvent): void {
  if (member.leadership) forgetLeader(member);
  member.role = role;
  member.campaign = undefined;
  member.leadership = undefined;
  if (role !== 'pre-candidate') restartTimeout(member);

  if (role === 'leader') startLeading(member);
  else if (role === 'candidate' || role === 'pre-candidate') {
    // A pre-candidate only asks whether it could win the next term. If it can't, it has disturbed no other member (dissertation §9.6).
    const type = role === 'candidate' ? 'vote' : 'preVote';
    const term = member.term + 1;
    if (type === 'vote') startTerm(member, term, member.id);
    else forgetLeader(member);
    member.campaign = { type, term, isTransfer: event === 'TIMEOUT_NOW', answers: new Map([[member.id, true]]), hasAsked: false };
  }
}

function forgetLeader(member: Member): void {
  member.leader = NONE;
  member.ticksSinceLeader = Infinity;
}

function restartTimeout(member: Member): void {
  member.timeoutTicks = drawTimeout(member.settings);
  member.ticksWaited = 0;
}

/**
 * Sets up the leader's state and appends an empty entry. A new leader doesn't know which of its entries are committed. Committing the
 * empty entry commits all the entries before it too (§8).
 */
function startLeading(member: Member): void {
  const index = member.log.lastIndex + 1;
  const followers = listFollowers(member);
  member.leader = member.id;
  member.leadership = { termStartIndex: index, changeIndex: index - 1, followers, ticksSinceHeartbeat: 0, round: 0, reads: [] };
  member.log.put({ index, term: member.term, kind: 'normal', data: '' });
}

/** Returns a leader's record of every other member in the configuration, and keeps the records that it already has. */
export function listFollowers(member: Member): Map<RaftId, Follower> {
  const { voters, learners } = member.configuration;
  const others = [...voters, ...learners].filter((id) => id !== member.id);
  return new Map(others.map((id) => [id, member.leadership?.followers.get(id) ?? createFollower(member, id)]));
}

/** Creates a follower's progress record, with the initial guess that it has the leader's whole log (§5.3). */
function createFollower(member: Member, id: RaftId): Follower {
  return {
    id,
    nextIndex: member.log.lastIndex + 1,
    matchIndex: 0,
    outstanding: new Map(),
    canPipeline: false,
    isCheckDue: true,
    sentTerm: 0,
    sentCommit: 0,
    // A member that is added during a leader's term counts as having answered, because it may have no time to do so before the next quorum
    // check.
    hasAnswered: member.leadership !== undefined,
    answeredRound: 0,
  };
}
