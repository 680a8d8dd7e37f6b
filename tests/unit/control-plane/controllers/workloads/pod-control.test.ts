import { expect, it } from 'vitest';
import { createInWaves } from '../../../../../src/control-plane/controllers/workloads/pod-control.ts';

it.each([
  [Infinity, [1, 2, 4, 8, 16, 32, 64, 64, 9], undefined],
  [4, [1, 2, 4], new Error('pod 4')],
])('with a quota of %d, creates 200 pods in waves of %j', async (quota, expected, error) => {
  const waves: number[] = [];
  let inFlight = 0;
  const result = await createInWaves(200, async (index) => {
    inFlight++;
    await Promise.resolve();
    if (inFlight > 0) waves.push(inFlight);
    inFlight = 0;
    if (index >= quota) throw new Error(`pod ${index}`);
  });
  expect([waves, result]).toEqual([expected, error]);
});
