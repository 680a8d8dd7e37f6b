import { expect, it } from 'vitest';
import { accessTo, bindingOf, rbac, student } from './fixtures.ts';
import { make, labWithObjects } from '../lab/objects.ts';
import { startLab } from '../lab/server.ts';

const rules = [
  { verbs: ['get'], apiGroups: [''], resources: ['pods'] },
  { verbs: ['get'], nonResourceURLs: ['/metrics'] },
];
const [role, clusterRole] = [make('Role', 'local', { rules }), make('ClusterRole', 'shared', { rules })];
const robot = { name: 'system:serviceaccount:default:robot', groups: [] };

it.each([
  [bindingOf(clusterRole), student, 'ClusterRoleBinding "shared" of ClusterRole "shared" to User "student"'],
  [
    bindingOf(clusterRole, 'default', { kind: 'Group', name: 'students' }),
    student,
    'RoleBinding "shared/default" of ClusterRole "shared" to Group "students"',
  ],
  [
    bindingOf(role, 'default', { kind: 'ServiceAccount', name: 'robot', namespace: 'default' }),
    robot,
    'RoleBinding "local/default" of Role "local" to ServiceAccount "robot/default"',
  ],
])('allows a request as soon as binding %# exists, and names it', async (binding, user, origin) => {
  const lab = await labWithObjects([role, clusterRole]);
  const authorize = () => lab.core.rules.authorize(accessTo('get', 'pods', { user }));
  expect(authorize()).toEqual({ allowed: false, reason: '' });
  await lab.put(binding);
  expect(authorize()).toEqual({ allowed: true, reason: `RBAC: allowed by ${origin}` });
});

it.each([
  ['another verb', accessTo('delete', 'pods')],
  ['another namespace', accessTo('get', 'pods', { namespace: 'other' })],
  ['all namespaces', accessTo('get', 'pods', { namespace: '' })],
  ['a path', accessTo('get', '/metrics', { namespace: 'default' })],
  ['a group with the name of the user', accessTo('get', 'pods', { user: { name: 'bob', groups: ['student'] } })],
])("doesn't let a RoleBinding allow %s", async (_, access) => {
  const { core } = await labWithObjects([clusterRole, bindingOf(clusterRole, 'default')]);
  expect(core.rules.authorize(access)).toEqual({ allowed: false, reason: '' });
});

it('reports the first binding that allows a request, cluster-wide ones first', async () => {
  const later = make('ClusterRole', 'zzz', { rules });
  const { core } = await labWithObjects([role, clusterRole, later, bindingOf(role, 'default'), bindingOf(clusterRole), bindingOf(later)]);
  expect(core.rules.authorize(accessTo('get', 'pods')).reason).toContain('ClusterRoleBinding "shared"');
});

it.each([
  [[bindingOf(role, 'default')], 'RBAC: role.rbac.authorization.k8s.io "local" not found'],
  [
    [bindingOf(role, 'default'), bindingOf(clusterRole), bindingOf(clusterRole, 'default')],
    'RBAC: [clusterrole.rbac.authorization.k8s.io "shared" not found, role.rbac.authorization.k8s.io "local" not found]',
  ],
])('names each missing role once (%#)', async (bindings, reason) => {
  expect((await labWithObjects(bindings)).core.rules.authorize(accessTo('get', 'pods'))).toEqual({ allowed: false, reason });
});

it("lists a user's rules from every namespace", async () => {
  const { core } = await labWithObjects([
    clusterRole,
    bindingOf(clusterRole),
    bindingOf(clusterRole, 'a'),
    bindingOf(clusterRole, 'b', { kind: 'User', name: 'bob' }),
  ]);
  expect(core.rules.allOf(student).map(({ binding }) => binding.metadata.namespace)).toEqual([undefined, undefined, 'a', 'a']);
});

it('gives the built-in roles view and system:kube-scheduler only what they need', async () => {
  const lab = await startLab();
  await lab.ask({
    method: 'POST',
    path: `${rbac}/namespaces/default/rolebindings`,
    body: bindingOf(make('ClusterRole', 'view'), 'default'),
  });
  const user = { name: 'system:kube-scheduler', groups: [] };
  const allowed = [accessTo('list', 'pods'), accessTo('create', 'pods/binding', { user })];
  const refused = [
    accessTo('list', 'secrets'),
    accessTo('list', 'secrets', { user }),
    accessTo('delete', 'nodes', { user, namespace: '' }),
  ];
  expect([...allowed, ...refused].filter((access) => lab.server.core.rules.authorize(access).allowed)).toEqual(allowed);
});
