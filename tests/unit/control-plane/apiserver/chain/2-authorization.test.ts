import { expect, it } from 'vitest';
import { actingUser, authorize } from '../../../../../src/control-plane/apiserver/chain/2-authorization.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { createTrace } from '../../../../../src/control-plane/apiserver/trace.ts';
import { student } from '../authorization/fixtures.ts';
import { labWithObjects } from '../lab/objects.ts';

it.each([
  [
    '/api/v1/namespaces/default/pods/web/log',
    'pods "web" is forbidden: User "student" cannot get resource "pods/log" in API group "" in the namespace "default"',
  ],
  [
    '/apis/apps/v1/deployments',
    'deployments.apps is forbidden: User "student" cannot list resource "deployments" in API group "apps" at the cluster scope',
  ],
  ['/metrics', 'forbidden: User "student" cannot get path "/metrics"'],
])('refuses %s, and records the decision', async (path, message) => {
  const { core } = await labWithObjects();
  const trace = createTrace(false);
  expect(() => authorize(core, requestInfoOf('GET', path), student, trace)).toThrow(expect.objectContaining({ message }));
  expect(trace.decision.authorization).toMatchObject({ user: 'student', isAllowed: false });
});

it('traces a refused impersonation as an authorization failure', async () => {
  const { core } = await labWithObjects();
  const trace = createTrace(false);
  expect(() => actingUser(core, [['impersonate-user', 'bob']], student, trace)).toThrow('cannot impersonate');
  expect(trace.decision.refusedAt).toBe('authorization');
});
