import { expect, it } from 'vitest';
import type { Exchange } from '../../../../../src/control-plane/apiserver/core.ts';
import { isGlobalUnicast, locationOf } from '../../../../../src/control-plane/apiserver/proxy/location.ts';
import { make, pod, labWithObjects, kindNamed } from '../lab/objects.ts';

const withIp = (name: string, ip: string, spec = {}, namespace = 'default') => pod(spec, { name, namespace }, { podIPs: [{ ip }] });
const address = (name: string, ip: string, namespace = 'default') => ({ ip, targetRef: { name, namespace } });
const endpoints = (name: string, ...subsets: object[]) => make('Endpoints', name, { subsets });
const objects = [
  withIp('web', '10.244.1.2', { containers: [{ name: 'a' }, { name: 'b', ports: [{ containerPort: 8080 }] }] }),
  withIp('bare', '10.244.1.3'),
  withIp('local', '127.0.0.1'),
  make('Node', 'a', { status: { addresses: [{ type: 'InternalIP', address: '10.0.0.21' }] } }),
  make('Service', 'web', { spec: { ports: [{ port: 80 }, { name: 'tls', port: 443 }] } }),
  endpoints(
    'web',
    { addresses: [address('web', '10.244.1.2')], ports: [{ port: 8080 }] },
    { addresses: [{ ip: '10.0.0.11' }, address('bare', '10.244.1.3')], ports: [{ name: 'tls', port: 8443 }] },
  ),
  endpoints('empty'),
  endpoints('foreign', {
    addresses: [address('web', '10.0.0.11'), address('web', '10.244.1.2', 'other'), address('local', '127.0.0.1')],
    ports: [{ port: 80 }],
  }),
];

async function locate(kind: string, name: string): Promise<string> {
  const { core } = await labWithObjects(objects);
  const {
    scheme,
    address: ip,
    port,
    isKubelet,
  } = await locationOf(core, { info: { name, namespace: 'default' } } as Exchange, kindNamed(kind));
  return `${scheme}://${ip}:${port}${isKubelet ? ' (kubelet)' : ''}`;
}

it.each([
  ['Pod', 'web', 'http://10.244.1.2:8080'],
  ['Pod', 'web:65535', 'http://10.244.1.2:65535'],
  ['Pod', 'web:https', 'http://10.244.1.2:443'],
  ['Pod', 'bare', 'http://10.244.1.3:80'],
  ['Pod', 'https:bare:', 'https://10.244.1.3:443'],
  ['Service', 'web', 'http://10.244.1.2:8080'],
  ['Service', 'web:tls', 'http://10.244.1.3:8443'],
  ['Service', 'https:web:443', 'https://10.244.1.3:8443'],
  ['Node', 'a', 'https://10.0.0.21:10250 (kubelet)'],
  ['Node', 'a:10250', 'https://10.0.0.21:10250 (kubelet)'],
  ['Node', 'a:9100', 'http://10.0.0.21:9100'],
])('resolves the %s %s to %s', async (kind, name, location) => {
  expect(await locate(kind, name)).toBe(location);
});

it.each([
  ['Pod', 'gone', 404, 'pods "gone" not found'],
  ['Pod', 'ftp:web:80', 400, 'invalid pod request "ftp:web:80"'],
  ['Pod', 'http:web:80:1', 400, 'invalid pod request "http:web:80:1"'],
  ['Pod', ':80', 400, 'invalid pod request ":80"'],
  ['Pod', 'local', 400, 'address not allowed'],
  ['Pod', 'web:65536', 503, 'error trying to reach service: dial tcp: address 65536: invalid port'],
  ['Pod', 'web:admin', 503, 'error trying to reach service: dial tcp: lookup tcp/admin: unknown port'],
  ['Service', 'gone', 404, 'endpoints "gone" not found'],
  ['Service', 'web:81', 503, 'no service port 81 found for service "web"'],
  ['Service', 'web:admin', 503, 'no endpoints available for service "web:admin"'],
  ['Service', 'empty:admin', 503, 'no endpoints available for service "empty"'],
  ['Service', 'foreign', 503, 'no endpoints available for service "foreign"'],
])('refuses the %s %s with %d', async (kind, name, code, message) => {
  await expect(locate(kind, name)).rejects.toMatchObject({ status: { code, message } });
});

it('tells ordinary addresses from special ones', () => {
  const ordinary = ['10.254.0.3', '169.1.1.1', '223.0.0.1', '240.0.0.1'];
  expect([...ordinary, '127.0.0.1', '0.0.0.0', '255.255.255.255', '169.254.1.1', '224.0.0.1', '', '::1'].filter(isGlobalUnicast)).toEqual(
    ordinary,
  );
});
