import { expect, it } from 'vitest';
import { kindOf } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { PathWriter } from '../../../../../src/control-plane/apiserver/openapi/paths.ts';
import { Components } from '../../../../../src/control-plane/apiserver/openapi/schemas.ts';

const nodes = '/api/v1/nodes';
const secrets = '/api/v1/namespaces/{namespace}/secrets';
const secret = { $ref: '#/io.k8s.api.core.v1.Secret' };

function pathsOf(isVersion3: boolean, ...kinds: string[]) {
  const writer = new PathWriter(new Components('#/', {}, releaseNamed(CURRENT)), isVersion3);
  for (const kind of kinds) writer.add(kindOf('v1', kind)!);
  return writer.paths;
}

it('has a path for each collection, object and subresource that has an operation', () => {
  const paths = pathsOf(true, 'Secret', 'Node');
  const object = 'get put patch delete parameters';
  expect(Object.fromEntries(Object.entries(paths).map(([path, item]) => [path, Object.keys(item).sort()]))).toMatchObject({
    [secrets]: ['delete', 'get', 'parameters', 'post'],
    [`${secrets}/{name}`]: object.split(' ').sort(),
    '/api/v1/secrets': ['get'],
    [nodes]: ['delete', 'get', 'post'],
    [`${nodes}/{name}/status`]: ['get', 'parameters', 'patch', 'put'],
  });
  expect(paths[nodes]).toMatchObject({ get: { operationId: 'listCoreV1Node' } });
  expect(JSON.stringify(paths[`${nodes}/{name}/status`]?.['get'])).toContain('#/io.k8s.api.core.v1.Node');
});

it.each([true, false])('describes parameters, bodies and responses (version 3: %s)', (isVersion3) => {
  const paths = pathsOf(isVersion3, 'Secret');
  const item = paths[`${secrets}/{name}`] as Record<string, Record<string, unknown>>;
  const typed = (type: string) => (isVersion3 ? { schema: { type, uniqueItems: true } } : { type, uniqueItems: true });
  const query = (name: string, type = 'string') => ({ in: 'query', name, ...typed(type) });
  expect(item['parameters']).toEqual(['namespace', 'name'].map((name) => ({ in: 'path', name, required: true, ...typed('string') })));
  expect(item['delete']?.['parameters']).toEqual([
    query('dryRun'),
    query('gracePeriodSeconds', 'integer'),
    query('orphanDependents', 'boolean'),
    query('propagationPolicy'),
  ]);
  expect(Object.keys(item['get']!)).toEqual(['operationId', 'responses', 'x-kubernetes-action', 'x-kubernetes-group-version-kind']);
  const written = ['dryRun', 'fieldManager', 'fieldValidation'].map((name) => query(name));
  const forVersion3 = {
    parameters: written,
    requestBody: { content: { '*/*': { schema: secret } }, required: true },
    responses: { 200: { content: { 'application/json': { schema: secret } } } },
  };
  const forVersion2 = {
    parameters: [{ in: 'body', required: true, schema: secret }, ...written],
    consumes: ['*/*'],
    responses: { 200: { schema: secret } },
  };
  expect([item['put'], paths[secrets]?.['post']]).toMatchObject(Array(2).fill(isVersion3 ? forVersion3 : forVersion2));
  expect(JSON.stringify(item['patch'])).toMatch(/(?=.*strategic-merge-patch).*meta\.v1\.Patch/);
});
