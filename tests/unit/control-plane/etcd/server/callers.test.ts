import { expect, it } from 'vitest';
import type { Certificate } from '#host';
import { CALL, enableAuth, oneMember, threeMembers } from '../member-bench.ts';

it.each([
  [['--client-cert-auth'], 'alice', { count: 0 }],
  [['--client-cert-auth'], '', 'etcdserver: user name is empty'],
  [[], 'alice', 'etcdserver: user name is empty'],
])('with the flags %j, answers a certificate for %j with %j', async (flags, commonName, outcome) => {
  const { clock, one } = await oneMember({ flags });
  await enableAuth(one);
  const call = one.begin('KV/Range', { key: 'a' }, { peer: { ...CALL.peer, certificate: { subject: { commonName } } as Certificate } });
  await clock.advance(0);
  expect([call.outcome]).toMatchObject([outcome]);
});

it("catches up with the leader before it refuses a token that it doesn't know", async () => {
  const { bench, one, two } = await threeMembers();
  await enableAuth(one);
  bench.isolated.add('2');
  const { token } = await one.call<{ token: string }>('Auth/Authenticate', { name: 'alice', password: 'alice-password' });
  bench.isolated.clear();
  expect(await two.call('KV/Range', { key: 'a', serializable: true }, { metadata: { token } })).toMatchObject({ count: 0 });
});
