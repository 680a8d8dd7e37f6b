/** Which pods are synced after the runtime's events, and after its stream breaks. */
import { expect, it } from 'vitest';
import type { Pod } from '#api';
import type { CriClient } from '../../../../src/node/kubelet/cri-client.ts';
import type { PodWorkers } from '../../../../src/node/kubelet/pod-workers.ts';
import { followRuntime } from '../../../../src/node/kubelet/runtime-events.ts';
import { createPodBench, failing } from './pod-bench.ts';
import { podOf, podWith } from './pod-fixtures.ts';

/** The stream delivers the results of `steps`, and then stays open. */
function follow(pod: Pod, steps: (() => Promise<object | undefined>)[]) {
  const bench = createPodBench();
  const note = (name: string) => (uid?: string) => void bench.calls.push(`${bench.clock.monotonicMs()} ${name} ${uid ?? 'all'}`);
  const stream = { receive: () => steps.shift()?.() ?? new Promise(() => undefined) };
  bench.cri.events = (async () => stream) as unknown as CriClient['events'];
  const workers: Partial<PodWorkers> = { wake: note('wake'), wakeAll: note('wake'), noteStart: note('start') };
  followRuntime(bench.context, () => [podOf({}, { uid: 'u0' }), pod], workers as PodWorkers, note('changed'));
  return bench;
}

const interactive = podWith({ stdin: true });

it.each<[string, string, Pod, string]>([
  ['CREATED', 'a container', podOf(), '0 start u1'],
  ['STARTED', 'an interactive container', interactive, '0 start u1'],
  ['DELETED', 'an interactive container', interactive, '0 wake u1'],
  ['STOPPED', 'a container', podOf(), '0 wake u1'],
  ['STOPPED', 'an interactive container', interactive, '1000 wake u1'],
  ['STOPPED', "an interactive container that won't restart", podWith({ stdin: true }, { restartPolicy: 'Never' }), '0 wake u1'],
])('handles %s of %s', async (type, _what, pod, call) => {
  const { clock, calls } = follow(pod, [async () => ({ type: `CONTAINER_${type}_EVENT`, podUid: 'u1' })]);
  await clock.advance(2_000);
  expect(calls).toEqual(['0 changed all', '0 wake all', '0 changed u1', call]);
});

it('wakes no worker for a container without a pod', async () => {
  const { clock, calls } = follow(podOf(), [async () => ({ type: 'CONTAINER_STOPPED_EVENT', podUid: '' })]);
  await clock.advance(0);
  expect(calls.filter((call) => call.includes('wake'))).toEqual(['0 wake all']);
});

it.each([
  ['ends', async () => undefined, []],
  ['fails', failing('Unavailable', 'EOF'), ['warning: Evented PLEG: failed to get container events: EOF']],
])('syncs all pods a second after the stream %s', async (_how, step, expected) => {
  const { clock, calls, logs } = follow(podOf(), [step]);
  await clock.advance(5_000);
  expect([calls.slice(2), logs]).toEqual([['0 changed all', '1000 changed all', '1000 wake all'], expected]);
});
