// @covers src/cluster/machines/routine-spans.ts
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isRoutineSpan } from '#cluster';
import { paceTelemetry } from '../../../../../src/os/host/browser/telemetry-pace.ts';
import { createRecorder, type RecordedSpan } from '../../../../../src/os/host/machine/recorder.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

/** `sent` lists each batch as its time and its number of spans. */
function pacedRecorder(isRealTime = true) {
  const recorder = createRecorder(() => 0);
  const sent: [number, number][] = [];
  const sendWaiting = paceTelemetry(recorder, { isRealTime: () => isRealTime, isRoutineSpan }, () =>
    sent.push([vi.getMockedSystemTime()!.getTime(), recorder.take().spans.length]),
  );
  const renewLease = (agent: string): void =>
    recorder.span({ attributes: { 'k8s.resource': 'leases', 'user_agent.original': agent } } as unknown as RecordedSpan);
  return { recorder, sent, renewLease, sendWaiting };
}

test('routine requests leave together at the whole second, or earlier with news', () => {
  const { sent, renewLease } = pacedRecorder();
  for (const agent of ['kubelet/v1.33', 'kube-scheduler/v1.33', 'kubelet/v1.33', 'kubectl/v1.33']) {
    renewLease(agent);
    vi.advanceTimersByTime(510);
  }
  expect(sent).toEqual([
    [1_000, 2],
    [1_630, 2],
  ]);
});

test('a routine request that is waiting leaves at once when the speed changes, and only once', () => {
  const { sent, renewLease, sendWaiting } = pacedRecorder();
  renewLease('kubelet/v1.33');
  vi.advanceTimersByTime(200);
  sendWaiting();
  sendWaiting();
  vi.runAllTimers();
  expect(sent).toEqual([[200, 1]]);
});

test('nothing is routine at another speed', () => {
  const { sent, renewLease } = pacedRecorder(false);
  renewLease('kubelet/v1.33');
  vi.runAllTimers();
  expect(sent).toEqual([[100, 1]]);
});

test.each([
  ['two more entries', { commit: 12 }, 1_000],
  ['three more entries', { commit: 13 }, 200],
  ['a new term', { term: 3 }, 200],
  ['a new role', { role: 'leader' }, 200],
] as const)("an etcd member's report of %s is paced", (_, change, atMs) => {
  const { recorder, sent } = pacedRecorder();
  const raft = { role: 'follower', term: 2, commit: 10, applied: 10 } as const;
  for (const each of [raft, { ...raft, ...change }]) {
    recorder.facts('etcd', { raft: each });
    vi.runAllTimers();
  }
  expect(sent.map(([ms]) => ms)).toEqual([100, atMs]);
});
