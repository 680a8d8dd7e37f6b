import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SortedKeys } from '../../../../../src/control-plane/etcd/mvcc/sorted-keys.ts';

describe('the sorted keys', () => {
  it('agree with a sorted array whatever is added and removed', async () => {
    const key = fc.integer({ min: 0, max: 3000 }).map((at) => `k${at}`);
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.boolean(), key), { maxLength: 3000, minLength: 500 }), key, key, (changes, from, end) => {
        const sorted = new SortedKeys();
        const model = new Set<string>();
        for (const [isAdd, changed] of changes) {
          expect(isAdd ? sorted.add(changed) : sorted.delete(changed)).toBe(isAdd ? !model.has(changed) : model.has(changed));
          if (isAdd) model.add(changed);
          else model.delete(changed);
        }
        const wanted = [...model].sort().filter((each) => each >= from && each < end);
        expect([...sorted.range(from, end)]).toEqual(wanted);
        expect(sorted.count(from, end)).toBe(wanted.length);
        expect(sorted.size).toBe(model.size);
      }),
      { seed: 20250401, numRuns: 20 },
    );
  });

  it('take 50,000 keys in the worst order without slowing down to a crawl', () => {
    const sorted = new SortedKeys();
    for (let at = 50_000; at > 0; at--) sorted.add(`k${String(at).padStart(6, '0')}`);
    expect(sorted.count('k', undefined)).toBe(50_000);
  });
});
