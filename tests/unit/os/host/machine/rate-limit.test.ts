/** The token bucket that paces logs and busy programs. */
import { expect, test } from 'vitest';
import { createRateLimit } from '../../../../../src/os/host/machine/rate-limit.ts';

test('a burst is free, and further work waits at the steady rate', () => {
  const limit = createRateLimit(3, 10);
  expect([1, 1, 1, 1, 2].map((cost) => limit(cost, 0))).toEqual([0, 0, 0, 100, 300]);
});

test('an idle bucket refills up to its burst and no further', () => {
  const limit = createRateLimit(3, 10);
  limit(3, 0);
  expect([limit(3, 60_000), limit(1, 60_000)]).toEqual([0, 100]);
});
