import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyMergePatch, createMergePatch, createThreeWayMergePatch, deepEqual } from '#apimachinery';

const jsonObject = fc.dictionary(
  fc.constantFrom('a', 'b', 'c'),
  fc.oneof(fc.integer(), fc.string(), fc.array(fc.integer(), { maxLength: 3 }), fc.dictionary(fc.constantFrom('x', 'y'), fc.integer())),
);

describe('merge patches', () => {
  test('set, replace and delete as RFC 7396 says', () => {
    expect(applyMergePatch({ a: 'b', c: { d: 'e', f: 'g' } }, { a: 'z', c: { f: null } })).toEqual({ a: 'z', c: { d: 'e' } });
    expect(applyMergePatch({ a: [1] }, { a: [2], b: { c: null } })).toEqual({ a: [2], b: {} });
  });
  test('made from two objects turn one into the other', async () => {
    await fc.assert(
      fc.property(jsonObject, jsonObject, (from, to) => {
        expect(deepEqual(applyMergePatch(from, createMergePatch(from, to)), to)).toBe(true);
      }),
      { seed: 3, numRuns: 100 },
    );
  });
  test('of three objects delete only what was applied before', () => {
    expect(createThreeWayMergePatch({ a: 1, b: 1 }, { a: 2 }, { a: 1, b: 1, live: 1 })).toEqual({ a: 2, b: null });
  });
});
