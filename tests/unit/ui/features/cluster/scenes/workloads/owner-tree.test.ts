import { expect, test } from 'vitest';
import {
  countsOf,
  differsFromDesired,
  podGroups,
  rootsOf,
  type Owner,
  type Workload,
} from '../../../../../../../src/ui/features/cluster/scenes/workloads/owner-tree.ts';
import { PENDING, podOf } from '../../fixtures.ts';

const day = (number: number): string => `2026-01-0${number}T00:00:00Z`;
const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: name }] });
const workload = (name: string, created: number, metadata = {}): Workload => ({
  metadata: { name, namespace: 'shop', uid: name, creationTimestamp: day(created), ...metadata },
});

test('the workload that was edited last comes first, and a bare pod last', () => {
  const written = (subresource?: string) => ({ managedFields: [{ time: day(8), subresource }] });
  const deployments = [workload('scaled', 1, written('scale')), workload('new', 4), workload('old', 2, written('status'))];
  const roots = rootsOf([['Deployment', deployments]], [podOf('shop/bare', { metadata: { creationTimestamp: day(9) } })]);
  expect(roots.map(({ key }) => key)).toEqual(['shop/Deployment/scaled', 'shop/Deployment/new', 'shop/Deployment/old', 'shop/Pod/bare']);
});

test('ReplicaSets are in the order of their revisions, also after a rollback, each with its own pods', () => {
  const set = (name: string, created: number, revision: string) =>
    workload(name, created, { ...ownedBy('Deployment', 'web'), annotations: { 'deployment.kubernetes.io/revision': revision } });
  const pods = ['a', 'c'].map((name) => podOf(`shop/${name}-1`, { metadata: ownedBy('ReplicaSet', name) }));
  const sets = [set('a', 1, '10'), set('b', 2, '2'), set('c', 3, '9')];
  const [web] = rootsOf(
    [
      ['Deployment', [workload('web', 1)]],
      ['ReplicaSet', sets],
    ],
    pods,
  );
  expect(web!.children.map((child) => [child.key, ...child.pods.map(({ metadata }) => metadata.name)])).toEqual([
    ['shop/ReplicaSet/b'],
    ['shop/ReplicaSet/c', 'c-1'],
    ['shop/ReplicaSet/a', 'a-1'],
  ]);
});

const PODS = {
  ready: podOf('shop/ready'),
  pending: podOf('shop/pending', { status: PENDING }),
  leaving: podOf('shop/leaving', { metadata: { deletionTimestamp: day(1) } }),
  done: podOf('shop/done', { status: { phase: 'Succeeded', conditions: [] } }),
};

test.each<[string, Omit<Workload, 'metadata'>, (keyof typeof PODS)[], object, boolean]>([
  [
    'Deployment',
    { spec: { replicas: 4 }, status: { updatedReplicas: 1 } },
    ['ready', 'ready', 'pending', 'leaving', 'done'],
    { desired: 4, current: 3, updated: 1, ready: 2 },
    true,
  ],
  [
    'Deployment',
    { spec: { replicas: 2 }, status: { updatedReplicas: 1 } },
    ['ready', 'ready'],
    { desired: 2, current: 2, updated: 1, ready: 2 },
    true,
  ],
  ['Deployment', { spec: { replicas: 0 } }, [], { desired: 0, current: 0, updated: 0, ready: 0 }, false],
  ['ReplicaSet', { spec: { replicas: 1 } }, ['pending'], { desired: 1, current: 1, ready: 0 }, true],
  [
    'DaemonSet',
    { status: { desiredNumberScheduled: 2, updatedNumberScheduled: 2 } },
    ['ready', 'ready'],
    { desired: 2, current: 2, updated: 2, ready: 2 },
    false,
  ],
  [
    'Job',
    { spec: { completions: 5 }, status: { succeeded: 2, failed: 3 } },
    ['ready', 'done'],
    { desired: 5, active: 1, succeeded: 2, failed: 3 },
    true,
  ],
  ['Job', { status: { succeeded: 1 } }, ['done'], { desired: 1, active: 0, succeeded: 1, failed: 0 }, false],
  ['CronJob', {}, ['ready', 'done'], { active: 1 }, false],
])('counts the pods of a %s with %j', (kind, fields, pods, counts, differs) => {
  const owner: Owner = { key: '', kind, object: { ...workload('web', 1), ...fields }, children: [], pods: pods.map((name) => PODS[name]) };
  expect([countsOf(owner), differsFromDesired(owner)]).toEqual([counts, differs]);
});

test('up to four pods get a tile each, and of more only the few that fail', () => {
  const failed = podOf('shop/failed', { status: { phase: 'Failed', conditions: [] } });
  const four = [PODS.ready, PODS.pending, PODS.ready, PODS.ready];
  expect(podGroups(four).map(({ length }) => length)).toEqual([1, 1, 1, 1]);
  expect(podGroups([...four, failed, failed]).map(({ length }) => length)).toEqual([3, 1, 1, 1]);
});
