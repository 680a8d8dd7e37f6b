/** Plays each fault of tests/real/partitions, and expects what the real programs showed. */
// @covers src/control-plane/etcd
// @covers src/tools/etcdctl
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { differencesInLab, PARTITION_FAULTS, recordedPartitions } from '../../real/partitions/compare.ts';

const runs = recordedPartitions();
const manual = readFileSync('docs/reference/FAILOVER.md', 'utf8');

it.each(PARTITION_FAULTS.map((fault) => [fault.id, fault] as const))('ends like the real programs: %s', async (id, fault) => {
  expect(await differencesInLab(fault, runs[id] ?? [])).toEqual({});
  expect(manual.includes(`\n| ${fault.title} |`), "the manual's row").toBe(true);
});
