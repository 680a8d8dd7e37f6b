/** Which resource a name in a reference means. The expected values are those of kubectl 1.33.4. */
import { expect, it } from 'vitest';
import { build, folder, object, type Files } from './trees.ts';

const settings = (namespace?: string) => object('ConfigMap', 'settings', namespace);
const account = (namespace?: string) => object('ServiceAccount', 'robot', namespace);
const pod = (namespace?: string) => object('Pod', 'web', namespace, { spec: { volumes: [{ configMap: { name: 'settings' } }] } });
const binding = (kind: string, namespace: string | undefined, subjectsNamespace?: string) =>
  object(kind, 'access', namespace, { subjects: [{ kind: 'ServiceAccount', name: 'robot', namespace: subjectsNamespace }] });
const withSubjects = (...subjects: object[]) => object('RoleBinding', 'access', 'own', { subjects });
const both = (first: Files, second: Files): Files => ({ ...first, ...second, ...folder('.', [], { resources: ['a', 'b'] }) });
const beside = (referrer: object, a: Files, b: Files): Files => ({ ...a, ...b, ...folder('.', [referrer], { resources: ['a', 'b'] }) });

/** Returns each pod's ConfigMap and each binding's subject. */
async function referencesIn(files: Files): Promise<string[]> {
  const objects = await build<{ spec?: { volumes: [{ configMap: { name: string } }] }; subjects?: [Record<string, string>] }>(files);
  return objects.flatMap(({ spec, subjects }) => {
    if (subjects) return [`${subjects[0]['namespace'] ?? ''}/${subjects[0]['name']}`];
    return spec ? [spec.volumes[0].configMap.name] : [];
  });
}

it.each<[string, Files, string[]]>([
  ['follows a new name', folder('.', [settings(), pod()], { namePrefix: 'a-' }), ['a-settings']],
  ['ignores another kind', folder('.', [object('Secret', 'settings'), pod()], { namePrefix: 'a-' }), ['settings']],
  ['ignores another namespace', folder('.', [settings('other'), pod()], { namePrefix: 'a-' }), ['settings']],
  ['takes no namespace for "default"', folder('.', [settings('default'), pod()], { namePrefix: 'a-' }), ['a-settings']],
  [
    'follows the only match, however it was renamed',
    both(folder('a', [settings()], { namePrefix: 'a-' }), folder('b', [pod()], { namePrefix: 'b-' })),
    ['a-settings'],
  ],
  [
    'prefers the match with its own prefix',
    both(folder('a', [settings(), pod()], { namePrefix: 'a-' }), folder('b', [settings(), pod()], { namePrefix: 'b-' })),
    ['a-settings', 'b-settings'],
  ],
  [
    'prefers the match with its own prefix to one that has only a suffix',
    both(folder('a', [settings(), pod()], { namePrefix: 'a-' }), folder('b', [settings()], { nameSuffix: '-b' })),
    ['a-settings'],
  ],
  [
    'prefers a match without a prefix to one with another prefix',
    {
      ...folder('a', [settings()], { namePrefix: 'a-' }),
      ...folder('b', [settings()], { nameSuffix: '-b' }),
      ...folder('c', [pod()], { namePrefix: 'c-' }),
      ...folder('.', [], { resources: ['a', 'b', 'c'] }),
    },
    ['settings-b'],
  ],
  [
    'stays if no match was renamed with it',
    beside(pod(), folder('a', [settings()], { namePrefix: 'a-' }), folder('b', [settings()], { namePrefix: 'b-' })),
    ['settings'],
  ],
  [
    'gets the namespace that its account has moved to',
    folder('.', [account('old'), binding('RoleBinding', 'old', 'old')], { namespace: 'new', namePrefix: 'a-' }),
    ['new/a-robot'],
  ],
  [
    'gets a namespace that it lacked',
    folder('.', [account(), binding('ClusterRoleBinding', undefined)], { namespace: 'new' }),
    ['new/robot'],
  ],
  [
    'reaches into the namespace that it names',
    folder('.', [account('other'), binding('RoleBinding', 'own', 'other')], { namePrefix: 'a-' }),
    ['other/a-robot'],
  ],
  [
    'stays if it names a namespace without the account',
    folder('.', [account('own'), binding('RoleBinding', 'own', 'other')], { namePrefix: 'a-' }),
    ['other/robot'],
  ],
  [
    'stays if it names the final namespace, and another resource was written with that',
    folder('.', [account(), binding('RoleBinding', 'new', 'new')], { namespace: 'new', namePrefix: 'a-' }),
    ['new/robot'],
  ],
  [
    'prefers the account that started in its namespace to one that has moved there',
    beside(
      binding('ClusterRoleBinding', undefined, 'one'),
      folder('a', [account('two')], { namespace: 'one' }),
      folder('b', [account('one')], { namespace: 'three' }),
    ),
    ['three/robot'],
  ],
  [
    'stays if it names "default" from another namespace, and the account has none',
    folder('.', [account(), binding('RoleBinding', 'data', 'default')], { namePrefix: 'a-' }),
    ['default/robot'],
  ],
  [
    'reaches into "default" if the account was written with it',
    folder('.', [account('default'), binding('RoleBinding', 'data', 'default')], { namePrefix: 'a-' }),
    ['default/a-robot'],
  ],
  [
    'reaches into a namespace that another subject names',
    folder(
      '.',
      [account('other'), withSubjects({ kind: 'User', name: 'robot' }, { kind: 'ServiceAccount', name: 'x', namespace: 'other' })],
      {
        namePrefix: 'a-',
      },
    ),
    ['other/a-robot'],
  ],
  [
    'of a user reaches into no other namespace',
    folder('.', [account('other'), withSubjects({ kind: 'User', name: 'robot', namespace: 'other' })], { namePrefix: 'a-' }),
    ['other/robot'],
  ],
  [
    'stays if its account has moved to a namespace that anything else was written with',
    both(
      folder('a', [account()], { namespace: 'one', namePrefix: 'a-' }),
      folder('b', [settings('one'), binding('RoleBinding', 'own', 'one')], {}),
    ),
    ['one/robot'],
  ],
  ['ignores another version', folder('.', [{ ...settings(), apiVersion: 'example.com/v2' }, pod()], { namePrefix: 'a-' }), ['settings']],
  [
    'follows a patch that changes both the kind and the name',
    folder('.', [object('Secret', 'settings'), pod()], {
      namePrefix: 'a-',
      patches: [
        {
          target: { kind: 'Secret' },
          options: { allowKindChange: true, allowNameChange: true },
          patch: 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: other }',
        },
      ],
    }),
    ['a-other'],
  ],
])('a reference %s', async (_name, files, expected) => expect(await referencesIn(files)).toEqual(expected));

it('fails if two matches were renamed along with the referrer', async () => {
  const files = {
    ...folder('a', [settings()], { namePrefix: 'a-' }),
    ...folder('b', [settings()], { namePrefix: 'b-' }),
    ...folder('.', [pod()], { resources: ['a', 'b'], namePrefix: 'all-' }),
  };
  await expect(referencesIn(files)).rejects.toThrow('found multiple possible referrals');
});

it('fails if a subject fits accounts of one name in two namespaces', async () => {
  const files = folder('.', [account('one'), account('two'), binding('ClusterRoleBinding', undefined)], { namePrefix: 'a-' });
  await expect(referencesIn(files)).rejects.toThrow('found multiple possible referrals');
});

it("fails if a service account's namespace in a RoleBinding has no value", async () => {
  const files = folder('.', [withSubjects({ kind: 'ServiceAccount', name: 'robot', namespace: null })], {});
  await expect(referencesIn(files)).rejects.toThrow(
    'Invalid Input: namespace is blank for resource "RoleBinding.v1.rbac.authorization.k8s.io/access.own"',
  );
});

const RBAC = 'rbac.authorization.k8s.io';

it.each<[string, string, string, object, string]>([
  ['follows its Role', RBAC, 'own', { apiGroup: RBAC, kind: 'Role' }, 'a-reader'],
  ['ignores another kind', RBAC, 'own', { apiGroup: RBAC, kind: 'ClusterRole' }, 'reader'],
  ['follows either kind if it has no group', RBAC, 'own', { kind: 'ClusterRole' }, 'a-reader'],
  ['stays if it names another group', RBAC, 'own', { apiGroup: 'example.com', kind: 'Role' }, 'reader'],
  ['ignores a custom resource of the same kind', 'example.com', 'own', { apiGroup: RBAC, kind: 'Role' }, 'reader'],
  ["ignores a Role in a subject's namespace", RBAC, 'other', { apiGroup: RBAC, kind: 'Role' }, 'reader'],
])('a roleRef %s', async (_name, group, namespace, type, expected) => {
  const role = object('Role', 'reader', namespace, { apiVersion: `${group}/v1` });
  const access = { ...binding('RoleBinding', 'own', 'other'), roleRef: { ...type, name: 'reader' } };
  const built = await build<{ roleRef?: { name: string } }>(folder('.', [role, access], { namePrefix: 'a-' }));
  expect(built.flatMap(({ roleRef }) => roleRef?.name ?? [])).toEqual([expected]);
});
