import { expect, it } from 'vitest';
import { enableAuth, oneMember } from '../member-bench.ts';

const DENIED = 'etcdserver: permission denied';

it.each([
  ['AuthStatus', {}, { enabled: true, authRevision: 8 }, DENIED],
  ['UserList', {}, { users: ['alice', 'root'] }, DENIED],
  ['RoleList', {}, { roles: ['alice', 'root'] }, DENIED],
  ['UserGet', { name: 'root' }, { roles: ['root'] }, DENIED],
  ['UserGet', { name: 'alice' }, { roles: ['alice'] }, { roles: ['alice'] }],
  ['RoleGet', { role: 'root' }, { perm: [{ type: 'READWRITE', key: '', rangeEnd: '\0' }] }, DENIED],
  ['RoleGet', { role: 'alice' }, { perm: [{ key: 'a' }] }, { perm: [{ key: 'a' }] }],
  ['RoleDelete', { role: 'alice' }, { header: {} }, DENIED],
])('answers %s %j for root and for another user', async (method, request, forRoot, forAlice) => {
  const { clock, one } = await oneMember();
  const { root, alice } = await enableAuth(one);
  const calls = [alice, root].map((caller) => one.begin(`Auth/${method}`, request, caller));
  await clock.advance(0);
  expect(calls.map(({ outcome }) => outcome)).toMatchObject([forAlice, forRoot]);
});

it.each([
  { name: 'alice', password: 'wrong' },
  { name: 'bob', password: 'alice-password' },
])('refuses and logs the login of %j', async (credentials) => {
  const { one } = await oneMember();
  await enableAuth(one);
  await expect(one.call('Auth/Authenticate', credentials)).rejects.toThrow('authentication failed');
  expect(one.logged('invalid authentication was requested')).toEqual([{ user: credentials.name }]);
});

it('lets no one log in as a user without a password', async () => {
  const { one } = await oneMember();
  await one.call('Auth/UserAdd', { name: 'bob' });
  await enableAuth(one);
  await expect(one.call('Auth/Authenticate', { name: 'bob', password: 'undefined' })).rejects.toThrow('authentication failed');
});

it("invalidates a user's token when the password changes, but not when a change is refused", async () => {
  const { one } = await oneMember();
  const { root, alice } = await enableAuth(one);
  await expect(one.call('Auth/UserDelete', { name: 'root' }, alice)).rejects.toThrow(DENIED);
  await one.call('Auth/UserChangePassword', { name: 'alice', password: 'new' }, root);
  await expect(one.call('KV/Range', { key: 'a' }, alice)).rejects.toThrow('invalid auth token');
  expect(await one.call('Auth/Authenticate', { name: 'alice', password: 'new' }, alice)).toMatchObject({
    token: expect.stringMatching(/^[A-Za-z]{16}\.\d+$/),
  });
});
