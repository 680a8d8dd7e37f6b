import { expect, test } from 'vitest';
import { apiPath } from '../../../../src/ui/model/api-path.ts';
import { describeCluster } from '../../../../src/ui/model/described-cluster.ts';
import type { MapPicture } from '../../../../src/ui/model/map-picture.ts';

const leadersOf = ({ machines }: MapPicture): string[] =>
  machines.flatMap(({ name, components }) =>
    components.filter(({ leader, raft }) => leader ?? raft?.role === 'leader').map((each) => `${name}/${each.name}`),
  );

test('an empty shape is the first cluster, behind a load balancer', () => {
  const { machines, topology } = describeCluster({});
  const namesOf = (role: string): string[] => machines.filter(({ roles }) => roles[0] === role).map(({ name }) => name);
  expect([topology, namesOf('control-plane').length, namesOf('worker')]).toEqual(['stacked', 3, ['worker-1', 'worker-2', 'worker-3']]);
  expect(machines.find(({ name }) => name === 'worker-1')!.components.map(({ name }) => name)).toEqual([
    'kubelet',
    'containerd',
    'kube-proxy',
  ]);
  expect(apiPath(machines)).toMatchObject({ kind: 'lab', members: namesOf('control-plane') });
});

test.each([
  ['stacked', 0, ['control-plane-1/kube-scheduler', 'control-plane-1/kube-controller-manager', 'control-plane-1/etcd']],
  ['external', 1, ['control-plane-2/kube-scheduler', 'control-plane-2/kube-controller-manager', 'etcd-2/etcd']],
] as const)('with %s etcd, the machine with the index %i has the only leaders', (topology, leader, expected) => {
  expect(leadersOf(describeCluster({ topology }, { leader })).toSorted()).toEqual(expected.toSorted());
});

test('without a load balancer, kubectl connects to the first API server', () => {
  const { machines } = describeCluster({}, { hasBalancer: false });
  expect(machines.filter(({ roles }) => roles.includes('load-balancer'))).toEqual([]);
  expect(apiPath(machines)).toMatchObject({ kind: 'direct', entries: [{ machine: 'control-plane-1', role: 'holder' }] });
});
