import { expect, test } from 'vitest';
import type { MachineInfo } from '#lab';
import type { MachineRole } from '#spec';
import { talksTo } from '../../../../src/ui/model/explanations.ts';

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
