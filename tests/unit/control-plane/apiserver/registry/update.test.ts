import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startBareLab, startLab, startLabWithAccount, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps } from './fixtures.ts';
import { failureOf, patch, post, put } from '../lab/requests.ts';

it("releases a Service's IP and node port with its last finalizer", async () => {
  const lab = await startLab();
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
    lab = await startLabWithAccount();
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
