import { describe, expect, it } from 'vitest';
import type { ReplicaSet } from '#api';
import { planReplicas, replicaStatus } from '../../../../../src/control-plane/controllers/replicaset/plan.ts';
import { pod, ready } from '../fixtures.ts';
import { ago, NOW, objectOf, podOf, templateOf } from '../workloads/bench.ts';

describe('a replica set', () => {
  it('gives up the least useful pods first: unassigned, not ready, cheap, doubled up, young', () => {
    const set = { metadata: { name: 'r' }, spec: { replicas: 0 } } as unknown as ReplicaSet;
    const pods = [
      pod('old', { nodeName: 'a' }, ready),
      pod('young', { nodeName: 'a' }, { ...ready, conditions: [{ ...ready.conditions[0], lastTransitionTime: '2025-06-01T00:00:00Z' }] }),
      pod('alone', { nodeName: 'b' }, ready),
      pod('cheap', { nodeName: 'b' }, ready, { annotations: { 'controller.kubernetes.io/pod-deletion-cost': '-5' } }),
      pod('unready', { nodeName: 'c' }, { phase: 'Running' }),
      pod('pending', { nodeName: 'c' }, { phase: 'Pending' }),
      pod('unassigned', {}, { phase: 'Pending' }),
    ];
    const related = pods.filter(({ metadata }) => metadata.name !== 'cheap');
    expect(planReplicas(set, pods, () => related).remove.map(({ metadata }) => metadata.name)).toEqual([
      'unassigned',
      'pending',
      'unready',
      'cheap',
      'young',
      'old',
      'alone',
    ]);
    expect(planReplicas({ ...set, spec: { ...set.spec!, replicas: 10 } }, pods, () => related)).toEqual({ create: 3, remove: [] });
  });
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
