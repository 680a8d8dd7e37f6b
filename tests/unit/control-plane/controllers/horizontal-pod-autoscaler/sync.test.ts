import { describe, expect, it } from 'vitest';
import type { HorizontalPodAutoscaler } from '#api';
import { CURRENT } from '#releases';
import { ago, CONFLICT, DENIED, GONE, serveWidgets, type Bench } from '../workloads/bench.ts';
import { autoscalerOf, CPU, SCALE, scaleOf, start } from './fixtures.ts';

const STATUS = 'status HorizontalPodAutoscaler web';
const statusOf = (bench: Bench) => bench.get<HorizontalPodAutoscaler>('HorizontalPodAutoscaler').status!;
const conditionsOf = (bench: Bench) => statusOf(bench).conditions?.map(({ type, status, reason }) => `${type}=${status} ${reason}`);
const rescaled = (size: number, reason: string): string => `Normal SuccessfulRescale: New size: ${size}; reason: ${reason}`;
const CPU_HIGH = 'cpu resource utilization (percentage of request) above target';
const GOT_SCALE = 'AbleToScale=True SucceededGetScale';
const rules = (more: object = {}) => ({
  stabilizationWindowSeconds: 0,
  policies: [{ type: 'Pods', value: 2, periodSeconds: 60 }],
  ...more,
});

/** Waits for the autoscaler's next sync, and returns what that did. */
async function nextSync(bench: Bench, options: Parameters<Bench['sync']>[0] = {}) {
  bench.nowMs += (await bench.sync({ key: options.key })).requeueAfterMs!;
  const { writes, events, error } = await bench.sync(options);
  return { writes, events, error };
}

describe('scaling', () => {
  it('scales up, and reports the metrics and the time', async () => {
    const bench = start({}, 1, '300m');
    expect(await nextSync(bench)).toEqual({ writes: [`put ${SCALE}`, STATUS], events: [rescaled(3, CPU_HIGH)] });
    expect(bench.responses.get(SCALE)).toEqual(scaleOf(3));
    expect(statusOf(bench)).toMatchObject({
      currentReplicas: 1,
      desiredReplicas: 3,
      lastScaleTime: ago(-15),
      currentMetrics: [{ resource: { current: { averageUtilization: 150 } } }],
    });
    expect(conditionsOf(bench)).toEqual([
      'AbleToScale=True SucceededRescale',
      'ScalingActive=True ValidMetricFound',
      'ScalingLimited=False DesiredWithinRange',
    ]);
  });

  it('leaves a target at the right size alone, and writes its status once', async () => {
    const bench = start({}, 1, '100m');
    expect([await nextSync(bench), await nextSync(bench)]).toEqual([
      { writes: [STATUS], events: [] },
      { writes: [], events: [] },
    ]);
    expect([conditionsOf(bench)?.[0], statusOf(bench).lastScaleTime]).toEqual(['AbleToScale=True ReadyForNewScale', undefined]);
  });

  it('scales down only five minutes after its first sync', async () => {
    const bench = start({}, 4, '10m');
    for (let count = 0; count < 20; count++) expect((await nextSync(bench)).events).toEqual([]);
    expect((await nextSync(bench)).events).toEqual([rescaled(1, 'All metrics below target')]);
  });

  it("counts its own change against a policy's period", async () => {
    const bench = start({ behavior: { scaleUp: rules(), scaleDown: rules() } }, 9, '10m');
    expect([(await nextSync(bench)).events, (await nextSync(bench)).events]).toEqual([[rescaled(7, 'All metrics below target')], []]);
    expect([conditionsOf(bench)?.[2], statusOf(bench).desiredReplicas]).toEqual(['ScalingLimited=True ScaleDownLimit', 7]);
  });

  it.each([
    [12, rescaled(10, 'Current number of replicas above Spec.MaxReplicas')],
    [1, rescaled(2, 'Current number of replicas below Spec.MinReplicas')],
  ])('brings %i replicas into range without asking for metrics', async (replicas, event) => {
    const bench = start({ minReplicas: 2 }, replicas, '100m');
    expect([(await nextSync(bench)).events, statusOf(bench).currentMetrics]).toEqual([[event], undefined]);
  });

  it('is disabled for a target with zero replicas', async () => {
    const bench = start({}, 0, '300m');
    expect((await nextSync(bench)).writes).toEqual([STATUS]);
    expect([conditionsOf(bench), statusOf(bench).desiredReplicas]).toEqual([[GOT_SCALE, 'ScalingActive=False ScalingDisabled'], 0]);
  });

  it.each([
    [CURRENT, 1],
    ['1.34', 2],
  ] as const)('in %s, a wide tolerance leaves %i replicas', async (minor, replicas) => {
    const bench = start({ behavior: { scaleUp: rules({ tolerance: '0.6' }), scaleDown: rules() } }, 1, '150m', minor);
    await nextSync(bench);
    expect(bench.responses.get(SCALE)).toEqual(scaleOf(replicas));
  });
});

describe('with several metrics', () => {
  const memory = (averageValue: string) => ({ type: 'Resource', resource: { name: 'memory', target: { averageValue } } });
  const EXTERNAL = { type: 'External' };
  const CAUSE = 'unable to fetch metrics from external metrics API: no external metrics API (external.metrics.k8s.io) registered';
  const FAILED = `Warning FailedGetExternalMetric: ${CAUSE}`;
  const GAVE_UP = `Warning FailedComputeMetricsReplicas: invalid metrics (1 invalid out of 2), first error is: failed to get external metric value: ${CAUSE}`;

  it.each([
    ['follows the highest proposal', [CPU, memory('1')], 1, [rescaled(3, 'memory resource above target')]],
    ['names the first of equal proposals', [CPU, memory('2')], 1, [rescaled(2, CPU_HIGH)]],
    ['scales up although one fails', [EXTERNAL, CPU], 1, [FAILED, rescaled(2, CPU_HIGH)]],
    ['keeps the size although one fails', [EXTERNAL, CPU], 2, [FAILED]],
    ["doesn't scale down while one fails", [EXTERNAL, CPU], 3, [FAILED, GAVE_UP]],
  ])('%s', async (_title, metrics, replicas, events) => {
    expect((await nextSync(start({ metrics }, replicas, '200m'))).events).toEqual(events);
  });

  it('is inactive if none works, and keeps a placeholder for each', async () => {
    const bench = start({ metrics: [EXTERNAL] }, 2, '200m');
    await nextSync(bench);
    expect(conditionsOf(bench)).toEqual([GOT_SCALE, 'ScalingActive=False FailedGetExternalMetric']);
    expect(statusOf(bench)).toMatchObject({ currentReplicas: 2, desiredReplicas: 0, currentMetrics: [{ type: '' }] });
    expect(statusOf(bench).lastScaleTime).toBeUndefined();
  });
});

describe('the target', () => {
  const WIDGET = { scaleTargetRef: { apiVersion: 'example.com/v1', kind: 'Widget', name: 'web' } };
  const WIDGET_SCALE = '/apis/example.com/v1/namespaces/default/widgets/web/scale';
  function withWidget(spec: object, scale: object): Bench {
    const bench = start(spec, 1, '300m');
    serveWidgets(bench);
    bench.responses.set(WIDGET_SCALE, scale);
    return bench;
  }

  it('can be a custom resource', async () => {
    expect((await nextSync(withWidget(WIDGET, scaleOf(1)))).writes).toEqual([`put ${WIDGET_SCALE}`, STATUS]);
  });

  it('must have a selector', async () => {
    const bench = withWidget(WIDGET, { spec: { replicas: 1 } });
    expect(await nextSync(bench)).toEqual({
      writes: [STATUS],
      events: ['Warning SelectorRequired: selector is required', 'Warning FailedComputeMetricsReplicas: selector is required'],
    });
    expect(conditionsOf(bench)).toEqual([GOT_SCALE, 'ScalingActive=False InvalidSelector']);
  });

  it.each([
    ['Deploymnet', 'no matches for kind "Deploymnet" in group "apps"'],
    ['StatefulSet', GONE.message],
  ])('must exist, unlike this %s', async (kind, message) => {
    const bench = withWidget({ scaleTargetRef: { apiVersion: 'apps/v1', kind, name: 'web' } }, {});
    expect((await nextSync(bench)).events).toEqual([`Warning FailedGetScale: ${message}`]);
    expect(conditionsOf(bench)).toEqual(['AbleToScale=False FailedGetScale']);
  });

  it('may refuse the new size', async () => {
    const bench = start({}, 1, '300m');
    expect((await nextSync(bench, { failing: { put: DENIED } })).events).toEqual([
      `Warning FailedRescale: New size: 3; reason: ${CPU_HIGH}; error: denied`,
    ]);
    expect(conditionsOf(bench)?.[0]).toBe('AbleToScale=False FailedUpdateScale');
    expect(statusOf(bench)).toMatchObject({ desiredReplicas: 0, currentMetrics: [{ type: 'Resource' }] });
  });

  it("isn't scaled while another autoscaler selects the same pods", async () => {
    const bench = start({}, 1, '100m');
    bench.put(autoscalerOf({}, { name: 'second', uid: 'second' }));
    await nextSync(bench, { key: 'default/second' });
    const message = 'pods by selector app=web are controlled by multiple HPAs: [default/web default/second]';
    expect((await nextSync(bench)).events).toEqual([
      `Warning AmbiguousSelector: ${message}`,
      `Warning FailedComputeMetricsReplicas: ${message}`,
    ]);
    expect([conditionsOf(bench), statusOf(bench).currentMetrics]).toEqual([[GOT_SCALE, 'ScalingActive=False AmbiguousSelector'], null]);
  });
});

it.each([
  [CONFLICT, undefined],
  [GONE, undefined],
  [DENIED, 'denied'],
])('after the status write fails with %s, the error is %s', async (failure, error) => {
  expect((await nextSync(start({}, 1, '100m'), { failing: { status: failure } })).error).toBe(error);
});
