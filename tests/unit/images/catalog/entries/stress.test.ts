import { expect, it } from 'vitest';
import { createBench } from '../../../node/containerd/machine.ts';
import { logOf, start } from '../../start-image.ts';

it.each([
  ['3', 3],
  ['3s', 3],
  ['1m', 60],
])('stress --timeout %s runs for %d seconds', async (timeout, seconds) => {
  const bench = await createBench();
  const stress = await start(bench, 'stress', 'polinux/stress', { command: ['stress', '--cpu', '1', '--timeout', timeout] });
  await bench.simulation.run(seconds * 1_000 + 500);
  expect(await logOf(bench, stress)).toContain(`successful run completed in ${seconds}s`);
});
