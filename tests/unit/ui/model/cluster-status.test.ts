// @covers src/texts/en/status.ts
import { expect, test } from 'vitest';
import type { ComponentInfo, LabFault, MachineInfo } from '#lab';
import { clusterStatus, type StatusInput } from '../../../../src/ui/model/cluster-status.ts';

const plane = (index: number, more: Partial<MachineInfo> = {}): MachineInfo => ({
  name: `cp-${index}`,
  roles: ['control-plane'],
  power: 'on',
  state: 'running',
  address: '',
  zone: '',
  components: [
    { name: 'etcd', state: 'running', raft: { role: index === 1 ? 'leader' : 'follower', term: 2, commit: 9, applied: 9 } },
    { name: 'kube-apiserver', state: 'serving' },
    { name: 'kube-controller-manager', state: 'running', leader: index === 1 },
    { name: 'kube-scheduler', state: 'running', leader: index === 1 },
  ],
  ...more,
});
const off = { power: 'off', state: 'off', components: [] } as const;
const node = (name: string, unschedulable = false) => ({
  metadata: { name },
  spec: { unschedulable },
  status: { conditions: [{ type: 'Ready', status: 'True' as const }] },
});
const told = (machines: readonly MachineInfo[], more: Partial<StatusInput> = {}): string => {
  const {
    light,
    label,
    more: parts,
  } = clusterStatus({
    phase: 'ready',
    machines: new Map(machines.map((machine) => [machine.name, machine])),
    faults: [],
    nodes: [node('cp-1'), node('cp-2')],
    pods: [],
    isApiReachable: true,
    isInMemory: false,
    ...more,
  });
  return [light, label, ...parts].join(' · ');
};
const slow: LabFault = { kind: 'disk', machine: 'cp-3', fault: 'slow' };
const systemPod = (owner: string, nodeName: string) => ({
  metadata: {
    name: `${owner}-abcde`,
    namespace: 'kube-system',
    ownerReferences: [{ apiVersion: 'apps/v1', uid: 'owner', kind: 'ReplicaSet', name: `${owner}-7f9c6d5b8` }],
  },
  spec: { nodeName, containers: [] },
});
const dnsExited = [plane(1, { components: [...plane(1).components, { name: 'coredns', state: 'exited' }] })];

test.each([
  [
    'CoreDNS is scaled to zero',
    told(dnsExited, { pods: [systemPod('other', 'cp-1')] }),
    'limited · No DNS · CoreDNS has no pods · 2 of 2 nodes Ready · etcd leader: cp-1',
  ],
  ['CoreDNS has moved', told(dnsExited, { pods: [systemPod('coredns', 'cp-2')] }), 'ok · Healthy · 2 of 2 nodes Ready · etcd leader: cp-1'],
  [
    'CoreDNS has crashed',
    told(dnsExited, { pods: [systemPod('coredns', 'cp-1')] }),
    'limited · Running with 1 fault · coredns on cp-1: exited · 2 of 2 nodes Ready · etcd leader: cp-1',
  ],
  [
    'no API server is ready',
    told([plane(1, { components: plane(1).components.slice(0, 1) })]),
    'bad · Not ready · 0 of 1 API servers ready · 2 of 2 nodes Ready · etcd leader: cp-1',
  ],
  ['all is well', told([plane(1), plane(2), plane(3)]), 'ok · Healthy · 2 of 2 nodes Ready · etcd leader: cp-1'],
  [
    'a node is NotReady without a fault',
    told([plane(1)], { nodes: [node('cp-1'), { ...node('worker-1'), status: { conditions: [] } }] }),
    'limited · Degraded · 1 of 2 nodes Ready · etcd leader: cp-1',
  ],
  ['a machine is stuck', told([plane(1), plane(2), plane(3, { state: 'stuck' })]), 'bad · Not responding · cp-3'],
  ['a machine is stuck during the boot', told([plane(1, { state: 'stuck' })], { phase: 'booting' }), 'bad · Not responding · cp-1'],
  [
    'a member is off: its faults come first',
    told([plane(1), plane(2), plane(3, off)]),
    'limited · Running with 1 fault · cp-3 is off · 2 of 2 nodes Ready · etcd leader: cp-1',
  ],
  [
    'two faults',
    told([plane(1), plane(2, off), plane(3)], { faults: [slow] }),
    'limited · Running with 2 faults · cp-2 is off · cp-3: disk slow · Kubernetes hasn’t noticed yet: 2 of 2 nodes Ready · etcd leader: cp-1',
  ],
  [
    'the quorum is lost: never told as success',
    told([plane(1), plane(2, off), plane(3, off)], { isApiReachable: false }),
    'bad · No quorum · 1 of 3 etcd members reachable · cp-2 and cp-3 are off · 2 of 2 nodes Ready (last known)',
  ],
  ['it has no machines yet', told([], { phase: 'starting', nodes: [] }), 'waits · Starting'],
  [
    'it boots',
    told([plane(1)], { phase: 'booting' }),
    'waits · Starting · etcd has a leader · 1 of 1 API servers ready · 2 of 2 nodes Ready',
  ],
  [
    'a node is cordoned, and nothing is kept',
    told([plane(1)], { nodes: [node('cp-1'), node('w-1', true)], isInMemory: true }),
    'ok · Healthy · 2 of 2 nodes Ready, w-1 cordoned · etcd leader: cp-1 · not saved',
  ],
])('%s', (_, line, expected) => expect(line).toBe(expected));

test.each([
  ['running', 'running', 'No nodes yet'],
  ['stopped', 'running', 'Not ready · 0 of 1 API servers ready'],
  ['running', 'stopped', 'Not ready · haproxy on cp-3: stopped'],
])('with a %s API server behind a %s HAProxy that last counted it as healthy', (server, proxy, expected) => {
  const machines = [
    plane(1, { roles: ['control-plane', 'host'], components: [plane(1).components[0]!, { name: 'kube-apiserver', state: server }] }),
    plane(2, { roles: ['workstation'], components: [{ name: 'cluster', state: 'running', facts: { server: 'https://cp-3:6443' } }] }),
    plane(3, { roles: ['load-balancer', 'host'], components: [{ name: 'haproxy', state: proxy, facts: { healthy: 1, total: 1 } }] }),
  ];
  expect(told(machines, { nodes: [] })).toContain(expected);
});

test('calls an API server overloaded only while it runs', () => {
  const line = (state: string): string =>
    told([plane(1), plane(2, { components: [plane(2).components[0]!, { name: 'kube-apiserver', state, facts: { isOverloaded: true } }] })]);
  expect(line('unready')).toContain('limited · API server overloaded');
  expect(line('exited')).not.toContain('overloaded');
});

test('says that a cluster built by hand has no nodes only if its API server answers', () => {
  const components = [{ name: 'cluster', state: 'running', facts: { server: 'https://cp-1:6443' } }];
  const machines = [plane(1, { roles: ['control-plane', 'host'] }), plane(2, { roles: ['workstation'], components })];
  expect(told(machines, { nodes: [] })).toContain('No nodes yet');
  expect(told(machines, { nodes: [], isApiReachable: false })).toContain('Not connected');
});

const withPart = (index: number, name: string, changes: Partial<ComponentInfo>): MachineInfo =>
  plane(index, { components: plane(index).components.map((each) => (each.name === name ? { ...each, ...changes } : each)) });
const standby = withPart(1, 'kube-scheduler', { leader: false });
const FOREIGN = { key: 'kube-system/kube-scheduler', name: 'kube-scheduler', holder: 'laptop', renewal: undefined };

test.each([
  ['limited · No active scheduler', [standby, plane(2)], {}],
  ['limited · No active controller manager', [withPart(1, 'kube-controller-manager', { leader: false })], {}],
  ['limited · Degraded · No active scheduler or controller manager', [plane(1, { components: plane(1).components.slice(0, 2) })], {}],
  ['limited · No active scheduler · kube-scheduler on cp-1: stopped', [withPart(1, 'kube-scheduler', { state: 'stopped' })], {}],
  ['limited · Running with 1 fault · kube-scheduler on cp-1: exited', [withPart(1, 'kube-scheduler', { state: 'exited' })], {}],
  ['limited · Degraded · kube-scheduler on cp-2: stopped', [plane(1), withPart(2, 'kube-scheduler', { state: 'stopped' })], {}],
  ['limited · Degraded', [withPart(1, 'kube-scheduler', { state: 'stopped' })], { hidesCause: true }],
  ['ok · Healthy', [standby, withPart(2, 'kube-scheduler', { leader: true })], {}],
  ['ok · Healthy', [standby], { leases: [FOREIGN] }],
  ['waits · Loading', [standby], { isResuming: true }],
])('says "%s" about the active components (%#)', (expected, machines, more) =>
  expect(told(machines, { isNeutral: true, ...more })).toBe(expected),
);

test('doesn’t trust a load balancer that counts an unready API server as healthy', () => {
  const balancer = plane(2, {
    roles: ['load-balancer'],
    components: [{ name: 'load-balancer', state: 'running', facts: { healthy: 1, total: 1 } }],
  });
  expect(told([withPart(1, 'kube-apiserver', { state: 'unready' }), balancer])).toContain('bad · Not ready · 0 of 1');
});

test('a Node that is still Ready on a machine that is off is explained, until Kubernetes notices', () => {
  const machines = [plane(1), plane(2, off), plane(3)];
  const noticed = { ...node('cp-2'), status: { conditions: [{ type: 'Ready', status: 'Unknown' as const }] } };
  expect(told(machines)).toContain('cp-2 is off · Kubernetes hasn’t noticed yet: 2 of 2 nodes Ready');
  expect(told(machines, { nodes: [node('cp-1'), noticed] })).toContain('cp-2 is off · 1 of 2 nodes Ready');
});
