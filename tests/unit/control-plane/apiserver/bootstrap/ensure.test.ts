import { expect, it } from 'vitest';
import { defaultServiceRange } from '../../../../../src/control-plane/apiserver/allocation/service-cidrs.ts';
import { ensureInBatches, ensureObject, ensureWithStatus } from '../../../../../src/control-plane/apiserver/bootstrap/ensure.ts';
import { clusterBinding, user } from '../../../../../src/control-plane/apiserver/bootstrap/policy.ts';
import { namespaceNamed } from '../../../../../src/control-plane/apiserver/bootstrap/system-objects.ts';
import { startBareLab } from '../lab/server.ts';

it("doesn't mind that another server is first, but reports other errors", async () => {
  const { core } = (await startBareLab()).server;
  await Promise.all([ensureObject(core, namespaceNamed('a')), ensureObject(core, namespaceNamed('a'))]);
  await expect(ensureObject(core, namespaceNamed('A'))).rejects.toThrow('is invalid');
  await expect(ensureObject(core, { ...namespaceNamed('a'), kind: 'Thing' })).rejects.toThrow('v1 Thing is not registered');
});

it('completes a binding, and replaces one to another role', async () => {
  const lab = await startBareLab();
  async function subjectsAfter(role: string, subject: string): Promise<unknown> {
    await ensureObject(lab.server.core, clusterBinding(role, [user(subject)], 'a'));
    return (await lab.ask({ path: '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/a' })).json.subjects;
  }
  await subjectsAfter('view', 'ann');
  expect(await subjectsAfter('view', 'bob')).toEqual([user('ann'), user('bob')]);
  expect(await subjectsAfter('edit', 'bob')).toEqual([user('bob')]);
});

it('creates a valid object with its status in one write, and records both managers', async () => {
  const lab = await startBareLab();
  const ensure = (range: string) => ensureWithStatus(lab.server.core, defaultServiceRange(range, '2026-01-01T00:00:00Z'), 'spec', 'status');
  await expect(ensure('none')).rejects.toThrow('is invalid');
  await ensure('10.96.0.0/12');
  await ensure('none');
  const { metadata, status } = (await lab.ask({ path: '/apis/networking.k8s.io/v1/servicecidrs/kubernetes' })).json;
  expect([metadata.resourceVersion, status.conditions[0].type]).toEqual(['4', 'Ready']);
  expect(metadata.managedFields).toMatchObject([{ manager: 'status', operation: 'Apply', subresource: 'status' }, { manager: 'spec' }]);
  expect(JSON.stringify(metadata.managedFields)).not.toContain('f:reason');
});

it('starts with the batch that its address selects', async () => {
  const lab = await startBareLab({ config: { advertiseAddress: '10.0.0.13' } });
  const watch = await lab.watch({ path: `/api/v1/namespaces?watch=1&resourceVersion=${lab.etcd.revision}` });
  await ensureInBatches(lab.server.core, [...'abcd'].map(namespaceNamed));
  await lab.clock.advance(0);
  expect(watch.events.map(({ object }) => object.metadata.name).join('')).toBe('bcad');
});

it("sends one object of another server's batch ahead of the rest", async () => {
  const { core } = (await startBareLab({ config: { advertiseAddress: '10.0.0.12' } })).server;
  let steps = '';
  await ensureInBatches(core, [...'abcdefghi'].map(namespaceNamed), async (_, { metadata }) => {
    steps += metadata.name;
    await Promise.resolve();
    steps += '.';
  });
  expect(steps).toBe('adg...b.eh..c.fi..');
});
