import { expect, it } from 'vitest';
import type { RpcService } from '#host';
import { deferred, peerServiceFrom } from '../../../../../src/control-plane/etcd/server/peer.ts';
import { fakeStream, track } from '../fakes.ts';
import { CALL, oneMember, threeMembers } from '../member-bench.ts';

it.each(['Lease/LeaseRenew', 'Lease/LeaseTimeToLive', 'Cluster/MemberPromote'])('refuses %s on a follower', async (method) => {
  const { bench, two } = await threeMembers();
  await expect(bench.result(two.peerService.unary[method]!({ id: '1' } as never, CALL))).rejects.toThrow('not leader');
});

it('refuses calls and holds back streams until the member has started', async () => {
  const { clock, one } = await oneMember();
  const service = deferred<RpcService>();
  const { unary, streaming } = peerServiceFrom(service);
  const members = () => track(unary['Raft/Members']!({} as never, CALL));
  const { stream, push } = fakeStream();
  const calls = [members(), track(streaming!['Raft/Message']!(stream as never, CALL))];
  push({ clusterId: 'other', from: '2', to: '1', messages: [] });
  service.resolve(one.peerService);
  calls.push(members());
  await clock.advance(0);
  expect(calls.map(({ outcome }) => outcome)).toMatchObject([
    'etcdserver: server has not started yet',
    'etcdserver: cluster ID mismatch',
    { clusterId: 'c1', members: [{ id: '1' }] },
  ]);
});
