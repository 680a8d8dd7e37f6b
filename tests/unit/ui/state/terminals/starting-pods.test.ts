import { expect, test, vi } from 'vitest';
import { Notices } from '../../../../../src/ui/state/lab/notices.svelte.ts';
import { arePodsStarting, podWaitNotice } from '../../../../../src/ui/state/terminals/starting-pods.ts';

test('a pod from before the given time is not waited for', () => {
  const createdMs = Date.parse('2026-01-01T00:00:00Z');
  const pod = { metadata: { creationTimestamp: '2026-01-01T00:00:00Z' }, spec: { nodeName: 'worker-1' }, status: { phase: 'Pending' } };
  const lab = { pods: { all: [pod] }, nowMs: createdMs + 5_000, notices: { add: vi.fn(), dismiss: vi.fn() } };
  const times = [undefined, createdMs + 900, createdMs + 1_000, Infinity];
  expect(times.map((sinceMs) => arePodsStarting(lab, sinceMs))).toEqual([true, true, false, false]);
});

test('after six seconds, a notice offers to skip the wait, and it goes when the wait ends', () => {
  const notices = new Notices();
  const runner = { podWaitMs: 0, runNow: vi.fn() };
  const update = podWaitNotice({ pods: { all: [] }, nowMs: 0, notices }, runner);
  function countAfter(podWaitMs: number): number {
    runner.podWaitMs = podWaitMs;
    update();
    return notices.all.length;
  }
  expect([5_999, 6_000].map(countAfter)).toEqual([0, 1]);
  notices.all[0]!.action!.run();
  expect([runner.runNow.mock.calls.length, countAfter(0)]).toEqual([1, 0]);
});
