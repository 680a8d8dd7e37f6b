import { expect, it } from 'vitest';
import type { KubeObject } from '#apimachinery';
import { watchAvailability } from '../../../../../src/control-plane/apiserver/aggregation/availability.ts';
import { apiService, resources, service } from './fixtures.ts';
import { make, labWithObjects } from '../lab/objects.ts';
import { fakeServer, response } from '../lab/http.ts';

const where = 'service/things in "default"';
const endpoints = (name: string, addresses = [{ ip: '10.244.1.2' }]) =>
  make('Endpoints', 'things', { subsets: [{ addresses, ports: [{ name, port: 8443 }] }] });

async function check(objects: KubeObject[], status: number) {
  const { connect } = fakeServer(() => response(status, JSON.stringify({ resources })));
  const lab = await labWithObjects([apiService('Unknown'), ...objects], { connect });
  lab.core.remoteResources.set('v1.deleted.com', []);
  const loop = watchAvailability(lab.core);
  await lab.clock.advance(5_000);
  loop.stop();
  return { stored: await lab.read(apiService()), cached: [...lab.core.remoteResources] };
}

it.each([
  ['ServiceNotFound', [], `${where} is not present`],
  ['ServicePortError', [make('Service', 'things', { spec: { ports: [{ port: 80 }] } })], `${where} is not listening on port 443`],
  ['EndpointsNotFound', [service], `cannot find endpoints for ${where}`],
  ['MissingEndpoints', [service, endpoints('http')], `endpoints for ${where} have no addresses with port name "https"`],
  ['MissingEndpoints', [service, endpoints('https', [])], `endpoints for ${where} have no addresses with port name "https"`],
  [
    'FailedDiscoveryCheck',
    [service, endpoints('https')],
    expect.stringMatching(/^failing or missing response from https:\/\/10.96.0.7:443\/apis\/example.com\/v1: bad status from .*: 404$/),
  ],
])('marks an APIService as unavailable with %s (%#)', async (reason, objects, message) => {
  expect((await check(objects, 404)).stored).toMatchObject({
    status: { conditions: [{ type: 'Available', status: 'False', reason, message }] },
  });
});

it('marks an APIService as available, and caches the resources of existing ones only', async () => {
  expect(await check([service, endpoints('https')], 200)).toMatchObject({
    stored: { status: { conditions: [{ status: 'True', reason: 'Passed', message: 'all checks passed' }] } },
    cached: [['v1.example.com', resources]],
  });
});
