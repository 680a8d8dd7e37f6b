// @covers src/kubernetes/contracts/etcd-inside.ts
import { expect, it } from 'vitest';
import { insideOf } from '../../../../src/control-plane/etcd/inside.ts';
import { ClientTracker } from '../../../../src/control-plane/etcd/server/client-tracker.ts';
import { oneMember } from './member-bench.ts';

it("describes a member's log entries, watches and leases", async () => {
  const { clock, one } = await oneMember();
  await one.call('Lease/LeaseGrant', { id: 'a1', ttl: 60 });
  await one.put('a', '', 'a1');
  await one.call('KV/Txn', { compare: [], success: [{ deleteRange: { key: 'b' } }, { range: { key: 'c' } }], failure: [] });
  await one.call('KV/Compact', { revision: 2 });
  await one.call('Auth/RoleAdd', { name: 'app' });
  await one.call('KV/Txn', { compare: [], success: [], failure: [], skipToRevision: 50 });
  await one.call('Maintenance/Alarm', { action: 'ACTIVATE', alarm: 'NOSPACE' });
  one.open('Watch/Watch').push({ create: { key: 'w' } });
  one.disk.gate.close();
  one.begin('Lease/LeaseRevoke', { id: 'a1' });
  await clock.advance(0);
  const indexes = Array.from({ length: 12 }, (_, at) => at + 1);
  const { entries, ...rest } = insideOf({ ...one, register: new ClientTracker(), snapshotCount: 100 }, { indexes });
  expect(entries.map(({ request }) => request)).toEqual([
    'member add 1',
    '',
    'member publish etcd-1',
    'lease grant 60',
    'put a',
    'txn del b, get c',
    'compaction 2',
    'auth',
    'skip to revision 50',
    'alarm ACTIVATE NOSPACE',
    'lease revoke a1',
  ]);
  expect(entries.filter(({ isOnDisk }) => !isOnDisk)).toMatchObject([{ index: 11, term: 2 }]);
  expect(rest).toMatchObject({
    role: 'leader',
    commit: 10,
    lastIndex: 11,
    walIndex: 10,
    compactRevision: 2,
    watched: ['w'],
    leaseCount: 1,
  });
  expect(rest.leases).toEqual([{ id: 'a1', ttlSeconds: 60, remainingSeconds: 60, keys: 1, firstKey: 'a' }]);
});
