// @covers src/kubernetes/contracts/load.ts
import { expect, test } from 'vitest';
import { createSpanSampler, isOverloaded, reportLoad } from '../../../../src/control-plane/apiserver/load-report.ts';
import { requestInfoOf } from '../../../../src/control-plane/apiserver/request-info.ts';

test.each([
  [{}, false],
  [{ cpuWaitMs: 4_000 }, true],
  [{ rejected: 900, finished: 100, executedMs: 4_000 }, false],
  [{ rejected: 900, finished: 100, executedMs: 40_000 }, true],
  [{ finished: 1, executedMs: 4_000 }, false],
])('five seconds with %j are an overload: %s', (added, expected) => {
  const before = { atMs: 0, cpuWaitMs: 0, rejected: 0, finished: 0, executedMs: 0, waiting: 0 };
  expect(isOverloaded(before, { ...before, atMs: 5_000, ...added })).toBe(expected);
});

test('samples only the repeated requests of pods', () => {
  const isRecorded = createSpanSampler();
  const info = requestInfoOf('GET', '/api/v1/pods');
  const pod = { name: 'system:serviceaccount:shop:sync', groups: [], extra: { 'authentication.kubernetes.io/pod-name': ['a'] } };
  const count = (...args: Parameters<typeof isRecorded>): number => Array.from({ length: 1_000 }).filter(() => isRecorded(...args)).length;
  expect([count(pod, info, 200, 0), count(pod, info, 200, 1_000), count(pod, info, 429, 1_000)]).toEqual([200, 2, 200]);
  expect(count({ name: 'admin', groups: [] }, info, 200, 0)).toBe(1_000);
});

import type { load } from '#contracts';
import type { Process } from '#host';

test.each(['levels', 'clients'])('publishes an overload of its %s when it starts and ends, but only at stored samples', (source) => {
  const facts: unknown[] = [];
  const counts = { rejected: 0, finished: 0, executedMs: 0, waiting: 0 };
  const current = { levels: [], clients: [], [source]: [counts] } as unknown as load.ApiLoad;
  let sample!: (isKept: boolean) => unknown;
  let nowMs = 0;
  const telemetry = { facts: (fact: object) => facts.push(fact), onLoad: (read: typeof sample) => (sample = read) };
  reportLoad(
    { telemetry, clock: { monotonicMs: () => (nowMs += 5_000) }, usage: () => ({ cpuWaitMs: 0 }) } as unknown as Process,
    () => current,
  );
  sample(true);
  Object.assign(counts, { rejected: 1, finished: 1, executedMs: 200 });
  expect([sample(false), facts.length]).toEqual([current, 1]);
  for (let count = 0; count < 3; count++) sample(true);
  expect(facts).toEqual([false, true, false].map((isOverloaded) => ({ isOverloaded })));
});

test('counts half the time without a CPU, and a lasting queue, as an overload', () => {
  const idle = { atMs: 0, cpuWaitMs: 0, rejected: 0, finished: 0, executedMs: 0, waiting: 0 };
  const [later, waiting] = [{ ...idle, atMs: 5_000 }, { waiting: 1 }];
  expect([
    isOverloaded(idle, { ...later, cpuWaitMs: 2_500 }),
    isOverloaded({ ...idle, ...waiting }, { ...later, ...waiting }),
    isOverloaded(idle, { ...later, ...waiting }),
  ]).toEqual([true, true, false]);
});
