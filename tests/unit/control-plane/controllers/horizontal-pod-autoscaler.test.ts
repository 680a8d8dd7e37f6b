/** What autoscalers ask for, and how fast they may have it. */
import { describe, expect, it } from 'vitest';
import type { HorizontalPodAutoscaler, Pod } from '#api';
import { pace, type ScalingHistory } from '../../../../src/control-plane/controllers/horizontal-pod-autoscaler/pace.ts';
import { proposeReplicas, type PodMetrics } from '../../../../src/control-plane/controllers/horizontal-pod-autoscaler/replicas.ts';

const NOW = Date.parse('2026-01-05T10:00:00Z');

describe('replicas for a resource metric', () => {
  const pod = (name: string, status: object = {}): Pod =>
    ({
      metadata: { name },
      spec: { containers: [{ name: 'c', image: 'x', resources: { requests: { cpu: '200m' } } }] },
      status: {
        phase: 'Running',
        startTime: '2026-01-05T09:00:00Z',
        conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: '2026-01-05T09:00:05Z' }],
        ...status,
      },
    }) as unknown as Pod;
  const metrics = (usage: Readonly<Record<string, string>>): PodMetrics[] =>
    Object.entries(usage).map(([name, cpu]) => ({
      metadata: { name },
      timestamp: '2026-01-05T09:59:50Z',
      window: '15s',
      containers: [{ name: 'c', usage: { cpu } }],
    }));
  const propose = (pods: Pod[], usage: Readonly<Record<string, string>>, target: object = { averageUtilization: 50 }) =>
    proposeReplicas(pods, metrics(usage), { name: 'cpu', ...target }, pods.length, NOW);
  const [a, b] = [pod('a'), pod('b')];

  it('follow the tolerance of their direction', () => {
    const behavior = { scaleUp: { tolerance: '10m' }, scaleDown: { tolerance: '0.6' } };
    expect(propose([a, b], { a: '105m', b: '105m' }, { averageUtilization: 50, behavior }).replicas).toBe(3);
    expect(propose([a, b], { a: '50m', b: '50m' }, { averageUtilization: 50, behavior }).replicas).toBe(2);
  });

  it("use a pod-level request, except for one container's metric", () => {
    const pods = [{ ...a, spec: { ...a.spec!, resources: { requests: { cpu: '1' } } } }];
    expect(propose(pods, { a: '200m' }).current.averageUtilization).toBe(20);
    expect(propose(pods, { a: '200m' }, { averageUtilization: 50, container: 'c' }).current.averageUtilization).toBe(100);
  });

  it.each([
    ['more where pods use more', { a: '300m', b: '300m' }, {}, 6, { averageUtilization: 150, averageValue: '300m' }],
    ['fewer where they use less', { a: '20m', b: '20m' }, {}, 1, { averageUtilization: 10, averageValue: '20m' }],
    ['no change within a tenth', { a: '105m', b: '105m' }, {}, 2, { averageUtilization: 52, averageValue: '105m' }],
    ['no change at a tenth', { a: '110m', b: '110m' }, {}, 2, { averageUtilization: 55, averageValue: '110m' }],
    ['an amount for each pod', { a: '300m', b: '100m' }, { averageValue: '100m' }, 4, { averageValue: '200m' }],
  ])('are %s', (_name, usage, target, replicas, current) => {
    expect(propose([a, b], usage, 'averageValue' in target ? target : undefined)).toEqual({ replicas, current });
  });

  it('count a pod that says nothing against the change', () => {
    expect(propose([a, b], { a: '300m' }).replicas).toBe(3);
    expect(propose([a, b], { a: '20m' }).replicas).toBe(2);
  });

  it('leave out the processor time of pods that start', () => {
    const starting = pod('b', { startTime: '2026-01-05T09:59:45Z', conditions: [{ type: 'Ready', status: 'False' }] });
    expect(propose([a, starting], { a: '100m', b: '2' })).toMatchObject({ replicas: 2, current: { averageUtilization: 50 } });
  });

  it('need requests, and metrics', () => {
    const unlimited = { ...a, spec: { containers: [{ name: 'c', image: 'x' }] } } as unknown as Pod;
    expect(() => propose([unlimited], { a: '1' })).toThrow('missing request for cpu in container c of Pod a');
    expect(() => propose([a], {})).toThrow('did not receive metrics for targeted pods (pods might be unready)');
  });
});

describe('the pace of an autoscaler', () => {
  const spec = (behavior?: object): NonNullable<HorizontalPodAutoscaler['spec']> =>
    ({ minReplicas: 2, maxReplicas: 20, ...(behavior ? { behavior } : {}) }) as never;
  const fresh = (): ScalingHistory => ({ recommendations: [], changes: [] });
  const rules = (value: number, more: object = {}): object => ({
    selectPolicy: 'Max',
    policies: [{ type: 'Pods', value, periodSeconds: 60 }],
    ...more,
  });

  it.each([
    ['doubles at most', 3, 15, undefined, 6, 'ScaleUpLimit'],
    ['goes to four at once', 2, 15, undefined, 4, 'ScaleUpLimit'],
    ['keeps to the most', 12, 30, undefined, 20, 'TooManyReplicas'],
    ['keeps to the least', 3, 1, undefined, 2, 'TooFewReplicas'],
    ['is free between', 5, 6, undefined, 6, 'DesiredWithinRange'],
    ['grows as its behavior says', 5, 15, { scaleUp: rules(2) }, 7, 'ScaleUpLimit'],
    [
      'shrinks as its behavior says',
      9,
      3,
      { scaleUp: rules(4), scaleDown: rules(1, { stabilizationWindowSeconds: 0 }) },
      8,
      'ScaleDownLimit',
    ],
    [
      'does not shrink where that is disabled',
      9,
      3,
      { scaleUp: rules(4), scaleDown: rules(1, { selectPolicy: 'Disabled' }) },
      9,
      'ScaleDownLimit',
    ],
  ])('%s', (_name, replicas, wanted, behavior, expected, reason) => {
    const paced = pace(spec(behavior), replicas, wanted, fresh(), NOW);
    expect([paced.replicas, paced.limited[0]]).toEqual([expected, reason]);
  });

  it('shrinks only to the highest of the last five minutes', () => {
    const memory = fresh();
    pace(spec(), 8, 8, memory, NOW);
    expect(pace(spec(), 8, 2, memory, NOW + 60_000)).toMatchObject({ replicas: 8, able: ['ScaleDownStabilized', expect.any(String)] });
    expect(pace(spec(), 8, 2, memory, NOW + 301_000)).toMatchObject({ replicas: 2, able: ['ReadyForNewScale', expect.any(String)] });
  });

  it('counts what a policy has allowed already in its period', () => {
    const memory: ScalingHistory = { recommendations: [], changes: [{ atMs: NOW - 30_000, by: 2 }] };
    expect(pace(spec({ scaleUp: rules(2) }), 7, 15, memory, NOW).replicas).toBe(7);
    expect(pace(spec({ scaleUp: rules(2) }), 7, 15, memory, NOW + 31_000).replicas).toBe(9);
  });
});
