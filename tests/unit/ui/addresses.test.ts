import { expect, test } from 'vitest';
import { PANELS } from '../../../src/ui/app/shell/panels.ts';
import { addressOf, parseRoute, type Route } from '../../../src/ui/state/router/route.ts';

const sight = (more: Partial<Route>): Route => ({
  stage: 'map',
  panel: 'selected',
  selection: undefined,
  dashboard: { plural: 'pods', namespace: '', name: '' },
  ...more,
});

test.each([
  ['#map', sight({})],
  ['#help', sight({ stage: 'help' })],
  ['#etcd/key//registry/a%20b', sight({ stage: 'etcd', etcdKey: '/registry/a b' })],
  ['#handbook', sight({ stage: 'handbook' })],
  ['#handbook/cluster/nodes', sight({ stage: 'handbook', topic: 'cluster/nodes' })],
  ['#handbook/search/100%25%20of/a', sight({ stage: 'handbook', topic: 'search/100% of/a' })],
  ['#learn/quiz/nodes', sight({ stage: 'learn', topic: 'quiz/nodes' })],
  ['#learn/basics', sight({ stage: 'learn', topic: 'basics' })],
  ['#practice', sight({ stage: 'practice' })],
  ['#learn/faults', sight({ stage: 'learn', panel: 'faults' })],
  ['#map/faults', sight({ panel: 'faults' })],
  ['#map/machine/worker-1', sight({ selection: { kind: 'machine', machine: 'worker-1' } })],
  ['#map/machine/cp-1/etcd', sight({ selection: { kind: 'component', machine: 'cp-1', component: 'etcd' } })],
  ['#map/container/w-1/default/web/app', sight({ selection: { kind: 'container', machine: 'w-1', pod: 'default/web', container: 'app' } })],
  ['#map/pod/default/web-1', sight({ selection: { kind: 'pod', key: 'default/web-1' } })],
  [
    '#dashboard/deployments/kube-system',
    sight({ stage: 'dashboard', dashboard: { plural: 'deployments', namespace: 'kube-system', name: '' } }),
  ],
  ['#dashboard/nodes/_/worker-1', sight({ stage: 'dashboard', dashboard: { plural: 'nodes', namespace: '', name: 'worker-1' } })],
])('%s leads to a view and comes from it', (address, view) => {
  expect(addressOf(view)).toBe(address);
  expect(parseRoute(address, PANELS)).toEqual(view);
});

test.each(['', '#', '#nowhere/at/all', '#%E0%A4%A'])('%s names no view', (hash) => {
  expect(parseRoute(hash, PANELS)).toBeUndefined();
});
