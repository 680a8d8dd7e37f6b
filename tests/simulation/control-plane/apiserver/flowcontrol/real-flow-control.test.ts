/** Replays the comparison of flow control against what real API servers answered. It needs no binaries. */
import { expect, test } from 'vitest';
import { readFlowControl, reportFlowControl } from '../../../../real/flow-control.ts';

test.each(['1.33', '1.34'] as const)('flow control classifies, limits and rejects as kube-apiserver %s did', async (version) => {
  const { isPassed, lines } = await reportFlowControl(version, readFlowControl(version));
  expect(isPassed, lines.join('\n')).toBe(true);
});
