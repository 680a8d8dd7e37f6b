/** CoreDNS charges its work to the machine. */
// @covers src/addons/dns-client
// @covers src/os/host/machine/process-metrics.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('CoreDNS under load', { controlPlanes: 1, workers: 1 });
  await student.sh('kubectl run client --image=nginx:1.27 && kubectl wait --for=condition=Ready pod/client');
});
afterAll(() => student.lab.close());

const inClient = (line: string): Promise<string> => student.sh(`kubectl exec client -- sh -c '${line}'`);
const dnsPods = (): Promise<string> => student.sh('kubectl -n kube-system get pods -l k8s-app=kube-dns -o yaml');

/** Replaces the DNS client, and returns its last summary after a while. */
async function lookUp(flags: string, spec: object = {}): Promise<string> {
  await student.sh('kubectl delete pod lookups --ignore-not-found');
  await student.sh(
    `kubectl run lookups --image=tabernetes.example/dns-client:v1.0.0 --overrides='${JSON.stringify({ spec })}' -- ${flags}`,
  );
  return student.sh('kubectl wait --for=condition=Ready pod/lookups >/dev/null; sleep 16; kubectl logs lookups --tail=1');
}

async function metric(name: string): Promise<number> {
  const addresses = await student.sh("kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[*].status.podIP}'");
  const lines = await inClient(`for ip in ${addresses}; do curl -s $ip:9153/metrics; done | grep ^${name}`);
  return lines.split('\n').reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
}

const FLOOD = '--name=kubernetes.default.svc.cluster.local --rate=6000';

test('CoreDNS meets a flood of queries and a silent upstream', async () => {
  await undoAfterTest(student);

  await step('a low ndots or a cache in the client keeps a flood bearable', async () => {
    expect(await lookUp(FLOOD, { dnsConfig: { options: [{ name: 'ndots', value: '2' }] } })).toMatch(/failed=0\/s queries=1[12]\d{3}\/s/);
    expect(await metric('coredns_dns_request_duration_seconds_count')).toBeGreaterThan(150_000);
    expect(await metric('process_resident_memory_bytes')).toBeGreaterThan(100 * 2 ** 20);
    expect(await lookUp(`${FLOOD} --cache=30s`)).toContain('failed=0/s queries=0/s');
    expect(await metric('process_resident_memory_bytes')).toBeLessThan(40 * 2 ** 20);
    expect(await dnsPods()).not.toContain('OOMKilled');
  });

  await step('the search list makes the same flood kill CoreDNS, until enough replicas share it', async () => {
    await lookUp(FLOOD);
    expect(await dnsPods()).toContain('OOMKilled');
    await student.sh('kubectl -n kube-system scale deployment coredns --replicas=6; sleep 30');
    expect(await student.sh('kubectl logs lookups --tail=1')).toMatch(/failed=0\/s queries=4\d{4}\/s/);
  });

  await step('max_concurrent and the cache protect CoreDNS from a silent upstream', async () => {
    await student.sh('kubectl delete pod lookups; kubectl -n kube-system scale deployment coredns --replicas=1');
    await student.sh('kubectl -n kube-system get configmap coredns -o yaml | sed s,/etc/resolv.conf,192.0.2.53, | kubectl replace -f -');
    await student.sh('kubectl -n kube-system delete pods -l k8s-app=kube-dns');
    expect(await lookUp('--name=db.example. --rate=6000')).toContain('server misbehaving');
    expect(await dnsPods()).not.toContain('OOMKilled');
    expect(await metric('coredns_forward_max_concurrent_rejects_total')).toBeGreaterThan(10_000);
    expect(await metric('coredns_cache_hits_total')).toBeGreaterThan(10_000);
    expect(await student.sh('kubectl -n kube-system logs deployment/coredns')).toMatch(/exceeded maximum 1000[^]+i\/o timeout/);
  });
});
