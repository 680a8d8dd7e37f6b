/** When a failed start is retried, and when the pod's status shows it. */
import { expect, it } from 'vitest';
import type { cri } from '#contracts';
import { recordFailedStart, releaseDueRetries } from '../../../../src/node/kubelet/start-retries.ts';
import { createPodBench } from './pod-bench.ts';
import { containerOf, exited, podOf, START_MS } from './pod-fixtures.ts';

interface Start {
  readonly shown?: string;
  readonly last?: cri.ContainerStatus;
  readonly wasKilled?: boolean;
  readonly container?: object;
}

function fail(reason: string, { shown, last, wasKilled = false, container }: Start = {}) {
  const { context, recordOf } = createPodBench();
  const record = recordOf(podOf());
  if (shown) record.waiting.set('app', { reason: shown, message: '' });
  const failure = { reason, message: '' };
  const delayMs = recordFailedStart(context, record, { container: containerOf('app', container), failure, last, wasKilled });
  return { record, delayMs, shown: record.waiting.get('app')?.reason };
}

const third = exited('app', 1, { attempt: 2 });
const second = (ranMs: number) => exited('app', 1, { attempt: 1, finishedAt: START_MS + ranMs });

it.each<[string, Start, string | undefined, boolean]>([
  ['CreateContainerError', {}, 'CreateContainerError', false],
  ['CreateContainerError', { shown: 'ErrImagePull' }, 'CreateContainerError', false],
  ['ErrImagePull', {}, 'ErrImagePull', false],
  ['ImagePullBackOff', {}, 'ImagePullBackOff', true],
  ['ImagePullBackOff', { shown: 'ErrImagePull' }, 'ErrImagePull', true],
  ['ErrImagePull', { shown: 'ImagePullBackOff' }, 'ImagePullBackOff', true],
  ['CrashLoopBackOff', {}, undefined, true],
  ['CrashLoopBackOff', { wasKilled: true }, 'CrashLoopBackOff', true],
])('after %s with %j, the status shows %s', (reason, start, expected, isHeld) => {
  const { shown, record, delayMs } = fail(reason, start);
  expect([shown, record.retries.get('app')?.dueMs]).toEqual([expected, isHeld ? delayMs : undefined]);
});

it.each<[string, string, Start, number]>([
  ['a first failed pull', 'ErrImagePull', {}, 1_000],
  ['another error', 'CreateContainerError', {}, 10_000],
  ['a quick second exit', 'CrashLoopBackOff', { last: second(999) }, 1_000],
  ['a second start that failed', 'CrashLoopBackOff', { last: { ...second(0), startedAt: 0 } }, 1_000],
])('retries %s without jitter', (_what, reason, start, delayMs) => {
  expect(fail(reason, start).delayMs).toBe(delayMs);
});

it.each<[string, string, Start, number]>([
  ['a pull back-off', 'ImagePullBackOff', { last: second(0) }, 10_000],
  ['a slow second exit', 'CrashLoopBackOff', { last: second(1_000) }, 10_000],
  ['a third exit', 'CrashLoopBackOff', { last: third }, 10_000],
  ['a back-off that is already shown', 'CrashLoopBackOff', { last: second(0), shown: 'CrashLoopBackOff' }, 10_000],
  ['a container with a probe', 'CrashLoopBackOff', { last: third, container: { livenessProbe: {} } }, 5_000],
  ['a container with a fast probe', 'CrashLoopBackOff', { last: third, container: { readinessProbe: { periodSeconds: 4 } } }, 2_000],
])('retries %s with up to 50% of jitter', (_what, reason, start, baseMs) => {
  const { delayMs } = fail(reason, start);
  expect(delayMs).toBeGreaterThan(baseMs);
  expect(delayMs).toBeLessThan(baseMs * 1.5);
});

it.each([
  ['holds a failure until its retry is due', true, -1, undefined],
  ['shows it when the retry is due', true, 0, 'CrashLoopBackOff'],
  ['shows it earlier if the back-off has ended', false, -1, 'CrashLoopBackOff'],
])('%s', (_what, isBackingOff, offsetMs, shown) => {
  const { record, delayMs } = fail('CrashLoopBackOff');
  const lifecycle = record.lifecycle.container('app')!;
  lifecycle.send({ type: 'PULL' });
  if (isBackingOff) lifecycle.failPull('not found');
  releaseDueRetries(record, delayMs + offsetMs);
  expect([record.waiting.get('app')?.reason, record.retries.has('app')]).toEqual([shown, !shown]);
});
