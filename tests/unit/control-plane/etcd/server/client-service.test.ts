import { expect, it } from 'vitest';
import { enableAuth, oneMember } from '../member-bench.ts';

const HEALTH_CHECK = 'grpc.health.v1.Health/Check';

it('serves only the status, snapshots and serializable reads on a learner', async () => {
  const { bench, clock } = await oneMember();
  const { begin, open } = await bench.addLearner('2');
  const served = [begin('Maintenance/Status'), begin('KV/Range', { key: 'a', serializable: true }), open('Maintenance/Snapshot').served];
  const refused = [
    begin('KV/Range', { key: 'a' }),
    begin('KV/Put', { key: 'a', value: '', serializable: true }),
    open('Watch/Watch').served,
    open('Lease/LeaseKeepAlive').served,
  ];
  await clock.advance(0);
  expect(served.map(({ outcome }) => outcome)).toMatchObject([{ isLearner: true }, { count: 0 }, undefined]);
  expect(refused.map(({ outcome }) => outcome)).toEqual(Array(4).fill('etcdserver: rpc not supported for learner'));
});

it('requires the root role for maintenance, membership changes and snapshots', async () => {
  const { clock, one } = await oneMember();
  const { root, alice } = await enableAuth(one);
  const calls = [alice, root].flatMap((caller) => [
    one.begin('Maintenance/Hash', {}, caller),
    one.begin('Cluster/MemberRemove', { id: '9' }, caller),
    one.open('Maintenance/Snapshot', caller).served,
  ]);
  await clock.advance(0);
  const denied = Array<string>(3).fill('etcdserver: permission denied');
  expect(calls.map(({ outcome }) => outcome)).toMatchObject([
    ...denied,
    { hash: expect.any(Number) },
    'etcdserver: member not found',
    undefined,
  ]);
});

it('ignores a stale token while auth is off, and in a health check', async () => {
  const { one } = await oneMember();
  const stale = { metadata: { token: 'stale.1' } };
  expect(await one.call('KV/Range', { key: 'a' }, stale)).toMatchObject({ count: 0 });
  await enableAuth(one);
  expect(await one.call(HEALTH_CHECK, {}, stale)).toEqual({ status: 'SERVING' });
  await expect(one.call(HEALTH_CHECK, { service: 'other' })).rejects.toThrow('unknown service');
});
