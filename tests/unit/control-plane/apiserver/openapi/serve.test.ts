import { expect, it } from 'vitest';
import { header } from '#host';
import type { Core, Exchange } from '../../../../../src/control-plane/apiserver/core.ts';
import { serveOpenApi } from '../../../../../src/control-plane/apiserver/openapi/serve.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { smallDocuments } from './fixtures.ts';

const PROTOBUF = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';

function setUp() {
  const { documents } = smallDocuments();
  return (path: string, headers: Record<string, string> = {}) =>
    serveOpenApi(
      { openApi: async () => documents } as Core,
      { info: requestInfoOf('GET', path), headers: Object.entries(headers) } as unknown as Exchange,
    );
}

it('lets clients cache a document forever only at the URL that the index gives', async () => {
  const get = setUp();
  const { serverRelativeURL } = JSON.parse((await get('/openapi/v3/'))?.body as string).paths['api/v1'];
  const cacheControlOf = async (path: string) => header((await get(path))!.headers, 'cache-control');
  expect([await cacheControlOf(serverRelativeURL), await cacheControlOf('/openapi/v3/api/v1?hash=old')]).toEqual([
    'public, immutable',
    undefined,
  ]);
  expect([await get('/openapi/v3/none'), await get('/openapi/v4')]).toEqual([undefined, undefined]);
});

it.each([
  ['text/html,*/*', 'application/json'],
  [PROTOBUF, PROTOBUF.replace('@', '.')],
])('serves version 2 to "%s" as %s, unless the client has it', async (accept, type) => {
  const get = setUp();
  const { headers } = (await get('/openapi/v2', { accept }))!;
  const again = await get('/openapi/v2', { accept, 'if-none-match': header(headers, 'etag')! });
  expect([header(headers, 'content-type'), again?.status, again?.body]).toEqual([type, 304, undefined]);
});

it.each([
  ['/openapi/v2', 'text/html'],
  ['/openapi/v3', PROTOBUF],
])('refuses %s as %s', (path, accept) => expect(setUp()(path, { accept })).rejects.toMatchObject({ status: { code: 406 } }));
