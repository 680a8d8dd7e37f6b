import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { keyRange } from '../../../../../src/control-plane/etcd/mvcc/key-range.ts';
import { Store } from '../../../../../src/control-plane/etcd/mvcc/store.ts';
import { decodeState, encodeState } from '../../../../../src/control-plane/etcd/state-image.ts';
import { StateMachine } from '../../../../../src/control-plane/etcd/state-machine.ts';
import { keysOf, put, write } from './fixtures.ts';

const remove = (store: Store, key: string, end?: string): void => write(store, () => void store.deleteRange(keyRange(key, end)));

describe('the store', () => {
  it('answers for every revision that is not compacted, and says why not for others', () => {
    const store = new Store();
    put(store, 'a', '1');
    put(store, 'b', '1');
    put(store, 'a', '2');
    remove(store, 'b');
    put(store, 'b', '3');
    const at = (revision: number): string => keysOf(store.range(keyRange('a', 'z'), revision).kvs);
    expect([2, 3, 4, 5, 6].map(at)).toEqual(['a=1', 'a=1 b=1', 'a=2 b=1', 'a=2', 'a=2 b=3']);
    expect(store.current('b')).toMatchObject({ createRevision: 6, modRevision: 6, version: 1 });
    expect(() => at(7)).toThrow('etcdserver: mvcc: required revision is a future revision');
    store.compact(4);
    expect([4, 5, 6].map(at)).toEqual(['a=2 b=1', 'a=2', 'a=2 b=3']);
    expect(() => at(3)).toThrow('etcdserver: mvcc: required revision has been compacted');
    expect(() => store.compact(4)).toThrow('etcdserver: mvcc: required revision has been compacted');
    expect(() => store.compact(9)).toThrow('etcdserver: mvcc: required revision is a future revision');
  });

  it('gets smaller only by compaction and then defragmentation', () => {
    const store = new Store();
    for (let at = 0; at < 100; at++) put(store, 'a', 'x'.repeat(1000));
    const { size, sizeInUse } = store;
    store.compact(store.revision);
    expect(store.sizeInUse).toBeLessThan(sizeInUse / 50);
    expect(store.size).toBe(size);
    store.defragment();
    expect(store.size).toBeLessThan(size / 10);
  });

  it('agrees with a naive model that keeps every state', async () => {
    const key = fc.constantFrom('a', 'b', 'c', 'd/1', 'd/2', 'd/3');
    const step = fc.oneof(
      fc.record({ kind: fc.constant('put' as const), key, value: fc.string({ maxLength: 3 }) }),
      fc.record({ kind: fc.constant('delete' as const), key, end: fc.option(key, { nil: undefined }) }),
      fc.record({ kind: fc.constant('compact' as const), back: fc.nat(4) }),
      fc.record({ kind: fc.constant('restart' as const) }),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        let state = new StateMachine();
        /** State of every key at each revision. */
        const states: Map<string, etcd.KeyValue>[] = [new Map(), new Map()];
        let compacted = -1;
        for (const each of steps) {
          const { store } = state;
          const now = new Map(states[store.revision]);
          if (each.kind === 'put') {
            const before = now.get(each.key);
            const modRevision = store.revision + 1;
            now.set(each.key, {
              key: each.key,
              value: each.value,
              createRevision: before?.createRevision ?? modRevision,
              modRevision,
              version: (before?.version ?? 0) + 1,
              lease: '0',
            });
            put(store, each.key, each.value);
            states.push(now);
          } else if (each.kind === 'delete') {
            const gone = [...now.keys()].filter((held) =>
              each.end === undefined ? held === each.key : held >= each.key && held < each.end,
            );
            for (const held of gone) now.delete(held);
            remove(store, each.key, each.end);
            if (gone.length > 0) states.push(now);
          } else if (each.kind === 'compact') {
            const revision = Math.max(1, store.revision - each.back);
            if (revision > compacted) {
              store.compact(revision);
              compacted = revision;
            }
          } else {
            const hash = store.hashAt();
            state = decodeState(encodeState(state));
            expect(state.store.hashAt()).toBe(hash);
          }
          expect(state.store.revision).toBe(states.length - 1);
          for (let revision = Math.max(1, compacted); revision < states.length; revision++) {
            const wanted = [...states[revision]!.values()].sort((one, other) => (one.key < other.key ? -1 : 1));
            const found = state.store.range(keyRange('a', '\0'), revision);
            expect(found.kvs).toEqual(wanted);
            expect(found.count).toBe(wanted.length);
          }
        }
      }),
      { seed: 20250401, numRuns: 150 },
    );
  });

  it('has the same events to replay after a restart from a snapshot', () => {
    const state = new StateMachine();
    for (let at = 0; at < 20; at++) put(state.store, `k${at % 4}`, String(at));
    remove(state.store, 'k1');
    remove(state.store, 'k', 'l');
    state.store.compact(12);
    put(state.store, 'k1', 'again');
    const restored = decodeState(encodeState(state)).store;
    for (let revision = 12; revision <= state.store.revision; revision++)
      expect(restored.log.from(revision)).toEqual(state.store.log.from(revision));
    expect(encodeState(decodeState(encodeState(state)))).toBe(encodeState(state));
  });
});

describe('a store whose revision was raised', () => {
  it('keeps the newest values, goes on from there, and has no past', () => {
    const store = new Store();
    write(store, (open) => open.put('a', '1', '0'));
    write(store, (open) => open.put('a', '2', '0'));
    write(store, (open) => open.put('gone', 'x', '0'));
    write(store, (open) => open.deleteRange(keyRange('gone', undefined)));
    const raised = store.bumped(1_000_000_000);
    expect(raised.revision).toBe(1_000_000_005);
    expect(raised.range(keyRange('a', 'z')).kvs).toMatchObject([{ key: 'a', value: '2', modRevision: 3, version: 2 }]);
    expect(() => raised.checkRevision(1_000_000_004)).toThrow('compacted');
    write(raised, (open) => open.put('a', '3', '0'));
    expect(raised.current('a')).toMatchObject({ modRevision: 1_000_000_006, version: 3 });
  });
});
