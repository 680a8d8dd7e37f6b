/** One seed of restores on every run of the tests. `npm run sim -- --topology snapshots` runs more. */
// @covers src/os/host/snapshot
import { expect, test } from 'vitest';
import { sampleOf } from '../../../sample.ts';
import { runRestores } from './restore-run.ts';

test.each(
  sampleOf<[number, string[]]>([
    [1, ['after a restore', 'election', 'no quorum', 'other faults']],
    [2, ['after a restore', 'no quorum', 'partition', 'rollout']],
  ]),
)('restored clusters keep their invariants and the writes from before their snapshots, seed %i', async (seed, moments) => {
  const { restored, acknowledged } = await runRestores(seed);
  expect(restored.toSorted()).toEqual(moments);
  expect(acknowledged).toBeGreaterThan(0);
});
