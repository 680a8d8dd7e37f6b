import { expect, it } from 'vitest';
import { createEtcdCluster, memberName } from './etcd-cluster.ts';

it('elects a leader during a NOSPACE alarm, which keeps its role when the alarm is disarmed', async () => {
  const cluster = await createEtcdCluster(3, 'alarm');
  const stateOf = (at: number) =>
    [...cluster.simulation.machine(memberName(at))!.recorder.lifecycles].map((describe) => (describe() as { state: string }).state);
  const first = await cluster.leader();
  const { memberId } = (await cluster.settle(cluster.client(first).status({}))).header;
  await cluster.settle(cluster.client(first).alarm({ action: 'ACTIVATE', memberId, alarm: 'NOSPACE' }));
  await cluster.simulation.run(200);
  cluster.simulation.powerOff(memberName(first));
  const second = await cluster.leader(...[1, 2, 3].filter((at) => at !== first));
  expect(stateOf(second)).toEqual(['no-space']);
  await cluster.settle(cluster.client(second).alarm({ action: 'DEACTIVATE' }));
  await cluster.simulation.run(200);
  expect(stateOf(second)).toEqual(['serving.leader']);
});
