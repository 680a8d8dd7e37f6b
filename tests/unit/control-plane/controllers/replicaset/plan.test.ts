import { describe, expect, it } from 'vitest';
import type { ReplicaSet } from '#api';
import { planReplicas } from '../../../../../src/control-plane/controllers/replicaset/plan.ts';
import { pod, ready } from '../fixtures.ts';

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
