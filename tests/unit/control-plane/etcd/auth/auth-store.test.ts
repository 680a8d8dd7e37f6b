import { describe, expect, it } from 'vitest';
import type { AuthChange } from '../../../../../src/control-plane/etcd/auth/auth-requests.ts';
import { AuthStore } from '../../../../../src/control-plane/etcd/auth/auth-store.ts';
import { outcomeOf } from '../fakes.ts';

const PASSWORD = { salt: 's', hash: 'h' };
const READ_A = { type: 'READ', key: 'a' } as const;

/** The users root and alice, who has the role app and no password, at revision 8. */
function storeOf(isEnabled = true): AuthStore {
  const store = new AuthStore();
  const changes: AuthChange[] = [
    { userAdd: { name: 'root', password: PASSWORD } },
    { userAdd: { name: 'alice' } },
    { roleAdd: { name: 'root' } },
    { roleAdd: { name: 'app' } },
    { roleGrantPermission: { name: 'app', perm: READ_A } },
    { userGrantRole: { user: 'root', role: 'root' } },
    { userGrantRole: { user: 'alice', role: 'app' } },
  ];
  for (const change of changes) store.apply(change);
  if (isEnabled) store.apply({ enable: {} });
  return store;
}

const summaryOf = (store: AuthStore): string =>
  [
    store.revision,
    ...store.users().map((name) => `${name}(${store.user(name).roles.join()})`),
    ...store.roles().map(
      (name) =>
        `${name}[${store
          .role(name)
          .map(({ type, key, rangeEnd = '' }) => `${type} ${key}${rangeEnd}`)
          .join()}]`,
    ),
  ].join(' ');

describe('a change', () => {
  it.each<[AuthChange, string]>([
    [{ userAdd: { name: '' } }, 'user name is empty'],
    [{ userAdd: { name: 'alice' } }, 'user name already exists'],
    [{ userDelete: { name: 'root' } }, 'invalid auth management'],
    [{ userDelete: { name: 'bob' } }, 'user name not found'],
    [{ userGrantRole: { user: 'alice', role: 'other' } }, 'role name not found'],
    [{ userRevokeRole: { name: 'root', role: 'root' } }, 'invalid auth management'],
    [{ userRevokeRole: { name: 'root', role: 'app' } }, 'role is not granted to the user'],
    [{ userRevokeRole: { name: 'alice', role: 'root' } }, 'role is not granted to the user'],
    [{ roleAdd: { name: '' } }, 'role name is empty'],
    [{ roleAdd: { name: 'app' } }, 'role name already exists'],
    [{ roleDelete: { role: 'root' } }, 'invalid auth management'],
    [{ roleDelete: { role: 'other' } }, 'role name not found'],
    [{ roleGrantPermission: { name: 'app', perm: undefined } }, 'permission not given'],
    [{ roleGrantPermission: { name: 'app', perm: { ...READ_A, key: '' } } }, 'invalid auth management'],
    [{ roleGrantPermission: { name: 'app', perm: { ...READ_A, rangeEnd: 'a' } } }, 'invalid auth management'],
    [{ roleRevokePermission: { role: 'app', key: 'a', rangeEnd: 'b' } }, 'permission is not granted to the role'],
    [{ authenticate: { name: 'alice', token: 't' } }, 'authentication failed, invalid user ID or password'],
  ])('%j is refused with "%s"', (change, message) => {
    const store = storeOf();
    expect([outcomeOf(() => store.apply(change)), store.image()]).toEqual([`etcdserver: ${message}`, storeOf().image()]);
  });

  it.each<[AuthChange, boolean, string]>([
    [{ userDelete: { name: 'alice' } }, true, '9 root(root) app[READ a] root[]'],
    [{ userDelete: { name: 'root' } }, false, '9 alice(app) app[READ a] root[]'],
    [{ userGrantRole: { user: 'alice', role: 'app' } }, true, '8 alice(app) root(root) app[READ a] root[]'],
    [{ userGrantRole: { user: 'root', role: 'app' } }, true, '9 alice(app) root(app,root) app[READ a] root[]'],
    [{ userRevokeRole: { name: 'root', role: 'root' } }, false, '9 alice(app) root() app[READ a] root[]'],
    [{ roleDelete: { role: 'app' } }, true, '9 alice() root(root) root[]'],
    [{ roleDelete: { role: 'root' } }, false, '9 alice(app) root() app[READ a]'],
    [{ roleGrantPermission: { name: 'app', perm: { type: 'WRITE', key: 'a' } } }, true, '9 alice(app) root(root) app[WRITE a] root[]'],
    [
      { roleGrantPermission: { name: 'app', perm: { ...READ_A, key: 'A', rangeEnd: 'B' } } },
      true,
      '9 alice(app) root(root) app[READ AB,READ a] root[]',
    ],
    [{ roleRevokePermission: { role: 'app', key: 'a' } }, true, '9 alice(app) root(root) app[] root[]'],
    [{ disable: {} }, true, '9 alice(app) root(root) app[READ a] root[]'],
    [{ disable: {} }, false, '8 alice(app) root(root) app[READ a] root[]'],
  ])('%j, with auth enabled: %s, leaves %s', (change, isEnabled, summary) => {
    const store = storeOf(isEnabled);
    store.apply(change);
    expect([summaryOf(store), store.isEnabled]).toEqual([summary, isEnabled && !('disable' in change)]);
  });
});

it('enables auth only with a root user who has the root role, and allows no login before', () => {
  const store = new AuthStore();
  expect(store.image()).toBeUndefined();
  expect(() => store.apply({ enable: {} })).toThrow('root user does not exist');
  store.apply({ userAdd: { name: 'root', password: PASSWORD } });
  expect(() => store.apply({ enable: {} })).toThrow('root user does not have root role');
  expect(() => store.secretOf('root')).toThrow('authentication is not enabled');
  expect(() => store.apply({ authenticate: { name: 'root', token: 't' } })).toThrow('authentication is not enabled');
  store.apply({ userGrantRole: { user: 'root', role: 'root' } });
  store.apply({ enable: {} });
  expect(store.secretOf('root')).toEqual(PASSWORD);
});

it.each([
  [{ username: 'root', revision: 8 }, 'WRITE', 'ok', 'ok'],
  [{ username: 'alice', revision: 8 }, 'READ', 'ok', 'permission denied'],
  [{ username: 'alice', revision: 8 }, 'WRITE', 'permission denied', 'permission denied'],
  [{ username: 'alice', revision: 7 }, 'READ', 'revision of auth store is old', 'permission denied'],
  [{ username: 'bob', revision: 8 }, 'READ', 'permission denied', 'permission denied'],
  [{ username: '', revision: 0 }, 'READ', 'user name is empty', 'user name is empty'],
  [undefined, 'READ', 'user name is empty', 'user name is empty'],
] as const)('answers %j for a %s with "%s", and for administration with "%s"', (caller, access, forKey, forAdmin) => {
  const store = storeOf();
  const outcomes = [outcomeOf(() => store.check(caller, access, 'a')), outcomeOf(() => store.checkAdmin(caller))];
  expect(outcomes.map((outcome) => outcome.replace('etcdserver: ', ''))).toEqual([forKey, forAdmin]);
});
