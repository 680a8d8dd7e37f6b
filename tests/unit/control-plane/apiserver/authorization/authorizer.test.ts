import { expect, it } from 'vitest';
import { authorizationModeErrors } from '../../../../../src/control-plane/apiserver/authorization/authorizer.ts';
import { accessTo, grant } from './fixtures.ts';
import { labWithObjects } from '../lab/objects.ts';

const kubelet = { name: 'system:node:a', groups: ['system:nodes'] };

it.each([
  [['Node', 'RBAC'], '', []],
  [['Open'], '', ['authorization-mode "Open" is not a valid mode']],
  [
    ['ABAC', 'Webhook'],
    '',
    ["authorization-mode ABAC's authorization policy file not passed", "authorization-mode Webhook's authorization config file not passed"],
  ],
  [['ABAC'], '/policy', ['authorization-mode ABAC is not supported in this lab']],
  [['RBAC', 'RBAC'], '', ['authorization-mode ["RBAC" "RBAC"] has mode specified more than once']],
])('validates the modes %j with the file "%s"', (modes, file, errors) => {
  expect(authorizationModeErrors(modes, { ABAC: file, Webhook: file })).toEqual(errors);
});

it.each([
  [['AlwaysDeny'], accessTo('get', 'pods'), false, ''],
  [['AlwaysDeny'], accessTo('get', 'pods', { user: { name: 'root', groups: ['system:masters'] } }), true, ''],
  [['RBAC'], accessTo('get', '/readyz'), true, ''],
  [['AlwaysDeny'], accessTo('get', '/readyz'), false, ''],
  [['AlwaysDeny'], accessTo('get', '/metrics'), false, ''],
  [['AlwaysDeny', 'AlwaysAllow'], accessTo('get', 'pods'), true, ''],
  [['Node', 'RBAC'], accessTo('get', 'pods'), true, expect.stringMatching(/^RBAC: allowed by/)],
  [['Node', 'RBAC'], accessTo('list', 'pods', { user: kubelet }), false, 'can only list/watch pods with spec.nodeName field selector'],
])('asks the modes %j in turn (%#)', async (authorizationModes, access, allowed, reason) => {
  const { core } = await labWithObjects(grant({ verbs: ['get'], apiGroups: [''], resources: ['pods'] }), {
    config: { authorizationModes },
  });
  expect(core.authorizer.authorize(access)).toEqual({ allowed, reason });
});

it("doesn't start with an unknown mode", async () => {
  await expect(labWithObjects([], { config: { authorizationModes: ['Open'] } })).rejects.toThrow(
    'unknown authorization mode Open specified',
  );
});
