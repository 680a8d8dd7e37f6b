/** What an administrator's instruments show under each kind of fault. */
// @covers src/os/host/capacity
// @covers src/os/shell/programs/system
// @covers src/os/shell/programs/net/ping.ts
// @covers src/tools/node-tools/system/sysstat.ts
// @covers src/addons/prometheus/exporters/node-exporter.ts
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

const WRITERS =
  'for w in $(seq 16); do while true; do dd if=/dev/zero of=/var/tmp/sample bs=4M count=1 oflag=dsync status=none; done & done; wait';
const ON_HOST = '{"spec":{"hostNetwork":true,"nodeName":"worker-1","priorityClassName":"system-node-critical"}}';

let student: Student;
let token: string;
const pass = (seconds: number): Promise<unknown> => student.simulation.run(seconds * 1_000);
const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} sh <<'END'\n${line}\nEND`, 120_000);
const onWorker = (line: string): Promise<string> => on('worker-1', line);
const begin = (fault: string, place: Parameters<Student['lab']['faults']['begin']>[1]): Promise<unknown> =>
  student.settle(student.lab.faults.begin(fault, place), 30_000, fault);
const numberIn = (text: string, pattern: RegExp): number => Number(pattern.exec(text)?.[1]);

/** Returns the value of the first sample that starts with `prefix` and contains `label`. */
function sampleIn(text: string, prefix: string, label = ''): number {
  const line = text.split('\n').find((each) => each.startsWith(prefix) && each.includes(label));
  return Number(line?.split(' ').at(-1));
}

/** Returns a column of a table's last row. */
function lastCell(table: string, title: string): number {
  const rows = table
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/ +/));
  const titles = rows.findLast((row) => row.includes(title))!;
  return Number(rows.at(-1)!.at(titles.indexOf(title) - titles.length));
}

const exported = async (name: string): Promise<number> => sampleIn(await onWorker('curl -s localhost:9100/metrics'), name);
const fromKubelet = (path: string): Promise<string> => student.sh(`kubectl get --raw /api/v1/nodes/worker-1/proxy/${path}`);
const fromComponent = (port: number): Promise<string> =>
  on('control-plane', `curl -sk -H 'Authorization: Bearer ${token}' https://127.0.0.1:${port}/metrics`);

beforeAll(async () => {
  student = await resumedCluster('instruments', { controlPlanes: 1, workers: 1 });
  await student.sh(`kubectl run exporter --image=quay.io/prometheus/node-exporter:v1.9.1 --overrides='${ON_HOST}'`);
  await student.sh('kubectl wait --for=condition=Ready pod/exporter');
  await student.sh('kubectl create clusterrolebinding reader --clusterrole=cluster-admin --serviceaccount=default:default');
  token = (await student.sh('kubectl create token default')).trim();
});
afterAll(() => student.lab.close());

it('the instruments show no waiting on a healthy machine', async () => {
  expect(await onWorker('top -bn1')).toMatch(/ 0 user, {2}load average: 0\.0[^]* 0\.0 wa/);
  expect(await onWorker('vmstat 1 2')).toMatch(/\n 0 {2}0 .* 99 {2}0 {2}0\n$/);
  expect(await onWorker('cat /proc/pressure/io')).toMatch(/^some avg10=0\.00 .* total=0\n/);
  expect(await onWorker('timedatectl; mount')).toMatch(/synchronized: yes[^]*vda1 on \/ type ext4 \(rw/);
});

it('the instruments agree on a saturated disk, name the writer, survive a snapshot, and recover', async () => {
  await undoAfterTest(student);
  const overrides = '{"spec":{"nodeName":"worker-1","terminationGracePeriodSeconds":1}}';
  await student.sh(`kubectl run writer --image=debian:12 --overrides='${overrides}' -- sh -c '${WRITERS}'`);
  await pass(60);
  const top = await onWorker('top -bn1');
  expect(numberIn(top, /([\d.]+) wa/)).toBeGreaterThan(95);
  expect(numberIn(top, /load average: ([\d.]+)/)).toBeCloseTo(10, -0.5);
  expect(await onWorker('ps -eo stat,comm | grep -c "^D .*dd"')).toBe('16\n');
  expect(await onWorker('grep State /proc/$(pidof -s dd)/status')).toBe('State:\tD (disk sleep)\n');
  const vmstat = await onWorker('vmstat 4 2');
  expect(['b', 'wa', 'bo'].map((title) => lastCell(vmstat, title))).toEqual([16, 99, 25_600]);
  expect(lastCell(await onWorker('mpstat 2 1'), '%iowait')).toBeCloseTo(99, 0);
  expect(lastCell(await onWorker('iostat -cy 2 1'), '%iowait')).toBeCloseTo(99, 0);
  const iostat = await onWorker('iostat -x 5 2');
  expect(lastCell(iostat, '%util')).toBe(100);
  expect(lastCell(iostat, 'aqu-sz')).toBeCloseTo(16, -0.5);
  expect(await onWorker('pidstat -d 2 1')).toMatch(/ 200 {2}dd$/m);
  expect(numberIn(await onWorker('cat /proc/pressure/io'), /some avg10=([\d.]+)/)).toBeGreaterThan(95);
  expect(await onWorker('timeout 1 df /')).toContain('/dev/vda1');
  expect(await exported('node_procs_blocked')).toBe(16);
  expect(await exported('node_disk_io_time_seconds_total')).toBeGreaterThan(60);
  expect(
    sampleIn(await fromKubelet('metrics/cadvisor'), 'container_fs_writes_bytes_total', 'pod="writer",device="/dev/vda"'),
  ).toBeGreaterThan(1e9);

  const names = ['node_cpu_seconds_total{cpu="0",mode="iowait"}', 'node_pressure_io_waiting_seconds_total', 'node_load1'];
  const { id } = await student.settle(student.lab.snapshots.take());
  await student.settle(student.lab.snapshots.restore(id));
  await pass(5);
  for (const name of names) expect(await exported(name), name).toBeGreaterThan(name === 'node_load1' ? 10 : 60);

  await student.sh('kubectl delete pod writer');
  await pass(15);
  expect(await onWorker('top -bn1')).toContain(' 0.0 wa');
});

it("the instruments show etcd waiting for a slow disk, and the API server's failed calls", async () => {
  await undoAfterTest(student);
  await begin('slow-disk', { machine: 'control-plane', latencyMs: 9_000 });
  await pass(20);
  expect(await on('control-plane', 'ps -o stat= -C etcd')).toMatch(/^D/);
  expect(lastCell(await on('control-plane', 'vmstat 5 2'), 'wa')).toBeGreaterThanOrEqual(25);
  expect(await on('control-plane', 'pidstat -d 5 1')).toMatch(/ 500 {2}etcd$/m);
  expect(sampleIn(await fromComponent(6443), 'etcd_request_errors_total')).toBeGreaterThan(0);
});

it('the instruments show the queue for the CPUs, and an OOM kill', async () => {
  await undoAfterTest(student);
  await student.sh('kubectl run busy --image=polinux/stress -- stress --cpu 8');
  const limit = '{"spec":{"containers":[{"name":"hog","resources":{"limits":{"memory":"50Mi"}}}]}}';
  await student.sh(
    `kubectl run hog --image=polinux/stress --override-type=strategic --overrides='${limit}' -- stress --vm 1 --vm-bytes 250M`,
  );
  await pass(60);
  const vmstat = await onWorker('vmstat 1 2');
  expect(['r', 'id', 'wa'].map((title) => lastCell(vmstat, title))).toEqual([8, 0, 0]);
  expect(numberIn(await onWorker('cat /proc/pressure/cpu'), /some avg10=([\d.]+)/)).toBeGreaterThan(95);
  expect(await onWorker('pidstat 1 1')).toMatch(/\d\d\.\d\d {2}stress$/m);
  expect(numberIn(await fromKubelet('stats/summary'), /"usageNanoCores":(\d+)/)).toBeCloseTo(4e9, -8);
  expect(await exported('node_vmstat_oom_kill')).toBeGreaterThan(0);
});

it('the instruments agree on the free disk space, and show a full or read-only disk', async () => {
  await undoAfterTest(student);
  await student.sh('kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
  const before = await exported('node_filesystem_avail_bytes');
  await onWorker('fallocate -l 4M /var/block');
  const after = await exported('node_filesystem_avail_bytes');
  expect(after / before).toBeCloseTo(31 / 32);
  expect(numberIn(await fromKubelet('stats/summary'), /"capacityBytes":\d+,"availableBytes":(\d+)/) / after).toBeCloseTo(1);
  await begin('read-only-disk', { machine: 'worker-1' });
  expect(await onWorker('mount')).toContain('/dev/vda1 on / type ext4 (ro,');
  expect(await exported('node_filesystem_readonly')).toBe(1);
  await begin('full-disk', { machine: 'worker-1' });
  await pass(20);
  expect(await onWorker('df /')).toContain('100%');
  expect(await exported('node_filesystem_avail_bytes')).toBe(0);
  expect(sampleIn(await fromKubelet('metrics'), 'kubelet_evictions', 'nodefs.available')).toBeGreaterThan(0);
});

it("the instruments show a link's delay and loss", async () => {
  await undoAfterTest(student);
  await begin('slow-links', { machine: 'worker-1' });
  const slow = await onWorker('ping -c 5 control-plane');
  expect(slow).toMatch(/5 received, 0% packet loss, time 4000ms\nrtt .* = [\d.]+\/[56]\d\d\./);
  expect(Number(await onWorker("curl -sk -o /dev/null -w '%{time_connect}' https://control-plane:6443/livez"))).toBeGreaterThan(0.6);
  expect(await exported('node_network_receive_drop_total')).toBe(0);
  await begin('lossy-links', { machine: 'worker-1' });
  // 30% of the requests and of the replies are lost, which is 51% of the round trips.
  const loss = numberIn(await onWorker('ping -q -c 400 -i 0.01 control-plane'), /(\d+)% packet loss/);
  expect(Math.abs(loss - 51)).toBeLessThan(10);
  expect(numberIn(await onWorker('ip -s link show eth0'), /RX:.*\n +0 +\d+ +0 +(\d+)/)).toBeGreaterThan(50);
  expect(await exported('node_network_receive_drop_total')).toBeGreaterThan(50);
  expect(numberIn(await onWorker('netstat -i'), /^eth0 +1500 +[1-9]\d* +0 +(\d+) 0 +[1-9]\d* .* BMRU$/m)).toBeGreaterThan(50);
  expect(numberIn(await onWorker('cat /proc/net/dev'), /eth0: +0 +[1-9]\d* +0 +(\d+)/)).toBeGreaterThan(50);
});

it("the instruments list a pod's own interfaces, without the node's packets", async () => {
  await undoAfterTest(student);
  await student.sh('kubectl run box --image=busybox -- sleep 99 && kubectl wait --for=condition=Ready pod/box');
  const text = await student.sh(`kubectl exec box -- sh -c 'ls /proc/net; cat /proc/net/dev'`);
  expect(text).toMatch(/^dev\nInter-.*\n.*\n {4}lo:( +0){16}\n {2}eth0:( +0){16}\n$/);
});

it("the instruments count the sockets, and lose a stopped kubelet's", async () => {
  await undoAfterTest(student);
  const tcpSockets = async (): Promise<number> => {
    const text = await onWorker('ss -s; echo all $(ss -Hta | wc -l) open $(ss -Ht | wc -l)');
    const [, all, open] = /all (\d+) open (\d+)/.exec(text)!;
    expect(text).toContain(`\nTCP:   ${all} (estab ${open}, `);
    expect(text).not.toContain('Recv-Q');
    return Number(all);
  };
  const before = await tcpSockets();
  await begin('stop', { machine: 'worker-1', component: 'kubelet' });
  await pass(5);
  expect(await tcpSockets()).toBeLessThan(before);
  expect(await onWorker('ss -ltn')).not.toContain(':10250');
});

it("the instruments show a certificate's lifetime, and a wrong clock", async () => {
  await undoAfterTest(student);
  const lifetime = sampleIn(await fromKubelet('metrics'), 'kubelet_certificate_manager_client_ttl_seconds');
  expect(lifetime / 86_400).toBeCloseTo(365, -1);
  await begin('skew-clock', { machine: 'worker-1' });
  expect(await onWorker('timedatectl')).toContain('System clock synchronized: no');
  expect(await exported('node_timex_offset_seconds')).toBe(-400 * 86_400);
  expect(await exported('node_timex_sync_status')).toBe(0);
});

it('the instruments show a frozen component, its unread data and its failed probes', async () => {
  await undoAfterTest(student);
  await begin('freeze', { machine: 'control-plane', component: 'kube-scheduler' });
  await student.sh('kubectl create deployment web --image=nginx --replicas=3');
  // A probe takes 15 s to fail, and the first one after the previous test's undo doesn't count.
  await pass(35);
  expect(await on('control-plane', 'ps -o stat= -C kube-scheduler')).toMatch(/^T/);
  expect(await on('control-plane', 'ss -tnp | grep kube-scheduler')).toMatch(/^ESTAB +[1-9]\d+ /m);
  const probes = await student.sh('kubectl get --raw /api/v1/nodes/control-plane/proxy/metrics/probes');
  expect(probes).toMatch(/^prober_probe_total\{container="kube-scheduler".*result="failed"\} [1-9]/m);
});

it('the instruments tell a restart from a resume, and show who leads', async () => {
  const startOf = async (): Promise<number> => sampleIn(await fromComponent(10_259), 'process_start_time_seconds');
  await pass(5);
  const started = await startOf();
  await undoAfterTest(student);
  expect(sampleIn(await fromComponent(10_259), 'leader_election_master_status{name="kube-scheduler"}')).toBe(1);
  const { id } = await student.settle(student.lab.snapshots.take());
  await student.settle(student.lab.snapshots.restore(id));
  await pass(5);
  expect(await startOf()).toBeCloseTo(started, 0);
  await begin('kill', { machine: 'control-plane', component: 'kube-scheduler' });
  await pass(5);
  expect(await startOf()).toBeGreaterThan(started + 5);
  expect(sampleIn(await fromComponent(10_259), 'leader_election_master_status')).toBe(0);
  const kubeletStarted = sampleIn(await fromKubelet('metrics'), 'process_start_time_seconds');
  await onWorker('systemctl restart kubelet; sleep 5');
  expect(sampleIn(await fromKubelet('metrics'), 'process_start_time_seconds')).toBeGreaterThan(kubeletStarted);
});

it('the instruments count a node that is cut off', async () => {
  await undoAfterTest(student);
  await begin('isolate', { machine: 'worker-1' });
  await pass(60);
  expect(await on('control-plane', 'ping -c 3 worker-1; true')).toContain('100% packet loss');
  expect(await fromComponent(10_257)).toMatch(/^node_collector_unhealthy_nodes_in_zone\{.*\} 1$/m);
  expect(sampleIn(await fromComponent(6443), 'apiserver_storage_objects{resource="nodes"}')).toBe(2);
  expect(sampleIn(await fromComponent(6443), 'apiserver_resource_objects{group="",resource="nodes"}')).toBe(2);
});

it('the instruments show what a noisy client costs the API server', async () => {
  await undoAfterTest(student);
  const cpuOf = async (): Promise<number> => lastCell(await on('control-plane', 'pidstat -p $(pidof kube-apiserver) 2 1'), '%CPU');
  const idle = await cpuOf();
  await begin('noisy-client', { machine: 'control-plane' });
  await pass(10);
  expect(await cpuOf()).toBeGreaterThan(idle * 5);
});

it('the instruments start again from zero after a power cut', async () => {
  await undoAfterTest(student);
  await pass(60);
  const booted = await exported('node_boot_time_seconds');
  await student.powerOff('worker-1');
  await student.powerOn('worker-1');
  await pass(20);
  expect(await onWorker('uptime; cat /proc/uptime')).toMatch(/up 0 min.*\n2\d\.\d\d /);
  expect(await exported('node_boot_time_seconds')).toBeGreaterThan(booted + 59);
});

it('the instruments show a stalled controller and an unschedulable pod in kube-state-metrics', async () => {
  await undoAfterTest(student);
  await student.sh(`kubectl run state --image=registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.16.0 --overrides='${ON_HOST}'`);
  await student.sh(`kubectl run lost --image=nginx --overrides='{"spec":{"nodeSelector":{"no":"node"}}}'`);
  await begin('freeze', { machine: 'control-plane', component: 'kube-controller-manager' });
  await student.sh('kubectl create deployment web --image=nginx; sleep 10');
  const text = await onWorker('curl -s localhost:8080/metrics');
  expect(sampleIn(text, 'kube_pod_status_unschedulable', 'pod="lost"')).toBe(1);
  expect(sampleIn(text, 'kube_deployment_metadata_generation', '"web"')).toBe(1);
  expect(sampleIn(text, 'kube_deployment_status_observed_generation', '"web"')).toBe(0);
});

it("the instruments show a unit's usage", async () => {
  await undoAfterTest(student);
  await onWorker(`printf '[Service]\\nExecStart=/bin/sh -c "while true; do :; done"\\n' > /etc/systemd/system/spin.service`);
  expect(await onWorker('systemctl daemon-reload; systemctl start spin; sleep 1; systemctl status spin')).toMatch(
    /Tasks: 1\n +CPU: [\d.]+m?s\n/,
  );
});
