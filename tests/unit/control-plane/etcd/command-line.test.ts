import { describe, expect, it } from 'vitest';
import { createEtcdCluster } from './etcd-cluster.ts';

describe('the command line', () => {
  it.each([
    [['--bogus=1'], 'flag provided but not defined: -bogus', 2],
    [['--initial-cluster-state=odd'], 'unexpected clusterState', 1],
    [['--heartbeat-interval=500'], '--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[500ms]', 1],
    [['--listen-client-urls=10.0.0.1:2379'], 'URL scheme must be http, https, unix, or unixs: 10.0.0.1:2379', 1],
    [['--name=other'], 'couldn\'t find local name "other" in the initial cluster configuration', 1],
  ])('%j is refused', async (flags, text, exitCode) => {
    const cluster = await createEtcdCluster(1, 'flags', flags);
    expect((await cluster.settle(cluster.children.get(1)!.exit)).code).toBe(exitCode);
    const { logs } = cluster.simulation.machine('etcd-1')!.takeTelemetry();
    expect(logs.some(({ attributes }) => String(attributes?.['error']).includes(text))).toBe(true);
  });
});
