import { describe, expect, it } from 'vitest';
import type { HorizontalPodAutoscaler } from '#api';
import { pace, type ScalingHistory } from '../../../../../src/control-plane/controllers/horizontal-pod-autoscaler/pace.ts';
import { NOW } from '../workloads/bench.ts';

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
    ['may always grow to four', 2, 15, undefined, 4, 'ScaleUpLimit'],
    ['stops at maxReplicas', 12, 30, undefined, 20, 'TooManyReplicas'],
    ['stops at minReplicas', 3, 1, undefined, 2, 'TooFewReplicas'],
    ['may reach maxReplicas', 12, 20, undefined, 20, 'DesiredWithinRange'],
    ['may reach minReplicas', 3, 2, undefined, 2, 'DesiredWithinRange'],
    ['blames maxReplicas if both limits are equal', 10, 30, undefined, 20, 'TooManyReplicas'],
    ['blames minReplicas if both limits are equal', 3, 1, { scaleUp: rules(1), scaleDown: rules(1) }, 2, 'TooFewReplicas'],
    ['follows the recommendation within the limits', 5, 6, undefined, 6, 'DesiredWithinRange'],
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
    expect([paced.replicas, paced.limited[0], paced.isLimited]).toEqual([expected, reason, reason !== 'DesiredWithinRange']);
  });

  it('shrinks only to the highest recommendation of the last five minutes', () => {
    const memory = fresh();
    pace(spec(), 8, 8, memory, NOW);
    expect(pace(spec(), 8, 2, memory, NOW + 60_000)).toMatchObject({ replicas: 8, able: ['ScaleDownStabilized', expect.any(String)] });
    expect(pace(spec(), 8, 2, memory, NOW + 300_000)).toMatchObject({ replicas: 2, able: ['ReadyForNewScale', expect.any(String)] });
  });

  it('counts what a policy has allowed already in its period', () => {
    const memory: ScalingHistory = { recommendations: [], changes: [{ atMs: NOW - 30_000, by: 2 }] };
    expect(pace(spec({ scaleUp: rules(2) }), 7, 15, memory, NOW).replicas).toBe(7);
    expect(pace(spec({ scaleUp: rules(2) }), 7, 15, memory, NOW + 30_000).replicas).toBe(9);
  });

  it.each([
    ['Max', 20, 14],
    ['Min', 20, 10],
    ['Max', 2, 4],
    ['Min', 2, 8],
  ])('with selectPolicy %s for 1 pod or 50 percent, moves from 9 toward %i as far as %i', (selectPolicy, wanted, expected) => {
    const policies = [
      { type: 'Pods', value: 1, periodSeconds: 60 },
      { type: 'Percent', value: 50, periodSeconds: 60 },
    ];
    const both = { selectPolicy, policies };
    expect(pace(spec({ scaleUp: both, scaleDown: both }), 9, wanted, fresh(), NOW).replicas).toBe(expected);
  });

  it.each([
    [12, 7, 'ScaleUpStabilized'],
    [3, 8, 'ScaleDownStabilized'],
  ])('within its own windows, moves toward %i only as far as every recommendation agrees', (wanted, replicas, reason) => {
    const windowed = rules(10, { stabilizationWindowSeconds: 60 });
    const recommendations = [
      { atMs: NOW - 60_000, replicas: 5 },
      { atMs: NOW - 59_000, replicas },
    ];
    const paced = pace(
      spec({ scaleUp: windowed, scaleDown: windowed }),
      wanted > 9 ? 5 : 10,
      wanted,
      { recommendations, changes: [] },
      NOW,
    );
    expect([paced.replicas, paced.able[0]]).toEqual([replicas, reason]);
  });

  it('forgets recommendations and changes after an hour', () => {
    const times = [NOW - 3_600_001, NOW - 3_600_000];
    const memory = { recommendations: times.map((atMs) => ({ atMs, replicas: 5 })), changes: times.map((atMs) => ({ atMs, by: 1 })) };
    pace(spec(), 5, 5, memory, NOW);
    expect([memory.recommendations.length, memory.changes.length]).toEqual([2, 1]);
  });
});

it.each([
  ['up', 9, 9],
  ['down', 2, 5],
])('scaling %s follows only the stabilization window of that direction', (_direction, wanted, expected) => {
  const policies = [{ type: 'Pods', value: 10, periodSeconds: 60 }];
  const behavior = { scaleUp: { policies, stabilizationWindowSeconds: 10 }, scaleDown: { policies, stabilizationWindowSeconds: 60 } };
  const history = { recommendations: [{ atMs: NOW - 30_000, replicas: 5 }], changes: [] };
  expect(pace({ maxReplicas: 20, behavior } as never, 5, wanted, history, NOW).replicas).toBe(expected);
});
