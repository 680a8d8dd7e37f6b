/** The Cluster service, which lists, adds, promotes, updates and removes members. It refuses changes that would lose the quorum. */
import type { etcd } from '#contracts';
import { etcdError, isEtcdError } from '#etcd/errors';
import type { Crypto } from '#host';
import { checkKeepsQuorum } from '../connectivity.ts';
import { checkUrl, memberIdOf } from '../identity.ts';
import type { EtcdMember } from '../member.ts';
import { raftIdOf } from '../membership.ts';
import { NONE } from '#raft';
import type { LeaderClient } from './lease.ts';

/** The share of the leader's log that a learner must have before it can be promoted. */
const LEARNER_READY_SHARE = 0.9;

export interface ClusterSettings {
  readonly crypto: Crypto;
  readonly strictReconfigCheck: boolean;
  readonly leader: LeaderClient;
}

interface MembersResponse {
  readonly header: etcd.ResponseHeader;
  readonly members: readonly etcd.Member[];
}

function checkPeerUrls(peerUrls: readonly string[]): void {
  if (peerUrls.length === 0) throw etcdError('badPeerUrls');
  for (const url of peerUrls) {
    try {
      checkUrl(url);
    } catch (error) {
      throw error instanceof Error ? etcdError('badPeerUrls') : error;
    }
  }
}

/** Promotes a learner. Only the leader knows a learner's progress, so other members throw `notLeader`. */
export async function promoteHere(member: EtcdMember, settings: ClusterSettings, id: string): Promise<readonly etcd.Member[]> {
  const { raft } = member;
  const { membership } = member.state;
  const target = membership.checkExists(id);
  if (!member.isLeader) throw etcdError('notLeader');
  if (!target.isLearner) throw etcdError('notLearner');
  if (raft.matchIndex(raftIdOf(id)) < raft.matchIndex(raft.id) * LEARNER_READY_SHARE) throw etcdError('learnerNotReady');
  if (settings.strictReconfigCheck) checkKeepsQuorum(member, 'promote', target, member.clock.monotonicMs());
  return member.requests.proposeChange('promote', { ...target, isLearner: false });
}

export function clusterMethods(member: EtcdMember, settings: ClusterSettings) {
  const answer = (members: readonly etcd.Member[]): MembersResponse => ({ header: member.header(), members });
  return {
    async 'Cluster/MemberList'(request: { readonly linearizable?: boolean }): Promise<MembersResponse> {
      if (request.linearizable) await member.linearize();
      return answer(member.state.membership.list());
    },
    async 'Cluster/MemberAdd'(request: {
      readonly peerUrls: readonly string[];
      readonly isLearner?: boolean;
    }): Promise<MembersResponse & { member: etcd.Member }> {
      checkPeerUrls(request.peerUrls);
      const id = memberIdOf(settings.crypto, request.peerUrls, member.settings.clusterId, member.clock.wallMs());
      const added: etcd.Member = {
        id,
        name: '',
        peerUrls: [...request.peerUrls].sort(),
        clientUrls: [],
        isLearner: request.isLearner ?? false,
      };
      if (raftIdOf(id) === NONE) throw etcdError('badPeerUrls');
      member.state.membership.checkAdd(added);
      if (settings.strictReconfigCheck) checkKeepsQuorum(member, 'add', added, member.clock.monotonicMs());
      const members = await member.requests.proposeChange('add', added);
      return { ...answer(members), member: added };
    },
    async 'Cluster/MemberRemove'(request: { readonly id: string }): Promise<MembersResponse> {
      const present = member.state.membership.checkExists(request.id);
      if (settings.strictReconfigCheck) checkKeepsQuorum(member, 'remove', present, member.clock.monotonicMs());
      return answer(await member.requests.proposeChange('remove', present));
    },
    async 'Cluster/MemberUpdate'(request: { readonly id: string; readonly peerUrls: readonly string[] }): Promise<MembersResponse> {
      checkPeerUrls(request.peerUrls);
      const present = member.state.membership.checkExists(request.id);
      return answer(await member.requests.proposeChange('update', { ...present, peerUrls: [...request.peerUrls].sort() }));
    },
    async 'Cluster/MemberPromote'(request: { readonly id: string }): Promise<MembersResponse> {
      try {
        return answer(await promoteHere(member, settings, request.id));
      } catch (error) {
        const leader = isEtcdError(error, 'notLeader') ? settings.leader() : undefined;
        if (!leader) throw isEtcdError(error, 'notLeader') ? etcdError('noLeader') : error;
        return answer(
          await leader.call<readonly etcd.Member[]>('Cluster/MemberPromote', request, { timeoutMs: member.settings.requestTimeoutMs }),
        );
      }
    },
  };
}
