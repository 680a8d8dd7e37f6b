/** Web servers charge their work to the machine. */
// @covers src/images/catalog/entries/documentation.ts
// @covers src/os/host/capacity/request-cost.ts
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('servers under load', { controlPlanes: 1, workers: 1 });
  await student.sh('kubectl run client --image=nginx:1.27 && kubectl wait --for=condition=Ready pod/client');
});
afterAll(() => student.lab.close());

const inClient = (line: string): Promise<string> => student.sh(`kubectl exec client -- sh -c '${line}'`);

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
