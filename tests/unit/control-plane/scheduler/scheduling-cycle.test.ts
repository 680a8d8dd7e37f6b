// @covers src/control-plane/scheduler/plugins/dynamic-resources.ts
// @covers src/control-plane/scheduler/profile.ts
// @covers src/kubernetes/contracts/decisions.ts
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import type { decisions } from '#contracts';
import { seededRandom } from '#host';
import { unschedulable, type CycleState } from '../../../../src/control-plane/scheduler/framework.ts';
import { pickBestNode } from '../../../../src/control-plane/scheduler/scheduling-cycle.ts';
import { nodeOf, podOf } from '../../kubernetes/client/fake-api.ts';
import { runScheduler } from './bench.ts';
import { requests } from './world.ts';

describe('pickBestNode', () => {
  it('gives tied nodes the same chance', () => {
    const random = seededRandom('host');
    const counts: Record<string, number> = { a: 0, b: 0, c: 0, d: 0 };
    const scores = ['a', 'b', 'c', 'd'].map((name) => ({ name, total: name === 'd' ? 1 : 5, byPlugin: {} }));
    for (let at = 0; at < 3000; at++) counts[pickBestNode(scores, random)]!++;
    expect(counts['d']).toBe(0);
    for (const name of ['a', 'b', 'c']) expect(counts[name]).toBeGreaterThan(900);
  });
});

const FAILURE = { status: 500, headers: [], body: 'broken' };
const attemptsOf = (result: string, count: number) => expect.stringMatching(new RegExp(`result="${result}".* ${count}$`));

describe('a scheduling cycle', () => {
  const decisionOf = (attempt: Record<string, unknown> | undefined) =>
    JSON.parse(String(attempt?.['scheduler.decision'])) as decisions.Scheduling;

  it('binds the pod to the best node, and records why', async () => {
    const busy = podOf('busy', { ...requests('1500m'), nodeName: 'a' });
    const { nodeOfPod, attempts, metrics } = await runScheduler([
      nodeOf('a'),
      nodeOf('b'),
      nodeOf('c', { taints: [{ key: 'k', effect: 'PreferNoSchedule' }] }),
      busy,
      podOf('web', requests('1')),
    ]);
    expect(nodeOfPod('web')).toBe('b');
    expect(attempts).toMatchObject([{ 'k8s.pod.name': 'web', 'k8s.namespace.name': 'default' }]);
    expect(decisionOf(attempts[0])).toMatchObject({
      node: 'b',
      scores: [{ name: 'b' }, { name: 'c' }],
      filters: expect.arrayContaining(['NodeResourcesFit']),
      rejected: { a: { plugin: 'NodeResourcesFit', shortages: [{ resource: 'cpu', wanted: 1000, requested: 1500, allocatable: 2000 }] } },
    });
    expect(metrics('scheduler_schedule_attempts_total')).toEqual([attemptsOf('scheduled', 1)]);
    expect(metrics('scheduler_scheduling_attempt_duration_seconds_count')).toEqual([attemptsOf('scheduled', 1)]);
    expect(metrics('scheduler_pod_scheduling_sli_duration_seconds_count')).toEqual([expect.stringMatching(/attempts="1"} 1$/)]);
  });

  it('records the filters that ran for an unschedulable pod', async () => {
    const { attempts, metrics, events } = await runScheduler([
      nodeOf('a', { unschedulable: true }),
      podOf('plain'),
      podOf('device', { resourceClaims: [{ name: 'gpu' }] }),
    ]);
    const [plain, device] = attempts.map(decisionOf);
    expect(plain!.rejected).toEqual({ a: { plugin: 'NodeUnschedulable', reasons: ['node(s) were unschedulable'] } });
    expect([plain!.filters?.[0], device!.filters]).toEqual(['NodeUnschedulable', undefined]);
    expect(metrics('scheduler_schedule_attempts_total')).toEqual([attemptsOf('unschedulable', 2)]);
    expect(events().map((event) => event.split(':')[0])).toEqual(['FailedScheduling', 'FailedScheduling', 'LabLimitation']);
  });

  it('patches the condition only if it changes, and keeps its transition time', async () => {
    const { api, put, podNamed, run, attempts } = await runScheduler([podOf('web')]);
    const [first] = podNamed('web').status!.conditions!;
    expect(first).toMatchObject({
      status: 'False',
      reason: 'Unschedulable',
      message: 'no nodes available to schedule pods',
      lastTransitionTime: expect.any(String),
    });
    await run(2_000);
    await put(nodeOf('a', { unschedulable: true }));
    expect(podNamed('web').status!.conditions).toEqual([{ ...first, message: expect.stringContaining('were unschedulable') }]);
    await run(330_000);
    expect([attempts.length, api.requests.filter((request) => request.endsWith('/web/status')).length]).toEqual([3, 2]);
  });

  it.each(['reserve', 'permit'])('frees the node if %s refuses the pod', async (point) => {
    const undone: string[] = [];
    const { nodeOfPod, events } = await runScheduler([nodeOf('a'), podOf('first', requests('2')), podOf('second', requests('2'))], {
      [point]: (_state: CycleState, { metadata }: Pod) => (metadata.name === 'first' ? unschedulable('refused') : undefined),
      unreserve: (_state, { metadata }) => void undone.push(metadata.name),
    });
    expect([nodeOfPod('first'), nodeOfPod('second'), undone]).toEqual([undefined, 'a', ['first']]);
    expect(events()).toContain('FailedScheduling: 0/1 nodes are available: 1 refused.');
  });

  it('logs a plugin that throws, and retries the pod', async () => {
    let isBroken = true;
    const { podNamed, logs, metrics, put, nodeOfPod } = await runScheduler([nodeOf('a'), podOf('web')], {
      filter() {
        if (isBroken) throw new Error('broken');
        return undefined;
      },
    });
    expect(logs).toContain('Error scheduling pod; retrying pod="default/web" err="broken"');
    expect(podNamed('web').status?.conditions).toMatchObject([{ reason: 'SchedulerError', message: 'broken' }]);
    expect(metrics('scheduler_schedule_attempts_total')).toEqual([attemptsOf('error', 1)]);
    isBroken = false;
    await put();
    expect(nodeOfPod('web')).toBe('a');
  });

  it('gives the node to a waiting pod if a binding fails', async () => {
    const undone: string[] = [];
    const { api, put, nodeOfPod, events, logs, metrics } = await runScheduler([nodeOf('a')], {
      unreserve: (_state, { metadata }) => void undone.push(metadata.name),
    });
    api.intercept = ({ path }) => (path.includes('/first/') ? FAILURE : undefined);
    await put(podOf('first', requests('2')), podOf('second', requests('2')));
    api.remove('pods', 'default/first');
    await put();
    expect([nodeOfPod('second'), undone[0]]).toEqual(['a', 'first']);
    expect(events()).toContainEqual(expect.stringContaining('FailedScheduling: running Bind plugin "DefaultBinder": '));
    expect(logs).toContainEqual(expect.stringContaining('Error updating pod pod="default/first"'));
    expect(metrics('scheduler_schedule_attempts_total')).toContainEqual(attemptsOf('error', undone.length));
  });

  it.each(['deleted', 'bound elsewhere'])("doesn't report the failed binding of a pod that was %s", async (change) => {
    let fail = (): void => undefined;
    const { api, put, events, attempts, logs } = await runScheduler([nodeOf('a'), podOf('web')], {
      preBind: () => new Promise((resolve) => (fail = () => resolve({ code: 'Error', reasons: ['late'] }))),
    });
    if (change === 'deleted') api.remove('pods', 'default/web');
    await put(...(change === 'deleted' ? [] : [podOf('web', { nodeName: 'b' })]));
    fail();
    await put();
    expect([events(), logs, attempts.length]).toEqual([[], [], 1]);
  });

  it('keeps the capacity that preemption freed for the nominated pod', async () => {
    const low = podOf('low', { ...requests('2'), nodeName: 'a' }, { finalizers: ['slow'] });
    const { api, put, podNamed, nodeOfPod } = await runScheduler([nodeOf('a'), low, podOf('high', { ...requests('1'), priority: 10 })]);
    expect(podNamed('high').status?.nominatedNodeName).toBe('a');
    api.remove('pods', 'default/low');
    await put(podOf('large', requests('2')), podOf('small', requests('1')));
    expect(['high', 'large', 'small'].map(nodeOfPod)).toEqual(['a', undefined, 'a']);
  });
});
