import { describe, expect, it } from 'vitest';
import type { Comparison } from '../../../real/shell/case.ts';
import { findUnusedOptions, replayComparison } from '../../../real/shell/compare.ts';

/** Defines the tests that replay what the real programs answered to a comparison's generated command lines. */
export function describeComparison(comparison: Comparison): void {
  describe(comparison.name, () => {
    it('gives the recorded answers', async () => {
      expect(await replayComparison(comparison)).toEqual([]);
    });

    it('accepts no option that the generator leaves out', async () => {
      expect(await findUnusedOptions(comparison)).toEqual([]);
    });
  });
}
