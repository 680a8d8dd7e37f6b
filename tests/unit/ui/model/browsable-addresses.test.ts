/** How the browser panel finds the Gateway for an HTTPRoute's hostname. */
import { expect, test } from 'vitest';
import { routeAddresses, accessRouteTo, type Reachable } from '../../../../src/ui/model/browsable-addresses.ts';

const metadata = (name: string) => ({ name, namespace: 'default' });
const gateways: Reachable[] = [
  {
    metadata: metadata('main'),
    spec: {
      listeners: [
        { name: 'http', protocol: 'HTTP', port: 8080 },
        { name: 'https', protocol: 'HTTPS', port: 443, hostname: '*.shop.test' },
      ],
    },
    status: { addresses: [{ type: 'IPAddress', value: '10.0.101.1' }] },
  },
];
const route = (parent: string, ...hostnames: string[]): Reachable => ({
  metadata: metadata('web'),
  spec: { parentRefs: [{ name: parent }], hostnames, rules: [{ matches: [{ path: { value: '/api' } }] }] },
});

test.each([
  [route('main', 'a.shop.test', 'b.test'), ['a.shop.test:8080/api', 'b.test:8080/api', 'https://a.shop.test/api']],
  [route('main'), ['10.0.101.1:8080/api', 'https://www.shop.test/api']],
  [route('missing', 'b.test'), []],
])('offers the hosts that a route shares with its listeners (%#)', (each, offers) =>
  expect(routeAddresses(each, gateways)).toEqual(offers),
);

test.each([
  ['https://a.b.shop.test', route('main'), { by: 'gateway', at: '10.0.101.1' }],
  ['http://b.test', route('missing', 'b.test'), { by: 'unattached', at: 'web' }],
  ['http://worker-1:30080', route('main'), { by: 'direct', at: 'worker-1:30080' }],
])('finds the way to %s', (url, each, way) =>
  expect(accessRouteTo(new URL(url), { services: [], ingresses: [], nodes: [], gateways, httpRoutes: [each] })).toEqual(way),
);
