/** Who of the cluster is heard of, and what that says about a request that was not answered in time. */
import type { Raft } from '#raft';
import { raftIdOf, type Membership } from './membership.ts';
import type { Transport } from './peer-transport.ts';

/** What of a member tells whom it is connected to. */
export interface Connected {
  readonly state: { readonly membership: Membership };
  readonly settings: { readonly memberId: string; readonly electionMs: number };
  readonly transport: Pick<Transport, 'activeSinceMs'>;
  readonly raft: Pick<Raft, 'id' | 'leader'>;
}

/** Voters that decide: more than half. */
function quorumOf(member: Connected): number {
  return Math.floor(member.state.membership.voters().length / 2) + 1;
}

/** Voters heard of without a pause since `sinceMs`, the member itself included. */
export function connectedVoters(member: Connected, sinceMs: number): number {
  const isConnected = (id: string): boolean =>
    id === member.settings.memberId || (member.transport.activeSinceMs(raftIdOf(id)) ?? Infinity) <= sinceMs;
  return member.state.membership.voters().filter(({ id }) => isConnected(id)).length;
}

/** Why a request made at `sinceMs` may have got lost (etcd's parseProposeCtxErr). */
export function timeoutCause(
  member: Connected,
  sinceMs: number,
  leaderElectedMs: number,
): 'timeout' | 'timeoutLeaderFail' | 'timeoutConnectionLost' {
  const previousLostMs = leaderElectedMs - 2 * member.settings.electionMs;
  if (sinceMs > previousLostMs && sinceMs < leaderElectedMs) return 'timeoutLeaderFail';
  const { leader, id } = member.raft;
  if (leader === 0) return 'timeout';
  if (leader === id) return connectedVoters(member, sinceMs) < quorumOf(member) ? 'timeoutConnectionLost' : 'timeout';
  return (member.transport.activeSinceMs(leader) ?? Infinity) <= sinceMs ? 'timeout' : 'timeoutConnectionLost';
}
