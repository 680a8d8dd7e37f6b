// @covers src/control-plane/etcd/metrics.ts
import { describe, expect, it } from 'vitest';
import { createHttpClient } from '#host';
import { ETCD } from '../../../../current-release.ts';
import { createEtcdCluster, type EtcdCluster } from '../etcd-cluster.ts';

async function get(cluster: EtcdCluster, member: number, path: string): Promise<readonly [number, string]> {
  const http = createHttpClient(cluster.workstation.network, cluster.workstation.clock, { address: `10.0.0.${10 + member}`, port: 2381 });
  const response = await cluster.settle(http.request({ method: 'GET', path, headers: [] }));
  return [response.status, await cluster.settle(response.text())];
}

describe('the metrics port', () => {
  it('answers health checks and metrics under etcd’s names', async () => {
    const cluster = await createEtcdCluster(1, 'health');
    for (const value of ['1', '2']) await cluster.settle(cluster.client(1).put({ key: 'a', value }));
    await cluster.settle(cluster.client(1).range({ key: 'a' }));
    await cluster.settle(cluster.client(1).txn({ compare: [], success: [{ deleteRange: { key: 'a' } }], failure: [] }));
    expect(await get(cluster, 1, '/health')).toEqual([200, '{"health":"true","reason":""}']);
    expect(await get(cluster, 1, '/livez')).toEqual([200, 'ok\n']);
    expect(await get(cluster, 1, '/readyz?verbose')).toEqual([
      200,
      '[+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\n[+]non_learner ok\nok\n',
    ]);
    expect(await get(cluster, 1, '/readyz/non_learner')).toEqual([200, 'ok\n']);
    expect(await get(cluster, 1, '/livez/serializable_read?verbose')).toEqual([200, '[+]serializable_read ok\nok\n']);
    expect((await get(cluster, 1, '/livez/linearizable_read'))[0]).toBe(404);
    const [status, text] = await get(cluster, 1, '/metrics');
    expect(status).toBe(200);
    expect(text).toMatch(/^etcd_server_has_leader 1$/m);
    expect(text).toMatch(/^etcd_server_is_learner 0$/m);
    expect(text).toContain(`\netcd_server_version{server_version="${ETCD.version}"} 1\n`);
    for (const [what, count] of Object.entries({ put: 2, delete: 1, range: 1, txn: 1 }))
      expect(text).toMatch(new RegExp(`^etcd_mvcc_${what}_total ${count}$`, 'm'));
    expect(text).toMatch(/^etcd_disk_wal_fsync_duration_seconds_count \d+$/m);
    expect((await get(cluster, 1, '/nothing'))[0]).toBe(404);
  });

  it('says that there is no leader', async () => {
    const cluster = await createEtcdCluster(3, 'no leader');
    await cluster.leader();
    cluster.simulation.powerOff('etcd-2');
    cluster.simulation.powerOff('etcd-3');
    await cluster.simulation.run(5_000);
    expect(await get(cluster, 1, '/health')).toEqual([503, '{"health":"false","reason":"RAFT NO LEADER"}']);
    expect((await get(cluster, 1, '/livez'))[0]).toBe(200);
    const [status, text] = await get(cluster, 1, '/readyz');
    expect(status).toBe(503);
    expect(text).toContain('[-]linearizable_read failed: etcdserver: request timed out');
  });
});
