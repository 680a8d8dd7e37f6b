import { expect, it } from 'vitest';
import { keyRange } from '../../../../../src/control-plane/etcd/mvcc/key-range.ts';
import { Store } from '../../../../../src/control-plane/etcd/mvcc/store.ts';
import { keysOf, put, write } from './fixtures.ts';

/** Puts b and a at revision 2, deletes a at 3, and puts b again at 4. */
function storeOf(value = 'old'): Store {
  const store = new Store();
  write(store, () => ['b', 'a'].forEach((key) => store.put(key, value, '0')));
  write(store, () => store.deleteRange(keyRange('a', undefined)));
  put(store, 'b', 'new');
  return store;
}

it('hashes the versions up to a revision', () => {
  const [store, later] = [storeOf(), storeOf()];
  put(later, 'c', '');
  expect(later.hashAt(4)).toBe(store.hashAt());
  expect(new Set([store.hashAt(), store.hashAt(3), later.hashAt(), storeOf('other').hashAt()]).size).toBe(4);
  expect(() => store.hashAt(5)).toThrow('future revision');
});

it.each([
  [3, ['a', 'b']],
  [4, ['b']],
])('after a compaction at revision %d, keeps versions of %j', (revision, keys) => {
  const store = storeOf();
  store.compact(revision);
  expect([...store.keyImages()].map(([key]) => key)).toEqual(keys);
});

it('counts all keys of a past revision, but returns only up to the limit', () => {
  const { kvs, count } = storeOf().range(keyRange('a', 'z'), 2, 1);
  expect([keysOf(kvs), count]).toEqual(['a=old', 2]);
});

it("restores its size, and the order of a revision's events", () => {
  const store = storeOf('x'.repeat(20_000));
  const restored = Store.restore(store.image(), store.keyImages());
  expect([restored.size, restored.log.from(2)!.map(({ kv }) => kv.key)]).toEqual([store.size, ['b', 'a']]);
});
