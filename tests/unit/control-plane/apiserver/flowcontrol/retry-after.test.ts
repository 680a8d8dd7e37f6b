import { expect, it } from 'vitest';
import { RetryAfter } from '../../../../../src/control-plane/apiserver/flowcontrol/retry-after.ts';

it('doubles up to 32 seconds during a flood, and starts over long after it', () => {
  const retryAfter = new RetryAfter();
  expect([...new Set(Array.from({ length: 1_000 }, (_, index) => retryAfter.next(index * 100)))]).toEqual([1, 2, 4, 8, 16, 32]);
  expect(retryAfter.next(3_600_000)).toBe(1);
});

it.each([
  [12, 4_000, 8],
  [11, 4_000, 4],
  [4, 4_000, 4],
  [3, 4_000, 3],
  [100, 3_999, 4],
  [100, 8_000, 2],
])('after %i rejections in %i ms, a delay of 4 seconds becomes %i', (count, elapsedMs, expected) => {
  const retryAfter = new RetryAfter();
  for (const atMs of [...Array<number>(3).fill(0), ...Array<number>(6).fill(1_000), ...Array<number>(count).fill(3_000)])
    retryAfter.next(atMs);
  expect(retryAfter.next(3_000 + elapsedMs)).toBe(expected);
});
