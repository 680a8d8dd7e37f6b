/** A test's history must not depend on which process has prepared its cluster. */
// @covers src/lab/simulated/prepared-clusters.ts
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { PreparedClusterCache } from '#lab';
import { createPreparedClusters, simulatedLab } from '#lab/simulated';
import { sharedThrough } from './shared-clusters.ts';

test('a cluster from the shared folder has the same history as the original, without another boot', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tabernetes-clusters-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  async function traceWith(source: PreparedClusterCache): Promise<string> {
    const spec = { controlPlanes: 1, workers: 0 };
    const { lab, settle, simulation } = await simulatedLab('shared', spec, undefined, { prepared: sharedThrough(folder, source) });
    const trace = simulation.startTrace();
    await settle(lab.ready);
    await simulation.run(15_000);
    lab.close();
    return trace.value;
  }
  const original = await traceWith(createPreparedClusters());
  expect(await traceWith({ get: () => expect.fail('It booted again.') })).toBe(original);
});
