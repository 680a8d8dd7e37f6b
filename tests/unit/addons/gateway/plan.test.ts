/** Which listeners a route attaches to, and which backends it may use. */
import { expect, it } from 'vitest';
import { planCluster } from '../../../../src/addons/gateway/plan.ts';
import type { ClusterView } from '../../../../src/addons/gateway/references.ts';

const group = 'gateway.networking.k8s.io';
const parent = (name: string, more: object = {}) => ({ group, kind: 'Gateway', name, namespace: 'infra', ...more });
const gateway = (name: string, ...listeners: object[]) => ({
  metadata: { name, namespace: 'infra' },
  spec: {
    gatewayClassName: 'lab',
    listeners: listeners.map((each) => ({ protocol: 'HTTP', allowedRoutes: { namespaces: { from: 'All' } }, ...each })),
  },
});
const route = (spec: object, metadata: object = {}) => ({
  metadata: { name: 'web', namespace: 'shop', ...metadata },
  spec: { parentRefs: [parent('main')], rules: [{}], ...spec },
});

function plan(httpRoutes: object[], grants: object[] = []) {
  return planCluster({
    classes: [{ metadata: { name: 'lab' }, spec: { controllerName: 'tabernetes.example/gateway-controller' } }],
    gateways: [
      gateway('main', { name: 'any', port: 80 }, { name: 'wild', port: 8080, hostname: '*.shop.test' }),
      gateway('second', { name: 'exact', port: 80, hostname: 'www.shop.test' }),
    ],
    httpRoutes,
    grpcRoutes: [],
    grants,
    service: () => ({ spec: { ports: [{ port: 80 }, { port: 81 }] } }),
  } as unknown as ClusterView);
}

it.each([
  [{}, ['any ', 'wild *.shop.test']],
  [{ parentRefs: [parent('main', { port: 8080 })] }, ['wild *.shop.test']],
  [{ parentRefs: [parent('main', { sectionName: 'wild', port: 80 })] }, []],
  [{ parentRefs: [parent('main', { sectionName: 'any' }), parent('second')] }, ['any ', 'exact www.shop.test']],
  [{ hostnames: ['shop.test', 'a.shop.test'] }, ['any shop.test', 'any a.shop.test', 'wild a.shop.test']],
  [{ hostnames: ['*.shop.test'], parentRefs: [parent('second')] }, ['exact www.shop.test']],
])('a route with %j is served by the listeners and for the hostnames %j', (spec, expected) => {
  const listeners = [...plan([route(spec)]).gateways.values()].flatMap((each) => each.listeners);
  const served = listeners.flatMap(({ spec: { name }, candidates }) => candidates.map(({ hostname }) => `${name} ${hostname}`));
  expect(served.sort()).toEqual(expected.toSorted());
});

it('among equal matches, the older route wins, and then its first rule', () => {
  const newer = route({}, { name: 'a', creationTimestamp: '2026-01-02T00:00:00Z' });
  const older = route({ rules: [{}, {}] }, { name: 'b', creationTimestamp: '2026-01-01T00:00:00Z' });
  const [listener] = plan([newer, older]).gateways.get('infra/main')!.listeners;
  expect(listener!.candidates.map(({ rule }) => rule.name)).toEqual([
    'spec.rules[0] of the HTTPRoute shop/b',
    'spec.rules[1] of the HTTPRoute shop/b',
    'spec.rules[0] of the HTTPRoute shop/a',
  ]);
});

const service = { group: '', kind: 'Service' };

it("a backend uses the Service's port that it names, and has a weight of 1 by default", () => {
  const backendRefs = [{ port: 81, weight: 9 }, { port: 80 }, { port: 82 }].map((each) => ({ ...service, name: 'api', ...each }));
  const { rules, unresolved } = plan([route({ rules: [{ backendRefs }] })]).routes[0]!;
  expect(rules[0]!.backends.map(({ target, weight }) => [target?.port.port, weight])).toEqual([
    [81, 9],
    [80, 1],
    [undefined, 1],
  ]);
  expect(unresolved).toEqual([{ reason: 'BackendNotFound', message: "The Service shop/api doesn't have the TCP port 82." }]);
});

it.each([
  ['that names the Service and the namespace among others', 'data', ['blog', 'shop'], ['cache', 'db'], []],
  ['for another Service', 'data', ['shop'], ['cache'], ['RefNotPermitted']],
  ['for the routes of another namespace', 'data', ['blog'], ['db'], ['RefNotPermitted']],
  ["in the route's own namespace", 'shop', ['shop'], ['db'], ['RefNotPermitted']],
])('checks a backend in another namespace against a ReferenceGrant %s', (_title, namespace, from, to, reasons) => {
  const spec = { from: from.map((name) => ({ group, kind: 'HTTPRoute', namespace: name })), to: to.map((name) => ({ ...service, name })) };
  const across = route({ rules: [{ backendRefs: [{ ...service, name: 'db', namespace: 'data', port: 80 }] }] });
  expect(plan([across], [{ metadata: { namespace }, spec }]).routes[0]!.unresolved.map(({ reason }) => reason)).toEqual(reasons);
});
