// @covers src/kubernetes/apimachinery/status.ts
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startBareLab, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps, pod, pods } from './fixtures.ts';
import { beforeNextWrite, failureOf, patch, post, put, remove } from '../lab/requests.ts';

it("releases a Service's IP and node port with its last finalizer", async () => {
  const lab = await startBareLab();
  const path = '/api/v1/namespaces/default/services';
  const spec = { type: 'NodePort', clusterIP: '10.96.0.50', ports: [{ port: 80, nodePort: 30080 }] };
  const create = async (name: string): Promise<number> =>
    (await lab.ask({ method: 'POST', path, body: { metadata: { name, finalizers: ['example.com/hold'] }, spec } })).status;
  expect(await create('a')).toBe(201);
  await lab.ask({ method: 'DELETE', path: `${path}/a` });
  const patch = { method: 'PATCH', headers: { 'content-type': 'application/merge-patch+json' }, body: { metadata: { finalizers: null } } };
  await lab.ask({ ...patch, path: `${path}/a?dryRun=All` });
  expect(await create('b')).toBe(422);
  await lab.ask({ ...patch, path: `${path}/a` });
  expect(await create('b')).toBe(201);
});

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startBareLab();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('answers 409 to an update made from an old version', async () => {
    const created = await lab.ask({ method: 'POST', path: maps, body: configMap('a') });
    await lab.ask({ method: 'PUT', path: `${maps}/a`, body: { ...created.json, data: { a: '2' } } });
    const stale = await lab.ask({ method: 'PUT', path: `${maps}/a`, body: { ...created.json, data: { a: '3' } } });
    expect(stale.status).toBe(409);
    expect(stale.json.message).toBe(
      'Operation cannot be fulfilled on configmaps "a": the object has been modified; please apply your changes to the latest version and try again',
    );
  });

  it('does not write an update that changes nothing', async () => {
    const created = await lab.ask({ method: 'POST', path: maps, body: configMap('a') });
    const again = await lab.ask({ method: 'PUT', path: `${maps}/a`, body: configMap('a') });
    expect(again.status).toBe(200);
    expect(again.json.metadata.resourceVersion).toBe(created.json.metadata.resourceVersion);
  });
});

it('treats the UID as a precondition in a PUT, and as an immutable field in a patch', async () => {
  const lab = await startBareLab();
  const { uid } = (await post(lab, maps, configMap('a'))).json.metadata;
  expect(failureOf(await put(lab, `${maps}/a`, configMap('a', {}, { uid: 'other' })))).toMatch(
    new RegExp(`^409 .*Precondition failed: UID in precondition: other, UID in object meta: ${uid}$`),
  );
  expect(failureOf(await patch(lab, `${maps}/a`, { metadata: { uid: 'other' } }))).toMatch(/^422 .*metadata.uid: .*field is immutable$/);
});

const leases = '/apis/coordination.k8s.io/v1/namespaces/default/leases';
const services = '/api/v1/namespaces/default/services';

it('creates a missing object only if its kind allows that, and ignores its resource version', async () => {
  const lab = await startBareLab();
  expect(failureOf(await put(lab, `${maps}/a`, configMap('a')))).toBe('404 configmaps "a" not found');
  const { status, json } = await put(lab, `${leases}/a`, { metadata: { name: 'a', resourceVersion: '9' }, spec: { holderIdentity: 'me' } });
  expect([status, json.metadata]).toMatchObject([201, { namespace: 'default', managedFields: [{ manager: 'oracle' }] }]);
});

it('needs a resource version only if the kind has no unconditional updates', async () => {
  const lab = await startBareLab();
  await post(lab, leases, { metadata: { name: 'a' } });
  await post(lab, maps, configMap('a'));
  expect(failureOf(await put(lab, `${leases}/a`, { metadata: { name: 'a' } }))).toMatch(/^422 .*must be specified for an update$/);
  expect((await put(lab, `${maps}/a`, configMap('a', { a: '2' }, { resourceVersion: '0' }))).status).toBe(200);
});

it('applies a patch again after a concurrent write, and records its manager', async () => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a'));
  beforeNextWrite(lab, () => patch(lab, `${maps}/a?fieldManager=first`, { data: { b: '2' } }));
  const { json } = await patch(lab, `${maps}/a?fieldManager=second`, { data: { c: '3' } });
  expect(json.data).toEqual({ a: '1', b: '2', c: '3' });
  expect(json.metadata.managedFields.map(({ manager }: { manager: string }) => manager).sort()).toEqual(['first', 'oracle', 'second']);
});

it('keeps only the node port of the attempt that was stored', async () => {
  const lab = await startBareLab();
  const create = async (name: string, nodePort: number): Promise<number> =>
    (await post(lab, services, { metadata: { name }, spec: { type: 'NodePort', ports: [{ port: 80, nodePort }] } })).status;
  await create('a', 30_001);
  beforeNextWrite(lab, () => patch(lab, `${services}/a`, { metadata: { labels: { a: 'b' } } }));
  expect((await patch(lab, `${services}/a`, { spec: { ports: [{ port: 80, nodePort: 30_002 }] } })).status).toBe(200);
  expect([await create('b', 30_001), await create('c', 30_002)]).toEqual([201, 422]);
});

it.each([
  ['a finalizer', maps, configMap('a', {}, { finalizers: ['example.com/hold'] })],
  ['a grace period', pods, pod('a', {}, { nodeName: 'worker-1' })],
  ['a finalizer in its spec', '/api/v1/namespaces', { metadata: { name: 'a' } }],
])("doesn't remove a terminating object that still has %s", async (_, path, body) => {
  const lab = await startBareLab();
  await post(lab, path, body);
  await remove(lab, `${path}/a`);
  await patch(lab, `${path}/a`, { metadata: { labels: { a: 'b' } } });
  expect((await lab.ask({ path: `${path}/a` })).json.metadata.labels).toMatchObject({ a: 'b' });
});

it('runs mutating and validating admission', async () => {
  const lab = await startBareLab();
  await post(lab, '/api/v1/namespaces/default/limitranges', {
    metadata: { name: 'a' },
    spec: { limits: [{ type: 'PersistentVolumeClaim', max: { storage: '2Gi' } }] },
  });
  const claims = '/api/v1/namespaces/default/persistentvolumeclaims';
  const resources = (storage: string) => ({ requests: { storage } });
  await post(lab, claims, { metadata: { name: 'a' }, spec: { accessModes: ['ReadWriteOnce'], resources: resources('1Gi') } });
  await patch(lab, `${claims}/a/status`, { status: { phase: 'Bound' } });
  expect((await patch(lab, `${claims}/a`, { spec: { resources: resources('3Gi') } })).status).toBe(403);
  await post(lab, pods, pod('a'));
  const { json } = await patch(lab, `${pods}/a`, { spec: { priority: null } });
  expect(json.spec.priority).toBe(0);
});
