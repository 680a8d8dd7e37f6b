import { expect, test } from 'vitest';
import { hasMajority, reachedByMajority } from '../../../../src/control-plane/raft/majority.ts';

const sized = (size: number) => ({ voters: [1, 2, 3, 4, 5].slice(0, size), learners: [8, 9] });

test.each([1, 2, 3, 4, 5])('a majority of %i voters is more than half, without the learners', (size) => {
  const needed = [1, 2, 2, 3, 3][size - 1]!;
  expect(hasMajority(sized(size), (id) => id <= needed)).toBe(true);
  expect(hasMajority(sized(size), (id) => id < needed || id >= 8)).toBe(false);
});

test('a majority reaches the lower median', () => {
  expect([1, 2, 3, 4, 5].map((size) => reachedByMajority(sized(size), (id) => id * 5))).toEqual([5, 5, 10, 10, 15]);
});

test('an empty configuration has no majority', () => {
  expect([hasMajority(sized(0), () => true), reachedByMajority(sized(0), () => 7)]).toEqual([false, 0]);
});
