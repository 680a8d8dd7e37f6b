/** How the browser panel finds the Gateway for an HTTPRoute's hostname. */
import { expect, test } from 'vitest';
import {
  routeAddresses,
  accessRouteTo,
  type Reachable,
  ingressAddresses,
  serviceAddresses,
  urlOf,
} from '../../../../src/ui/model/browsable-addresses.ts';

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

const BALANCED = { loadBalancer: { ingress: [{ ip: '10.0.100.1' }] } };
const service = (name: string, spec = {}, status = {}): Reachable => ({
  metadata: { name, namespace: 'shop' },
  spec: { ports: [{ port: 80, protocol: 'TCP' }], ...spec },
  status,
});
const ingress = (host: string | undefined, status = {}): Reachable => ({
  metadata: metadata('front'),
  spec: { rules: [{ ...(host && { host }), http: { paths: [{ path: '/' }, { path: '/api(/|$)(.*)' }] } }] },
  status,
});
const node = (address: string, status: string): Reachable => ({
  metadata: { name: address },
  status: {
    conditions: [{ type: 'Ready', status }],
    addresses: [
      { type: 'Hostname', address: 'a' },
      { type: 'InternalIP', address },
    ],
  },
});

test('offers each TCP port of a Service, and each path of an Ingress', () => {
  const ports = [...[80, 443, 8080].map((port) => ({ port, protocol: 'TCP' })), { port: 53, protocol: 'UDP' }];
  expect(serviceAddresses(service('web', { ports }))).toEqual(['web.shop.svc', 'https://web.shop.svc', 'web.shop.svc:8080']);
  expect(ingressAddresses(ingress('*.shop.test'))).toEqual(['www.shop.test/', 'www.shop.test/api']);
  expect(ingressAddresses(ingress(undefined, BALANCED))).toEqual(['10.0.100.1/', '10.0.100.1/api']);
});

test.each([
  ['www.shop.test', 'ingress', '10.0.100.1'],
  ['new.test', 'unserved', 'front'],
  ['balanced.shop:8080', 'loadBalancer', '10.0.100.1:8080'],
  ['open.shop.svc:8080', 'nodePort', '10.0.0.42:30088'],
  ['open.shop.svc.cluster.local', 'nodePort', '10.0.0.42:30080'],
  ['10.96.0.7', 'proxy', '/api/v1/namespaces/shop/services/http:inner:80/proxy'],
  ['https://inner.shop', 'proxy', '/api/v1/namespaces/shop/services/https:inner:443/proxy'],
  ['inner', 'direct', 'inner'],
])('reaches %s by the way "%s"', (text, by, at) => {
  const known = {
    services: [
      service('balanced', {}, BALANCED),
      service('open', {
        ports: [
          { port: 80, nodePort: 30080 },
          { port: 8080, nodePort: 30088 },
        ],
      }),
      service('inner', { clusterIP: '10.96.0.7' }),
    ],
    ingresses: [ingress('new.test'), ingress('*.shop.test', BALANCED)],
    nodes: [node('10.0.0.41', 'Unknown'), node('10.0.0.42', 'True')],
    gateways: [],
    httpRoutes: [],
  };
  expect(accessRouteTo(urlOf(text)!, known)).toEqual({ by, at });
});
