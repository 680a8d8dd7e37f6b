import { expect, it } from 'vitest';
import { beforeNextWrite, failureOf, namesOf, post, put, remove, warningsOf } from '../lab/requests.ts';
import { startBareLab, startLab } from '../lab/server.ts';
import { configMap, maps } from './fixtures.ts';

it.each([
  ['GET', '/api/v1/things', 404],
  ['GET', '/api/v1/namespaces/default/nodes', 404],
  ['GET', '/api/v1/configmaps/a', 404],
  ['GET', `${maps}/a/status`, 404],
  ['POST', '/api/v1/configmaps', 405],
  ['POST', `${maps}/a`, 405],
  ['PUT', maps, 405],
  ['PATCH', maps, 405],
  ['DELETE', '/api/v1/namespaces', 405],
  ['DELETE', '/api/v1/nodes/a/status', 405],
])('refuses %s %s with %i', async (method, path, status) => {
  const lab = await startLab({ started: false });
  const response = await lab.ask({ method, path });
  expect([response.status, response.json.message]).toEqual([status, expect.stringMatching(/^the server/)]);
});

it.each([
  [{}, 'the name of the object (a based on URL) was undeterminable: name must be provided'],
  [{ name: 'b' }, 'the name of the object (b) does not match the name on the URL (a)'],
  [{ name: 'a', namespace: 'x' }, 'the namespace of the object (x) does not match the namespace on the request (default)'],
])('refuses a PUT with the metadata %j', async (metadata, message) => {
  expect(failureOf(await put(await startLab({ started: false }), `${maps}/a`, { metadata }))).toBe(`400 ${message}`);
});

it.each([
  [maps, 'Table', 'Table'],
  [maps, 'PartialObjectMetadataList', 'PartialObjectMetadataList'],
  [maps, 'PartialObjectMetadata', 'Status'],
  ['/api/v1/namespaces/default', 'PartialObjectMetadata', 'PartialObjectMetadata'],
  ['/api/v1/namespaces/default', 'PartialObjectMetadataList', 'Status'],
])('responds to %s as %s with a %s', async (path, form, kind) => {
  const lab = await startBareLab();
  expect((await lab.ask({ path, headers: { accept: `application/json;as=${form};g=meta.k8s.io;v=v1` } })).json.kind).toBe(kind);
});

it("doesn't write if includeObject is invalid", async () => {
  const lab = await startBareLab();
  const headers = { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' };
  expect((await lab.ask({ method: 'POST', path: `${maps}?includeObject=All`, headers, body: configMap('a') })).status).toBe(400);
  expect((await post(lab, `${maps}?includeObject=All`, configMap('a'))).status).toBe(201);
});

it('reads an object from the cache only for resourceVersion=0, and waits for a future version', async () => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a'));
  lab.etcd.isDown = true;
  const responses = Promise.all(['', '0', '1', '99'].map((version) => lab.ask({ path: `${maps}/a?resourceVersion=${version}` })));
  await lab.clock.advance(3_000);
  expect((await responses).map(({ status }) => status)).toEqual([500, 200, 500, 504]);
});

it("deletes a collection's matching objects, even if one is already gone", async () => {
  const lab = await startBareLab();
  for (const name of 'abcdefg') await post(lab, maps, configMap(name));
  beforeNextWrite(lab, () => remove(lab, `${maps}/a`));
  expect(namesOf(await remove(lab, `${maps}?fieldSelector=metadata.name!=g`)).join('')).toBe('abcdef');
  expect(namesOf(await lab.ask({ path: maps }))).toEqual(['g']);
  expect((await remove(lab, maps, { preconditions: { uid: 'other' } })).status).toBe(409);
});

it('responds with 202 if a deletion with orphanDependents=false is pending', async () => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a', {}, { finalizers: ['example.com/hold'] }));
  expect((await remove(lab, `${maps}/a?orphanDependents=false`)).status).toBe(202);
});

it('warns about a deprecated kind', async () => {
  const lab = await startBareLab();
  expect(warningsOf(await lab.ask({ path: '/api/v1/endpoints' }))).toEqual([expect.stringContaining('v1 Endpoints is deprecated')]);
});
