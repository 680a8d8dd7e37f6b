import { describe, expect, it } from 'vitest';
import { backOff, tokenBucket } from '#client';
import { seededRandom } from '#host';

describe('back-off and buckets', () => {
  it('grow to their bound, jitter only upwards, and start over', () => {
    const delay = backOff({ initialMs: 100, maxMs: 350, jitter: 0.5 }, seededRandom('x'));
    for (const base of [100, 200, 350, 350]) {
      const ms = delay.next();
      expect(ms).toBeGreaterThanOrEqual(base);
      expect(ms).toBeLessThanOrEqual(base * 1.5);
    }
    delay.reset();
    expect(delay.next()).toBeLessThanOrEqual(150);
  });

  it('let a burst through and then one at a time', () => {
    const bucket = tokenBucket(2, 3);
    expect([0, 0, 0, 0, 500, 600].map((nowMs) => bucket.maybeTake(nowMs))).toEqual([true, true, true, false, true, false]);
  });
});
