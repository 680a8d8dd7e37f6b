import { expect, it } from 'vitest';
import type { KubeObject } from '#apimachinery';
import { recordOf } from '../../../../../src/control-plane/apiserver/authorization/record.ts';
import { accessTo, bindingOf } from './fixtures.ts';
import { make, labWithObjects } from '../lab/objects.ts';

const labels = { 'kubernetes.io/bootstrapping': 'rbac-defaults' };
const rule = (verb: string, resource: string, group = '') => ({ verbs: [verb], apiGroups: [group], resources: [resource] });
function bound(name: string, rules: object[], namespace?: string, metadata = {}): KubeObject[] {
  const role = make('ClusterRole', { name, ...metadata }, { rules });
  return [role, bindingOf(role, namespace)];
}
async function record(objects: KubeObject[], access = accessTo('get', 'pods'), authorizationModes = ['RBAC']) {
  const { core } = await labWithObjects(objects, { config: { authorizationModes } });
  return recordOf(access, core.authorizer.authorize(access), core.rules);
}

it('shows only the rule that allowed a request', async () => {
  const objects = [
    ...bound('logs', [rule('list', 'pods'), rule('get', 'pods/log')], 'default', { labels }),
    ...bound('second', [rule('*', '*')], 'default'),
    bindingOf(make('Role', 'gone'), 'default'),
  ];
  expect(await record(objects, accessTo('get', 'pods/log', { name: 'web' }))).toEqual({
    user: 'student',
    asked: { verb: 'get', resource: 'pods/log', group: '', name: 'web', namespace: 'default' },
    isAllowed: true,
    dangling: [],
    rules: [
      {
        key: 'default/logs',
        binding: 'RoleBinding logs',
        role: 'ClusterRole logs',
        isDefault: false,
        isBuiltIn: true,
        grants: { verb: ['get'], resource: ['pods/log'], group: [''], name: [], namespace: ['default'] },
        misses: [],
      },
    ],
  });
});

it('orders the rules of a refused request by how likely they are to be the one to fix', async () => {
  const [defaultRole, defaultBinding] = bound('default-binding', [rule('list', 'pods')]);
  const { rules } = await record([
    ...bound('older', [rule('list', 'pods')]),
    ...bound('newer', [rule('get', 'pods')], 'other'),
    ...bound('resource', [rule('get', 'nodes')]),
    ...bound('built-in', [rule('list', 'pods')], 'default', { labels }),
    ...bound('two-misses', [rule('list', 'pods', 'apps')]),
    defaultRole!,
    { ...defaultBinding!, metadata: { ...defaultBinding!.metadata, labels } },
    ...bound('built-in-elsewhere', [rule('get', 'pods')], 'other', { labels }),
  ]);
  expect(rules.map(({ key, misses }) => `${key}: ${misses.join(' ')}`)).toEqual([
    'other/newer: namespace',
    '/older: verb',
    '/resource: resource',
    'default/built-in: verb',
    '/two-misses: verb group',
    '/default-binding: verb',
    'other/built-in-elsewhere: namespace',
  ]);
});

it('lists the bindings to missing roles', async () => {
  expect(await record([bindingOf(make('ClusterRole', 'gone'))], accessTo('get', '/metrics'))).toMatchObject({
    asked: { resource: '/metrics' },
    dangling: [{ key: '/gone', binding: 'ClusterRoleBinding gone', role: 'ClusterRole gone' }],
  });
});

it('shows no rule if RBAC is turned off', async () => {
  expect((await record(bound('reader', [rule('get', 'pods')]), undefined, ['Node'])).rules).toEqual([]);
});
