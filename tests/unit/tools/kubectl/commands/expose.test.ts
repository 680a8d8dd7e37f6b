import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

const PORT_80 = { port: 80, protocol: 'TCP', targetPort: 80 };

it.each([
  [
    'deploy web',
    {
      ports: [
        { name: 'port-1', port: 8080, protocol: 'TCP', targetPort: 8080 },
        { name: 'port-2', port: 53, protocol: 'UDP', targetPort: 53 },
      ],
    },
  ],
  ['deploy web --port=53', { ports: [{ port: 53, protocol: 'UDP', targetPort: 53 }] }],
  ['deploy web --port=80 --target-port=http', { ports: [{ ...PORT_80, targetPort: 'http' }] }],
  ['deploy web --port=80 --selector=app=db,tier=back', { ports: [PORT_80], selector: { app: 'db', tier: 'back' } }],
  ['deploy web --port=80 --external-ip=192.0.2.1', { ports: [PORT_80], externalIPs: ['192.0.2.1'] }],
  ['pod db --port=80', { ports: [PORT_80], selector: { app: 'db' } }],
])('expose %s creates a Service with %j', async (args, spec) => {
  const { kubectl, requests } = await createShopBench();
  await kubectl(`expose ${args}`);
  expect(requests('POST').map(({ body }) => body.spec)).toEqual([{ selector: { app: 'web' }, ...spec }]);
});

it.each([
  ['', { name: 'web', labels: { team: 'a' } }],
  ['--name=front --labels=tier=b', { name: 'front', labels: { tier: 'b' } }],
])('expose with "%s" gives the Service %j', async (flags, metadata) => {
  const { kubectl, requests } = await createShopBench();
  await kubectl(`expose deploy web ${flags}`);
  expect(requests('POST').map(({ body }) => body.metadata)).toEqual([{ namespace: 'shop', ...metadata }]);
});
