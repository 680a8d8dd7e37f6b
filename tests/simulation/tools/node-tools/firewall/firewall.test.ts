/** Filter rules, addresses and routes on the nodes of a running cluster. */
// @covers src/os/host/network/network-stack/saved-network.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../../student.ts';
import { undoAfterTest } from '../../../undo.ts';

describe("a node's network", () => {
  let student: Student;
  const onNode = (line: string): Promise<string> => student.sh(`ssh control-plane-2 '${line}'`);
  const answers = async (url: string): Promise<boolean> => (await onNode(`curl -fsk -m 2 -o /dev/null ${url}; echo $?`)) === '0\n';

  beforeAll(async () => {
    student = await resumedCluster('firewall', { controlPlanes: 3, workers: 0 });
  });

  it('partitions only etcd when port 2380 is blocked, until the rules are deleted', async () => {
    const rules = (verb: string): Promise<string> =>
      onNode(`for chain in INPUT OUTPUT; do iptables ${verb} $chain -p tcp --dport 2380 -j DROP; done`);
    await rules('-A');
    // The load balancer needs three failed checks, and each waits for etcd.
    await student.simulation.run(20_000);
    expect([await answers('127.0.0.1:2381/health'), await answers('https://127.0.0.1:6443/version')]).toEqual([false, true]);
    await student.sh('kubectl create configmap written');
    await rules('-D');
    await student.eventually('the member is healthy', 5_000, () => answers('127.0.0.1:2381/health'));
    // The API server returns to the `kubernetes` Service, which makes kube-proxy sync.
    await student.simulation.run(20_000);
  });

  it("loses kube-proxy's rules in a flush, until the next sync", async () => {
    const before = await onNode('iptables -S');
    expect(await onNode('iptables-save | iptables-restore && iptables -S')).toBe(before);
    expect(await onNode('iptables -F && iptables -t nat -F && iptables -t mangle -F && iptables -X && iptables-save')).not.toContain(
      'KUBE',
    );
    expect(await answers('https://10.96.0.1/version')).toBe(false);
    await student.eventually('Services work', 32_000, () => answers('https://10.96.0.1/version'));
    expect(await onNode('iptables -S')).toBe(before);
  });

  it('keeps its changes in a snapshot', async () => {
    await undoAfterTest(student);
    const { lab, settle } = student;
    await onNode(
      'ip addr add 10.0.0.200/32 dev eth0; route add -net 10.9.0.0/16 gw 10.0.0.11; iptables -I INPUT -p tcp --dport 10256 -j REJECT',
    );
    const show = (): Promise<string> => onNode('ip -br addr; ip route; iptables -S');
    const before = await show();
    const { id } = await settle(lab.snapshots.take());
    await onNode('ip addr del 10.0.0.200/32 dev eth0; ip route del 10.9.0.0/16; iptables -D INPUT 1');
    await settle(lab.snapshots.restore(id));
    expect(await show()).toBe(before);
    expect(await student.sh('curl -sk https://10.0.0.200:6443/version')).toContain('gitVersion');
    expect(await answers('10.0.0.200:10256/livez')).toBe(false);
  });
});
