import { describe, expect, it } from 'vitest';
import { failedPods } from '../../../../../src/control-plane/controllers/daemonset/failed-pods.ts';

describe('daemon pods', () => {
  it('replaces a pod that fails again and again later and later', () => {
    let now = 0;
    const failures = failedPods({ monotonicMs: () => now });
    const at = (ms: number): number => ((now = ms), failures.waitMs('a'));
    expect([at(0), at(200), at(1_000), at(2_000), at(3_000)]).toEqual([0, 800, 0, 1_000, 0]);
  });
});
