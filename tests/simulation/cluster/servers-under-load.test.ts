/** Web servers and CoreDNS charge their work to the machine. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { step } from '../step.ts';
import { undoAfterTest } from '../undo.ts';

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('servers under load', { controlPlanes: 1, workers: 1 });
  await student.sh('kubectl run client --image=nginx:1.27 && kubectl wait --for=condition=Ready pod/client');
});
afterAll(() => student.lab.close());

const inClient = (line: string): Promise<string> => student.sh(`kubectl exec client -- sh -c '${line}'`);
const dnsPods = (): Promise<string> => student.sh('kubectl -n kube-system get pods -l k8s-app=kube-dns -o yaml');

async function startServer(name: string, image: string, port: number, cpu: string): Promise<void> {
  const container = { name, image, resources: { limits: { cpu } }, readinessProbe: { httpGet: { port }, periodSeconds: 2 } };
  const overrides = JSON.stringify({ spec: { containers: [container] } });
  await student.sh(`kubectl run ${name} --image=${image} --overrides='${overrides}'`);
  await student.sh(`kubectl expose pod ${name} --port=80 --target-port=${port}; kubectl wait --for=condition=Ready pod/${name}; sleep 2`);
  onTestFinished(async () => void (await student.sh(`kubectl delete pod,service ${name}`)));
}

async function slowestSeconds(host: string, requests: number): Promise<number> {
  const times = await inClient(`seq ${requests} | xargs -P 0 -I{} curl -so /dev/null -w "%{time_starttransfer} " ${host}`);
  return Math.max(...times.split(' ').map(Number));
}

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

test.each([
  ['nginx', 'nginx:1.27', 80, '20m'],
  ['stand-in', 'ghcr.io/acme/orders:1.0', 8080, '50m'],
  ['php', 'registry.k8s.io/hpa-example', 80, '500m'],
])('a CPU limit slows concurrent requests to %s', async (name, image, port, cpu) => {
  await startServer(name, image, port, cpu);
  expect(await slowestSeconds(name, 1)).toBeLessThan(0.4);
  expect(await slowestSeconds(name, 25)).toBeGreaterThan(0.8);
});

test('abandoned requests leave no backlog', async () => {
  await startServer('stand-in', 'ghcr.io/acme/orders:1.0', 8080, '50m');
  await inClient('seq 60 | xargs -P 0 -I{} curl -so /dev/null -m 0.3 stand-in; true');
  expect(await slowestSeconds('stand-in', 1)).toBeLessThan(1);
});

test('a throttled server misses its probes', async () => {
  await startServer('throttled', 'registry.k8s.io/hpa-example', 80, '500m');
  await slowestSeconds('throttled', 25);
  expect(await student.sh('kubectl events --for pod/throttled')).toMatch(/Readiness probe failed.*(deadline exceeded|Timeout)/);
});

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
