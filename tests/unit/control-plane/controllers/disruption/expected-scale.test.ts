import { expect, it } from 'vitest';
import type { PodDisruptionBudget } from '#api';
import type { KubeObject } from '#apimachinery';
import { disruptionController } from '../../../../../src/control-plane/controllers/disruption.ts';
import { Bench, objectOf, podOf, selector, serveWidgets } from '../workloads/bench.ts';

const deployment = objectOf('deployments', 'web', { spec: { replicas: 10 } });
const rolledOut = ['old', 'new'].map((name) => objectOf('replicasets', name, { spec: { replicas: 7 }, owner: deployment }));
const standalone = (['replicasets', 'statefulsets', 'replicationcontrollers'] as const).map((plural) =>
  objectOf(plural, 'web', { spec: { replicas: 2 } }),
);
const widget = (name: string) => ({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name, uid: name } });
const NO_CONTROLLER = 'found no controllers for pod "pod-0"';

it.each<[string, KubeObject[], number | string]>([
  ["a Deployment's ReplicaSets", rolledOut, 10],
  ['a ReplicaSet, a StatefulSet and a ReplicationController', standalone, 6],
  ['a StatefulSet with the name of a ReplicaSet', [objectOf('statefulsets', 'old')], NO_CONTROLLER],
  ['a custom resource with a scale subresource', [widget('scalable'), widget('scalable')], 5],
  ['a custom resource that is gone', [widget('gone')], NO_CONTROLLER],
  ["a kind that isn't served", [{ ...widget('scalable'), kind: 'Unknown' }], NO_CONTROLLER],
  ['an earlier StatefulSet of the same name', [objectOf('statefulsets', 'web', { uid: 'earlier' })], NO_CONTROLLER],
  ['a Job', [objectOf('jobs', 'web')], 'jobs.batch does not implement the scale subresource'],
])('computes the expected pods, or explains why not, for the pods of %s', async (_title, owners, expected) => {
  const budget = objectOf('poddisruptionbudgets', 'web', { spec: { selector, maxUnavailable: 1 } });
  const pods = owners.map((owner, at) => podOf(`pod-${at}`, 'Ready', { owner }));
  const bench = new Bench(disruptionController, [budget, deployment, ...rolledOut, ...standalone, ...pods]);
  serveWidgets(bench);
  bench.responses.set('/apis/example.com/v1/namespaces/default/widgets/scalable/scale', { spec: { replicas: 5 } });
  const { events } = await bench.sync();
  const { expectedPods, conditions } = bench.get<PodDisruptionBudget>('PodDisruptionBudget').status!;
  expect(conditions?.[0]?.message || expectedPods).toBe(expected);
  expect(events).toHaveLength(typeof expected === 'string' ? 1 : 0);
});
