import { describe, expect, it } from 'vitest';
import { addressOf, createEtcdCluster, memberName } from './etcd-cluster.ts';
import { putMany } from './puts.ts';

describe('membership', () => {
  it('adds a learner, promotes it once it has caught up, and removes a member, which stops with code 0', async () => {
    const cluster = await createEtcdCluster(3, 'membership');
    const leader = await cluster.leader();
    await putMany(cluster, [leader], 0, 20);
    await cluster.simulation.run(6_000);
    const added = await cluster.settle(cluster.client(leader).memberAdd({ peerUrls: [`http://${addressOf(4)}:2380`], isLearner: true }));
    expect(added.member.isLearner).toBe(true);
    await expect(cluster.settle(cluster.client(leader).memberPromote({ id: added.member.id }))).rejects.toThrow(
      'etcdserver: can only promote a learner member which is in sync with leader',
    );
    await cluster.start(4, cluster.flags(4, [1, 2, 3, 4], 'existing'));
    await cluster.simulation.run(5_000);
    await expect(cluster.settle(cluster.client(4).put({ key: 'a', value: 'b' }))).rejects.toThrow(
      'etcdserver: rpc not supported for learner',
    );
    expect((await cluster.settle(cluster.client(4).range({ key: 'key/', rangeEnd: 'key0', serializable: true }))).count).toBe(20);
    const both = cluster.client(4, leader);
    for (let turn = 0; turn < 4; turn++) expect((await cluster.settle(both.memberList({}))).members).toHaveLength(4);
    const follower = [1, 2, 3].find((at) => at !== leader)!;
    // Only the leader knows how far the learner is; a follower passes the question on.
    await cluster.settle(cluster.client(follower).memberPromote({ id: added.member.id }));
    await cluster.simulation.run(500);
    await putMany(cluster, [4], 20, 1);
    const { header } = await cluster.settle(cluster.client(follower).status({}));
    await cluster.simulation.run(6_000);
    await cluster.settle(cluster.client(leader).memberRemove({ id: header.memberId }));
    const exit = await cluster.settle(cluster.children.get(follower)!.exit);
    expect(exit.code).toBe(0);
    const { members } = await cluster.settle(cluster.client(leader).memberList({ linearizable: true }));
    expect(members.map(({ id }) => id)).not.toContain(header.memberId);
    await putMany(cluster, [4], 21, 1);
  });

  it('reaches a learner that was killed before its log told it of anybody: whoever sends it the log says where to answer', async () => {
    const cluster = await createEtcdCluster(3, 'killed at birth');
    const leader = await cluster.leader();
    await putMany(cluster, [leader], 0, 20);
    await cluster.simulation.run(6_000);
    await cluster.settle(cluster.client(leader).memberAdd({ peerUrls: [`http://${addressOf(4)}:2380`], isLearner: true }));
    let isDialling = false;
    cluster.simulation.onFrame((from, _to, frame) => {
      if (from === memberName(4) && JSON.stringify(frame).includes('Raft/Message')) isDialling = true;
    });
    const flags = cluster.flags(4, [1, 2, 3, 4], 'existing');
    await cluster.start(4, flags);
    // Its log is on disk and says who it is, and nothing more.
    await cluster.simulation.until(() => isDialling, 5_000, 'it dials the others');
    cluster.simulation.powerOff(memberName(4));
    await cluster.start(4, flags);
    await cluster.simulation.run(5_000);
    expect((await cluster.settle(cluster.client(4).range({ key: 'key/', rangeEnd: 'key0', serializable: true }))).count).toBe(20);
  });

  it('refuses changes that would lose the quorum', async () => {
    const cluster = await createEtcdCluster(3, 'strict');
    const leader = await cluster.leader();
    const [a, b] = [1, 2, 3].filter((at) => at !== leader) as [number, number];
    const idOf = async (at: number): Promise<string> => (await cluster.settle(cluster.client(at).status({}))).header.memberId;
    const [aId, bId] = [await idOf(a), await idOf(b)];
    await cluster.simulation.run(6_000);
    cluster.simulation.powerOff(memberName(a));
    await cluster.simulation.run(8_000);
    await expect(cluster.settle(cluster.client(leader).memberRemove({ id: bId }))).rejects.toThrow('etcdserver: unhealthy cluster');
    await expect(cluster.settle(cluster.client(leader).memberAdd({ peerUrls: [`http://${addressOf(4)}:2380`] }))).rejects.toThrow(
      'etcdserver: unhealthy cluster',
    );
    await cluster.settle(cluster.client(leader).memberRemove({ id: aId }));
    expect((await cluster.settle(cluster.client(leader).memberList({}))).members).toHaveLength(2);
    await expect(cluster.settle(cluster.client(leader).memberRemove({ id: aId }))).rejects.toThrow('etcdserver: member not found');
  });

  it('does not let a wiped member vote again under its old id', async () => {
    const cluster = await createEtcdCluster(3, 'wiped');
    await cluster.leader();
    await putMany(cluster, [1], 0, 1);
    cluster.simulation.powerOff('etcd-3');
    cluster.simulation.disk('etcd-3').wipe();
    await cluster.start(3);
    expect((await cluster.settle(cluster.children.get(3)!.exit)).code).toBe(1);
  });
});
