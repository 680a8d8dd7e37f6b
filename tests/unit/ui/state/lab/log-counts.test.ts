import { expect, test } from 'vitest';
import { LogCounts } from '../../../../../src/ui/state/lab/log-counts.ts';
import { createSharedBatches } from '../../../../../src/ui/state/updates/frame-batch.ts';

test("adds each component's new records to its count when the batch is shown", () => {
  const batches = createSharedBatches();
  const logs = new LogCounts(batches.batch);
  for (const key of ['cp-1/etcd', 'cp-1/kubelet', 'cp-1/etcd']) logs.add(key);
  expect(logs.counts.size).toBe(0);
  batches.show();
  expect(Object.fromEntries(logs.counts)).toEqual({ 'cp-1/etcd': 2, 'cp-1/kubelet': 1 });
  logs.add('cp-1/etcd');
  batches.show();
  expect(Object.fromEntries(logs.counts)).toEqual({ 'cp-1/etcd': 3, 'cp-1/kubelet': 1 });
});
