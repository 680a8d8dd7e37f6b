/** A pod's state machine, and what it allows its worker to do in each state. */
import { describe, expect, it } from 'vitest';
import type { PodEvent } from '#lifecycle';
import { PodLifecycle } from '../../../../src/node/kubelet/pod-lifecycle.ts';
import { createPodBench } from './pod-bench.ts';
import { containerOf, exited, podOf, running, runtimeOf, START_MS } from './pod-fixtures.ts';

const POD = podOf({ initContainers: [containerOf('init')], ephemeralContainers: [containerOf('debug')] });

function setUp(types: readonly PodEvent['type'][] = [], pod = POD) {
  const bench = createPodBench();
  const lifecycle = new PodLifecycle(bench.process, pod, () => undefined);
  for (const type of types) lifecycle.send({ type });
  return { ...bench, lifecycle };
}
const lastDetail = (lifecycle: PodLifecycle) => lifecycle.save().pod.transitions.at(-1)?.detail;

it.each<[string, PodEvent['type'][], boolean[]]>([
  ['pending.mounting', ['ADMITTED'], [true, false, false, false]],
  ['pending.sandbox', ['ADMITTED', 'VOLUMES_READY'], [true, true, false, false]],
  ['pending.initializing', ['ADMITTED', 'VOLUMES_READY', 'SANDBOX_READY'], [true, true, true, false]],
  ['pending.starting', ['ADMITTED', 'VOLUMES_READY', 'SANDBOX_READY', 'INITIALIZED'], [true, true, true, true]],
  ['running.unready', ['STARTED'], [true, true, true, true]],
  ['terminating', ['TERMINATE'], [false, false, false, false]],
])('allows the steps that belong to %s', (state, types, allowed) => {
  const { lifecycle } = setUp(types);
  const { isActive, mayCreateSandbox, mayStartInitContainers, mayStartAppContainers } = lifecycle;
  expect([lifecycle.state, isActive, mayCreateSandbox, mayStartInitContainers, mayStartAppContainers]).toEqual([state, ...allowed]);
});

it.each([
  [{ phase: 'Succeeded' }, 'succeeded', undefined],
  [{ phase: 'Failed', reason: 'Evicted' }, 'failed', { reason: 'Evicted' }],
  [{ phase: 'Running' }, 'pending.admitting', undefined],
])('starts a pod with the status %j as %s', (status, state, detail) => {
  const { lifecycle } = setUp([], podOf({}, {}, status));
  expect([lifecycle.state, lastDetail(lifecycle)]).toEqual([state, detail]);
});

it.each([
  [[], 'Pending', 'Pending', 'pending.admitting'],
  [[], 'Running', 'Running', 'running.unready'],
  [['STARTED'], 'Running', 'Running', 'running.unready'],
  [['STARTED'], 'Pending', 'Pending', 'pending.sandbox'],
  [['STARTED'], 'Succeeded', 'Succeeded', 'succeeded'],
  [['STARTED'], 'Failed', 'Failed', 'failed'],
  [['FAILED'], 'Running', 'Failed', 'failed'],
  [['TERMINATE'], 'Running', 'Running', 'terminating'],
  [['FAILED', 'TERMINATE'], 'Succeeded', 'Failed', 'terminating'],
] as const)('after %j, reports the suggested phase %s as %s', (types, suggested, phase, state) => {
  const { lifecycle } = setUp(types);
  expect([lifecycle.advancePhase(suggested), lifecycle.state]).toEqual([phase, state]);
});

it('follows the Ready condition', () => {
  const { lifecycle } = setUp(['STARTED']);
  const scheduled = { type: 'PodScheduled', status: 'True' };
  lifecycle.observeReadiness({ conditions: [{ type: 'Ready', status: 'True' }] });
  expect(lifecycle.state).toBe('running.ready');
  lifecycle.observeReadiness({ conditions: [scheduled, { type: 'Ready', status: 'False', reason: 'ContainersNotReady' }] });
  expect([lifecycle.state, lastDetail(lifecycle)]).toEqual(['running.unready', { reason: 'ContainersNotReady' }]);
});

describe('the containers', () => {
  it('follow the runtime and the spec', () => {
    const { lifecycle, listed } = setUp();
    lifecycle.observe(POD, undefined);
    lifecycle.observe(podOf({ containers: [containerOf('app', { image: 'app:2' })] }), runtimeOf([running('app')]));
    expect(listed()).toEqual(['shop/web pending.admitting', 'shop/web/init waiting', 'shop/web/app running', 'shop/web/debug waiting']);
    expect([lifecycle.container('app')!.context.image, lifecycle.isStoppingContainers]).toEqual(['app:2', false]);
    lifecycle.container('app')!.send({ type: 'STOP' });
    expect(lifecycle.isStoppingContainers).toBe(true);
  });

  it('give up a back-off when the pod terminates', () => {
    const { lifecycle } = setUp();
    for (const attempt of [0, 1]) {
      lifecycle.observe(POD, runtimeOf([exited('app', 1, { attempt })]));
      lifecycle.container('app')!.requestRestart(exited('app', 1), START_MS);
    }
    expect(lifecycle.container('app')!.state).toBe('back-off');
    lifecycle.send({ type: 'TERMINATE' });
    lifecycle.observe(POD, runtimeOf([exited('app', 1, { attempt: 1 })]));
    expect(lifecycle.container('app')!.state).toBe('exited');
  });

  it.each(['unlist', 'stop'] as const)('leave telemetry with the pod on %s', (method) => {
    const { lifecycle, listed, reports } = setUp();
    lifecycle.observe(podOf(), undefined);
    lifecycle[method]();
    expect([listed(), reports.at(-1)]).toEqual([[], { type: 'container', name: 'shop/web/app', state: undefined }]);
  });

  it('keep running unseen after the pod was unlisted', () => {
    const { lifecycle, listed, reports } = setUp();
    lifecycle.unlist();
    lifecycle.observe(POD, runtimeOf([running('app')]));
    expect([lifecycle.container('app')!.state, listed(), reports]).toEqual(['running', [], []]);
  });
});

it("resumes from a snapshot, regardless of the pod's status", () => {
  const { lifecycle, process } = setUp(['STARTED']);
  const runtime = runtimeOf([exited('app', 1)]);
  lifecycle.observe(POD, runtime);
  lifecycle.container('app')!.requestRestart(exited('app', 1), START_MS);
  const unobserved = new PodLifecycle(process, POD, () => undefined, lifecycle.save());
  const resumed = new PodLifecycle(process, podOf({}, {}, { phase: 'Failed' }), () => undefined, unobserved.save());
  resumed.observe(POD, runtime);
  expect([resumed.state, resumed.container('app')!.context.restartDelayMs]).toEqual(['running.unready', 10_000]);
});

it("limits its containers' back-off to the kubelet's maximum", () => {
  const lifecycle = new PodLifecycle(createPodBench().process, POD, () => undefined, undefined, 3_000);
  lifecycle.observe(POD, runtimeOf([exited('app', 1)]));
  lifecycle.container('app')!.requestRestart(exited('app', 1), START_MS);
  expect(lifecycle.container('app')!.context.restartDelayMs).toBe(3_000);
});
