/** One seed of whole clusters on every run of the tests; `npm run sim` runs as many as one likes. */
// The seeds of etcd's core are in tests/simulation/control-plane/etcd/seeds.test.ts.
import { describe, expect, it } from 'vitest';
import { runCluster } from './cluster-run.ts';
import { runEtcd } from '../control-plane/etcd/etcd-run.ts';
import { sampleOf } from '../../sample.ts';

describe('whole clusters under faults keep their promises and converge', () => {
  const specs = {
    stacked: { controlPlanes: 3, workers: 2 },
    external: { topology: 'external', controlPlanes: 2, etcdMembers: 3, workers: 2 },
  } as const;

  it.each(sampleOf([1, 2, 3, 4, 5, 6]))('seed %i', async (seed) => {
    const topology = seed % 2 === 1 ? 'stacked' : 'external';
    const report = await runCluster(`${topology} ${seed}`, { spec: specs[topology], faultsMs: 30_000 });
    expect(report.acknowledged).toBeGreaterThan(0);
  });
});

describe('etcd as a program, on machines with real wires', () => {
  it.each(sampleOf([1, 2, 3, 10]))('keeps its promises under faults, seed %i', async (seed) => {
    const report = await runEtcd(`etcd ${seed}`);
    expect(report.operations).toBeGreaterThan(100);
    expect(report.watched).toBeGreaterThan(100);
  });

  it('and lives the same life again with the same seed', async () => {
    const [one, other] = [await runEtcd('twice', 5), await runEtcd('twice', 5)];
    expect(other).toEqual(one);
  });
});
