/** A disk's latency, from the lab's API to the Leases. Real components kept theirs at 1 s on three members, and lost them at 1.5 s. */
// @covers src/lab/storage/disk-latency.ts
// @covers src/os/host/machine/process-writes.ts
// @covers src/os/host/storage/disk-queue.ts
// @covers src/tools/node-tools/system
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];
let student: Student;
const settle = <T>(work: Promise<T>): Promise<T> => student.settle(work, 30_000, 'the lab');
const setLatency = (ms: number): Promise<unknown> => settle(Promise.all(MEMBERS.map((name) => student.lab.disk.latency(name, ms))));
const onMember = (line: string): Promise<string> => student.sh(`ssh etcd-1 '${line}' 2>&1`);
const exited = (): Promise<string> => student.sh('ssh control-plane crictl ps -a --state exited');

describe('a slow disk', () => {
  beforeAll(async () => {
    student = await resumedCluster('slow disk', {
      topology: 'external',
      controlPlanes: 1,
      etcdMembers: 3,
      workers: 0,
    });
  });

  it('refuses a latency that is out of range, or meant for another fault', async () => {
    for (const ms of [-1, NaN, 60_001]) await expect(student.lab.disk.latency('etcd-1', ms)).rejects.toThrow('from 0 to 60000');
    await expect(student.lab.faults.begin('full-disk', { machine: 'etcd-1', latencyMs: 5 })).rejects.toThrow("doesn't take");
  });

  it('keeps its latency in a snapshot, which dd, sync and iostat show', async () => {
    const { lab } = student;
    await settle(lab.faults.begin('slow-disk', { machine: 'etcd-1', latencyMs: 250 }));
    const { id } = await settle(lab.snapshots.take());
    await setLatency(0);
    await settle(lab.snapshots.restore(id));
    expect(lab.faults.list()).toEqual([{ kind: 'disk', machine: 'etcd-1', fault: 'slow', latencyMs: 250 }]);
    const dd = 'dd if=/dev/zero bs=1k count=6';
    expect(await onMember(`${dd} of=/var/test oflag=dsync`)).toContain('copied, 1.5');
    expect(await onMember(`${dd} oflag=dsync >/var/test`)).toContain('copied, 1.5');
    expect(await onMember(`${dd} of=/var/test conv=fsync`)).toContain('copied, 0.25');
    expect(await onMember(`${dd} of=/run/test oflag=dsync`)).toContain('copied, 0.00');
    expect(await onMember('time sync')).toContain('0m0.25');
    expect(await onMember('iostat -xy 5 1')).toMatch(/^vda .* 250\.00 /m);
    expect(await onMember(`${dd} of=/var/test oflag=dsync & pidstat -d 1 1; wait`)).toMatch(/\d {2}dd$/m);
    await setLatency(0);
  });

  it('makes heartbeats late at 1 s, and costs the Leases at 1.5 s', async () => {
    await undoAfterTest(student);
    await setLatency(1_000);
    await student.simulation.run(60_000);
    expect(await exited()).not.toContain('kube-');
    const metrics = await student.sh(`for name in ${MEMBERS.join(' ')}; do ssh $name curl -s 127.0.0.1:2381/metrics; done`);
    expect(metrics).toMatch(/^etcd_server_heartbeat_send_failures_total [1-9]/m);
    await setLatency(1_500);
    // Chance decides which renewal is the first to miss its deadline.
    await student.eventually('a Lease holder exits', 180_000, async () => /kube-(scheduler|controller-manager)/.test(await exited()));
  });
});
