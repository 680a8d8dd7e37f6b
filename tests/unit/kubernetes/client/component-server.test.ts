import { expect, test } from 'vitest';
import { serveComponent, type RestClient } from '#client';
import { createHttpClient, type HeaderPairs } from '#host';
import { clientCluster } from './client-bench.ts';

/** An API server for which a token is its user's name. The token `expired` is invalid, and only `monitor` has permissions. */
const reviewer = {
  json: ({ body: { spec } }: { body: { spec: { token?: string; user?: string } } }) =>
    Promise.resolve({
      status: { authenticated: spec.token !== 'expired', user: { username: spec.token }, allowed: spec.user === 'monitor' },
    }),
} as unknown as RestClient;

test.each([
  ['/livez', '', 200, 'ok'],
  ['/readyz', '', 500, '[+]ping ok\n[-]sched-handler-sync failed: reason withheld\nreadyz check failed\n'],
  ['/metrics', '', 403, expect.stringContaining('system:anonymous')],
  ['/metrics', 'expired', 401, expect.stringContaining('Unauthorized')],
  ['/metrics', 'kim', 403, expect.stringContaining('cannot get path')],
  ['/flagz', 'monitor', 200, 'v=2'],
  ['/other', 'monitor', 404, '404 page not found\n'],
])('%s with the token "%s" returns %d', async (path, token, status, body) => {
  const { process, settled } = await clientCluster('component server');
  const { network, clock, telemetry } = process;
  const readinessChecks = { 'sched-handler-sync': () => false };
  await settled(serveComponent({ network, telemetry, port: 10259, reviewer, readinessChecks, flagz: 'v=2' }));
  const headers: HeaderPairs = token ? [['authorization', `Bearer ${token}`]] : [];
  const client = createHttpClient(network, clock, { address: '127.0.0.1', port: 10259 });
  const response = await settled(client.request({ method: 'GET', path, headers }));
  expect([response.status, await settled(response.text())]).toEqual([status, body]);
});
