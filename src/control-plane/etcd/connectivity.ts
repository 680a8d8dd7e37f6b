/** Uses a member's peer connections to explain a proposal's timeout, and to check whether a membership change is safe. */
import type { etcd } from '#contracts';
import { etcdError } from '#etcd/errors';
import { NONE, type RaftId, type Raft } from '#raft';
import { raftIdOf, type Membership } from './membership.ts';
import type { Transport } from './peer-transport.ts';

/** The parts of a member that these checks read. */
export interface ConnectivityState {
  readonly state: { readonly membership: Membership };
  readonly settings: { readonly memberId: string; readonly electionMs: number };
  readonly transport: Pick<Transport, 'activeSinceMs'>;
  readonly raft: Pick<Raft, 'leader'>;
}

/** A connection counts as stable once it has lasted this long. */
const STABLE_MS = 5_000;

const isMajority = (count: number, total: number): boolean => 2 * count > total;

/** Returns when the current connection to a peer was opened, or Infinity if there is none. For the member itself, it returns -Infinity. */
function connectedAtMs({ settings, transport }: ConnectivityState, peer: RaftId): number {
  return peer === raftIdOf(settings.memberId) ? -Infinity : (transport.activeSinceMs(peer) ?? Infinity);
}

function countConnected(member: ConnectivityState, peers: readonly RaftId[], sinceMs: number): number {
  return peers.filter((peer) => connectedAtMs(member, peer) <= sinceMs).length;
}

const raftIdsOf = (members: readonly etcd.Member[]): RaftId[] => members.map(({ id }) => raftIdOf(id));

/** Chooses the error for a timed-out proposal made at `sinceMs`: a leader election, a lost connection, or just a timeout. */
export function timeoutCause(
  member: ConnectivityState,
  sinceMs: number,
  leaderElectedMs: number,
): 'timeout' | 'timeoutLeaderFail' | 'timeoutConnectionLost' {
  const electedAfterMs = leaderElectedMs - sinceMs;
  if (electedAfterMs > 0 && electedAfterMs < 2 * member.settings.electionMs) return 'timeoutLeaderFail';
  const { leader } = member.raft;
  // Blame the connection if this member can't reach a majority of the proposal's recipients. A leader sends proposals to the voters, and a
  // follower sends them to the leader.
  const recipients = leader === raftIdOf(member.settings.memberId) ? raftIdsOf(member.state.membership.voters()) : [leader];
  return leader === NONE || isMajority(countConnected(member, recipients, sinceMs), recipients.length)
    ? 'timeout'
    : 'timeoutConnectionLost';
}

/** Implements `--strict-reconfig-check`. Throws `notEnoughStarted` or `unhealthy` if the change could cost the cluster its quorum. */
export function checkKeepsQuorum(
  member: ConnectivityState,
  change: 'add' | 'promote' | 'remove',
  target: etcd.Member,
  nowMs: number,
): void {
  const before = member.state.membership.voters();
  const after = before.filter(({ id }) => id !== target.id);
  if (change === 'promote' || (change === 'add' && !target.isLearner)) after.push(target);

  // A majority of the new voters must have started, except when growing from one voter to two, because the second can't start before it's
  // added. A member has a name only after it has started.
  const started = after.filter(({ name }) => name !== '').length;
  const isFirstJoin = change === 'add' && before.length === 1;
  if (after.length !== before.length && !isMajority(started, isFirstJoin ? 1 : after.length)) throw etcdError('notEnoughStarted');

  const stable = countConnected(member, raftIdsOf(before), nowMs - STABLE_MS);
  const addsDuringOutage = change === 'add' && before.length > 1 && stable < before.length;
  // Only check the removal of a voter that's connected, because removing one that's down can't cost the quorum.
  const losesVote = after.length < before.length && connectedAtMs(member, raftIdOf(target.id)) < Infinity;
  if (addsDuringOutage || (losesVote && !isMajority(stable - 1, after.length))) throw etcdError('unhealthy');
}
