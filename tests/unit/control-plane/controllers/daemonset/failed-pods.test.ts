import { describe, expect, it } from 'vitest';
import { failedPods } from '../../../../../src/control-plane/controllers/daemonset/failed-pods.ts';

describe('daemon pods', () => {
  it('are replaced after a backoff that doubles with each failure', () => {
    let now = 0;
    const failures = failedPods({ monotonicMs: () => now });
    const at = (ms: number): number => ((now = ms), failures.waitMs('a'));
    expect([at(0), at(200), at(1_000), at(2_000), at(3_000)]).toEqual([0, 800, 0, 1_000, 0]);
  });
});

it('waits at most 15 minutes, separately for each key, and starts over after 30 quiet minutes', () => {
  let now = 0;
  const failures = failedPods({ monotonicMs: () => now });
  const backOffAfter = (ms: number): number => ((now += ms), failures.waitMs('a'), failures.waitMs('a'));
  for (let count = 0; count < 12; count++) backOffAfter(900_000);
  expect(failures.waitMs('b')).toBe(0);
  expect([backOffAfter(1_800_000), backOffAfter(1_800_001)]).toEqual([900_000, 1_000]);
});
