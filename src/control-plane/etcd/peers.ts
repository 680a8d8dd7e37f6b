/** Accepts messages from peers, and keeps the peer streams in sync with the membership. */
import type { raftPeer } from '#contracts';
import { etcdError } from '#etcd/errors';
import type { Message } from '#raft';
import type { MemberCore } from './member-core.ts';
import { raftIdOf } from './membership.ts';

/** Passes a peer's messages to Raft. Throws if the peer was removed or belongs to another cluster. */
export function receiveFromPeer({ state, settings, transport, raft, loop, elections }: MemberCore, envelope: raftPeer.PeerEnvelope): void {
  const { membership } = state;
  if (envelope.clusterId !== settings.clusterId || envelope.to !== settings.memberId) throw etcdError('clusterIdMismatch');
  if (membership.isRemoved(envelope.from)) throw etcdError('memberRemoved');
  // Learn an unknown peer's address from its message. A member that was killed right after joining has no peers in its log yet, but must be
  // able to answer the leader.
  if (envelope.peerUrls && !membership.get(envelope.from)) transport.setPeer(envelope.from, raftIdOf(envelope.from), envelope.peerUrls);
  transport.markActive(raftIdOf(envelope.from));
  const messages = envelope.messages as readonly Message[];
  for (const message of messages) {
    elections.received(message);
    raft.receive(message);
  }
  if (messages.every((message) => 'entries' in message && message.entries.length > 0)) loop.gather();
  else loop.wake();
}

/** Opens streams to all current members, and closes those to removed members. */
export function syncPeers({ state: { membership }, settings, transport }: MemberCore): void {
  for (const id of membership.removed) transport.removePeer(raftIdOf(id));
  for (const { id, peerUrls } of membership.list()) if (id !== settings.memberId) transport.setPeer(id, raftIdOf(id), peerUrls);
}
