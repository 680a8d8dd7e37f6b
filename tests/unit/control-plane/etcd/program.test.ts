import { describe, expect, it } from 'vitest';
import { createEtcdCluster } from './etcd-cluster.ts';

describe('the disk', () => {
  it('that lost its integrity keeps the member from starting, in etcd’s words', async () => {
    const cluster = await createEtcdCluster(1, 'corrupt');
    await cluster.settle(cluster.client(1).put({ key: 'a', value: '1' }));
    cluster.simulation.powerOff('etcd-1');
    cluster.simulation.disk('etcd-1').setFault('corrupt-tail');
    await cluster.start(1);
    expect((await cluster.settle(cluster.children.get(1)!.exit)).code).toBe(1);
    const { logs } = cluster.simulation.machine('etcd-1')!.takeTelemetry();
    expect(logs.map(({ message, attributes }) => `${message}: ${String(attributes?.['error'])}`)).toContain(
      'failed to read WAL, cannot be repaired: walpb: crc mismatch',
    );
  });

  it('that is full ends the member rather than a promise', async () => {
    const cluster = await createEtcdCluster(1, 'full');
    await cluster.settle(cluster.client(1).put({ key: 'a', value: '1' }));
    cluster.simulation.disk('etcd-1').setFault('full');
    await expect(cluster.settle(cluster.client(1).put({ key: 'a', value: '2' }))).rejects.toMatchObject({ code: 'Unavailable' });
    expect((await cluster.settle(cluster.children.get(1)!.exit)).code).toBe(1);
    cluster.simulation.disk('etcd-1').setFault('none');
    await cluster.start(1);
    expect((await cluster.settle(cluster.client(1).range({ key: 'a' }))).kvs[0]?.value).toBe('1');
  });
});

describe('a killed member', () => {
  it('answers nothing for a write under way, and starts again with what was durable', async () => {
    const cluster = await createEtcdCluster(1, 'killed');
    await cluster.settle(cluster.client(1).put({ key: 'a', value: '1' }));
    let outcome = 'none';
    const { writeCount } = cluster.simulation.disk('etcd-1');
    const machine = cluster.simulation.machine('etcd-1')!;
    const pending = machine.counts().pendingPromises;
    cluster
      .client(1)
      .put({ key: 'a', value: '2' })
      .then(
        () => (outcome = 'acknowledged'),
        (error: unknown) => (outcome = String(error)),
      );
    // The write has been handed to the disk and has not completed.
    await cluster.simulation.until(() => machine.counts().pendingPromises > pending, 1_000, 'the write is under way');
    expect(cluster.simulation.disk('etcd-1').writeCount).toBe(writeCount);
    cluster.children.get(1)!.kill('KILL');
    await cluster.simulation.run(500);
    expect(outcome).not.toBe('acknowledged');
    expect(machine.counts()).toMatchObject({ timers: 0, listeners: 0, pendingPromises: 0 });
    await cluster.start(1);
    expect(['1', '2']).toContain((await cluster.settle(cluster.client(1).range({ key: 'a' }))).kvs[0]?.value);
  });

  it('told to stop hands leadership over and ends with code 0', async () => {
    const cluster = await createEtcdCluster(3, 'term');
    const leader = await cluster.leader();
    cluster.children.get(leader)!.kill('TERM');
    expect(await cluster.settle(cluster.children.get(leader)!.exit)).toEqual({ code: 0 });
    const others = [1, 2, 3].filter((at) => at !== leader);
    const sinceMs = cluster.simulation.nowMs;
    await cluster.leader(...others);
    expect(cluster.simulation.nowMs - sinceMs).toBeLessThan(500);
  });
});
