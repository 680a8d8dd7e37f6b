import { expect, it } from 'vitest';
import type { KubeObject } from '#apimachinery';
import type { HttpResponse, Identity } from '#host';
import type { APIService } from '#api';
import { discover, remoteVersions } from '../../../../../src/control-plane/apiserver/aggregation/remote.ts';
import { apiService, resources, service } from './fixtures.ts';
import { make, labWithObjects } from '../lab/objects.ts';
import { fakeServer, response } from '../lab/http.ts';

const root = '/apis/example.com/v1';
const discovery = response(200, JSON.stringify({ resources }));

async function labWithServer(result: HttpResponse | Error, registered: KubeObject = apiService()) {
  const server = fakeServer(() => (result instanceof Error ? Promise.reject(result) : result));
  return {
    server,
    lab: await labWithObjects([service, registered, make('APIService', 'v1.local.com', { spec: {} })], { connect: server.connect }),
  };
}

it.each([
  ['GET', undefined],
  ['HEAD', undefined],
  ['POST', 'thing'],
])("forwards %s with the caller's identity in place of the credentials", async (method, body) => {
  const { server, lab } = await labWithServer(
    response(202, 'done', [
      ['x-own', '1'],
      ['keep-alive', '5'],
    ]),
  );
  const headers = { 'user-agent': 'test', 'content-type': 'text/plain', authorization: 'Bearer x', 'x-remote-user': 'other' };
  const answer = await lab.ask({ method, path: `${root}/things?limit=5`, headers, body: 'thing' });
  expect([answer.status, answer.text, answer.header('x-own'), answer.header('keep-alive'), server.openConnections]).toEqual([
    202,
    'done',
    '1',
    undefined,
    0,
  ]);
  expect(server.calls).toEqual([
    {
      target: { scheme: 'https', address: '10.96.0.7', port: 443, serverName: 'things.default.svc', rootCas: [] },
      options: { timeoutMs: Infinity, signal: expect.any(AbortSignal) },
      request: {
        method,
        path: `${root}/things?limit=5`,
        body,
        headers: [
          ['user-agent', 'test'],
          ['content-type', 'text/plain'],
          ['x-remote-user', 'kubernetes-admin'],
          ['x-remote-group', 'system:masters'],
          ['x-remote-group', 'system:authenticated'],
          ['x-remote-extra-authentication.kubernetes.io%2fcredential-id', expect.stringContaining('X509SHA256=')],
          ['host', 'things.default.svc'],
        ],
      },
    },
  ]);
});

it.each([
  [root, 'False', 503, 'service unavailable\n'],
  [root, 'True', 503, 'error trying to reach service: refused'],
  ['/apis/local.com/v1', 'True', 404, '404 page not found\n'],
  ['/other/example.com/v1', 'True', 404, '404 page not found\n'],
])("responds to %s if Available is %s and the server can't be reached", async (path, available, status, text) => {
  const { server, lab } = await labWithServer(new Error('refused'), apiService(available));
  expect([await lab.ask({ path }), server.openConnections]).toMatchObject([{ status, text }, 0]);
});

it("discovers as the aggregator, with the front proxy's certificate", async () => {
  const { server, lab } = await labWithServer(discovery);
  const frontProxy = { chain: [] } as unknown as Identity;
  expect(await discover({ ...lab.core, frontProxy }, apiService('True', { insecureSkipTLSVerify: true }) as APIService)).toEqual(resources);
  expect(server).toMatchObject({
    openConnections: 0,
    calls: [
      {
        target: { identity: frontProxy },
        request: { path: root, headers: expect.arrayContaining([['x-remote-user', 'system:kube-aggregator']]) },
      },
    ],
  });
  expect(server.calls[0]?.target.rootCas).toBeUndefined();
});

it.each([
  ['responds', 'True', discovery, resources, []],
  ['is unavailable', 'False', discovery, undefined, []],
  ['fails', 'True', new Error('refused'), undefined, ['warning discovery of v1.example.com: refused']],
])('lists the version of a server that %s', async (_, available, result, expected, logs) => {
  const { lab } = await labWithServer(result, apiService(available));
  expect([await remoteVersions(lab.core), lab.logs]).toEqual([[{ group: 'example.com', version: 'v1', resources: expected }], logs]);
});

it('lists a group from cached results, without a request', async () => {
  const { server, lab } = await labWithServer(discovery);
  lab.core.remoteResources.set('v1.example.com', resources);
  const { items } = (
    await lab.ask({ path: '/apis', headers: { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' } })
  ).json;
  expect([items.at(-1).versions, server.calls]).toMatchObject([
    [{ version: 'v1', freshness: 'Current', resources: [{ resource: 'things', scope: 'Namespaced' }] }],
    [],
  ]);
});

it('lists an unavailable version as stale', async () => {
  const { lab } = await labWithServer(discovery, apiService('False'));
  expect((await lab.ask({ path: '/apis' })).json.groups.at(-1)).toMatchObject({
    name: 'example.com',
    versions: [{ groupVersion: 'example.com/v1' }],
  });
  const { items } = (
    await lab.ask({ path: '/apis', headers: { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' } })
  ).json;
  expect(items.at(-1).versions).toEqual([{ version: 'v1', resources: [], freshness: 'Stale' }]);
});
