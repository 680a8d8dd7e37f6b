// @covers src/images/redis/commands/keys.ts
import { expect, test } from 'vitest';
import { globMatcher } from '../../../../src/images/redis/commands/keys.ts';

// With quadratic time, this would run past the test's time limit.
test('Redis matches a pattern with many stars, and one with a reversed range', () => {
  expect(globMatcher(`${'*a'.repeat(30)}b`)('a'.repeat(1_000))).toBe(false);
  expect(globMatcher('[z-a]')('-')).toBe(false);
});
