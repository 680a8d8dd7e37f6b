import { expect, it } from 'vitest';
import type { management } from '#contracts';
import { addressOf, createEtcdCluster, memberName } from './etcd-cluster.ts';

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

it('restarts a learner as a learner, without reporting it as a follower first', async () => {
  const cluster = await createEtcdCluster(1, 'restarted learner');
  await cluster.settle(cluster.client(1).memberAdd({ peerUrls: [`http://${addressOf(2)}:2380`], isLearner: true }));
  for (let starts = 0; starts < 2; starts++) {
    await cluster.start(2, cluster.flags(2, [1, 2], 'existing'));
    await cluster.simulation.run(2_000);
    const [describe] = cluster.simulation.machine(memberName(2))!.recorder.lifecycles;
    expect((describe!() as management.Lifecycle).transitions.map(({ to }) => to)).toEqual(['joining', 'serving.learner']);
    cluster.simulation.powerOff(memberName(2));
  }
});

it('still uses pre-votes after its process restarts', async () => {
  const cluster = await createEtcdCluster(2, 'restarted process');
  await cluster.leader();
  cluster.simulation.powerOff(memberName(2));
  cluster.children.get(1)!.kill('KILL');
  await cluster.simulation.run(100);
  await cluster.start(1);
  await cluster.simulation.run(3_000);
  const [describe] = cluster.simulation.machine(memberName(1))!.recorder.lifecycles;
  const { state, transitions } = describe!() as management.Lifecycle;
  expect(transitions.map(({ event }) => event)).toContain('RESTARTED');
  expect(state).toBe('serving.pre-candidate');
});
