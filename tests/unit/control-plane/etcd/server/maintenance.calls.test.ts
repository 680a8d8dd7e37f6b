import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { ETCD } from '../../../../current-release.ts';
import { Bench, oneMember, threeMembers } from '../member-bench.ts';

describe('the status', () => {
  it.each([
    ['1.35', [], ['3.6.0', 2 ** 31]],
    ['1.34', [], ['3.6.0', 0]],
    ['1.34', ['--quota-backend-bytes=90000'], ['3.6.0', 90_000]],
    ['1.33', [], [undefined, undefined]],
  ])('in %s with %j has the storage version and quota %j', async (version, flags, expected) => {
    const { one } = await oneMember({ version, flags });
    const { storageVersion, dbSizeQuota, ...rest } = await one.call('Maintenance/Status');
    expect([storageVersion, dbSizeQuota]).toEqual(expected);
    expect(rest).toMatchObject({ leader: '1', raftIndex: 3, raftTerm: 2, raftAppliedIndex: 3, errors: [] });
  });

  it('lists a missing leader and alarms as errors', async () => {
    const one = (await new Bench().startCluster(2))[0]!;
    one.member.state.setAlarm('ff', 'NOSPACE', true);
    expect(await one.call('Maintenance/Status')).toMatchObject({ errors: ['etcdserver: no leader', 'memberID:255 alarm:NOSPACE '] });
  });
});

it.each([
  [{ action: 'GET' }, '1 NOSPACE, 2 CORRUPT', '1 NOSPACE, 2 CORRUPT'],
  [{ action: 'GET', alarm: 'CORRUPT' }, '2 CORRUPT', '1 NOSPACE, 2 CORRUPT'],
  [{ action: 'DEACTIVATE' }, '1 NOSPACE, 2 CORRUPT', ''],
  [{ action: 'DEACTIVATE', memberId: '2' }, '2 CORRUPT', '1 NOSPACE'],
  [{ action: 'DEACTIVATE', memberId: '0', alarm: 'NOSPACE' }, '1 NOSPACE', '2 CORRUPT'],
  [{ action: 'ACTIVATE', alarm: 'CORRUPT' }, '1 CORRUPT', '1 CORRUPT, 1 NOSPACE, 2 CORRUPT'],
  [{ action: 'ACTIVATE', alarm: 'NONE' }, '', '1 NOSPACE, 2 CORRUPT'],
  [{ action: 'ACTIVATE' }, '', '1 NOSPACE, 2 CORRUPT'],
])('answers the alarm request %j with "%s", and leaves "%s"', async (request, answer, left) => {
  const { one } = await oneMember();
  const text = (alarms: readonly etcd.AlarmMember[]) => alarms.map(({ memberId, alarm }) => `${memberId} ${alarm}`).join(', ');
  one.member.state.setAlarm('1', 'NOSPACE', true);
  one.member.state.setAlarm('2', 'CORRUPT', true);
  const { alarms } = await one.call<{ alarms: etcd.AlarmMember[] }>('Maintenance/Alarm', request);
  expect([text(alarms), text(one.member.state.alarms())]).toEqual([answer, left]);
});

it('frees the compacted space when it defragments, also on disk', async () => {
  const { one } = await oneMember();
  for (const value of ['x'.repeat(50_000), '']) await one.put('a', value);
  await one.call('KV/Compact', { revision: 3 });
  const { store } = one.member.state;
  const before = store.size;
  await one.call('Maintenance/Defragment');
  expect(before - store.size).toBeGreaterThan(40_000);
  expect(one.logged('finished defragmenting')).toEqual([{ 'current-db-size-bytes-diff': store.size - before }]);
  expect(one.logged('saved snapshot')).toHaveLength(1);
});

it('hashes the keys at the current or a given revision', async () => {
  const { one } = await oneMember();
  await one.put('a');
  const { hash, hashRevision } = await one.call('Maintenance/HashKV');
  await one.put('b');
  expect([hashRevision, await one.call('Maintenance/HashKV', { revision: 2 })]).toMatchObject([2, { hash, hashRevision: 2 }]);
  expect(await one.call('Maintenance/HashKV')).not.toMatchObject({ hash });
});

it('moves the leadership only from the leader to a voter', async () => {
  const { bench, one, two } = await threeMembers();
  await bench.addLearner('4');
  await expect(two.call('Maintenance/MoveLeader', { targetId: '2' })).rejects.toThrow('not leader');
  for (const targetId of '49') await expect(one.call('Maintenance/MoveLeader', { targetId })).rejects.toThrow('bad leader transferee');
  await one.call('Maintenance/MoveLeader', { targetId: '2' });
  expect(one.member.leaderId).toBe('2');
});

it('streams a snapshot with its storage version', async () => {
  const { clock, one } = await oneMember();
  const { sent } = one.open('Maintenance/Snapshot');
  await clock.advance(0);
  expect(sent).toEqual([{ remainingBytes: 0, blob: one.member.applier.snapshot().data, version: `${ETCD.minor}.0` }]);
});
