import { expect, it } from 'vitest';
import { newControllerRef } from '#apimachinery';
import {
  findNewReplicaSet,
  newReplicaSet,
  newReplicaSetAnnotations,
  nextRevision,
} from '../../../../../src/control-plane/controllers/deployment/revisions.ts';
import { podTemplateHash } from '../../../../../src/control-plane/controllers/workloads/pod-template-hash.ts';
import { ago, templateOf } from '../workloads/bench.ts';
import { deploymentOf, DESIRED, MAX, replicaSetOf, REVISION } from './fixtures.ts';

const HISTORY = 'deployment.kubernetes.io/revision-history';

it('finds the oldest ReplicaSet with the current template', () => {
  const oldest = replicaSetOf(2, 0, 0, { name: 'oldest', creationTimestamp: ago(500) });
  expect(findNewReplicaSet(deploymentOf(), [replicaSetOf(1), replicaSetOf(2), oldest])).toBe(oldest);
});

it('numbers a revision after the highest old one', () => {
  expect([nextRevision([]), nextRevision([replicaSetOf(9), replicaSetOf(10), replicaSetOf(1, 0, 0, { annotations: {} })])]).toEqual([
    1, 11,
  ]);
});

it.each([
  [{}, { [REVISION]: '5' }],
  [{ [REVISION]: '5' }, { [REVISION]: '5' }],
  [{ [REVISION]: '6' }, { [REVISION]: '6' }],
  [{ [REVISION]: '3' }, { [REVISION]: '5', [HISTORY]: '3' }],
  [
    { [REVISION]: '3', [HISTORY]: '1' },
    { [REVISION]: '5', [HISTORY]: '1,3' },
  ],
])('as revision 5, a ReplicaSet annotated with %j gets %j', (annotations, expected) => {
  expect(newReplicaSetAnnotations(deploymentOf(), replicaSetOf(2, 0, 0, { annotations }), 5)).toEqual(expected);
});

it("builds a ReplicaSet with the template's hash and the Deployment's own annotations", () => {
  const annotations = { note: 'a', [REVISION]: '9', 'kubectl.kubernetes.io/last-applied-configuration': '{}' };
  const deployment = deploymentOf({ minReadySeconds: 5 }, { collisionCount: 1 }, { annotations });
  const hash = podTemplateHash(templateOf('nginx:2'), 1);
  const labels = { app: 'web', 'pod-template-hash': hash };
  expect(newReplicaSet(deployment, 1, 3)).toEqual({
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `web-${hash}`,
      namespace: 'default',
      labels,
      annotations: { note: 'a', [REVISION]: '3', [DESIRED]: '4', [MAX]: '5' },
      ownerReferences: [newControllerRef(deployment)],
    },
    spec: {
      replicas: 1,
      minReadySeconds: 5,
      selector: { matchLabels: labels },
      template: { ...templateOf('nginx:2'), metadata: { labels } },
    },
  });
});

it("gives the current ReplicaSet a changed change-cause, and keeps the ReplicaSet's other annotations", () => {
  const CAUSE = 'kubernetes.io/change-cause';
  const deployment = deploymentOf({}, {}, { annotations: { [CAUSE]: 'new' } });
  const current = replicaSetOf(2, 0, 0, { annotations: { [REVISION]: '2', [CAUSE]: 'old', note: 'kept' } });
  expect(newReplicaSetAnnotations(deployment, current, 2)).toEqual({ [REVISION]: '2', [CAUSE]: 'new', note: 'kept' });
});

it("passes the selector's expressions and the template's annotations on to a ReplicaSet", () => {
  const selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] };
  const metadata = { labels: { app: 'web' }, annotations: { 'kubectl.kubernetes.io/restartedAt': ago(0) } };
  const deployment = deploymentOf({ selector, template: { ...templateOf(), metadata } });
  expect(newReplicaSet(deployment, 1, 1).spec).toMatchObject({ selector, template: { metadata } });
});
