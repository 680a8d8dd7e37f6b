import { expect, it } from 'vitest';
import { startAutoCompaction } from '../../../../src/control-plane/etcd/auto-compaction.ts';
import { oneMember, threeMembers } from './member-bench.ts';

const flags = ['--heartbeat-interval=10000', '--election-timeout=50000'];

it.each([
  ['revision', 2, [{ revision: 2 }]],
  ['revision', 3, [{ revision: 1 }]],
  ['revision', 4, []],
  ['revision', 0, []],
  ['periodic', 300_000, [{ revision: 4 }]],
] as const)('in %s mode with a retention of %d, compacts 4 revisions to %j', async (mode, retention, compactions) => {
  const { clock, one } = await oneMember({ flags });
  for (const key of 'abc') await one.put(key);
  startAutoCompaction(one.member, { mode, retention });
  await clock.advance(600_000);
  expect([one.logged('completed auto compaction'), one.member.raft.lastIndex]).toEqual([compactions, 6 + compactions.length]);
});

it('leaves the compaction to the leader, which logs a failure', async () => {
  const { clock, one, two } = await threeMembers();
  await one.call('Maintenance/Alarm', { action: 'ACTIVATE', alarm: 'CORRUPT' });
  for (const { member } of [one, two]) startAutoCompaction(member, { mode: 'periodic', retention: 100 });
  await clock.advance(100);
  expect([one, two].map(({ logged }) => logged('failed auto compaction'))).toEqual([
    [{ revision: 1, error: 'etcdserver: corrupt cluster' }],
    [],
  ]);
});
