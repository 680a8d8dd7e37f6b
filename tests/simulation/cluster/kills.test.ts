/** Killing the real components: nothing of a dead process goes on, whatever it was in the middle of, and nothing of it is left behind. */
import { describe, expect, it } from 'vitest';
import type { Machine } from '#host';
import { createEtcdCluster, memberName, type EtcdCluster } from '../../unit/control-plane/etcd/etcd-cluster.ts';
import { simulatedLab } from '../simulated-lab.ts';
import { atTheKeyboard, READY_LIMIT_MS } from '../student.ts';

/** Runs until the disk of member `at` is in the middle of a write. */
async function untilWriting({ simulation }: EtcdCluster, at: number): Promise<void> {
  await simulation.until(() => simulation.disk(memberName(at)).underWayCount > 0, 5_000, `${memberName(at)} writes`);
}

/** Kinds of packets that a machine puts on its links from now on. */
function packetsFrom({ simulation }: EtcdCluster, machine: string): string[] {
  const kinds: string[] = [];
  simulation.onFrame((from, _, { packet }) => {
    if (from === machine) kinds.push(packet.t);
  });
  return kinds;
}

/** The log indexes that a machine has confirmed to its leader in append replies, from now on. */
function confirmedBy({ simulation }: EtcdCluster, machine: string): number[] {
  const indexes: number[] = [];
  const look = (value: unknown): void => {
    if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return;
    const { type, success, index } = value as { type?: unknown; success?: unknown; index?: unknown };
    if (type === 'appendReply' && success === true && typeof index === 'number') indexes.push(index);
    for (const inner of Object.values(value)) look(inner);
  };
  simulation.onFrame((from, _, { packet }) => {
    if (from === machine && packet.t === 'data') look(packet.message);
  });
  return indexes;
}

const outcome = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'acknowledged',
    (error: unknown) => `failed: ${String(error)}`,
  );

describe('etcd killed between a disk write and its completion', () => {
  it('acknowledges nothing and sends nothing but the resets of its kernel', async () => {
    const cluster = await createEtcdCluster(1, 'killed while writing');
    const { simulation } = cluster;
    await cluster.leader();
    await cluster.settle(cluster.client(1).put({ key: 'before', value: '1' }));
    simulation.machine(memberName(1))?.setDiskLatency(400);
    const put = outcome(cluster.client(1).put({ key: 'during', value: '1' }, { timeoutMs: 5_000 }));
    await untilWriting(cluster, 1);
    const sent = packetsFrom(cluster, memberName(1));
    cluster.children.get(1)!.kill('KILL');
    expect(await cluster.settle(put)).toMatch(/^failed/);
    await simulation.run(5_000);
    expect(simulation.disk(memberName(1)).underWayCount).toBe(0);
    expect(sent.filter((kind) => kind !== 'reset' && kind !== 'refused')).toEqual([]);
    simulation.machine(memberName(1))?.setDiskLatency(0);
    await cluster.start(1);
    await cluster.leader();
    const read = await cluster.settle(cluster.client(1).range({ key: 'before' }));
    expect(read.kvs.map(({ value }) => value)).toEqual(['1']);
  });

  it('as a follower does not confirm the entries it was writing', async () => {
    const cluster = await createEtcdCluster(3, 'follower killed while writing');
    const { simulation } = cluster;
    const leader = await cluster.leader();
    const follower = leader === 1 ? 2 : 1;
    const confirmed = confirmedBy(cluster, memberName(follower));
    await cluster.settle(cluster.client(leader).put({ key: 'before', value: '1' }));
    await simulation.run(500);
    const newest = Math.max(...confirmed);
    expect(newest).toBeGreaterThan(0);
    simulation.machine(memberName(follower))?.setDiskLatency(400);
    const put = outcome(cluster.client(leader).put({ key: 'during', value: '1' }, { timeoutMs: 5_000 }));
    await untilWriting(cluster, follower);
    const sent = packetsFrom(cluster, memberName(follower));
    cluster.children.get(follower)!.kill('KILL');
    expect(await cluster.settle(put)).toBe('acknowledged');
    await simulation.run(2_000);
    expect(sent.filter((kind) => kind === 'data')).toEqual([]);
    expect(Math.max(...confirmed)).toBe(newest);
  });

  it('says nothing at all when its machine loses power there', async () => {
    const cluster = await createEtcdCluster(1, 'power cut while writing');
    const { simulation } = cluster;
    await cluster.leader();
    simulation.machine(memberName(1))?.setDiskLatency(400);
    const put = outcome(cluster.client(1).put({ key: 'during', value: '1' }, { timeoutMs: 5_000 }));
    await untilWriting(cluster, 1);
    const sent = packetsFrom(cluster, memberName(1));
    simulation.powerOff(memberName(1));
    expect(await cluster.settle(put)).toMatch(/^failed/);
    await simulation.run(5_000);
    expect(sent).toEqual([]);
    expect(simulation.counts.cutWrites).toBe(1);
  });
});

/** Names of the components that have a process on a machine. */
const componentsOf = (machine: Machine): string[] => [
  ...new Set(machine.kernel.processes().flatMap(({ component }) => (component === undefined ? [] : [component]))),
];

describe('a hundred kills of components, beginning while the cluster boots', () => {
  it('leaves a cluster that becomes ready, and of the dead no process, timer, listener, connection or promise', async () => {
    const site = await simulatedLab('a hundred kills', {});
    const student = atTheKeyboard(site);
    const { simulation, lab } = site;
    const random = simulation.random.fork('kills');
    const names = ['control-plane', 'worker-1', 'load-balancer'];
    lab.ready.catch(() => 'judged below');
    const killed = new Set<string>();
    for (let kills = 0; kills < 100;) {
      await simulation.run(50 + random.below(500));
      const name = names[random.below(names.length)]!;
      const machine = simulation.machine(name);
      const components = machine ? componentsOf(machine) : [];
      const victim = components[random.below(Math.max(1, components.length))];
      if (!machine || victim === undefined) continue;
      expect(machine.signal(victim, 'KILL')).toBe(true);
      killed.add(victim);
      kills++;
    }
    for (const component of ['kubelet', 'containerd', 'etcd', 'kube-apiserver']) expect([...killed]).toContain(component);
    // Back-off after so many crashes is up to five minutes.
    await student.eventually('every node and system pod is ready', 600_000, async () => {
      const pods = await student.list('/api/v1/namespaces/kube-system/pods').catch((error: unknown) => {
        // The load balancer hands on to an API server that is not ready where it has no other; until its default roles are there, it forbids.
        if (!String(error).includes(': 403 ')) throw error;
        return [];
      });
      return pods.length >= 8 && pods.every(({ status }) => status.containerStatuses?.every(({ ready }: { ready: boolean }) => ready));
    });
    await student.settle(lab.ready, READY_LIMIT_MS, 'the cluster is ready');
    for (const name of names) {
      const machine = simulation.machine(name)!;
      // Everything dies, init first, so that nobody restarts anything.
      for (const { pid } of machine.kernel.processes()) machine.kernel.signal(pid, 'KILL');
      await simulation.run(5_000);
      expect(machine.counts(), name).toEqual({ processes: 0, timers: 0, listeners: 0, connections: 0, pendingPromises: 0 });
      expect(machine.timers.count(), `${name}: timers set on the machine`).toBe(0);
      expect(simulation.disk(name).underWayCount).toBe(0);
    }
  });
});
