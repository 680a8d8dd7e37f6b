import { describe, expect, it } from 'vitest';
import { createHttpClient } from '#host';
import { createEtcdCluster, type EtcdCluster } from '../etcd-cluster.ts';

async function get(cluster: EtcdCluster, member: number, path: string): Promise<readonly [number, string]> {
  const http = createHttpClient(cluster.workstation.network, cluster.workstation.clock, { address: `10.0.0.${10 + member}`, port: 2381 });
  const response = await cluster.settle(http.request({ method: 'GET', path, headers: [] }));
  return [response.status, await cluster.settle(response.text())];
}

describe('the quota', () => {
  it('makes the cluster read-only when it is used up, until it is compacted, defragmented and disarmed', async () => {
    const cluster = await createEtcdCluster(1, 'quota', ['--quota-backend-bytes=100000']);
    const client = cluster.client(1);
    const fill = async (): Promise<void> => {
      for (let at = 0; at < 200; at++) await cluster.settle(client.put({ key: 'a', value: 'x'.repeat(2_000) }));
    };
    await expect(fill()).rejects.toMatchObject({ code: 'ResourceExhausted', message: 'etcdserver: mvcc: database space exceeded' });
    const { alarms, header } = await cluster.settle(client.alarm({ action: 'GET' }));
    expect(alarms).toEqual([{ memberId: header.memberId, alarm: 'NOSPACE' }]);
    expect((await cluster.settle(client.range({ key: 'a' }))).count).toBe(1);
    const refused = { code: 'ResourceExhausted' };
    await expect(cluster.settle(client.leaseGrant({ ttl: 60 }))).rejects.toMatchObject(refused);
    const put = { put: { key: 'b', value: '' } };
    for (const branches of [
      { success: [put], failure: [] },
      { success: [{ deleteRange: { key: 'b' } }], failure: [put] },
    ])
      await expect(cluster.settle(client.txn({ compare: [], ...branches }))).rejects.toMatchObject(refused);
    // As the API server deletes: what is there is read where another was faster.
    const deleted = await cluster.settle(
      client.txn({ compare: [], success: [{ deleteRange: { key: 'a' } }], failure: [{ range: { key: 'a' } }] }),
    );
    expect(deleted.responses).toMatchObject([{ deleteRange: { deleted: 1 } }]);
    expect(await get(cluster, 1, '/health')).toEqual([503, '{"health":"false","reason":"ALARM NOSPACE"}']);
    await cluster.settle(client.compact({ revision: header.revision }));
    const before = await cluster.settle(client.status({}));
    await cluster.settle(client.defragment({}));
    const after = await cluster.settle(client.status({}));
    expect(after.dbSize).toBeLessThan(before.dbSize / 5);
    await cluster.settle(client.alarm({ action: 'DEACTIVATE' }));
    await cluster.settle(client.put({ key: 'a', value: 'room again' }));
  });

  it('is not the only bound: one request may have 1.5 MiB', async () => {
    const cluster = await createEtcdCluster(1, 'large');
    await cluster.settle(cluster.client(1).put({ key: 'a', value: 'x'.repeat(1_500_000) }));
    await expect(cluster.settle(cluster.client(1).put({ key: 'a', value: 'x'.repeat(1_600_000) }))).rejects.toThrow(
      'etcdserver: request is too large',
    );
  });
});
