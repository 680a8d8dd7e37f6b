// @covers src/control-plane/etcd/peers.ts
import { describe, expect, it } from 'vitest';
import { createEtcdCluster, memberName, type EtcdCluster } from './etcd-cluster.ts';
import { putMany, putUntilDone } from './puts.ts';

async function hashes(cluster: EtcdCluster, members: readonly number[]): Promise<number[]> {
  await cluster.simulation.run(500);
  const answers = [];
  for (const at of members) answers.push(await cluster.settle(cluster.client(at).hashKv({})));
  expect(new Set(answers.map((answer) => answer.hashRevision)).size).toBe(1);
  return answers.map((answer) => answer.hash);
}

describe('a cluster of three members', () => {
  it('elects one leader, and every member serves writes and linearizable reads', async () => {
    const cluster = await createEtcdCluster(3, 'three');
    await cluster.leader();
    for (const at of [1, 2, 3]) await cluster.settle(cluster.client(at).put({ key: 'last', value: String(at) }));
    for (const at of [1, 2, 3]) expect((await cluster.settle(cluster.client(at).range({ key: 'last' }))).kvs[0]?.value).toBe('3');
    const { members } = await cluster.settle(cluster.client(1).memberList({}));
    expect(members.map(({ name }) => name).sort()).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
    expect(members.every(({ clientUrls, isLearner }) => clientUrls.length === 1 && !isLearner)).toBe(true);
    expect(new Set(await hashes(cluster, [1, 2, 3])).size).toBe(1);
  });

  it('loses no acknowledged write when the leader loses power, and takes writes again within four election timeouts', async () => {
    const cluster = await createEtcdCluster(3, 'leader power');
    const leader = await cluster.leader();
    const others = [1, 2, 3].filter((at) => at !== leader);
    await putMany(cluster, [leader], 0, 30);
    cluster.simulation.powerOff(memberName(leader));
    const offMs = cluster.simulation.nowMs;
    await putMany(cluster, [others[0]!], 30, 1);
    expect(cluster.simulation.nowMs - offMs).toBeLessThan(4_000);
    await putMany(cluster, others, 31, 10);
    await cluster.start(leader);
    await putMany(cluster, [leader], 41, 1);
    for (const at of [1, 2, 3])
      expect((await cluster.settle(cluster.client(at).range({ key: 'key/', rangeEnd: 'key0', countOnly: true }))).count).toBe(42);
    expect(new Set(await hashes(cluster, [1, 2, 3])).size).toBe(1);
  });

  it('forgets a write whose caller gave up while there was no leader', async () => {
    const cluster = await createEtcdCluster(3, 'given up');
    await cluster.leader();
    await putMany(cluster, [1], 0, 1);
    cluster.simulation.powerOff('etcd-2');
    cluster.simulation.powerOff('etcd-3');
    await cluster.simulation.run(3_000);
    await expect(cluster.settle(cluster.client(1).put({ key: 'late', value: 'y' }, { timeoutMs: 200 }))).rejects.toThrow(/deadline/);
    await cluster.start(2);
    await putMany(cluster, [1], 1, 1);
    expect((await cluster.settle(cluster.client(1).range({ key: 'late' }))).count).toBe(0);
  });

  it('refuses writes and linearizable reads without a quorum, answers local reads, and heals', async () => {
    const cluster = await createEtcdCluster(3, 'quorum');
    await cluster.leader();
    await putMany(cluster, [1], 0, 3);
    cluster.simulation.powerOff('etcd-2');
    cluster.simulation.powerOff('etcd-3');
    await expect(cluster.settle(cluster.client(1).put({ key: 'x', value: 'y' }))).rejects.toThrow(/^etcdserver: request timed out/);
    await expect(cluster.settle(cluster.client(1).range({ key: 'key/0000' }))).rejects.toThrow(
      /^etcdserver: (request timed out|leader changed)/,
    );
    expect((await cluster.settle(cluster.client(1).range({ key: 'key/0000', serializable: true }))).count).toBe(1);
    expect((await cluster.settle(cluster.client(1).status({}))).errors).toContain('etcdserver: no leader');
    await cluster.start(2);
    await putMany(cluster, [1], 3, 1);
    expect((await cluster.settle(cluster.client(2).range({ key: 'key/', rangeEnd: 'key0', countOnly: true }))).count).toBe(4);
  });

  it('brings a member that was away for long up to date by a snapshot', async () => {
    const cluster = await createEtcdCluster(3, 'snapshot', ['--snapshot-count=50', '--snapshot-catchup-entries=20']);
    const leader = await cluster.leader();
    const away = [1, 2, 3].find((at) => at !== leader)!;
    await putMany(cluster, [leader], 0, 5);
    cluster.simulation.powerOff(memberName(away));
    await putMany(cluster, [leader], 5, 200);
    await cluster.start(away);
    await putMany(cluster, [away], 205, 1);
    expect(
      (await cluster.settle(cluster.client(away).range({ key: 'key/', rangeEnd: 'key0', countOnly: true, serializable: true }))).count,
    ).toBe(206);
    expect(new Set(await hashes(cluster, [1, 2, 3])).size).toBe(1);
    // The snapshot it received is what it starts from next time.
    cluster.simulation.powerOff(memberName(away));
    await cluster.start(away);
    await putMany(cluster, [away], 206, 1);
    expect(new Set(await hashes(cluster, [1, 2, 3])).size).toBe(1);
  });

  it('steps aside when a leader is cut off, and the old leader never answers a linearizable read from the past', async () => {
    const cluster = await createEtcdCluster(3, 'cut off');
    const leader = await cluster.leader();
    const others = [1, 2, 3].filter((at) => at !== leader);
    await putMany(cluster, [leader], 0, 1);
    cluster.simulation.partition([memberName(leader)], others.map(memberName));
    const stale = cluster.client(leader).range({ key: 'key/0000' }, { timeoutMs: 20_000 });
    const verdict = stale.then(
      (answer) => answer.kvs[0]?.value,
      (error: unknown) => String(error),
    );
    await putUntilDone(cluster, others[0]!, 'key/0000', 'new');
    cluster.simulation.heal();
    expect(await cluster.settle(verdict)).not.toBe('value 0');
    await cluster.simulation.run(3_000);
    expect((await cluster.settle(cluster.client(leader).range({ key: 'key/0000' }))).kvs[0]?.value).toBe('new');
  });

  it('hands leadership over when asked', async () => {
    const cluster = await createEtcdCluster(3, 'move');
    const leader = await cluster.leader();
    const target = [1, 2, 3].find((at) => at !== leader)!;
    const { header } = await cluster.settle(cluster.client(target).status({}));
    await expect(cluster.settle(cluster.client(target).moveLeader({ targetId: header.memberId }))).rejects.toThrow(
      'etcdserver: not leader',
    );
    await cluster.settle(cluster.client(leader).moveLeader({ targetId: header.memberId }));
    expect(await cluster.leader()).toBe(target);
  });
});

describe('a cluster of one member', () => {
  it('serves puts, reads and deletes, each change one revision', async () => {
    const cluster = await createEtcdCluster(1, 'one');
    const client = cluster.client(1);
    const put = await cluster.settle(client.put({ key: 'a', value: '1' }));
    const again = await cluster.settle(client.put({ key: 'a', value: '2', prevKv: true }));
    expect(again.header.revision).toBe(put.header.revision + 1);
    expect(again.prevKv?.value).toBe('1');
    const read = await cluster.settle(client.range({ key: 'a' }));
    expect(read.kvs).toEqual([
      { key: 'a', value: '2', createRevision: put.header.revision, modRevision: again.header.revision, version: 2, lease: '0' },
    ]);
    const gone = await cluster.settle(client.deleteRange({ key: 'a' }));
    expect(gone.deleted).toBe(1);
    expect((await cluster.settle(client.range({ key: 'a' }))).count).toBe(0);
  });

  it('has everything back after a power cut', async () => {
    const cluster = await createEtcdCluster(1, 'power cut');
    for (let at = 0; at < 20; at++) await cluster.settle(cluster.client(1).put({ key: `k${at}`, value: String(at) }));
    cluster.simulation.powerOff('etcd-1');
    await cluster.start(1);
    const read = await cluster.settle(cluster.client(1).range({ key: 'k', rangeEnd: 'l' }));
    expect(read.count).toBe(20);
    expect(read.header.revision).toBe(21);
  });

  it('refuses to remove its only voter, even without the strict check', async () => {
    const cluster = await createEtcdCluster(1, 'last', ['--strict-reconfig-check=false']);
    const { header } = await cluster.settle(cluster.client(1).put({ key: 'a', value: '1' }));
    await expect(cluster.settle(cluster.client(1).memberRemove({ id: header.memberId }))).rejects.toThrow('not enough started members');
    expect((await cluster.settle(cluster.client(1).range({ key: 'a' }))).count).toBe(1);
  });

  it('shows what it is, and that its space is used up', async () => {
    const cluster = await createEtcdCluster(1, 'shown');
    const state = (): string | undefined =>
      [...cluster.simulation.machine('etcd-1')!.recorder.lifecycles]
        .map((describe) => describe() as { kind: string; state: string })
        .find(({ kind }) => kind === 'etcd-member')?.state;
    const { header } = await cluster.settle(cluster.client(1).put({ key: 'a', value: '1' }));
    expect(state()).toBe('serving.leader');
    await cluster.settle(cluster.client(1).alarm({ action: 'ACTIVATE', memberId: header.memberId, alarm: 'NOSPACE' }));
    await cluster.simulation.run(200);
    expect(state()).toBe('no-space');
    await cluster.settle(cluster.client(1).alarm({ action: 'DEACTIVATE' }));
    await cluster.simulation.run(200);
    expect(state()).toBe('serving.leader');
  });
});
