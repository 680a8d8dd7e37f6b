/** Which Ingresses belong to the controller, and the endpoints of their backends. */
import { expect, it } from 'vitest';
import type { Ingress } from '#api';
import type { KubeObject } from '#apimachinery';
import { createStore as createCache, type InformerFactory } from '#client';
import type { Process } from '#host';
import type { Flags } from '#stdlib';
import { createStore, type Store } from '../../../../src/addons/ingress/store.ts';

function storeOf(objects: Record<string, object[]>, watchesWithoutClass = false): Store {
  const informer = ({ plural }: { plural: string }) => {
    const lister = createCache<KubeObject>();
    for (const object of objects[plural] ?? []) lister.put(object as KubeObject);
    return { lister, addHandler: () => undefined };
  };
  const flags = { get: () => undefined, on: () => watchesWithoutClass };
  return createStore({} as Process, flags as unknown as Flags, { informer } as unknown as InformerFactory);
}

const ingressOf = (metadata: object, spec: object = {}) => ({ metadata: { name: 'web', namespace: 'shop', ...metadata }, spec }) as Ingress;
const annotated = (name: string) => ingressOf({ annotations: { 'kubernetes.io/ingress.class': name } });

it.each([
  ['a class of this controller', ingressOf({}, { ingressClassName: 'public' }), false, true],
  ['a class of another controller', ingressOf({}, { ingressClassName: 'traefik' }), true, false],
  ['the class annotation nginx', annotated('nginx'), false, true],
  ['another class annotation', annotated('traefik'), true, false],
  ['no class', ingressOf({}), false, false],
  ['no class, under --watch-ingress-without-class', ingressOf({}), true, true],
])('decides whether to serve an Ingress with %s', (_title, ingress, watchesWithoutClass, isServed) => {
  const ingressclasses = [
    { metadata: { name: 'public' }, spec: { controller: 'k8s.io/ingress-nginx' } },
    { metadata: { name: 'traefik' }, spec: { controller: 'traefik.io/ingress-controller' } },
  ];
  expect(storeOf({ ingressclasses }, watchesWithoutClass).isOurs(ingress)).toBe(isServed);
});

it('lists the oldest Ingress first', () => {
  const ingresses = Object.entries({ a: 2022, b: 2020, c: 2021 }).map(([name, year]) =>
    ingressOf({ name, creationTimestamp: `${year}-01-01T00:00:00Z` }),
  );
  expect(
    storeOf({ ingresses }, true)
      .ours()
      .map(({ metadata }) => metadata.name),
  ).toEqual(['b', 'c', 'a']);
});

const atPort = (port: number) => ['10.244.1.2', '10.244.1.4'].map((address) => ({ address, port }));

it.each([
  [{ number: 80 }, atPort(8080)],
  [{ number: 81 }, atPort(9090)],
  [{ name: 'admin' }, atPort(9090)],
  [{ number: 82 }, 'Service "shop/web" does not have any active Endpoint.'],
])("the port %j leads to the ready endpoints of the Service in the Ingress's namespace", (port, expected) => {
  const ports = [
    { name: 'http', port: 80 },
    { name: 'admin', port: 81 },
  ];
  const slice = (namespace: string, service: string, address: string, ready = true) => ({
    metadata: { name: address, namespace, labels: { 'kubernetes.io/service-name': service } },
    ports: [
      { name: 'admin', port: 9090 },
      { name: 'http', port: 8080 },
    ],
    endpoints: [{ addresses: [address], conditions: { ready } }],
  });
  const store = storeOf({
    services: [{ metadata: { name: 'web', namespace: 'shop' }, spec: { ports } }],
    endpointslices: [
      slice('shop', 'web', '10.244.1.2'),
      slice('shop', 'web', '10.244.1.3', false),
      slice('shop', 'web', '10.244.1.4'),
      slice('shop', 'db', '10.244.1.5'),
      slice('default', 'web', '10.244.1.6'),
    ],
  });
  expect(store.endpoints({ ingress: ingressOf({}), backend: { service: { name: 'web', port } } })).toEqual(expected);
});
