/** What a resume keeps of machines: their kernels, files, units, faults and shells, and which of them exist. */
// @covers src/lab/machines/clock-skews.ts
// @covers src/os/host/snapshot
import { afterEach, describe, expect, test } from 'vitest';
import { atTheKeyboard } from '../../student.ts';
import { busybox, openTerminal, preparedCluster, twins, type Traveler } from './resumed.ts';
import { simulatedLab } from '../../simulated-lab.ts';

let student: Traveler;
afterEach(() => {
  expect(student.errors).toEqual([]);
  student.lab.close();
});

const onWorker = (line: string): Promise<string> => student.out(`ssh root@worker-1 '${line}'`);
const states = async (): Promise<string[]> =>
  (await student.lab.machines.list()).flatMap(({ name, state, components }) => [
    `${name} ${state}`,
    ...components.map((each) => `${name} ${each.name} ${each.state}`).sort(),
  ]);

describe('a machine', () => {
  test('keeps an edited CNI configuration, and a serving certificate that was just renewed', async () => {
    student = await preparedCluster('edited', { controlPlanes: 1, workers: 1 });
    await onWorker('sed -i s/bridge/edited/ /etc/cni/net.d/10-bridge.conflist');
    await student.sh('ssh control-plane kubeadm certs renew apiserver');
    await student.resume();
    await student.sh('sleep 5');
    expect(await onWorker('cat /etc/cni/net.d/10-bridge.conflist')).toContain('edited');
    expect(await student.sh('echo | openssl s_client -connect control-plane:6443 | openssl x509 -noout -enddate')).toBe(
      await student.sh('ssh control-plane openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -enddate'),
    );
  });

  test('keeps its boot ID, its clock, its page cache, /tmp and its journal', async () => {
    student = await preparedCluster('kernel');
    await student.settle(student.lab.machines.skew('worker-1', 3_600_000));
    await onWorker('echo a > /tmp/a; echo b > /root/unsynced; rm /etc/hosts; sysctl -w net.ipv4.ip_forward=0');
    const look = (): Promise<string> =>
      onWorker(
        'date +%H:%M; cat /tmp/a /root/unsynced /etc/hosts /proc/sys/kernel/random/boot_id; sysctl net.ipv4.ip_forward; ip route; journalctl -u kubelet -o cat | head -1',
      );
    const before = await look();
    const snapshot = await student.take();
    await student.sh('sleep 30');
    await student.settle(student.lab.machines.restart('worker-1'));
    await student.restore(snapshot);
    expect(student.lab.time.now - snapshot.wallMs).toBeLessThan(500);
    expect(before).toMatch(/^10:00\na\nb\n/);
    expect(await look()).toBe(before);
    await student.settle(student.lab.machines.restart('worker-1'));
    expect(await onWorker('cat /root/unsynced /tmp/a')).toMatch(/^b\n.*No such file/);
  });

  test('keeps stopped and failing units, and configuration that was edited but not loaded', async () => {
    student = await preparedCluster('units');
    const status = (): Promise<string> =>
      onWorker('systemctl is-active kubelet containerd; systemctl show kubelet -p MainPID -p NeedDaemonReload');
    await onWorker(
      'echo "{ broken" > /var/lib/kubelet/config.yaml; mv /etc/kubernetes/kubelet.conf /root; echo "# edited" >> /usr/lib/systemd/system/kubelet.service',
    );
    await student.sh('ssh root@control-plane rm /etc/kubernetes/pki/apiserver-etcd-client.key /etc/kubernetes/scheduler.conf');
    const before = await status();
    for (let round = 0; round < 2; round++) {
      await student.resume();
      await student.simulation.run(2_000);
    }
    expect(await status()).toBe(before);
    await student.sh('kubectl run web --image=nginx:1.27 && kubectl wait pod web --for=condition=Ready --timeout=10s');
    await onWorker('systemctl stop containerd; systemctl restart kubelet; sleep 3');
    const { original, resumed } = await twins(student, async () => [
      await onWorker('sleep 1; systemctl is-active kubelet containerd'),
      await onWorker('sleep 10; systemctl show kubelet -p NRestarts'),
    ]);
    expect(original[0]).toBe('activating\ninactive\n');
    expect(resumed).toEqual(original);
    expect(await onWorker('pgrep -c nginx; systemctl start containerd; sleep 1; crictl ps --name web')).toMatch(
      /^[1-9][^]*Running +web +0/,
    );
  });

  test('keeps the faults of links, disks and certificates, and loses later ones', async () => {
    student = await preparedCluster('faults');
    const { lab, settle } = student;
    const healthy = await student.take();
    await settle(lab.network.link('workstation', 'worker-1', { down: true }));
    await settle(lab.disk.fault('load-balancer', 'full'));
    await settle(lab.machines.expireCertificates());
    const faults = lab.faults.list();
    const look = (): Promise<string> =>
      student.out(
        'ssh -o ConnectTimeout=1 worker-1 true; ssh root@load-balancer "echo a > /root/a; sync"; kubectl get nodes 2>&1 | grep -oE "expired|Ready|logged in" | sort -u',
      );
    const before = await look();
    const broken = await student.take();
    await student.restore(healthy);
    expect([lab.faults.list(), await look()]).toEqual([[], 'Ready\n']);
    await student.restore(broken);
    expect([lab.faults.list(), await look()]).toEqual([faults, before]);
    expect(before).toMatch(/timed out[^]*(expired|logged in)/);
    await settle(lab.network.heal());
    await settle(lab.machines.renewCertificates());
    await student.eventually('kubectl works', 120_000, async () => (await student.run('kubectl get nodes')).exitCode === 0);
  });

  test('stays frozen, as do its processes, until they are thawed', async () => {
    student = await preparedCluster('frozen');
    const { lab, settle } = student;
    await student.sh('kubectl run web --image=nginx:1.27; sleep 2');
    await settle(lab.machines.freeze('control-plane', 'kube-scheduler'));
    await settle(lab.machines.freeze('worker-1', 'kubelet'));
    await settle(lab.machines.freeze('worker-1'));
    await student.sh('kubectl run waiting --image=nginx:1.27');
    const before = await states();
    await student.resume();
    await student.simulation.run(1_000);
    await student.resume();
    expect(await states()).toEqual(before);
    const visit = (): Promise<string> => student.out('ssh control-plane curl -sSm1 $(kubectl get pod web -o jsonpath={.status.podIP})');
    const waiting = (): Promise<string> => student.sh('sleep 1.5; kubectl get pod waiting -o jsonpath="{.status.phase} {.spec.nodeName}"');
    expect([await visit(), await waiting()]).toEqual([expect.stringContaining('timed out'), 'Pending ']);
    await settle(lab.machines.thaw('control-plane', 'kube-scheduler'));
    await settle(lab.machines.thaw('worker-1'));
    expect([await waiting(), await visit()]).toEqual(['Pending worker-1', expect.stringContaining('Welcome')]);
    await settle(lab.machines.thaw('worker-1', 'kubelet'));
    expect(await waiting()).toBe('Running worker-1');
    expect(await student.sh('kubectl get pods -A --no-headers')).not.toMatch(/ago\)| 0\/1/);
  });

  test('that was off stays off, and one that was added or removed later is gone or back', async () => {
    student = await preparedCluster('roster');
    const { lab, settle } = student;
    const powers = async (): Promise<string[]> =>
      (await lab.machines.list()).filter(({ roles }) => roles[0] === 'worker').map(({ name, power }) => `${name} ${power}`);
    await onWorker('echo kept > /root/a; sync');
    await student.powerOff('worker-1');
    const first = await student.take();
    await settle(lab.machines.add({ role: 'worker' }));
    await settle(lab.machines.remove('worker-1'));
    await student.sh('ssh root@worker-2 touch /root/later');
    const second = await student.take();
    await student.restore(first);
    expect(await powers()).toEqual(['worker-1 off']);
    await student.powerOn('worker-1');
    expect(await onWorker('cat /root/a')).toBe('kept\n');
    await student.restore(second);
    expect(await powers()).toEqual(['worker-2 on']);
    await student.sh(
      'kubectl run web --image=nginx:1.27 --overrides=\'{"spec":{"nodeName":"worker-2"}}\'; kubectl wait pod web --for=condition=Ready --timeout=10s',
    );
    await student.restore(first);
    await settle(lab.machines.add({ role: 'worker' }));
    expect(await student.out('ssh root@worker-2 ls /root/later')).toContain('No such file');
  });
});

describe('a shell', () => {
  test('keeps its directory, variables, arrays, functions and aliases, and its jobs end', async () => {
    student = await preparedCluster('shell');
    await student.sh(
      'cd /tmp; A=1; export B=2; L=(x "y z"); declare -A M=([k]=v); greet() { echo "hi $1"; }; alias k=kubectl; set -o pipefail; (sleep 2; touch late) &',
    );
    const snapshot = await student.take();
    await student.sh('cd /; A=9; unset -f greet; C=3');
    await student.restore(snapshot);
    // This snapshot is taken before the shell has been used again.
    await student.resume();
    expect(
      await student.out(
        'pwd; echo $A ${L[1]} ${M[k]} "$C"; sh -c \'echo $A$B\'; greet you; alias k; false | true; echo $?; jobs; sleep 3; ls late',
      ),
    ).toMatch(/^\/tmp\n1 y z v \n2\nhi you\nalias k='kubectl'\n1\n.*No such file/);
  });

  test('in a terminal keeps its history and its ssh login, and a running command ends', async () => {
    student = await preparedCluster('terminal');
    await student.apply(busybox('box', 'sleep 9999'));
    const terminal = await openTerminal(student);
    for (const line of ['A=local', 'ssh worker-1', 'cd /etc; A=remote']) await terminal.type(line);
    const snapshot = await student.take();
    for (const line of ['exit', 'A=later']) await terminal.type(line);
    const running = student.lab.run('sleep 100').catch((error: Error) => error.message);
    await student.simulation.run(100);
    await student.restore(snapshot);
    expect(await running).toContain('switched off');
    await student.resume();
    expect(await terminal.type('echo $A $PWD $(hostname)')).toContain('\nremote /etc worker-1\n');
    await terminal.type('exit');
    expect(await terminal.type('echo $A; history')).toMatch(/\nlocal\n +1 +A=local\n +2 +ssh worker-1\n +3 +echo/);
    await terminal.type('kubectl exec -it box -- sh');
    await student.resume();
    expect(await terminal.type('hostname')).toContain('\nworkstation\n');
  });
});

test('a snapshot from the middle of a boot, or of a join, finishes it', async () => {
  student = await preparedCluster('join');
  const adding = student.lab.machines.add({ role: 'worker' }).catch((error: Error) => error);
  const joins = [];
  for (let at = 0; at < 3; at++) {
    await student.simulation.run(60);
    joins.push(await student.take());
  }
  await student.settle(adding);
  for (const snapshot of joins) {
    const restart = student.lab.machines.restart('worker-1').catch((error: Error) => error.message);
    await student.restore(snapshot);
    await student.settle(restart, 1_000);
    await student.eventually('the nodes are ready', 60_000, async () => {
      const added = (await student.lab.machines.list()).filter(({ roles }) => roles[0] === 'worker').length;
      return (await student.sh('kubectl get nodes')).match(/worker-\d +Ready/g)?.length === added;
    });
  }
  const cold = atTheKeyboard(await simulatedLab('mid-boot'));
  const boots = [];
  for (const waitMs of [0, 500, 1_000]) {
    await cold.simulation.run(waitMs);
    boots.push(await cold.settle(cold.lab.snapshots.take()));
  }
  for (const { id } of boots) {
    await cold.settle(cold.lab.snapshots.restore(id));
    await cold.settle(cold.lab.ready);
    expect(await cold.sh('kubectl get pods -A --no-headers')).not.toMatch(/ago\)| 0\/1/);
  }
});
