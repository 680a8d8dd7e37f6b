import { expect, it } from 'vitest';
import { kinds, kindOf } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { createWatchCaches } from '../../../../../src/control-plane/apiserver/watch-cache/caches.ts';
import { createManualClock, settle } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';
import { countCosts, podKind, storedPod } from './fixtures.ts';

function setUp() {
  const [clock, costs] = [createManualClock(), countCosts()];
  const etcd = createMemoryEtcd(clock);
  const write = (path: string) => etcd.txn({ compare: [], success: [{ put: storedPod(path) }], failure: [] });
  return { etcd, costs, write, caches: createWatchCaches(etcd, clock, releaseNamed(CURRENT), costs, () => undefined) };
}

it('starts an on-demand cache only when a started server uses it', async () => {
  const { caches } = setUp();
  const lazyKind = kinds.find(({ cachedOnDemand }) => cachedOnDemand)!;
  const lazy = caches.of(lazyKind);
  expect([caches.unsynced.includes('pods'), caches.revision]).toEqual([true, 0]);
  await caches.startAll();
  expect([caches.unsynced, caches.revision, lazy.isSynced]).toEqual([[], 1, false]);
  caches.of(lazyKind);
  await settle();
  expect(lazy.isSynced).toBe(true);
  expect(() => caches.of(kindOf('v1', 'ComponentStatus')!)).toThrow('ComponentStatus is not a stored kind');
});

it('reuses a cached version only for the same revision and text', async () => {
  const { etcd, caches, write } = setUp();
  await write('x/a');
  await caches.startAll();
  const kv = (await etcd.range({ key: '/registry/pods/x/a' })).kvs[0]!;
  const isReused = (change: object): boolean => caches.decode(podKind, { ...kv, ...change }) === caches.of(podKind).get(kv.key);
  expect([{}, { modRevision: 9 }, { value: `${kv.value} ` }].map(isReused)).toEqual([true, false, false]);
});

it("stops a dropped kind's cache and frees its memory", async () => {
  const { caches, costs, write } = setUp();
  await write('x/a');
  await caches.startAll();
  await settle();
  caches.drop({ ...podKind });
  caches.drop(podKind);
  await write('x/b');
  expect(costs.objects).toBe(0);
  expect(() => caches.of(podKind)).toThrow('the server could not find the requested resource');
});
