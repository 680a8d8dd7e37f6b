/**
 * The lifecycle of an etcd member: recovery from its disk, its Raft role, and the ways it exits. The roles are figure 4 of the Raft paper,
 * with the dissertation's pre-candidate and learner. The Raft core reports events to this state machine, and adopts the role that it
 * chooses.
 */
import { setup, stateIn } from 'xstate';

type EventType =
  | 'RECOVERED' // The member has read its snapshot and its log.
  | 'JOINED'
  | 'ADDED_AS_LEARNER'
  | 'PROMOTED'
  | 'ELECTION_TIMEOUT'
  | 'TIMEOUT_NOW' // The leader is transferring its leadership to this member.
  | 'MAJORITY_GRANTED'
  | 'MAJORITY_REFUSED'
  | 'LEADER_FOUND' // Another member leads the current term.
  | 'NEWER_TERM'
  | 'QUORUM_LOST' // No majority has answered the leader for an election timeout.
  | 'NO_SPACE' // The NOSPACE alarm is raised.
  | 'ALARM_DISARMED'
  | 'REMOVED' // A configuration change took the member out of the cluster.
  | 'CORRUPT' // A checksum in the snapshot or the log is wrong.
  | 'EXITED'
  | 'RESTARTED';

interface Settings {
  readonly hasPreVote: boolean;
}

const member = setup({
  types: { events: {} as { type: EventType; detail?: { term: number } }, context: {} as Settings, input: {} as Settings },
  guards: { hasPreVote: ({ context }) => context.hasPreVote },
});

const ROLES = ['learner', 'follower', 'pre-candidate', 'candidate', 'leader'] as const;

/** Returns a state for each role, named with `prefix`. */
function roleStates(prefix: string) {
  const [learner, follower, preCandidate, candidate, leader] = ROLES.map((role) => prefix + role) as [
    string,
    string,
    string,
    string,
    string,
  ];
  // Run a pre-vote first if it's enabled. It asks whether the member could win, so that an isolated member doesn't raise its term and
  // depose a healthy leader later.
  const campaign = [{ guard: 'hasPreVote', target: preCandidate }, { target: candidate }] as const;
  const defeats = { MAJORITY_REFUSED: follower, LEADER_FOUND: follower, NEWER_TERM: follower };
  return {
    initial: follower,
    states: {
      [learner]: { on: { PROMOTED: follower } },
      // A leadership transfer (TIMEOUT_NOW) skips the pre-vote, which other members would ignore while their leader is alive.
      [follower]: { on: { ELECTION_TIMEOUT: campaign, TIMEOUT_NOW: candidate, ADDED_AS_LEARNER: learner } },
      [preCandidate]: { on: { MAJORITY_GRANTED: candidate, ELECTION_TIMEOUT: preCandidate, ...defeats } },
      [candidate]: { on: { MAJORITY_GRANTED: leader, ELECTION_TIMEOUT: campaign, ...defeats } },
      [leader]: { on: { QUORUM_LOST: follower, NEWER_TERM: follower } },
    },
  };
}

const keepRole = (from: string, to: string) => ROLES.map((role) => ({ guard: stateIn(from + role), target: to + role }));
const exits = { REMOVED: 'removed', EXITED: 'stopped' } as const;

/** The etcd member's state machine. In `removed`, `corrupt` and `stopped`, the member has no process. */
export const etcdMemberMachine = member.createMachine({
  id: 'etcd-member',
  context: ({ input }) => input,
  initial: 'recovering',
  states: {
    recovering: { on: { RECOVERED: 'joining', CORRUPT: 'corrupt', EXITED: 'stopped' } },
    joining: { on: { JOINED: 'serving.follower', ADDED_AS_LEARNER: 'serving.learner', ...exits } },
    serving: { ...roleStates(''), on: { NO_SPACE: keepRole('serving.', 'no-space._'), ...exits } },
    // While the NOSPACE alarm is raised, the member refuses writes. Reads, deletes and elections still work, so this state has its own copy
    // of the role states, which the `_` prefix hides from charts.
    'no-space': { ...roleStates('_'), on: { ALARM_DISARMED: keepRole('no-space._', 'serving.'), ...exits } },
    removed: { on: { RESTARTED: 'recovering' } },
    corrupt: { on: { RESTARTED: 'recovering' } },
    stopped: { on: { RESTARTED: 'recovering' } },
  },
});
