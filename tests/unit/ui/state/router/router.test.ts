import { expect, test } from 'vitest';
import type { Router } from '../../../../../src/ui/state/router/router.svelte.ts';
import { pageAt } from './fixtures.ts';

test.each([
  ['', '#map'],
  ['?panels=etcd,map', '#etcd'],
  ['?panels=lesson,map', '#learn'],
  ['?panels=api,dashboard', '#dashboard/pods/_?panel=requests'],
  ['?tasks=crash-loop', '#learn'],
  ['#help', '#handbook/guides'],
  ['#help/faults', '#handbook/guides?panel=faults'],
  ['#help?guide=helm', '#handbook/guide?guide=helm'],
  ['?embed#help', '#handbook/guides'],
  ['?embed&panels=lesson,map', '#map'],
  ['?embed&panels=etcd,faults#dashboard', '#etcd'],
  ['?embed&panels=etcd,faults#etcd/faults', '#etcd/faults'],
  ['?embed&panels=etcd,faults#etcd/requests', '#etcd'],
])('the URL "%s" opens %s', (url, hash) => expect(pageAt(url).router.hash).toBe(hash));

test.each<[string, string, (router: Router) => void, string]>([
  ['another view closes the panel', '#map/faults', (router) => router.go('etcd'), '#etcd'],
  ['a topic ends with its view', '#learn/basics', (router) => router.go('practice'), '#practice'],
  ['a panel ends a replay', '#map?replay=election', (router) => router.open('faults'), '#map/faults'],
  ['a selection opens Details', '#map/faults', (router) => router.select({ kind: 'pod', key: 'shop/web' }), '#map/pod/shop/web'],
  ['deselecting closes Details', '#map/machine/worker-1', (router) => router.deselect(), '#map'],
  ['an address opens beside the map', '#files', (router) => router.browse('web'), '#map/browser/web'],
  ['a scene brings the map', '#etcd', (router) => router.showScene({ show: 'node', node: 'a' }), '#map?scene=node&node=a'],
  [
    'a scene ends a replay, and keeps the panel',
    '#map/faults?replay=election',
    (router) => router.showScene({ show: 'load' }),
    '#map/faults?scene=load',
  ],
  ['a recording keeps the scene', '#map?scene=load', (router) => router.openReplay({ of: 'request' }), '#map?scene=load&replay=request'],
  ['beats need the whole cluster', '#map/faults?scene=load', (router) => router.openReplay({ of: 'beats' }), '#map?replay=beats'],
  [
    'so do an election’s steps',
    '#map/faults?scene=load',
    (router) => router.openReplay({ of: 'election-steps' }),
    '#map?replay=election-steps',
  ],
  [
    'a link to them drops its scene and trace',
    '#map?scene=load&replay=election-steps&trace=a1',
    () => undefined,
    '#map?replay=election-steps',
  ],
  [
    'they outlast the recording that they replaced',
    '#map?replay=election-steps',
    (router) => router.dropRecording(),
    '#map?replay=election-steps',
  ],
  ['a replay can be closed', '#map?scene=load&replay=request', (router) => router.closeReplay(), '#map?scene=load'],
  ['another kind keeps the namespace', '#dashboard/pods/shop/web', (router) => router.showKind('services'), '#dashboard/services/shop'],
  ['an object opens in the dashboard', '#map', (router) => router.showObject('pods', 'shop', 'web'), '#dashboard/pods/shop/web'],
  ['the editor covers the view', '#etcd', (router) => router.showEditor(), '#etcd?front=editor'],
  ['the editor doesn’t cover Files', '#files', (router) => router.showEditor(), '#files'],
  ['a view replaces the editor', '#etcd?front=editor', (router) => router.go('etcd'), '#etcd'],
])('%s', (_, from, act, hash) => {
  const { router } = pageAt(from);
  act(router);
  expect(router.hash).toBe(hash);
});

test('a view reopens where it was left, without the selection or replay', () => {
  const { router } = pageAt('#map/machine/worker-1?scene=node&replay=election');
  router.showObject('pods', 'shop', 'web');
  router.go('map');
  expect([router.hash, router.selection]).toEqual(['#map?scene=node', undefined]);
  router.go('dashboard');
  expect(router.hash).toBe('#dashboard/pods/shop/web');
});

test('only the user’s navigation adds a history entry, and only one', () => {
  const { router } = pageAt('');
  router.adjust({ stage: 'etcd' });
  expect(router.takeNavigation()).toBe(false);
  router.open('faults');
  expect([router.takeNavigation(), router.takeNavigation()]).toEqual([true, false]);
});

test.each([
  ['lesson', 'learn', '#map'],
  ['task', 'practice', '#task'],
] as const)('with an open %s, a click on %s leads to it first, and then to the list', (open, view, hash) => {
  const { router } = pageAt('#help', open);
  router.choose(view);
  expect([router.hash, router.place]).toEqual([hash, view]);
  router.choose(view);
  expect(router.hash).toBe(`#${view}`);
});

test.each([
  ['#handbook', 'lesson', 'help'],
  ['#drill', 'nothing', 'lab'],
  ['#compare', 'nothing', 'lab'],
  ['#learn?front=editor', 'nothing', 'lab'],
  ['#dashboard', 'lesson', 'learn'],
  ['#practice', 'lesson', 'practice'],
  ['#task', 'task', 'practice'],
  ['#dashboard', 'task', 'lab'],
] as const)('at %s with %s open, the header highlights %s', (url, open, place) => expect(pageAt(url, open).router.place).toBe(place));

test.each([
  ['?panels=lesson,etcd,map', 'nothing', 'lab', '#map'],
  ['?panels=lesson,files,etcd', 'nothing', 'lab', '#files'],
  ['#task', 'exam', 'lab', '#files'],
  ['#task', 'exam', 'help', '#handbook/guides'],
  ['#dashboard', 'task', 'practice', '#task'],
  ['#dashboard', 'lesson', 'learn', '#learn'],
  ['#map?guide=helm', 'lesson', 'help', '#handbook/guide?guide=helm'],
  ['#map?guide=helm', 'nothing', 'help', '#handbook/guides?guide=helm'],
] as const)('from %s with %s open, a click on %s leads to %s', (url, open, place, hash) => {
  const { router } = pageAt(url, open);
  router.choose(place);
  expect(router.hash).toBe(hash);
});

test.each([
  ['#help', '#handbook/guides'],
  ['#handbook/keys', '#handbook/keys'],
  ['#handbook/etcd', '#task'],
  ['#handbook/search/quorum', '#task'],
])('in an exam, %s opens %s', (url, hash) => expect(pageAt(url, 'exam').router.hash).toBe(hash));

test('an exam has no way to the cluster’s views and panels, or to the handbook', () => {
  const { router } = pageAt('#dashboard', 'exam');
  for (const stage of ['map', 'etcd', 'handbook'] as const) router.go(stage);
  router.open('faults');
  expect(router.hash).toBe('#task');
  router.go('files');
  expect(router.hash).toBe('#files');
});

test('on a phone, each tab has its URL, and the lesson’s tab ends a replay', () => {
  const { router } = pageAt('#map?replay=election', 'lesson', 360);
  const hashes = (['view', 'terminal', 'lesson'] as const).map((tab) => {
    router.showTab(tab);
    return router.hash;
  });
  expect(hashes).toEqual(['#map?replay=election&front=view', '#map?replay=election&front=terminal', '#map']);
});
