/** The initial corruption check: a member that restarts compares the hash of its keys with the hashes of its peers. */
import { etcdError } from '#etcd/errors';
import { createRpcClient, RpcError, type DialOptions, type Process } from '#host';
import { errorMessage } from '#stdlib';
import { urlTarget } from './identity.ts';
import type { EtcdMember } from './member.ts';

export interface HashRequest {
  readonly clusterId: string;
  readonly revision: number;
}

interface PeerHash {
  readonly hash: number;
  readonly compactRevision: number;
}

/**
 * Returns this member's hash for a peer's corruption check. A member that's still starting returns an error instead, so members that
 * start at the same time don't spend time on hashing.
 */
export function hashForPeer({ settings, state: { store }, hasStarted }: EtcdMember, { clusterId, revision }: HashRequest): PeerHash {
  if (clusterId !== settings.clusterId) throw etcdError('clusterIdMismatch');
  if (!hasStarted) throw new RpcError('Unavailable', 'etcdserver: server has not started yet');
  return { hash: store.hashAt(revision), compactRevision: store.compactRevision };
}

/** Stops the member if a peer's hash differs at the same revision and compact revision. Call it once the member has replayed its log. */
export async function checkCorruption({ network, clock }: Process, member: EtcdMember, dialOptions: DialOptions): Promise<void> {
  const { telemetry } = member;
  const { memberId, clusterId, requestTimeoutMs: timeoutMs } = member.settings;
  const { store, membership } = member.state;
  const { revision } = store;
  const own = { 'local-member-id': memberId };

  const fetchHash = async (urls: readonly string[]): Promise<PeerHash | undefined> => {
    for (const url of urls) {
      const { address, port, isTls } = urlTarget(url);
      const client = createRpcClient(network, clock, address, port, { ...(isTls && dialOptions), timeoutMs });
      try {
        return await client.call<PeerHash>('Raft/HashKV', { clusterId, revision } satisfies HashRequest, { timeoutMs });
      } catch (error) {
        const fields = { ...own, 'requested-revision': revision, 'remote-peer-endpoint': url, error: errorMessage(error) };
        telemetry.log('warning', 'failed hash kv request', fields);
      } finally {
        client.close();
      }
    }
    return undefined;
  };

  let ownHash: PeerHash | undefined;
  const compare = (peerId: string, theirs: PeerHash | undefined): void => {
    // Skip the comparison if the peer gave no hash, or this member has since stopped or compacted the revision.
    if (!theirs || member.hasEnded || store.compactRevision > revision) return;
    ownHash ??= { hash: store.hashAt(revision), compactRevision: store.compactRevision };
    if (theirs.hash === ownHash.hash) return;
    const isComparable = theirs.compactRevision === ownHash.compactRevision;
    telemetry.log('warning', `found different ${isComparable ? 'hash' : 'compact revision'} values from remote peer`, {
      ...own,
      'local-member-revision': revision,
      'local-member-compact-revision': ownHash.compactRevision,
      'local-member-hash': ownHash.hash,
      'remote-peer-id': peerId,
      'remote-peer-compact-revision': theirs.compactRevision,
      'remote-peer-hash': theirs.hash,
    });
    if (isComparable) member.fatal('checkInitialHashKV failed', new Error(`${memberId} found data inconsistency with peers`));
  };

  telemetry.log('info', 'starting initial corruption check', own);
  const peers = membership.list().filter(({ id }) => id !== memberId);
  await Promise.all(peers.map(async ({ id, peerUrls }) => compare(id, await fetchHash(peerUrls))));
  if (!member.hasEnded) telemetry.log('info', 'initial corruption checking passed; no corruption', own);
}
