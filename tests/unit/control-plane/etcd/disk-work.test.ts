/** The outcomes are those of three real etcd 3.4 members whose fdatasync calls were delayed with strace. */
import { expect, it } from 'vitest';
import { createEtcdCluster, memberName } from './etcd-cluster.ts';

it.each([
  ['the leader', 400, 'stays'],
  ['the leader', 800, 'stays'],
  ['the leader', 2_000, 'changes'],
  ['all members', 1_200, 'stays'],
  ['all members', 3_000, 'stays'],
])('with %s at %i ms, the leader %s', async (slow, latencyMs, outcome) => {
  const cluster = await createEtcdCluster(3, 'slow disks');
  const { simulation } = cluster;
  const leader = await cluster.leader();
  const client = cluster.client((leader % 3) + 1);
  await simulation.run(1_000);
  for (const at of slow === 'the leader' ? [leader] : [1, 2, 3]) simulation.machine(memberName(at))!.setDiskLatency(latencyMs);
  const startedMs = simulation.nowMs;
  await cluster.settle(client.put({ key: 'a', value: '1' }));
  if (outcome === 'stays') expect(simulation.nowMs - startedMs).toBeGreaterThanOrEqual(latencyMs);
  await simulation.run(5_000);
  expect((await cluster.leader()) === leader ? 'stays' : 'changes').toBe(outcome);
});

it('slows down under a flood of large writes', async () => {
  const cluster = await createEtcdCluster(1, 'large writes');
  await cluster.leader();
  const [client, value, startedMs] = [cluster.client(1), 'x'.repeat(1024 ** 2), cluster.simulation.nowMs];
  await cluster.settle(Promise.all(Array.from({ length: 40 }, () => client.put({ key: 'a', value }))));
  expect(cluster.simulation.nowMs - startedMs).toBeGreaterThan(500);
});

it("doesn't load the disk when it replays its log", async () => {
  const cluster = await createEtcdCluster(1, 'replay');
  await cluster.leader();
  for (const value of ['x'.repeat(100_000), 'y']) await cluster.settle(cluster.client(1).put({ key: 'a', value }));
  const { kernel } = cluster.simulation.machine(memberName(1))!;
  kernel.signal(cluster.children.get(1)!.pid, 'KILL');
  await cluster.simulation.run(100);
  await cluster.start(1);
  await cluster.leader();
  await cluster.simulation.run(1_000);
  expect(kernel.processes().find(({ name }) => name === 'etcd')!.writtenBytes).toBeLessThan(50_000);
});
