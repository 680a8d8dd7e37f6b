import { describe, expect, test } from 'vitest';
import { deepCopy, deepEqual, semanticEqual } from '#apimachinery';

describe('equality', () => {
  test('ignores order and undefined fields, and semantically all that is empty', () => {
    expect(deepEqual({ a: 1, b: undefined }, { a: 1 })).toBe(true);
    expect(deepEqual({ a: [1, 2] }, { a: [2, 1] })).toBe(false);
    expect(deepEqual({ a: {} }, {})).toBe(false);
    expect(semanticEqual({ a: {}, b: [] }, {})).toBe(true);
    expect(semanticEqual({ a: 0 }, {})).toBe(false);
  });
  test('copies share nothing', () => {
    const original = { a: [{ b: 1 }] };
    const copy = deepCopy(original);
    (copy.a[0] ?? { b: 0 }).b = 2;
    expect(original.a[0]?.b).toBe(1);
  });
});
