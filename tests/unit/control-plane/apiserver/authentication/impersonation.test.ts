import { expect, it } from 'vitest';
import { impersonatedUser, withImpliedGroups } from '../../../../../src/control-plane/apiserver/authentication/impersonation.ts';
import type { Attributes } from '../../../../../src/control-plane/apiserver/authorization/attributes.ts';
import { student } from '../authorization/fixtures.ts';

function impersonate(headers: [string, string][], allowed = true) {
  const checked: string[] = [];
  const authorize = ({ verb, group, resource, subresource, namespace, name }: Attributes) => {
    checked.push([verb, group, resource, subresource, namespace, name].filter(Boolean).join(' '));
    return { allowed, reason: '' };
  };
  return {
    user: impersonatedUser(
      headers.map(([name, value]) => [`impersonate-${name}`, value]),
      student,
      { authorize },
    ),
    checked,
  };
}

it('returns the caller without impersonation headers', () => {
  expect(impersonate([])).toEqual({ user: student, checked: [] });
});

it('authorizes each part of the identity', () => {
  expect(
    impersonate([
      ['user', 'bob'],
      ['uid', '7'],
      ['group', 'a'],
      ['extra-x%2fy', '1'],
      ['extra-x%2fy', '2'],
    ]),
  ).toEqual({
    user: { name: 'bob', uid: '7', groups: ['a', 'system:authenticated'], extra: { 'x/y': ['1', '2'] } },
    checked: [
      'users bob',
      'groups a',
      'authentication.k8s.io userextras x/y 1',
      'authentication.k8s.io userextras x/y 2',
      'authentication.k8s.io uids 7',
    ].map((text) => `impersonate ${text}`),
  });
});

it('authorizes a service account in its namespace, and adds its groups', () => {
  expect(impersonate([['user', 'system:serviceaccount:shop:web']])).toEqual({
    user: {
      name: 'system:serviceaccount:shop:web',
      groups: ['system:serviceaccounts', 'system:serviceaccounts:shop', 'system:authenticated'],
    },
    checked: ['impersonate serviceaccounts shop web'],
  });
});

it('refuses a caller without the permission', () => {
  expect(() => impersonate([['user', 'bob']], false)).toThrow(
    'users "bob" is forbidden: User "student" cannot impersonate resource "users" in API group "" at the cluster scope',
  );
});

it.each([
  ['system:anonymous', [], ['system:unauthenticated']],
  ['bob', ['system:unauthenticated'], ['system:unauthenticated']],
  ['bob', ['system:authenticated'], ['system:authenticated']],
  ['system:serviceaccount:shop:web', ['a'], ['a', 'system:authenticated']],
])('completes the groups of %s in %j', (name, given, groups) => {
  expect(withImpliedGroups(name, given)).toEqual({ name, groups });
});
