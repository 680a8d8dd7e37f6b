import { expect, test } from 'vitest';
import { clusterAt, spotsOf, withRoles } from '../../../../../../src/ui/features/cluster/replay/election-cluster.ts';
import { describeCluster } from '../../../../../../src/ui/model/described-cluster.ts';
import { clusterOf } from '../../../../../../src/ui/state/lab/shown-picture.svelte.ts';
import { etcd, machine, running } from '../../../model/cluster-fixtures.ts';
import { beatsOf, election } from './fixtures.ts';

const scheduler = running('kube-scheduler', { leader: true });
const machines = new Map(
  [
    machine('a', 'control-plane', [{ ...etcd('leader', 2), leader: true }, scheduler]),
    machine('b', 'control-plane', [etcd('follower', 2)]),
    machine('c', 'control-plane', [etcd('follower', 2)]),
  ].map((each) => [each.name, each]),
);

test('only the etcd members that have a role in the step change', () => {
  const changed = withRoles(machines, { a: 'lost', b: 'candidate' }, 3);
  expect([...changed.values()].map(({ components }) => components)).toEqual([
    [running('etcd'), scheduler],
    [running('etcd', { raft: { role: 'candidate', term: 3, commit: 9, applied: 9 } })],
    [etcd('follower', 2)],
  ]);
  expect(withRoles(machines, { b: 'leader' }).get('b')!.components).toEqual([etcd('leader', 2)]);
});

test('a step is drawn on the machines and faults from when the leader was lost, or else on the present ones', () => {
  const wins = beatsOf(election())[2]!;
  const now = clusterOf(describeCluster({}));
  const then = { machines, faults: [{ kind: 'disk', machine: 'a', fault: 'full' } as const] };
  const drawn = clusterAt(wins, now, then);
  expect([drawn.machines.get('b')!.components, drawn.faults]).toEqual([[etcd('leader', 3)], then.faults]);
  expect(drawn.pods).toBe(now.pods);
  expect(clusterAt(wins, now).machines).toEqual(now.machines);
});

test('the member that acts stands out most, and a lost one is quiet even in its own step', () => {
  const [silence, asks] = beatsOf(election());
  expect(spotsOf(silence!).map(({ target, emphasis }) => `${target} ${emphasis}`)).toEqual(['a/etcd quiet', 'c/etcd lit', 'b/etcd lit']);
  expect(spotsOf(asks!)).toEqual([
    { target: 'b/etcd', emphasis: 'acting', note: 'candidate: votes for itself' },
    { target: 'a/etcd', emphasis: 'quiet', note: 'was the leader' },
    { target: 'c/etcd', emphasis: 'lit' },
  ]);
});
