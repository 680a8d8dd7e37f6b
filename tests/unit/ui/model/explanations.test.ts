import { expect, test } from 'vitest';
import type { MachineInfo } from '#lab';
import type { MachineRole } from '#spec';
import { talksTo, partnersOf } from '../../../../src/ui/model/explanations.ts';
import { whole } from './topology-fixtures.ts';

const machine = (name: string, role: MachineRole, raft?: 'leader' | 'follower'): MachineInfo => ({
  name,
  roles: [role],
  power: 'on',
  state: 'running',
  address: '',
  zone: '',
  components: raft ? [{ name: 'etcd', state: 'running', raft: { role: raft, term: 2, commit: 9, applied: 9 } }] : [],
});
const mapOf = (...machines: MachineInfo[]) => new Map(machines.map((each) => [each.name, each]));
const three = mapOf(
  machine('cp-1', 'control-plane', 'leader'),
  machine('cp-2', 'control-plane', 'follower'),
  machine('cp-3', 'control-plane', 'follower'),
);

test('API servers alone talk to etcd: stacked, to the member beside them; external, to every one', () => {
  const external = [machine('cp-1', 'control-plane'), machine('etcd-1', 'etcd', 'leader'), machine('etcd-2', 'etcd', 'follower')];
  const whom = (name: string, topology: 'stacked' | 'external') =>
    talksTo(name, 'cp-1', topology === 'stacked' ? three.values() : external, topology).map(
      ({ machine: at, component }) => `${component} on ${at}`,
    );
  expect(whom('kube-apiserver', 'stacked')).toEqual(['etcd on cp-1']);
  expect(whom('kube-apiserver', 'external')).toEqual(['etcd on etcd-1', 'etcd on etcd-2']);
  expect(whom('kube-scheduler', 'external')).toEqual(['kube-apiserver on cp-1']);
});

test.each([
  ['kubelet', 'w-1', ['lb/load-balancer', 'w-1/containerd']],
  ['kubelet', 'cp-2', ['cp-2/kube-apiserver', 'cp-2/containerd']],
  ['kube-proxy', 'w-1', ['lb/load-balancer']],
  ['containerd', 'w-2', ['w-2/kubelet']],
  ['etcd', 'cp-2', ['cp-2/kube-apiserver', 'cp-1/etcd', 'cp-3/etcd']],
  ['kube-apiserver', 'cp-3', ['cp-3/kube-controller-manager', 'cp-3/kube-scheduler', 'lb/load-balancer', 'cp-3/etcd']],
])('the panel of %s on %s lists who calls it, and then whom it calls', (name, at, expected) => {
  const partners = partnersOf(name, at, [...whole.machines.values()], 'stacked');
  expect(partners.map((each) => `${each.machine}/${each.component}`)).toEqual(expected);
});
