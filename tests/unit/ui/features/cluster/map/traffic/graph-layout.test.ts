import { expect, test } from 'vitest';
import { graphOf, PART_PX } from '../../../../../../../src/ui/features/cluster/map/traffic/graph-layout.ts';
import type { Edge } from '../../../../../../../src/ui/state/lab/call-tracker.ts';

test('no part covers another, with circles and calls to itself too', () => {
  const edges = ['ab', 'bc', 'ca', 'ad', 'cd', 'dd', 'ae', 'fg'].map((key): Edge => ({
    key,
    from: key[0]!,
    to: key[1]!,
    isFailed: false,
    policies: [],
  }));
  const { parts, lines } = graphOf(edges, 300, 100);
  expect(parts).toHaveLength(7);
  for (const one of parts)
    expect(parts.filter(({ x, y }) => Math.abs(x - one.x) < one.width && Math.abs(y - one.y) < PART_PX)).toEqual([one]);
  expect(lines.map(({ path }) => path).join()).not.toContain('NaN');
});
