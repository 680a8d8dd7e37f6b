import { expect, it } from 'vitest';
import type { KubeObject } from '#apimachinery';
import { bindingOf, grant, rbac, student } from './fixtures.ts';
import { make, pod, labWithObjects, kindNamed } from '../lab/objects.ts';
import { settle } from '../lab/server.ts';

const onPods = (...verbs: string[]) => ({ verbs, apiGroups: [''], resources: ['pods'] });
const onRbac = (resource: string, ...verbs: string[]) => ({ verbs, apiGroups: ['rbac.authorization.k8s.io'], resources: [resource] });
const [reader, writer] = [make('Role', 'reader', { rules: [onPods('get')] }), make('Role', 'writer', { rules: [onPods('get', 'delete')] })];
const cleaner = make('ClusterRole', 'cleaner', { rules: [onPods('delete')] });
const aggregated = make('ClusterRole', 'all', { aggregationRule: { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] } });
const missing = make('Role', 'missing');
const everything = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];
const notHeld =
  'user "student" (groups=["students" "system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["pods"], Verbs:["delete"]}';
const needsAdmin = 'must have cluster-admin privileges to use the aggregationRule';
const forBob = (role: KubeObject, namespace?: string) =>
  bindingOf(role, namespace, { kind: 'User', name: 'bob', apiGroup: 'rbac.authorization.k8s.io' });

/** Writes an object as a user who may get pods and write RBAC objects. Returns the reason if that's refused. */
async function write(method: string, body: KubeObject, stored: KubeObject[], rules: object[] = []): Promise<string | undefined> {
  const lab = await labWithObjects([...grant(onPods('get'), onRbac('*', 'create', 'update'), ...rules), ...stored]);
  const { name, namespace } = body.metadata;
  const path = `${rbac}${namespace ? `/namespaces/${namespace}` : ''}/${kindNamed(body.kind).plural}${method === 'PUT' ? `/${name}` : ''}`;
  return (await lab.ask({ method, path, body, as: student })).json.message?.replace(/^.*? is forbidden: /, '');
}

it.each([
  ['a Role with held permissions', reader, [], undefined],
  ['a Role with more', writer, [], notHeld],
  ['a ClusterRole with more', cleaner, [], notHeld],
  ['a Role with more, given escalate', writer, [onRbac('roles', 'escalate')], undefined],
  ['an aggregated ClusterRole', aggregated, [], needsAdmin],
  ['an aggregated ClusterRole, given escalate', aggregated, [onRbac('clusterroles', 'escalate')], undefined],
  ['an aggregated ClusterRole, given all permissions', aggregated, everything, undefined],
])('checks the creation of %s', async (_, role, rules, refusal) => {
  expect(await write('POST', role, [], rules)).toBe(refusal);
});

it.each([
  ['a Role with held permissions', forBob(reader, 'default'), [], undefined],
  ['a Role with more', forBob(writer, 'default'), [], notHeld],
  ['a ClusterRole with more', forBob(cleaner, 'default'), [onRbac('roles', 'bind')], notHeld],
  ['a ClusterRole with more, given bind', forBob(cleaner), [onRbac('clusterroles', 'bind')], undefined],
  ['a missing Role', forBob(missing, 'default'), [], 'rolebindings.rbac.authorization.k8s.io "missing" not found'],
  ['a missing Role, given bind', forBob(missing, 'default'), [onRbac('roles', 'bind')], undefined],
  ['another kind', forBob(pod(), 'default'), [], 'unsupported role reference kind: "Pod"'],
])('checks a new binding to %s', async (_, binding, rules, refusal) => {
  expect(await write('POST', binding, [reader, writer, cleaner], rules)).toBe(refusal);
});

it.each([
  ['keeps the rules', writer, writer, undefined],
  ['adds a rule', { ...writer, rules: [] }, writer, notHeld],
  ['adds an aggregationRule', make('ClusterRole', 'all'), aggregated, needsAdmin],
  ['removes an aggregationRule', aggregated, make('ClusterRole', 'all'), needsAdmin],
  ['keeps the subjects', forBob(cleaner), forBob(cleaner), undefined],
  ['adds a subject', { ...forBob(cleaner), subjects: [] }, forBob(cleaner), notHeld],
])('checks an update that %s', async (_, old, object, refusal) => {
  expect(await write('PUT', object, [cleaner, old])).toBe(refusal);
});

it("names the writer's own missing roles", async () => {
  expect(await write('POST', writer, [bindingOf(missing, 'default')])).toBe(
    `${notHeld}; resolution errors: [roles.rbac.authorization.k8s.io "missing" not found]`,
  );
});

it('binds a role that etcd has but the cache has not seen yet', async () => {
  const lab = await labWithObjects(grant(onPods('get'), onRbac('*', 'create')));
  await lab.core.caches.of(kindNamed('Role')).start();
  lab.etcd.watchDelayMs = 500;
  await lab.put(reader);
  expect(lab.core.caches.of(kindNamed('Role')).get('/registry/roles/default/reader')).toBeUndefined();
  const path = `${rbac}/namespaces/default/rolebindings`;
  const response = lab.ask({ method: 'POST', path, body: forBob(reader, 'default'), as: student });
  await settle();
  await lab.clock.advance(2_000);
  expect((await response).status).toBe(201);
});
