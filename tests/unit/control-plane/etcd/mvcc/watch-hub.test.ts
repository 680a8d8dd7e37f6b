import { expect, it } from 'vitest';
import { Store } from '../../../../../src/control-plane/etcd/mvcc/store.ts';
import { WATCHER_QUEUE_MAX, WatchHub, type Watcher } from '../../../../../src/control-plane/etcd/mvcc/watch-hub.ts';
import { put } from './fixtures.ts';

function setUp() {
  const store = new Store();
  const hub = new WatchHub(store);
  const notified: string[] = [];
  return {
    hub,
    notified,
    add: (key: string, rangeEnd?: string, startRevision = 0) =>
      hub.add({ key, rangeEnd, startRevision, noPut: false, noDelete: false }, () => notified.push(key)),
    write(...keys: string[]): void {
      store.beginWrite();
      for (const key of keys) store.put(key, '', '0');
      const events = store.endWrite();
      hub.publish(store.revision, events);
    },
    /** Takes all batches, and returns the keys of each. */
    drain(watcher: Watcher): string[][] {
      const batches: string[][] = [];
      for (let batch = hub.take(watcher); batch?.kind === 'events'; batch = hub.take(watcher))
        batches.push(batch.events.map(({ kv }) => kv.key));
      return batches;
    },
  };
}

it.each([
  ['/a/', undefined, ['/a/']],
  ['/a/', '/a0', ['/a/', '/a/b/c']],
  ['/a/', '/c', ['/a/', '/a/b/c', '/a0', '/b']],
  ['/a', '/0', []],
  ['/', '0', ['/a', '/a/', '/a/b/c', '/a0', '/b']],
  ['/a0', '\0', ['/a0', '/b']],
])('gives the watchers from %j to %j the keys %j, live and from history', (key, rangeEnd, keys) => {
  const { add, write, drain } = setUp();
  const live = [add(key, rangeEnd), add(key, rangeEnd)];
  write('/a', '/a/', '/a/b/c', '/a0', '/b');
  expect([...live, add(key, rangeEnd, 2)].map((watcher) => drain(watcher).flat())).toEqual([keys, keys, keys]);
});

it("doesn't notify a removed watcher, or one whose start revision is in the future", () => {
  const { hub, notified, add, write } = setUp();
  const [removed, kept] = [add('a'), add('a')];
  add('b', undefined, 3);
  hub.remove(removed);
  write('a', 'b');
  expect([notified, hub.take(removed), kept.hasMore]).toEqual([['a'], undefined, true]);
  write('b');
  expect(notified).toEqual(['a', 'b']);
});

it('lets a watcher with a full queue catch up from history, in batches of 1,000 events', () => {
  const { hub, add, write, drain } = setUp();
  const watcher = add('a');
  for (let count = 0; count < WATCHER_QUEUE_MAX; count++) write('a');
  expect(hub.slowCount).toBe(0);
  for (let count = 0; count < 1_001; count++) write('a');
  expect([hub.slowCount, drain(watcher).map(({ length }) => length), hub.slowCount]).toEqual([1, [1_000, 24, 1_000, 1], 0]);
});

it('continues after the last published revision when the store is replaced', () => {
  const { hub, notified, add, write, drain } = setUp();
  const watcher = add('a', 'z');
  write('a');
  const newer = new Store();
  for (const key of 'abc') put(newer, key, '');
  hub.restore(newer);
  expect([notified, drain(watcher)]).toEqual([
    ['a', 'a'],
    [['a'], ['b', 'c']],
  ]);
});
