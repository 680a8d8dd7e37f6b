import { expect, it } from 'vitest';
import { auditFacts } from '../../../../../src/control-plane/apiserver/audit/facts.ts';
import type { Attributes } from '../../../../../src/control-plane/apiserver/authorization/attributes.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { student } from '../authorization/fixtures.ts';
import { requestOf } from '../lab/server.ts';

const authorizer = { authorize: ({ user, name }: Attributes) => ({ allowed: name !== 'root', reason: user.name }) };

it.each([
  ['a plain request', student, [], undefined, { allowed: true, reason: 'student' }],
  ['an impersonation', student, ['bob'], 'bob', { allowed: true, reason: 'bob' }],
  ['a forbidden impersonation', student, ['root'], undefined, { allowed: false, reason: '' }],
  ['a failed authentication', undefined, ['bob'], undefined, undefined],
])('has the acting user and the decision for %s', (_, user, as, impersonated, decision) => {
  const request = requestOf({ path: '/', headers: { 'impersonate-user': as } }, new AbortController().signal);
  const facts = auditFacts(authorizer, request, { info: requestInfoOf('GET', '/'), auditId: '', receivedMs: 0, user });
  expect([facts.impersonated?.name, facts.decision]).toEqual([impersonated, decision]);
});
