import { expect, test } from 'vitest';
import { int64Of } from '../../../src/stdlib/int64.ts';

test('a value is a number only while that is exact', () => {
  const limit = 2n ** 53n;
  expect([limit - 1n, limit, 1n - limit, -limit].map(int64Of)).toEqual([2 ** 53 - 1, limit, 1 - 2 ** 53, -limit]);
});
