import type { EtcdCluster } from './etcd-cluster.ts';

/** Puts a value again and again until it is acknowledged: a request that went to a lost leader, or over a dead connection, is lost with it. */
export async function putUntilDone(cluster: EtcdCluster, member: number, key: string, value: string): Promise<void> {
  const put = (): Promise<unknown> =>
    cluster
      .client(member)
      .put({ key, value }, { timeoutMs: 300 })
      .catch((error: unknown) => error);
  for (let attempt = 0, outcome = await cluster.settle(put()); outcome instanceof Error; attempt++, outcome = await cluster.settle(put())) {
    if (attempt > 100) throw outcome;
    await cluster.simulation.run(50);
  }
}

export async function putMany(cluster: EtcdCluster, members: readonly number[], from: number, count: number): Promise<void> {
  for (let at = from; at < from + count; at++)
    await putUntilDone(cluster, members[at % members.length]!, `key/${String(at).padStart(4, '0')}`, `value ${at}`);
}
