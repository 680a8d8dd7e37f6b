import { expect, test } from 'vitest';
import { LoadHistory } from '../../../../../src/os/host/machine/load-history.ts';

test('keeps five minutes of samples, also of a component that has exited', () => {
  const history = new LoadHistory();
  history.readers.set('etcd', () => ({ pid: 1, cpuMs: 0, cpuWaitMs: 0, load: {} }));
  for (let nowMs = 0; nowMs <= 600_000; nowMs += 500) history.sampleIfDue(nowMs);
  history.readers.clear();
  expect(history.since(0, 601_000)[0]!.atMs).toBe(295_000);
  expect(history.since(600_000, 602_000).map(({ atMs, components }) => [atMs, 'etcd' in components])).toEqual([
    [600_000, true],
    [602_000, false],
  ]);
});
