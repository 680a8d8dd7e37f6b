import { expect, it } from 'vitest';
import { syncRunner } from '../../../../src/node/kube-proxy/sync-runner.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';

it('runs twice at once, then at the minimum interval, and without requests at the maximum', async () => {
  const {
    simulation,
    process: { clock },
  } = await clientCluster('runner');
  const startMs = clock.monotonicMs();
  const runs: number[] = [];
  const runner = syncRunner(clock, { minMs: 1_000, maxMs: 5_000 }, () => runs.push(Math.round(clock.monotonicMs() - startMs)));
  for (let count = 0; count < 5; count++) {
    runner.request();
    await simulation.run(100);
  }
  await simulation.run(11_000);
  runner.stop();
  await simulation.run(10_000);
  expect(runs).toEqual([0, 100, 1_000, 6_000, 11_000]);
});
