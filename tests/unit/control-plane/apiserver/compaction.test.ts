import { expect, it } from 'vitest';
import { startCompaction } from '../../../../src/control-plane/apiserver/compaction.ts';
import { createManualClock } from './lab/manual-clock.ts';
import { createMemoryEtcd } from './lab/memory-etcd.ts';

it("lets one server at a time compact to the previous round's revision, and another take over", async () => {
  const [clock, log] = [createManualClock(), [] as string[]];
  const etcd = createMemoryEtcd(clock);
  const start = (name: string) =>
    startCompaction({ ...etcd, compact: async (revision) => void log.push(`${name} compacts ${revision}`) }, clock, (line) =>
      log.push(line),
    );
  const stopFirst = start('a');
  start('b');
  await clock.advance(10 * 60_000);
  stopFirst();
  await clock.advance(5 * 60_000);
  etcd.isDown = true;
  await clock.advance(5 * 60_000);
  expect(log).toEqual([
    'a compacts 2',
    expect.stringContaining('compacted rev (2)'),
    'b compacts 3',
    expect.stringContaining('compacted rev (3)'),
    'etcd: endpoint compact failed: etcdserver: request timed out',
  ]);
});
