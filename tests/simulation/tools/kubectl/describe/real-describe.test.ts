/** Replays the recorded descriptions with the lab's kubectl. It needs no binaries and no cluster. */
// @covers src/tools/kubectl/describe/index.ts
import { expect, test } from 'vitest';
import { describeInLab, readDescriptions } from '../../../../real/describe.ts';

test('kubectl describes the recorded objects as the real kubectl did', async () => {
  const recorded = readDescriptions();
  expect(recorded.outputs.size).toBeGreaterThan(60);
  const printed = await describeInLab(recorded);
  for (const [command, output] of recorded.outputs) expect.soft(printed.get(command), command).toBe(output);
});
