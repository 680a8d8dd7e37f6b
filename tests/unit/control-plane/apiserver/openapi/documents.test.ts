import { expect, it } from 'vitest';
import { kindsOfDefinition } from '#api';
import { definitionOf } from '../apiextensions/fixtures.ts';
import { smallDocuments } from './fixtures.ts';

it('has one version 3 document for each group version and general path', async () => {
  const { documents } = smallDocuments();
  const read = async (path: string) => JSON.parse((await documents.version3(path))?.text ?? 'null');
  expect(documents.documentPaths).toEqual([
    '.well-known/openid-configuration',
    'api',
    'api/v1',
    'apis',
    'apis/coordination.k8s.io',
    'apis/coordination.k8s.io/v1',
    'openid/v1/jwks',
    'version',
  ]);
  const { paths, components } = await read('api/v1');
  expect([Object.keys(paths).length, components.schemas['io.k8s.api.core.v1.Secret'].description]).toEqual([3, 'A Secret.']);
  expect(paths['/api/v1/secrets'].get.responses[200]).toHaveProperty('content');
  expect((await read('version')).paths['/version/'].get.responses[200]).toHaveProperty('content');
  expect(await read('apis/none/v1')).toBeNull();
});

it('has all paths in the version 2 document', async () => {
  const { paths } = JSON.parse((await smallDocuments().documents.version2()).text);
  for (const path of ['/api/v1/secrets', '/apis/coordination.k8s.io/v1/leases', '/version/'])
    expect(paths[path].get.responses[200]).toHaveProperty('schema');
});

it('rebuilds only the documents that a changed definition is in', async () => {
  const { clock, served, documents } = smallDocuments();
  const builtIn = served.all;
  async function stateWith(schema: object): Promise<unknown[]> {
    await clock.advance(1_000);
    served.all = [...builtIn, ...kindsOfDefinition(definitionOf('cats', {}, 'example.com', schema), 'hash')];
    const { changedMs } = documents;
    const built = [await documents.version3('api/v1'), await documents.version3('apis/example.com/v1'), await documents.version2()];
    return [
      changedMs,
      ...built.map((document) => document?.madeMs),
      new TextDecoder().decode(await documents.version2Protobuf()).includes('Changed.'),
    ];
  }
  expect(await stateWith({ type: 'object' })).toEqual([0, 1_000, 1_000, 1_000, false]);
  expect(await stateWith({ type: 'object', description: 'Changed.' })).toEqual([2_000, 1_000, 2_000, 2_000, true]);
  await clock.advance(1_000);
  expect(documents.changedMs).toBe(2_000);
});
