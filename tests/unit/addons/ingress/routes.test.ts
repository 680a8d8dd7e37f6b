/** Which backend a host and a path reach, and the path that it gets. */
import { describe, expect, it } from 'vitest';
import type { Ingress } from '#api';
import { conflictOf, locationOf, planRoutes, rewritten, serverOf } from '../../../../src/addons/ingress/routes.ts';

const backendOf = (name: string) => ({ service: { name, port: { number: 80 } } });
/** Each path reads `TYPE PATH SERVICE`. */
function rule(host: string, ...texts: string[]) {
  const paths = texts.map((text) => text.split(' ')).map(([pathType, path, name]) => ({ pathType, path, backend: backendOf(name!) }));
  return { host, http: { paths } };
}
function ingressOf(name: string, spec: object, settings: Record<string, string> = {}): Ingress {
  const annotations = Object.fromEntries(Object.entries(settings).map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value]));
  return { metadata: { name, namespace: 'shop', annotations }, spec } as Ingress;
}

describe('a request', () => {
  const routes = planRoutes([
    ingressOf('shop', {
      rules: [
        rule('shop.test', 'Prefix / home', 'Prefix /api/v2 v2', 'Prefix /api api', 'Exact /api index', 'Prefix /docs/ docs'),
        rule('*.shop.test', 'Prefix / tenant'),
        rule('admin.shop.test', 'ImplementationSpecific /log logs'),
      ],
    }),
    ingressOf('cart', { rules: [rule('shop.test', 'Prefix /cart cart'), rule('', 'Prefix /any any')] }),
    ingressOf('blog', { rules: [rule('blog.test', 'Exact / posts')], defaultBackend: backendOf('archive') }),
    ingressOf('rest', { defaultBackend: backendOf('lost') }),
  ]);

  it.each([
    ['shop.test', '/', 'home'],
    ['shop.test', '/apis', 'home'],
    ['shop.test', '/API', 'home'],
    ['shop.test', '/api', 'index'],
    ['shop.test', '/api/', 'api'],
    ['shop.test', '/api/v2/orders', 'v2'],
    ['shop.test', '/docs', 'docs'],
    ['shop.test', '/cart/1', 'cart'],
    ['shop.test', '/any', 'home'],
    ['a.shop.test', '/log', 'tenant'],
    ['admin.shop.test', '/login', 'logs'],
    ['admin.shop.test', '/', 'lost'],
    ['blog.test', '/2020', 'archive'],
    ['10.0.0.20', '/any', 'any'],
    ['10.0.0.20', '/', 'lost'],
  ])('for %s%s reaches %s', (host, path, service) => {
    expect(locationOf(routes, host, path)?.backend.service?.name).toBe(service);
  });
});

it('the older of two Ingresses keeps a path, and the newer one keeps its other paths', () => {
  const older = ingressOf('older', { rules: [rule('shop.test', 'Prefix / old')] });
  const newer = ingressOf('newer', { rules: [rule('shop.test', 'Prefix / new', 'Prefix /more new')] });
  const routes = planRoutes([older, newer]);
  expect(['/', '/more'].map((path) => locationOf(routes, 'shop.test', path)?.ingress)).toEqual([older, newer]);
  expect([conflictOf(routes, older), conflictOf(routes, newer)]).toEqual([
    undefined,
    'host "shop.test" and path "/" is already defined in ingress shop/older',
  ]);
});

it('a canary joins only the path that it names, even if it is the older Ingress', () => {
  const canary = ingressOf('canary', { rules: [rule('shop.test', 'Prefix /api next')] }, { canary: 'true' });
  const routes = planRoutes([canary, ingressOf('main', { rules: [rule('shop.test', 'Prefix / home', 'Prefix /api api')] })]);
  expect(locationOf(routes, 'shop.test', '/api')).toMatchObject({ backend: backendOf('api'), canary: { backend: backendOf('next') } });
  expect(locationOf(routes, 'shop.test', '/')).not.toHaveProperty('canary');
});

it('each host gets the Secret of the TLS entry that lists it', () => {
  const hosts = ['a.test', 'b.test', 'c.test', 'x.wild.test', 'plain.test'];
  const tls = [
    { hosts: ['a.test'], secretName: 'first' },
    { hosts: ['b.test', 'c.test', '*.wild.test'], secretName: 'second' },
  ];
  const routes = planRoutes([ingressOf('web', { tls, rules: hosts.map((host) => rule(host, 'Prefix / web')) })]);
  expect(hosts.map((host) => serverOf(routes, host)?.secret)).toEqual([
    'shop/first',
    'shop/second',
    'shop/second',
    'shop/second',
    undefined,
  ]);
});

it.each([
  [{}, '/app', '/app/page', '/app/page'],
  [{ 'rewrite-target': '/' }, '/app', '/app/page', '/'],
  [{ 'rewrite-target': '/$2' }, '/app(/|$)(.*)', '/app', '/'],
  [{ 'rewrite-target': '/$2/$1' }, '/(v[0-9])/(.*)', '/v1/orders', '/orders/v1'],
  [{ 'use-regex': 'true' }, '/item/[0-9]+', '/item/42', '/item/42'],
  [{ 'use-regex': 'true' }, '/item/[0-9]+', '/old/item/42', undefined],
  [{}, '/item/[0-9]+', '/item/42', undefined],
])('with %j and the path %s, the backend gets %s as %s', (settings, path, requested, expected) => {
  const routes = planRoutes([
    ingressOf('web', { rules: [rule('shop.test', `ImplementationSpecific ${path} web`)] }, settings as Record<string, string>),
  ]);
  const location = locationOf(routes, 'shop.test', requested);
  expect(location && rewritten(location, requested)).toBe(expected);
});
