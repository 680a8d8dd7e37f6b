import { describe, expect, it } from 'vitest';
import type { Deployment, ReplicaSet } from '#api';
import {
  byAge,
  newReplicas,
  planOldReplicas,
  planProportional,
  rolloutRange,
} from '../../../../../src/control-plane/controllers/deployment/plan.ts';

describe('deployment arithmetic', () => {
  const deployment = (replicas: number, maxSurge: unknown, maxUnavailable: unknown) =>
    ({ spec: { replicas, strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } } } }) as unknown as Deployment;
  const set = (name: string, size: number, available = size, annotations: object = {}) =>
    ({
      metadata: { name, creationTimestamp: name, annotations },
      spec: { replicas: size },
      status: { availableReplicas: available },
    }) as unknown as ReplicaSet;

  it.each([
    [10, '25%', '25%', 3, 2],
    [4, '25%', '25%', 1, 1],
    [1, '25%', '25%', 1, 0],
    [3, 0, 0, 0, 1],
    [2, 5, 5, 5, 2],
  ])(
    'of %i replicas with surge %s and unavailable %s allows %i more and %i fewer',
    (replicas, surge, unavailable, maxSurge, maxUnavailable) => {
      expect(rolloutRange(deployment(replicas, surge, unavailable))).toEqual({
        floor: replicas - maxUnavailable,
        ceiling: replicas + maxSurge,
      });
    },
  );

  it.each([
    [10, 10, 0, 2],
    [10, 12, 2, 2],
    [10, 8, 0, 4],
    [10, 0, 0, 10],
  ])('grows the new set of %i desired with %i in all from %i to %i', (desired, total, current, expected) => {
    expect(newReplicas(deployment(desired, 2, 2), [set('a', total - current), set('b', current)], current)).toBe(expected);
  });

  it.each([
    ['nothing while the new pods are not available', 10, 8, 4, 0, []],
    ['as many as may be missing', 10, 10, 0, 0, [8]],
    ['unavailable old pods first', 10, 10, 0, 0, [8], 8],
    ['all once the new ones carry the load', 10, 2, 10, 10, [0]],
  ] as const)('shrinks old sets by %s', (_name, desired, old, size, available, expected, oldAvailable: number = old) => {
    expect(
      planOldReplicas(deployment(desired, 2, 2), set('z', size, available), [set('a', old, oldAvailable)]).map(({ replicas }) => replicas),
    ).toEqual(expected);
  });

  it("doesn't count pods that an old set's status still reports after a scale-down", () => {
    expect(planOldReplicas(deployment(10, 2, 2), set('z', 4, 1), [set('a', 0, 2), set('b', 8)])).toMatchObject([{ replicas: 7 }]);
  });

  it.each([
    [20, 2, 2, 12, [8, 4], [15, 7]],
    // A rollout from 10 that is stuck, scaled to 15: with the defaults of 25 %, and with others.
    [15, 4, 3, 13, [8, 5], [12, 7]],
    [15, 3, 2, 13, [8, 5], [11, 7]],
  ])(
    'shares a scaling to %i during a rollout in proportion (surge %i), what is left over to the largest',
    (desired, surge, missing, most, before, after) => {
      const annotations = { 'deployment.kubernetes.io/max-replicas': String(most) };
      const sets = before.map((size, index) => set('ab'[index]!, size, size, annotations));
      const scaled = planProportional(deployment(desired, surge, missing), sets);
      expect(Object.fromEntries(scaled.map(({ replicaset, replicas }) => [replicaset.metadata.name, replicas]))).toEqual({
        a: after[0],
        b: after[1],
      });
    },
  );

  it.each([
    ['the newest of equal ReplicaSets grows first', 4, { b: 3, a: 2 }],
    ['the oldest of equal ReplicaSets shrinks first', 2, { a: 1, b: 2 }],
    ['scaling to zero leaves no surge', 0, { a: 0, b: 0 }],
  ])('without max-replicas annotations, %s', (_title, desired, expected) => {
    const scaled = planProportional(deployment(desired, 1, 0), [set('a', 2), set('b', 2)]);
    expect(Object.fromEntries(scaled.map(({ replicaset, replicas }) => [replicaset.metadata.name, replicas]))).toEqual(expected);
  });

  it('allows neither surge nor unavailable pods under Recreate', () => {
    expect(rolloutRange({ spec: { replicas: 4, strategy: { type: 'Recreate' } } } as Deployment)).toEqual({ floor: 4, ceiling: 4 });
  });

  it('shares a scale-down among three ReplicaSets', () => {
    const scaled = planProportional(deployment(5, 1, 0), [set('a', 2), set('b', 4), set('c', 6)]);
    expect(scaled.map(({ replicas }) => replicas)).toEqual([3, 2, 1]);
  });

  it('keeps available old pods before unavailable ones, and younger ReplicaSets before older ones', () => {
    const scaled = planOldReplicas(deployment(10, 2, 2), set('z', 2), [set('a', 3), set('b', 4, 2), set('c', 3)]);
    expect(scaled.map(({ replicaset, replicas }) => [replicaset.metadata.name, replicas])).toEqual([
      ['a', 1],
      ['b', 2],
    ]);
  });

  it('sorts ReplicaSets by creation time, and then by name', () => {
    const sets = [
      ['c', '1'],
      ['a', '2'],
      ['b', '2'],
    ].map(([name, creationTimestamp]) => ({ metadata: { name, creationTimestamp } }) as ReplicaSet);
    expect([byAge(sets), byAge(sets.toReversed())]).toEqual([sets, sets]);
  });
});
