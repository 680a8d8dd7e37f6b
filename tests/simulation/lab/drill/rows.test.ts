/** What `lab.drill` measures besides the Services' first ports, and the rows that it gives the workloads. */
// @covers src/lab/drill/drain.ts
// @covers src/lab/drill/subjects.ts
// @covers src/lab/drill/targets.ts
import { expect, test } from 'vitest';
import type { DrillReport } from '#lab';
import { resumedCluster } from '../../student.ts';
import { apply, workload } from '../../workload.ts';
import { MOVE_COREDNS } from './designs/worker-designs.ts';

const ON_FIRST = { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } };
const SPREAD = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'store' } } },
      ],
    },
  },
};
const SHORT = { machines: ['worker-1'], actions: ['power-off'], limitSeconds: 70 } as const;

const service = (name: string, app: string, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: { app }, ports: [{ port: 80 }], ...spec },
});
const rowOf = ({ workloads }: DrillReport, name: string) => workloads.find((row) => row.name === name);

async function cluster(addons: string[] = []) {
  const student = await resumedCluster('drill', { controlPlanes: 1, workers: 2, ...(addons.length > 0 && { addons }) });
  for (const line of MOVE_COREDNS) await student.sh(line);
  return student;
}

test('a node with every CoreDNS pod costs name resolution', async () => {
  const student = await resumedCluster('drill', { controlPlanes: 1, workers: 2 });
  await student.sh(`kubectl -n kube-system patch deployment coredns -p '${JSON.stringify({ spec: { template: { spec: ON_FIRST } } })}'`);
  const report = await student.lab.drill(SHORT);
  expect(report.trials).toMatchObject([{ dns: { outcome: 'down' }, visitors: { outcome: 'down' }, summary: 'It runs every CoreDNS pod' }]);
  expect(report.workloads).toMatchObject([{ name: 'kube-system/coredns', verdict: 'down' }]);
});

test('the 40th Service is measured, as are a local load balancer, a peer Service and a workload without a Service', async () => {
  const student = await cluster();
  await apply(
    student,
    workload('StatefulSet', 'store', { replicas: 2, podManagementPolicy: 'Parallel' }, {}, SPREAD),
    workload('Deployment', 'db', {}, {}, ON_FIRST),
    workload('Deployment', 'queue', {}, { env: [{ name: 'DB', value: 'users-db:80' }] }, ON_FIRST),
    workload('Deployment', 'idle', { replicas: 0 }),
    ...Array.from({ length: 36 }, (_, at) => service(`a${at}`, 'store')),
    service('unready', 'store', { publishNotReadyAddresses: true }),
    service('local', 'store', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
    service('peers', 'store', { clusterIP: 'None', publishNotReadyAddresses: true }),
    service('users-db', 'db'),
  );
  const report = await student.lab.drill(SHORT);
  const { services } = report.trials[0]!;
  expect([report.unmeasured, Object.keys(services).length]).toEqual([[], 40]);
  expect(services).toMatchObject({
    'default/users-db': { outcome: 'down' },
    'default/local': { outcome: 'degraded' },
    'default/peers': { outcome: 'ok' },
    'default/unready': { outcome: 'degraded' },
  });
  expect(services['default/users-db']!.seconds).toBeGreaterThanOrEqual(67);
  expect(rowOf(report, 'default/store')).toMatchObject({
    verdict: 'survives',
    warnings: [{ finding: { what: 'majorityLost' } }, { finding: { what: 'unreadyTraffic', detail: 'unready' } }],
  });
  expect(rowOf(report, 'default/queue')).toMatchObject({
    verdict: 'down',
    finding: { what: 'pinned' },
    warnings: [{ text: expect.stringContaining('users-db') }],
  });
  expect(rowOf(report, 'default/idle')).toMatchObject({ verdict: 'unmeasured' });
});

test("each of an Ingress's paths is measured", async () => {
  const student = await cluster(['ingress']);
  const paths = ['web', 'api', 'gone'].map((name) => ({
    path: `/${name}`,
    pathType: 'Prefix',
    backend: { service: { name, port: { number: 80 } } },
  }));
  const controller = await student.sh("kubectl -n ingress-nginx get pods -o 'jsonpath={.items[0].spec.nodeName}'");
  const other = controller === 'worker-1' ? 'worker-2' : 'worker-1';
  await apply(
    student,
    workload('Deployment', 'web', {}, {}, { nodeName: controller }),
    workload('Deployment', 'api', {}, {}, { nodeName: other }),
    service('web', 'web'),
    service('api', 'api'),
    { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'site' }, spec: { rules: [{ http: { paths } }] } },
  );
  const report = await student.lab.drill({ ...SHORT, machines: [other], limitSeconds: 20, requireHealthy: true });
  expect(report.trials[0]!.ingresses).toMatchObject({ 'default/site': { outcome: 'down' } });
  expect(report.unmeasured).toMatchObject([{ name: 'default/site', reason: expect.stringContaining('/gone') }]);
});

test('an autoscaled workload is tried at its minimum', async () => {
  const student = await cluster();
  await apply(student, workload('Deployment', 'web', { replicas: 3 }));
  await student.sh('kubectl autoscale deployment web --min 1 --max 3 && kubectl create pdb web --selector app=web --min-available 1');
  const report = await student.lab.drill({ actions: ['rolling-drain'], limitSeconds: 40 });
  expect(report.trials).toMatchObject([{ blocked: true, drainedMachines: ['worker-1', 'worker-2'] }]);
  expect(rowOf(report, 'default/web')!.warnings.map(({ finding }) => finding.what)).toEqual(['blocksDrain', 'autoscaled']);
  expect(await student.sh("kubectl get hpa web -o 'jsonpath={.spec.maxReplicas}'")).toBe('3');
});

test('says so if only the workstation lacks a kubeconfig', async () => {
  const student = await resumedCluster('drill', { controlPlanes: 1, workers: 2 });
  await student.sh('rm ~/.kube/config');
  const { copyCommand } = (await student.lab.drill(SHORT).catch((error: unknown) => error)) as { copyCommand: string };
  await student.sh(`${copyCommand} && kubectl get nodes`);
});
