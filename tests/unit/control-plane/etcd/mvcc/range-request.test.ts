import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { executeRange } from '../../../../../src/control-plane/etcd/mvcc/range-request.ts';
import { Store } from '../../../../../src/control-plane/etcd/mvcc/store.ts';
import { keysOf, put } from './fixtures.ts';

describe('a range request', () => {
  const store = new Store();
  put(store, 'a', '3');
  put(store, 'b', '1');
  put(store, 'c', '2');
  put(store, 'b', '9');
  const cases: [string, etcd.RangeRequest, string, number, boolean][] = [
    ['one key', { key: 'b' }, 'b=9', 1, false],
    ['a prefix', { key: 'a', rangeEnd: 'c' }, 'a=3 b=9', 2, false],
    ['from a key on', { key: 'b', rangeEnd: '\0' }, 'b=9 c=2', 2, false],
    ['everything', { key: '\0', rangeEnd: '\0' }, 'a=3 b=9 c=2', 3, false],
    ['an empty range', { key: 'c', rangeEnd: 'a' }, '', 0, false],
    ['a limit, with the count of all', { key: 'a', rangeEnd: 'z', limit: 2 }, 'a=3 b=9', 3, true],
    ['a limit that is just enough', { key: 'a', rangeEnd: 'z', limit: 3 }, 'a=3 b=9 c=2', 3, false],
    ['the past', { key: 'a', rangeEnd: 'z', revision: 4 }, 'a=3 b=1 c=2', 3, false],
    ['descending', { key: 'a', rangeEnd: 'z', sortOrder: 'DESCEND' }, 'c=2 b=9 a=3', 3, false],
    ['by value', { key: 'a', rangeEnd: 'z', sortTarget: 'VALUE' }, 'c=2 a=3 b=9', 3, false],
    ['the newest by modification', { key: 'a', rangeEnd: 'z', sortTarget: 'MOD', sortOrder: 'DESCEND', limit: 1 }, 'b=9', 3, true],
    ['keys only', { key: 'a', rangeEnd: 'z', keysOnly: true }, 'a= b= c=', 3, false],
    ['the count only', { key: 'a', rangeEnd: 'z', countOnly: true }, '', 3, false],
    ['changed since', { key: 'a', rangeEnd: 'z', minModRevision: 4 }, 'b=9 c=2', 3, false],
    ['changed until', { key: 'a', rangeEnd: 'z', maxModRevision: 4 }, 'a=3 c=2', 3, false],
    ['created since', { key: 'a', rangeEnd: 'z', minCreateRevision: 3 }, 'b=9 c=2', 3, false],
    ['the first match of a filter', { key: 'a', rangeEnd: 'z', minCreateRevision: 4, limit: 1 }, 'c=2', 3, false],
    ['the last key', { key: 'a', rangeEnd: 'z', sortOrder: 'DESCEND', limit: 1 }, 'c=2', 3, true],
    ['the lowest value', { key: 'a', rangeEnd: 'z', sortTarget: 'VALUE', limit: 1 }, 'c=2', 3, true],
    ['by version, with ties in key order', { key: 'a', rangeEnd: 'z', sortTarget: 'VERSION' }, 'a=3 c=2 b=9', 3, false],
    ['created until', { key: 'a', rangeEnd: 'z', maxCreateRevision: 3 }, 'a=3 b=9', 3, false],
  ];
  it.each(cases)('gives %s', (_, request, kvs, count, more) => {
    const outcome = executeRange(store, request);
    expect([keysOf(outcome.kvs), outcome.count, outcome.more]).toEqual([kvs, count, more]);
  });
});
