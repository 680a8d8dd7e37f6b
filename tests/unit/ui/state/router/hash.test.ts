import { expect, test } from 'vitest';
import { PANELS } from '../../../../../src/ui/app/shell/panels.ts';
import { hashOf, parseHash } from '../../../../../src/ui/state/router/hash.ts';
import { FIRST_ROUTE, type Route } from '../../../../../src/ui/state/router/route.ts';

const route = (more: Partial<Route>): Route => ({ ...FIRST_ROUTE, panel: more.selection && 'selected', ...more });

test.each([
  ['#map', route({})],
  ['#map/selected', route({ panel: 'selected' })],
  [
    '#map/faults?scene=node&node=w-1&pod=default%2Fweb',
    route({ panel: 'faults', scene: { show: 'node', node: 'w-1', pod: 'default/web' } }),
  ],
  ['#map?scene=service&replay=request&trace=a1', route({ scene: { show: 'service' }, replay: { of: 'request', traceId: 'a1' } })],
  ['#dashboard/pods/_?panel=cluster', route({ stage: 'dashboard', panel: 'cluster' })],
  ['#handbook?panel=cluster', route({ stage: 'handbook', panel: 'cluster' })],
  ['#map?guide=machines%2Fcreate-the-cluster%2F2', route({ guide: 'machines/create-the-cluster/2' })],
  ['#handbook/guides', route({ stage: 'handbook', topic: 'guides' })],
  ['#map?scene=service&service=shop%2Fcart', route({ scene: { show: 'service', service: 'shop/cart' } })],
  ['#map?scene=workloads&workload=web', route({ scene: { show: 'workloads', workload: 'web' } })],
  ['#map?scene=access&binding=%2Fadmins', route({ scene: { show: 'access', binding: '/admins' } })],
  ['#map?replay=election', route({ replay: { of: 'election' } })],
  ['#map?replay=election-steps', route({ replay: { of: 'election-steps' } })],
  ['#map/link/cp-1/cp-2', route({ selection: { kind: 'link', machine: 'cp-1', other: 'cp-2' } })],
  ['#map/browser/web%3A8080%2Fcart', route({ panel: 'browser', browsing: 'web:8080/cart' })],
  ['#practice/exam/1000', route({ stage: 'practice', topic: 'exam/1000' })],
  ['#dashboard/pods/shop/cart-0', route({ stage: 'dashboard', dashboard: { plural: 'pods', namespace: 'shop', name: 'cart-0' } })],
  ['#etcd/key//registry/a%20b', route({ stage: 'etcd', etcdKey: '/registry/a b' })],
  ['#handbook', route({ stage: 'handbook' })],
  ['#handbook/cluster/nodes', route({ stage: 'handbook', topic: 'cluster/nodes' })],
  ['#handbook/search/100%25%20of/a', route({ stage: 'handbook', topic: 'search/100% of/a' })],
  ['#learn/quiz/nodes', route({ stage: 'learn', topic: 'quiz/nodes' })],
  ['#learn/basics', route({ stage: 'learn', topic: 'basics' })],
  ['#practice', route({ stage: 'practice' })],
  ['#learn/faults', route({ stage: 'learn', panel: 'faults' })],
  ['#map/faults', route({ panel: 'faults' })],
  ['#map/machine/worker-1', route({ selection: { kind: 'machine', machine: 'worker-1' } })],
  ['#map/machine/cp-1/etcd', route({ selection: { kind: 'component', machine: 'cp-1', component: 'etcd' } })],
  ['#map/container/w-1/default/web/app', route({ selection: { kind: 'container', machine: 'w-1', pod: 'default/web', container: 'app' } })],
  ['#map/pod/default/web-1', route({ selection: { kind: 'pod', key: 'default/web-1' } })],
  [
    '#dashboard/deployments/kube-system',
    route({ stage: 'dashboard', dashboard: { plural: 'deployments', namespace: 'kube-system', name: '' } }),
  ],
  ['#dashboard/nodes/_/worker-1', route({ stage: 'dashboard', dashboard: { plural: 'nodes', namespace: '', name: 'worker-1' } })],
])('%s leads to a view and comes from it', (address, view) => {
  expect(hashOf(view)).toBe(address);
  expect(parseHash(address, PANELS)?.route).toEqual(view);
});

test('a question mark that was typed into a search or an address stays there', () => {
  expect(parseHash('#handbook/search/why?', PANELS)?.route.topic).toBe('search/why?');
  expect(parseHash('#map/browser/http://web/?page=2', PANELS)?.route.browsing).toBe('http://web/?page=2');
});

test.each(['', '#', '#nowhere/at/all', '#%E0%A4%A'])('%s names no view', (hash) => {
  expect(parseHash(hash, PANELS)).toBeUndefined();
});
