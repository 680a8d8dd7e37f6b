import { expect, it } from 'vitest';
import { createEtcdCluster, memberName } from './etcd-cluster.ts';

it('applies a membership change that waited for an election', async () => {
  const cluster = await createEtcdCluster(3, 'waiting change', ['--strict-reconfig-check=false']);
  const leader = await cluster.leader();
  const [survivor, returning] = [1, 2, 3].filter((at) => at !== leader) as [number, number];
  const { memberId } = (await cluster.settle(cluster.client(leader).status({}))).header;
  await cluster.simulation.run(1_000);
  cluster.simulation.powerOff(memberName(returning));
  // Only the survivor has this entry, so it wins the election.
  await cluster.settle(cluster.client(survivor).put({ key: 'a', value: '1' }));
  cluster.simulation.powerOff(memberName(leader));
  await cluster.simulation.run(2_500);
  const removal = cluster.client(survivor).memberRemove({ id: memberId });
  await cluster.start(returning);
  expect((await cluster.settle(removal)).members).toHaveLength(2);
});
