import { describe, expect, it } from 'vitest';
import type { ReplicaSet } from '#api';
import { planReplicas, replicaStatus } from '../../../../../src/control-plane/controllers/replicaset/plan.ts';
import { ago, namesOf, NOW, objectOf, podOf, templateOf } from '../workloads/bench.ts';

it.each([
  [5, 3, []],
  [1, 0, ['unready']],
])('with two pods and %i replicas, creates %i and deletes %j', (replicas, create, remove) => {
  const pods = [podOf('ready'), podOf('unready', 'Running')];
  const plan = planReplicas(objectOf<ReplicaSet>('replicasets', 'web', { spec: { replicas } }), pods, () => pods);
  expect([plan.create, namesOf(plan.remove)]).toEqual([create, remove]);
});

describe('the status', () => {
  const replicaSetOf = (conditions?: object[]) =>
    objectOf<ReplicaSet>('replicasets', 'web', { spec: { template: templateOf(), minReadySeconds: 30 }, status: { conditions } });

  it('counts labeled, ready and available pods', () => {
    const longReady = { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: ago(30) }] };
    const pods = [
      podOf('a', 'Ready', { status: longReady }),
      podOf('b'),
      podOf('c'),
      podOf('d', 'Running'),
      podOf('e', 'Pending', { labels: {} }),
    ];
    expect(replicaStatus(replicaSetOf(), pods, undefined, NOW)).toEqual({
      replicas: 5,
      fullyLabeledReplicas: 4,
      readyReplicas: 3,
      availableReplicas: 1,
      observedGeneration: 1,
    });
  });

  it.each([
    ['True', 'FailedCreate', 'first'],
    ['True', 'FailedDelete', 'second'],
    ['False', 'FailedCreate', 'second'],
  ])('after ReplicaFailure=%s with %s, another FailedCreate leaves the %s message', (status, reason, message) => {
    const owner = replicaSetOf([{ type: 'ReplicaFailure', status, reason, message: 'first' }]);
    expect(replicaStatus(owner, [], { reason: 'FailedCreate', message: 'second' }, NOW).conditions).toMatchObject([
      { type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message },
    ]);
  });
});
