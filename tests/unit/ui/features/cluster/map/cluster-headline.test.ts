// @covers src/texts/en/cluster-scene.ts
import { expect, test } from 'vitest';
import type { PodStatus } from '#api';
import type { ComponentInfo, MachineInfo } from '#lab';
import { clusterHeadline, type ClusterFacts } from '../../../../../../src/ui/features/cluster/map/cluster-headline.ts';
import { clusterStatus } from '../../../../../../src/ui/model/cluster-status.ts';
import type { NodeObject, PodObject } from '../../../../../../src/diagnoses/objects.ts';
import { withholdsDiagnoses } from '../../../../../../src/ui/state/neutral.ts';

const machine = (name: string, role: MachineInfo['roles'][number], ...components: ComponentInfo[]): MachineInfo => ({
  name,
  roles: [role],
  power: 'on',
  state: 'running',
  address: '',
  zone: '',
  components,
});
const off = (each: MachineInfo): MachineInfo => ({ ...each, power: 'off', state: 'off', components: [] });
const etcd: ComponentInfo = { name: 'etcd', state: 'serving', raft: { role: 'leader', term: 2, commit: 9, applied: 9 } };
const active = (name: string): ComponentInfo => ({ name, state: 'running', leader: true });
const withoutScheduler = machine(
  'cp',
  'control-plane',
  etcd,
  { name: 'kube-apiserver', state: 'running' },
  active('kube-controller-manager'),
);
const plane = { ...withoutScheduler, components: [...withoutScheduler.components, active('kube-scheduler')] };
const [first, second] = [machine('w-1', 'worker'), machine('w-2', 'worker')];
const follower: ComponentInfo = { ...etcd, raft: { ...etcd.raft!, role: 'follower' } };
const server: ComponentInfo = { name: 'kube-apiserver', state: 'running' };
const other = (name: string, ...components: ComponentInfo[]): MachineInfo => machine(name, 'control-plane', server, ...components);
const [planeB, planeC] = [other('b', follower), other('c', follower)];
const node = (name: string, status: 'True' | 'Unknown' = 'True'): NodeObject => ({
  metadata: { name },
  status: { conditions: [{ type: 'Ready', status }] },
});
const pod = (name: string, nodeName?: string, phase: PodStatus['phase'] = 'Running', namespace = 'default'): PodObject => ({
  metadata: { name, namespace },
  spec: { containers: [], ...(nodeName && { nodeName }) },
  status: { phase, conditions: [{ type: 'Ready', status: phase === 'Running' ? 'True' : 'False' }] },
});
const headline = (machines: readonly MachineInfo[], more: Partial<ClusterFacts> = {}): string =>
  clusterHeadline({
    phase: 'ready',
    machines: new Map(machines.map((each) => [each.name, each])),
    faults: [],
    nodes: [node('cp'), node('w-1')],
    pods: [pod('coredns', 'cp', 'Pending', 'kube-system')],
    ...more,
  });

test.each([
  [headline([plane], { phase: 'booting' }), 'The cluster is starting'],
  [headline([plane, first]), 'All 2 nodes are Ready'],
  [headline([withoutScheduler]), 'No scheduler is active, so new pods get no node'],
  [headline([withoutScheduler], { hidesCause: true }), 'The cluster'],
  [headline([off(plane), first]), 'etcd has no leader'],
  [headline([off(plane), first], { pods: [pod('web', 'w-1')] }), 'etcd has no leader. Running pods keep running.'],
  [headline([machine('cp', 'control-plane', etcd)]), 'No API server is ready'],
  [headline([plane, off(machine('lb', 'load-balancer'))]), "The load balancer is down, so kubectl can't connect"],
  [headline([plane, planeB, off(planeC)]), 'c is off. etcd has a quorum: 2 of 3 members.'],
  [headline([plane, off(planeB), off(planeC)]), 'etcd has no quorum: 1 of 3 members'],
  [headline([machine('e', 'etcd', etcd), other('b'), off(other('c'))]), 'c is off. 1 API server is still running.'],
  [
    headline([plane, other('b', follower, { name: 'kube-scheduler', state: 'frozen' })]),
    'kube-scheduler on b is frozen. The one on cp is active.',
  ],
  [headline([plane, off(first), off(second)]), 'w-1 and w-2 are off'],
  [headline([plane, machine('w-1', 'worker', { name: 'kube-proxy', state: 'frozen' })]), 'kube-proxy on w-1 is frozen'],
  [
    headline([plane, ...['w-1', 'w-2'].map((name) => machine(name, 'worker', { name: 'kubelet', state: 'frozen' }))]),
    'kubelet is frozen on w-1 and w-2',
  ],
  [headline([plane, machine('w-1', 'worker', { name: 'kubelet', state: 'stopped' })]), "kubelet on w-1 isn't running"],
  [headline([plane], { nodes: [node('cp'), node('w-1', 'Unknown')] }), 'w-1 is NotReady'],
  [headline([plane], { pods: [pod('a', 'w-1'), pod('b', 'w-1', 'Failed')] }), 'The pod “b” is failing: Failed'],
  [headline([plane], { pods: [pod('a', undefined, 'Pending')] }), '1 pod is waiting for a node'],
  [headline([plane], { pods: [pod('a', 'w-1'), pod('b', 'w-1'), pod('c', undefined, 'Pending')] }), '1 pod is waiting for a node'],
  [headline([plane], { pods: [pod('a', 'w-1'), pod('b', 'w-1'), pod('c', 'w-1', 'Pending')] }), 'Your pods: 2 of 3 ready'],
  [headline([plane], { pods: [pod('a', 'w-1'), pod('b', 'w-1', 'Running', 'shop')] }), 'Your 2 pods are running on 1 node'],
  [
    headline([plane], { pods: [pod('a', 'w-1'), { ...pod('b', 'w-2'), metadata: { name: 'b', deletionTimestamp: 'now' } }] }),
    'Your pod a is running on w-1',
  ],
  [headline([plane], { nodes: [node('cp'), node('w-1', 'Unknown'), node('w-2', 'Unknown')] }), '2 nodes are NotReady'],
  [headline([plane, first], { faults: [{ kind: 'disk', machine: 'w-1', fault: 'full' }] }), 'w-1: disk full'],
  [
    headline([machine('cp', 'control-plane', etcd, server, active('kube-scheduler'))]),
    'No controller manager is active, so missing pods aren’t created',
  ],
  [headline([plane], { pods: [pod('a', 'w-1'), pod('b', 'w-1', 'Pending')] }), 'Your pods: 1 of 2 ready'],
  [headline([plane], { pods: [pod('a', 'w-1'), pod('done', 'w-1', 'Succeeded')] }), 'Your pod a is running on w-1'],
  [headline([plane], { pods: [pod('a', 'w-1'), pod('b', 'w-2')] }), 'Your 2 pods are running on 2 nodes'],
])('the Cluster scene says "%s"', (actual, expected) => expect(actual).toBe(expected));

test('diagnoses wait for a prediction, for the grade of a troubleshooting task, and for the end of an exam', () => {
  const withholds = (open: object): boolean =>
    withholdsDiagnoses({
      lesson: undefined,
      task: undefined,
      isOnPassedStep: false,
      holdsDiagnoses: false,
      watch: (part) => part,
      ...open,
    });
  const lesson = (answer?: string, variant?: object) => ({
    lesson: { lesson: { variant, steps: [{ guess: {} }] }, session: { state: { step: 0, answer } } },
  });
  const task = (domain: string, more = {}) => ({ task: { task: { domain }, isExam: false, ...more } });
  const hidden = [lesson(), lesson('a', {}), task('troubleshooting'), task('storage', { isExam: true })];
  const shown = [{}, lesson('a'), task('troubleshooting', { grade: {} }), task('storage')];
  expect([...hidden, ...shown].filter(withholds)).toEqual(hidden);
});

test.each(['booting', 'ready'] as const)('the status line of a %s cluster doesn’t count the nodes before a prediction', (phase) => {
  const cluster = { phase, machines: new Map(), faults: [], nodes: [{ metadata: { name: 'a' } }], pods: [] };
  const line = (isNeutral: boolean) => clusterStatus({ ...cluster, isApiReachable: true, isInMemory: false, isNeutral }).more.join();
  expect([line(false), line(true)]).toEqual([expect.stringContaining('0 of 1'), '']);
});
