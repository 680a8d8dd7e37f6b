/** The add-on `monitoring` from its installation to its removal: what Prometheus says is what the test did to the cluster. */
// @covers src/addons/base
// @covers src/addons/prometheus/rules.ts
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

const API = '/api/v1/namespaces/monitoring/services/prometheus:9090/proxy/api/v1';
const FSYNC = 'histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[1m]))';
const EVERYTHING = 'kubectl get namespaces,clusterroles,clusterrolebindings,all,configmaps,serviceaccounts -A -o name';
const TARGETS = {
  apiserver: 1,
  etcd: 1,
  'kube-scheduler': 1,
  'kube-controller-manager': 1,
  kubelet: 2,
  cadvisor: 2,
  coredns: 2,
  'kube-state-metrics': 1,
  'node-exporter': 2,
};

type Labels = Readonly<Record<string, string>>;

let student: Student;
const pass = (seconds: number) => student.simulation.run(seconds * 1000);
const ask = async <T>(path: string): Promise<T> => (await student.read(`${API}/${path}`))!['data'] as T;
const query = async (text: string) =>
  (await ask<{ result: { metric: Labels; value: [number, string] }[] }>(`query?query=${encodeURIComponent(text)}`)).result;
const figure = async (text: string): Promise<number> => Number((await query(text))[0]?.value[1]);
const targetsUp = async () =>
  Object.fromEntries((await query('sum by (job) (up)')).map(({ metric, value }) => [metric['job']!, Number(value[1])]));
const alerts = async (): Promise<string[]> =>
  (await ask<{ alerts: { labels: Labels; state: string }[] }>('alerts')).alerts.map(
    ({ labels, state }) => `${labels['alertname']} ${state}`,
  );
const disk = (machine: string, fault: 'slow' | 'full' | 'none') => student.settle(student.lab.disk.fault(machine, fault), 10_000, fault);

async function undoAndScrapeAfterTest(): Promise<void> {
  // A restore empties Prometheus's memory, so it needs time to scrape again.
  onTestFinished(() => pass(60));
  await undoAfterTest(student);
}

describe('monitoring', () => {
  let before: string;
  beforeAll(async () => {
    student = await resumedCluster('monitoring', { controlPlanes: 1, workers: 1 });
    before = await student.sh(EVERYTHING);
    await student.sh('kubectl apply -f addons/monitoring.yaml');
    await pass(60);
  });

  it('reaches every target from a worker', async () => {
    expect(await targetsUp()).toEqual(TARGETS);
    expect(await figure('count(up{instance="control-plane"})')).toBe(7);
    expect(await figure('kube_pod_info{pod=~"prometheus.*",node="worker-1"}')).toBe(1);
    expect(await figure('sum(kube_pod_status_phase{phase="Running"})')).toBe((await student.list('/api/v1/pods')).length);
    expect(await alerts()).toEqual([]);
    expect(await student.sh('ssh control-plane curl -sk https://127.0.0.1:9259/metrics')).toContain('Forbidden');
    expect(await student.sh('ssh control-plane curl -sk https://127.0.0.1:9381/health')).toContain('Forbidden');
  });

  it('counts the requests that were made, and what a busy pod uses', async () => {
    for (let count = 0; count < 17; count++) await student.read('/api/v1/namespaces/default/podtemplates/none');
    await student.sh('kubectl run busy --image=polinux/stress -- stress --cpu 2');
    await pass(60);
    expect(await figure('sum(apiserver_request_total{resource="podtemplates",code="404"})')).toBe(17);
    expect(await figure('rate(container_cpu_usage_seconds_total{pod="busy"}[31s])')).toBeCloseTo(2, 1);
    expect(await figure('avg(rate(node_cpu_seconds_total{instance="worker-1",mode="idle"}[31s]))')).toBeCloseTo(0.5, 1);
    const used = await figure('sum(node_memory_MemTotal_bytes - node_memory_MemAvailable_bytes)');
    expect((used - (await figure('sum(container_memory_working_set_bytes)'))) / 1024 ** 3).toBeCloseTo(0.75, 1);
    await student.sh('kubectl delete pod busy --now');
    const page = await student.sh('kubectl get --raw /api/v1/nodes/worker-1/proxy/metrics/resource');
    expect(Number(/^node_cpu_usage_seconds_total (\S+)/m.exec(page)?.[1]), 'the time of a pod that is gone stays counted').toBeGreaterThan(
      100,
    );
    // Prometheus has to see the pod go.
    await pass(20);
  });

  it('shows a slow disk in a quantile, in the log and in an alert, until it is healed', async () => {
    expect(await figure('etcd_server_is_leader')).toBe(1);
    expect(await figure(FSYNC)).toBeLessThan(0.02);
    await disk('control-plane', 'slow');
    await pass(20);
    expect(await figure(FSYNC)).toBeGreaterThan(0.4);
    expect(await alerts()).toContain('EtcdSlowDisk pending');
    await pass(30);
    expect(await alerts()).toContain('EtcdSlowDisk firing');
    await disk('control-plane', 'none');
    expect(await student.sh('kubectl logs -n kube-system etcd-control-plane')).toMatch(/"warn".*"slow fdatasync","took":"[\d.]+m?s"/);
    await pass(75);
    expect(await alerts()).toEqual([]);
  });

  it('heals when its pods are killed', async () => {
    await student.sh('kubectl delete pods -n monitoring --all --now');
    await pass(45);
    expect(await targetsUp()).toEqual(TARGETS);
  });

  it('tells of a full disk from the node that has it', async () => {
    await undoAndScrapeAfterTest();
    await disk('worker-1', 'full');
    await pass(25);
    expect(await figure('node_filesystem_avail_bytes{instance="worker-1"}')).toBe(0);
    expect(await alerts()).toEqual(['NodeFilesystemAlmostOutOfSpace pending']);
  });

  it('leaves nothing behind', async () => {
    await undoAndScrapeAfterTest();
    await student.sh('kubectl delete -f addons/monitoring.yaml');
    expect(await student.sh(EVERYTHING)).toBe(before);
  });
});
