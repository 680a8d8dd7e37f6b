import { expect, it } from 'vitest';
import { oneMember } from '../member-bench.ts';

const NO_SPACE = 'database space exceeded';

it('raises the alarm once for a write that would reach the quota', async () => {
  const { one } = await oneMember({ flags: ['--quota-backend-bytes=90000'] });
  const value = 'x'.repeat(90_000 - one.member.state.store.size - 257);
  for (let count = 0; count < 2; count++) await expect(one.put('a', value)).rejects.toThrow(NO_SPACE);
  expect(one.logged('alarm raised')).toEqual([{ alarm: 'NOSPACE', from: '1' }]);
});

it('accepts a deletion in a database that is over its quota', async () => {
  const { one } = await oneMember({ flags: ['--quota-backend-bytes=1'] });
  expect(await one.call('KV/Txn', { compare: [], success: [{ deleteRange: { key: 'a' } }], failure: [] })).toMatchObject({
    succeeded: true,
  });
});

it("raises no alarm of its own if another member's alarm refuses a write", async () => {
  const { one } = await oneMember();
  await one.call('Maintenance/Alarm', { action: 'ACTIVATE', memberId: '2', alarm: 'NOSPACE' });
  await expect(one.put('a')).rejects.toThrow(NO_SPACE);
  expect(one.member.state.alarms().map(({ memberId }) => memberId)).toEqual(['2']);
});

it("logs that it couldn't raise the alarm", async () => {
  const { one } = await oneMember({ flags: ['--quota-backend-bytes=1'] });
  one.member.stop(0);
  await expect(one.put('a')).rejects.toThrow(NO_SPACE);
  expect(one.logged('failed to raise alarm')).toEqual([{ error: 'etcdserver: server stopped' }]);
});
