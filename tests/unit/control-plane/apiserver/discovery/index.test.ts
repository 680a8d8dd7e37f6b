import { expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { startLab } from '../lab/server.ts';

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
const OLDER = AGGREGATED.replace('v2', 'v2beta1');
const minor = CURRENT.split('.')[1];

it.each([
  ['/', '', { paths: expect.arrayContaining(['/apis/apps/v1', '/readyz/etcd']) }],
  ['/version/', 'text/html', { minor, minCompatibilityMinor: String(Number(minor) - 1) }],
  ['/api', '', { serverAddressByClientCIDRs: [{ serverAddress: '10.0.0.11:6443' }] }],
  ['/api', `text/html,${AGGREGATED}`, { kind: 'APIGroupDiscoveryList', items: [{ versions: [{ version: 'v1' }] }] }],
  ['/apis', `${OLDER},${AGGREGATED}`, { items: expect.arrayContaining([expect.objectContaining({ metadata: { name: 'apps' } })]) }],
  ['/apis', `${OLDER},*/*`, { kind: 'APIGroupList' }],
  ['/apis', `application/*,${AGGREGATED}`, { kind: 'APIGroupList' }],
  ['/apis', `text/html,${OLDER}`, { code: 406 }],
  ['/api/v1', '', { groupVersion: 'v1' }],
  ['/apis/apps', '', { kind: 'APIGroup', name: 'apps' }],
  ['/apis/apps/v1/', '', { groupVersion: 'apps/v1' }],
])('serves %s to a client that accepts "%s"', async (path, accept, expected) => {
  const lab = await startLab({ started: false });
  expect((await lab.ask({ path, headers: { accept } })).json).toMatchObject(expected);
});

it.each(['/api/v2', '/apis/none', '/other/v1', '/other/apps/v1'])("doesn't know %s", async (path) => {
  expect((await (await startLab({ started: false })).ask({ path })).text).toBe('404 page not found\n');
});

it('responds with 304 if the client has the aggregated document, which has null timestamps in 1.33', async () => {
  const lab = await startLab({ started: false, config: { release: releaseNamed('1.33') } });
  const first = await lab.ask({ path: '/api', headers: { accept: AGGREGATED } });
  const second = await lab.ask({ path: '/api', headers: { accept: AGGREGATED, 'if-none-match': first.header('etag')! } });
  expect([first.json.items[0].metadata, first.header('cache-control'), second.status, second.text]).toEqual([
    { creationTimestamp: null },
    'public',
    304,
    '',
  ]);
});
