/** The order and the grace periods with which containers are stopped. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { gracePeriodOf, killContainer, killPod } from '../../../../src/node/kubelet/pod-kill.ts';
import { createPodBench } from './pod-bench.ts';
import { containerOf, exited, podOf, podWith, running, runtimeOf, sandboxOf, sidecarOf } from './pod-fixtures.ts';

const preStop = (...command: string[]) => ({ lifecycle: { preStop: { exec: { command } } } });

function setUp(pod: Pod, containers = [running('app')]) {
  const bench = createPodBench();
  bench.runtime.containers = containers;
  const record = bench.recordOf(pod);
  const kill = (graceSeconds: number, reason = ''): Promise<void> =>
    killContainer(bench.context, record, { status: containers[0]!, message: 'why', reason }, graceSeconds, '');
  return { ...bench, record, kill };
}

it.each([
  [podOf(), 30],
  [podOf({ terminationGracePeriodSeconds: 5 }), 5],
  [podOf({ terminationGracePeriodSeconds: 5 }, { deletionGracePeriodSeconds: 0 }), 0],
])("prefers the deletion's grace period to the spec's (%#)", (pod, seconds) => {
  expect(gracePeriodOf(pod)).toBe(seconds);
});

describe('killContainer', () => {
  it.each([
    ['passes the whole grace period without a hook', {}, 1, ['stop app-0 in 1s']],
    ['subtracts the time that the hook took', preStop('sleep', '10'), 30, ['exec app-0 sleep 10', 'stop app-0 in 20s']],
    [
      'allows two more seconds if the hook outlasts the grace period',
      preStop('sleep', '99'),
      30,
      ['exec app-0 sleep 99', 'stop app-0 in 2s'],
    ],
    ['skips the hook without a grace period', preStop('true'), 0, ['stop app-0 in 0s']],
  ])('%s', async (_what, container, graceSeconds, expected) => {
    const { kill, clock, calls, events, record } = setUp(podWith(container));
    await clock.advance(5_000);
    void kill(graceSeconds);
    await clock.advance(30_000);
    expect([calls, events, record.stopping]).toEqual([expected, ['Normal Killing: why'], {}]);
  });

  it('records a failed hook, and stops the container anyway', async () => {
    const { kill, calls, events, subjects } = setUp(podWith(preStop('false')));
    await kill(30);
    expect(calls.at(-1)).toBe('stop app-0 in 30s');
    expect([events[1], subjects[1]]).toEqual(['Warning FailedPreStopHook: PreStopHook failed', 'spec.containers{app}']);
  });

  it('continues a stop from a snapshot, without repeating the hook', async () => {
    const { kill, calls, record, clock } = setUp(podWith(preStop('true')));
    record.stopping['app-0'] = { sinceMs: 0, isHookDone: true };
    await clock.advance(12_500);
    await kill(30);
    expect(calls).toEqual(['stop app-0 in 18s']);
  });

  it('keeps its progress for snapshots while the runtime stops the container', async () => {
    const { kill, cri, record, clock } = setUp(podWith(preStop('true')));
    cri.stopContainer = () => clock.sleep(1_000);
    void kill(30);
    await clock.advance(0);
    expect([record.stopping, record.lifecycle.container('app')!.state]).toEqual([
      { 'app-0': { sinceMs: 0, isHookDone: true } },
      'stopping',
    ]);
  });

  it.each([
    ['LivenessProbe', 3],
    ['StartupProbe', 4],
    ['', 30],
  ])('for the reason "%s", allows %i seconds', async (reason, seconds) => {
    const probes = { livenessProbe: { terminationGracePeriodSeconds: 3 }, startupProbe: { terminationGracePeriodSeconds: 4 } };
    const { kill, calls, record } = setUp(podWith(probes));
    await kill(30, reason);
    expect(calls).toEqual([`stop app-0 in ${seconds}s`]);
    expect(record.lifecycle.container('app')!.save().transitions.at(-1)?.detail).toEqual({ reason: reason || 'Killing' });
  });

  it("stops a container that isn't in the pod's spec", async () => {
    const { kill, calls } = setUp(podWith(preStop('true')), [running('stray')]);
    await kill(30);
    expect(calls).toEqual(['stop stray-0 in 30s']);
  });
});

describe('killPod', () => {
  const pod = podOf({ initContainers: [sidecarOf('first'), containerOf('init'), sidecarOf('second')] });
  const containers = [running('first'), running('second'), running('app'), exited('init', 0)];

  it.each([
    [30, ['0 app-0 30s', '10 second-0 20s', '20 first-0 10s']],
    [1, ['0 app-0 2s', '10 second-0 2s', '20 first-0 2s']],
    [0, ['0 app-0 0s', '10 second-0 0s', '20 first-0 0s']],
  ])('with %i seconds, stops the app, the sidecars in reverse order, and then the ready sandbox', async (graceSeconds, expected) => {
    const { context, record, cri, clock, calls, events } = setUp(pod, containers);
    cri.stopContainer = (id, seconds) => {
      calls.push(`${clock.monotonicMs() / 1_000} ${id} ${seconds}s`);
      return clock.sleep(10_000);
    };
    void killPod(context, record, runtimeOf(containers, [sandboxOf({}, 1), sandboxOf({ state: 'SANDBOX_NOTREADY' })]), graceSeconds);
    await clock.advance(30_000);
    expect(calls).toEqual([...expected, 'stop sandbox-1']);
    expect(events).toEqual(['app', 'second', 'first'].map((name) => `Normal Killing: Stopping container ${name}`));
  });

  it('stops a running init container together with the app containers', async () => {
    const { context, record, cri, clock, calls } = setUp(pod);
    cri.stopContainer = (id) => (calls.push(id), clock.sleep(1_000));
    void killPod(context, record, runtimeOf([running('first'), running('init')]), 30);
    await clock.advance(0);
    expect(calls).toEqual(['init-0']);
  });
});
