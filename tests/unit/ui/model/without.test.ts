// @covers src/texts/en/without.ts
import { describe, expect, test } from 'vitest';
import { describeComponentLoss, describeMachineLoss, describePodLoss, type ClusterState } from '../../../../src/ui/model/without.ts';
import { cut, off, plane, planes, seen, whole, workers, balancer } from './topology-fixtures.ts';
import { LAYOUTS } from './path-fixtures.ts';

const STACKED = 'With kubeadm’s stacked etcd, this node’s API server stops responding too, and any Leases held here expire.';

describe('what follows when a member of etcd goes', () => {
  const without = (name: string, at: ClusterState): string => describeComponentLoss('etcd', name, at);

  test('is reckoned from the members that answer', () => {
    expect(without('cp-1', whole)).toBe(
      `The other 2 members elect a new leader in about 2\u00a0s, and writes can time out until then. Your pods aren’t affected. ${STACKED}`,
    );
    expect(without('cp-2', whole)).toBe(`2 of 3 members would remain. If one more fails, etcd loses quorum. ${STACKED}`);
    expect(without('cp-2', seen([plane(1), plane(2), off(plane(3))]))).toContain('That leaves 1 of 3 members, and quorum is 2');
    expect(without('cp-1', seen([plane(1)]))).toContain('This is the only etcd member');
  });

  test('spares the API servers if the member has its own host', () => {
    const hosts = planes.map((each) => ({ ...each, roles: ['etcd' as const] }));
    expect(without('cp-2', seen(hosts))).toBe('2 of 3 members would remain. If one more fails, etcd loses quorum.');
  });

  test('counts a member that nobody reaches as little as one that is off', () => {
    const apart = [cut('cp-3', 'cp-1'), cut('cp-3', 'cp-2')];
    expect(without('cp-2', seen(planes, apart))).toContain('That leaves 1 of 3 members');
  });

  test('is nothing new where the quorum is lost already', () => {
    expect(without('cp-1', seen([plane(1), off(plane(2)), off(plane(3))]))).toContain(
      'already lost quorum: it needs 2 of 3 members and has 1',
    );
  });
});

test('a component is missed as far as nobody else does its work', () => {
  expect(describeComponentLoss('kube-apiserver', 'cp-1', whole)).toContain('Then only the other 2 API servers are used');
  expect(describeComponentLoss('kube-apiserver', 'cp-1', seen([plane(1), off(plane(2))]))).toContain('No other API server is available');
  expect(describeComponentLoss('kube-scheduler', 'cp-2', whole)).toContain('A standby takes over');
  expect(describeComponentLoss('kube-scheduler', 'cp-1', whole)).toContain('is on standby');
  expect(describeComponentLoss('kube-scheduler', 'cp-1', seen([plane(1)]))).toContain('There’s no standby');
});

test('a machine takes with it what runs on it', () => {
  expect(describeMachineLoss(planes[0]!, whole)).toBe(
    'The other 2 members elect a new leader in about 2\u00a0s, and writes can time out until then. Your pods aren’t affected. The load balancer skips this API server after about 10\u00a0s, and standbys take over any Leases held here.',
  );
  expect(describeMachineLoss(workers[0]!, whole)).toContain('replace them on other nodes');
  expect(describeMachineLoss(workers[0]!, seen([...planes, workers[0]!, off(workers[1]!)]))).toContain('there’s no other worker');
});

test.each([
  ['quorum', [plane(1), off(plane(2)), off(plane(3))]],
  ['an API server', [{ ...plane(1), components: plane(1).components.filter(({ name }) => name !== 'kube-apiserver') }]],
  ['a controller manager', [{ ...plane(1), components: plane(1).components.filter(({ name }) => name !== 'kube-controller-manager') }]],
])('without %s, the loss of a worker node or its kubelet goes unnoticed', (_missing, controlPlane) => {
  const state = seen([...controlPlane, ...workers]);
  expect(describeMachineLoss(workers[0]!, state)).toContain('isn’t marked NotReady');
  expect(describeComponentLoss('kubelet', 'w-1', state)).toContain('isn’t marked NotReady');
});

test('a pod comes back if somebody else made it', () => {
  const pod = (kind?: string) => ({
    metadata: { name: 'p', ownerReferences: kind ? [{ apiVersion: 'apps/v1', uid: 'owner', kind, name: 'o' }] : [] },
    spec: { containers: [] },
  });
  expect(describePodLoss(pod('ReplicaSet'))).toContain('immediately creates a replacement');
  expect(describePodLoss(pod())).toContain('isn’t replaced');
});

test('five members can lose two, and the only control plane node or load balancer takes kubectl with it', () => {
  const five = seen([1, 2, 3, 4, 5].map(plane));
  expect(describeComponentLoss('etcd', 'cp-2', five)).toBe(`4 of 5 members would remain. etcd can lose 1 more. ${STACKED}`);
  expect(describeMachineLoss(plane(1), seen([plane(1)]))).toContain('No other API server is available, so kubectl fails');
  expect(describeMachineLoss(balancer, whole)).toContain('kubectl and the worker nodes can’t reach the API server');
});

test.each([
  ['pair', 'lb-1', 'Another machine takes over the virtual IP'],
  ['pair', 'lb-2', 'kubectl isn’t affected'],
  ['failedOver', 'lb-2', 'kubectl and the worker nodes can’t reach the API server'],
] as const)('in the layout %s, losing %s means: %s', (layout, name, sentence) => {
  const state = seen(LAYOUTS[layout]);
  expect(describeMachineLoss(state.machines.get(name)!, state)).toContain(sentence);
});
