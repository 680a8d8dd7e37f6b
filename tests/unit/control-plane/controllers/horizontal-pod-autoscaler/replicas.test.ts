import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { proposeReplicas, type PodMetrics } from '../../../../../src/control-plane/controllers/horizontal-pod-autoscaler/replicas.ts';
import { ago, NOW } from '../workloads/bench.ts';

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
    ['unchanged within the tolerance', { a: '105m', b: '105m' }, {}, 2, { averageUtilization: 52, averageValue: '105m' }],
    ['unchanged at the tolerance', { a: '110m', b: '110m' }, {}, 2, { averageUtilization: 55, averageValue: '110m' }],
    ['computed from an averageValue', { a: '300m', b: '100m' }, { averageValue: '100m' }, 4, { averageValue: '200m' }],
  ])('are %s', (_name, usage, target, replicas, current) => {
    expect(propose([a, b], usage, 'averageValue' in target ? target : undefined)).toEqual({ replicas, current });
  });

  it('compare the total usage with the total requests if the pods differ in size', () => {
    const large = { ...b, spec: { containers: [{ name: 'c', resources: { requests: { cpu: '600m' } } }] } };
    expect(propose([a, large], { a: '400m', b: '200m' })).toEqual({
      replicas: 3,
      current: { averageUtilization: 75, averageValue: '300m' },
    });
  });

  it('change less if a pod has no metrics', () => {
    expect(propose([a, b], { a: '300m' }).replicas).toBe(3);
    expect(propose([a, b], { a: '20m' }).replicas).toBe(2);
  });

  it('ignore the CPU usage of starting pods', () => {
    const starting = pod('b', { startTime: '2026-01-05T09:59:45Z', conditions: [{ type: 'Ready', status: 'False' }] });
    expect(propose([a, starting], { a: '100m', b: '2' })).toMatchObject({ replicas: 2, current: { averageUtilization: 50 } });
  });

  it('need requests, and metrics', () => {
    const unlimited = { ...a, spec: { containers: [{ name: 'c', image: 'x' }] } } as unknown as Pod;
    expect(() => propose([unlimited], { a: '1' })).toThrow('missing request for cpu in container c of Pod a');
    expect(() => propose([a], {})).toThrow('did not receive metrics for targeted pods (pods might be unready)');
  });

  it('need pods', () => expect(() => propose([], {})).toThrow('no pods returned by selector while calculating replica count'));

  it('ignore failed and terminating pods', () => {
    const stopping = { ...b, metadata: { name: 'b', deletionTimestamp: ago(1) } };
    expect(propose([a, stopping, pod('c', { phase: 'Failed' })], { a: '200m', b: '1', c: '1' }).replicas).toBe(2);
  });

  it("count a sidecar's request, but not an ordinary init container's, and only the named container's usage", () => {
    const requests = { resources: { requests: { cpu: '200m' } } };
    const initContainers = [{ name: 'sidecar', restartPolicy: 'Always', ...requests }, { name: 'setup' }];
    const pods = [{ ...a, spec: { ...a.spec!, initContainers } }];
    const containers = [
      { name: 'c', usage: { cpu: '100m' } },
      { name: 'sidecar', usage: { cpu: '20m' } },
    ];
    const current = (container?: string) =>
      proposeReplicas(pods, [{ ...metrics({ a: '0' })[0]!, containers }], { name: 'cpu', averageUtilization: 50, container }, 1, NOW)
        .current;
    expect([current(), current('sidecar')]).toEqual([
      { averageUtilization: 30, averageValue: '120m' },
      { averageUtilization: 10, averageValue: '20m' },
    ]);
    expect(() => current('other')).toThrow('did not receive metrics');
  });

  it('round usage up to a millicore', () => {
    expect([propose([a], { a: '1n' }), propose([a], { a: '1m' })].map(({ current }) => current.averageValue)).toEqual(['1m', '1m']);
  });

  // The metrics cover the time from 25 to 10 seconds ago.
  it.each([
    ['has no start time', undefined, 'True', 100, 'cpu', false],
    ['is young and unready', 100, 'False', 50, 'cpu', false],
    ['is young and unready, for memory', 100, 'False', 50, 'memory', true],
    ['became ready during the measurement', 100, 'True', 24, 'cpu', false],
    ['became ready before the measurement', 100, 'True', 25, 'cpu', true],
    ['became ready five minutes after its start', 300, 'True', 5, 'cpu', true],
    ['has never been ready', 600, 'False', 571, 'cpu', false],
    ['became unready later', 600, 'False', 570, 'cpu', true],
  ])('decide whether to count the usage of a pod that %s', (_title, started, status, changed, name, counts) => {
    const other = pod('b', {
      startTime: started && ago(started),
      conditions: [{ type: 'Ready', status, lastTransitionTime: ago(changed) }],
    });
    const usage = metrics({ a: '0', b: '0' }).map((each, at) => ({
      ...each,
      containers: [{ name: 'c', usage: { [name]: at ? '3' : '1' } }],
    }));
    expect(proposeReplicas([a, other], usage, { name, averageValue: '1' }, 2, NOW).current.averageValue).toBe(counts ? '2' : '1');
  });

  // A number is a pod's usage in millicores. Unless a case sets another target, it's 100m.
  it.each<[string, (number | 'missing' | 'pending' | 'starting')[], number, object | undefined, number]>([
    ['stay at 10% below the target', [90], 10, undefined, 10],
    ['count a pending pod as idle when scaling up', [150, 150, 'pending', 'pending'], 4, undefined, 4],
    ['count a starting pod as idle when scaling up', [150, 150, 'starting', 'starting'], 4, undefined, 4],
    ['still rise if that leaves the usage too high', [400, 'pending'], 2, undefined, 4],
    ['leave out a pending pod when scaling down', [50, 50, 'pending', 'pending'], 4, undefined, 1],
    ['stay if the assumed usage is within the tolerance', [210, 'missing'], 2, undefined, 2],
    ['stay if the assumption reverses the direction', [120, 'missing', 'missing'], 3, undefined, 3],
    ['stay at the target whatever is missing', [100, 'missing'], 2, { averageUtilization: 50 }, 2],
    ['assume the target value for a missing pod when scaling down', [10, 10, 10, 'missing', 'pending'], 5, undefined, 2],
    ['assume the full request for a missing pod when scaling down', [10, 10, 10, 'missing'], 4, { averageUtilization: 50 }, 3],
    ['assume a target above the request for a missing pod', [100, 100, 100, 'missing'], 4, { averageUtilization: 200 }, 2],
    ["don't rise for low usage during a surge", [50, 50, 50, 'missing'], 2, undefined, 2],
    ["don't fall for high usage while pods don't exist yet", [400, 'missing'], 9, undefined, 9],
  ])('%s', (_title, states, replicas, target, expected) => {
    const statuses: Record<string, object> = { pending: { phase: 'Pending' }, starting: { conditions: [] } };
    const pods = states.map((state, at) => pod(`p${at}`, statuses[state]));
    const usage = Object.fromEntries(states.flatMap((state, at) => (state === 'missing' ? [] : [[`p${at}`, `${Number(state) || 0}m`]])));
    expect(proposeReplicas(pods, metrics(usage), { name: 'cpu', ...(target ?? { averageValue: '100m' }) }, replicas, NOW).replicas).toBe(
      expected,
    );
  });
});
