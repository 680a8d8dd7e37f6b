/** The Lease service. Grants and revokes go through the log. Keepalives and TTL queries are forwarded to the leader. */
import type { etcd } from '#contracts';
import { etcdError, isEtcdError } from '#etcd/errors';
import type { Random, RpcClient, RpcStream } from '#host';
import { errorMessage, toHex } from '#stdlib';
import { ROOT } from '../auth/auth-store.ts';
import { LEASE_TTL_SECONDS_MAX } from '../lease/lessor.ts';
import type { EtcdMember } from '../member.ts';
import { NO_LEASE } from '../mvcc/version.ts';
import type { AuthenticatedCall } from './callers.ts';
import { proposeWithinQuota } from './quota.ts';

/** Returns a client for the leader's peer port, or undefined if there is no leader or this member is the leader. */
export type LeaderClient = () => RpcClient | undefined;

/** Returns a random lease ID in hexadecimal. It has 63 bits, because etcd's lease IDs are positive 64-bit integers. */
function newLeaseId(random: Random): string {
  const bytes = random.bytes(8);
  bytes[0] = bytes[0]! & 0x7f;
  const id = toHex(bytes);
  return id.replace(/^0+/, '') || '1';
}

/** Returns the minimum TTL in seconds: 1.5 election timeouts, so that a lease survives a leader change. */
function leaseTtlSecondsMin(electionMs: number): number {
  return Math.ceil((1.5 * electionMs) / 1000);
}

/** Runs `serveLocally` if this member is the leader, and otherwise forwards the call. It retries until the request times out. */
async function forwardToLeader<Response>(
  member: EtcdMember,
  leader: LeaderClient,
  method: string,
  request: unknown,
  serveLocally: () => Promise<Response | undefined>,
): Promise<Response> {
  const deadlineMs = member.clock.monotonicMs() + member.settings.requestTimeoutMs;
  for (;;) {
    const answer = member.isLeader ? await serveLocally() : undefined;
    if (answer !== undefined) return answer;
    const client = member.isLeader ? undefined : leader();
    if (client) {
      try {
        return await client.call<Response>(method, request, { timeoutMs: member.settings.requestTimeoutMs });
      } catch (error) {
        if (isEtcdError(error, 'leaseNotFound')) throw etcdError('leaseNotFound');
        if (!isEtcdError(error, 'notLeader'))
          member.telemetry.log('warning', 'failed to ask the leader', {
            method,
            error: errorMessage(error),
          });
      }
    }
    if (member.clock.monotonicMs() >= deadlineMs) throw etcdError('timeout');
    await member.clock.sleep(member.settings.heartbeatMs / 2);
  }
}

/**
 * Confirms leadership with a quorum and applies all committed entries, like etcd's ensureLeadership. A frozen, stalled or partitioned
 * member may not know that a new leader has already reset the leases.
 */
async function isStillLeader(member: EtcdMember): Promise<boolean> {
  try {
    await member.linearize();
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'RpcError') throw error;
    member.telemetry.log('warning', "Failed to check current member's leadership", { error: error.message });
    return false;
  }
  return member.isLeader;
}

/** Renews a lease and returns its TTL, or undefined if this member isn't the leader. */
export async function renewHere(member: EtcdMember, id: string): Promise<number | undefined> {
  if (!(await isStillLeader(member)) || !member.leadership.expiry.isPrimary) return undefined;
  const lease = member.state.lessor.get(id);
  if (!lease || !member.leadership.expiry.renew(lease, member.clock.monotonicMs())) throw etcdError('leaseNotFound');
  return lease.ttlSeconds;
}

/** Returns a lease's remaining TTL, or undefined if this member isn't the leader. */
export function timeToLiveHere(member: EtcdMember, request: etcd.LeaseTimeToLiveRequest): etcd.LeaseTimeToLiveResponse | undefined {
  if (!member.leadership.expiry.isPrimary) return undefined;
  const lease = member.state.lessor.get(request.id);
  const header = member.header();
  if (!lease) return { header, id: request.id, ttl: -1, grantedTtl: 0, keys: [] };
  const ttl = member.leadership.expiry.remainingSeconds(request.id, member.clock.monotonicMs()) ?? 0;
  return { header, id: request.id, ttl, grantedTtl: lease.ttlSeconds, keys: request.keys ? [...lease.keys].sort() : [] };
}

export function leaseMethods(member: EtcdMember, leader: LeaderClient) {
  return {
    async 'Lease/LeaseGrant'(request: etcd.LeaseGrantRequest, { peer }: AuthenticatedCall): Promise<etcd.LeaseGrantResponse> {
      if (request.ttl > LEASE_TTL_SECONDS_MAX) throw etcdError('leaseTtlTooLarge');
      const isChosen = request.id !== undefined && request.id !== '' && request.id !== NO_LEASE;
      const ttl = Math.max(Math.floor(request.ttl), leaseTtlSecondsMin(member.settings.electionMs));
      const granted = await proposeWithinQuota<etcd.LeaseGrantResponse>(
        member,
        {
          leaseGrant: { id: isChosen ? request.id! : newLeaseId(member.random), ttl },
        },
        { peer },
      );
      member.metrics.leasesGranted.add();
      return granted;
    },
    async 'Lease/LeaseRevoke'(
      { id }: { readonly id: string },
      { caller, peer }: AuthenticatedCall,
    ): Promise<{ header: etcd.ResponseHeader }> {
      const revoked = await member.propose<{ header: etcd.ResponseHeader }>({ leaseRevoke: { id }, ...(caller && { caller }) }, { peer });
      member.metrics.leasesRevoked.add();
      return revoked;
    },
    async 'Lease/LeaseTimeToLive'(request: etcd.LeaseTimeToLiveRequest, call: AuthenticatedCall): Promise<etcd.LeaseTimeToLiveResponse> {
      const answer = await forwardToLeader(member, leader, 'Lease/LeaseTimeToLive', request, () =>
        Promise.resolve(timeToLiveHere(member, request)),
      );
      // Listing a lease's keys requires permission to read them.
      for (const key of answer.keys) member.state.auth.check(call.caller, 'READ', key);
      return { ...answer, header: member.header() };
    },
    async 'Lease/LeaseLeases'(): Promise<{ header: etcd.ResponseHeader; leases: readonly { id: string }[] }> {
      return { header: member.header(), leases: member.state.lessor.list().map(({ id }) => ({ id })) };
    },
  };
}

/** Serves the `Lease/LeaseKeepAlive` stream, with one response per request. A TTL of 0 means that the lease is gone. */
export async function serveKeepAlive(
  member: EtcdMember,
  leader: LeaderClient,
  stream: RpcStream<etcd.LeaseKeepAliveRequest, etcd.LeaseKeepAliveResponse>,
): Promise<void> {
  for (let request = await stream.receive(); request; request = await stream.receive()) {
    const { id } = request;
    let ttl: number;
    try {
      ttl = await forwardToLeader(member, leader, 'Lease/LeaseRenew', { id }, () => renewHere(member, id));
    } catch (error) {
      if (!isEtcdError(error, 'leaseNotFound')) throw error;
      ttl = 0;
    }
    await stream.send({ header: member.header(), id, ttl });
  }
}

/** Revokes expired leases if this member is the leader. `underWay` prevents duplicate revocations across calls. */
export async function revokeExpired(member: EtcdMember, underWay: Set<string>): Promise<void> {
  if (!member.isLeader) return;
  const expired = member.leadership.expiry.expired(member.clock.monotonicMs()).filter((id) => !underWay.has(id));
  if (expired.length === 0) return;
  for (const id of expired) underWay.add(id);
  const { term } = member.raft;
  // Only revoke if the term is unchanged, because a re-election in the meantime has given every lease its full TTL again.
  if ((await isStillLeader(member)) && member.raft.term === term) await Promise.all(expired.map((id) => revoke(member, id)));
  for (const id of expired) underWay.delete(id);
}

async function revoke(member: EtcdMember, id: string): Promise<void> {
  try {
    await member.propose({ leaseRevoke: { id }, caller: { username: ROOT, revision: member.state.auth.revision } });
    member.metrics.leasesRevoked.add();
  } catch (error) {
    if (isEtcdError(error, 'leaseNotFound')) return;
    const text = errorMessage(error);
    member.telemetry.log('warning', 'failed to revoke lease', { 'lease-id': id, error: text });
  }
}
