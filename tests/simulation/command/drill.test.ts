/** `tabernetes drill` from its arguments to its exit code, with one trial each. */
// @covers src/command/drill
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { drill } from '../../../src/command/drill/index.ts';
import type { Report } from '../../../src/command/drill/report.ts';

const web = (podSpec = '', container = ''): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "registry.corp.test/web:1", ports: [{containerPort: 80}], ${container}}]
      ${podSpec}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`;
const ON_FIRST_NODE = `affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}}]}}`;
const backend = (name: string): string => `{service: {name: ${name}, port: {number: 80}}}`;
const paths = (path: string, name: string): string => `http: {paths: [{path: ${path}, pathType: Prefix, backend: ${backend(name)}}]}`;

const FILES = {
  'base/kustomization.yaml': 'resources: [web.yaml, more.yaml]',
  'base/web.yaml': web(`${ON_FIRST_NODE}\n      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]`),
  'base/more.yaml': `
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {ingressClassName: alb, defaultBackend: {service: {name: web, port: {number: 80}}}}}`,
  'overlays/prod/kustomization.yaml': 'namespace: prod\nresources: [../../base]',
  'monitor.yaml': '{apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: "a\\e[2J"}}',
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
  'chart/templates/web.yaml': web(ON_FIRST_NODE, 'readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: {{ .Values.delay }} }'),
  'local.yaml': `${web('volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]')}---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: "/mnt/it's"},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-2]}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`,
  'scaled.yaml': `${web(ON_FIRST_NODE)}---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 2}}`,
  'missing.yaml': `${web('nodeSelector: {pool: web}\n      priorityClassName: high', 'envFrom: [{secretRef: {name: db}}]')}---
{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: canary}, spec: {template: {spec: {containers: [{name: a}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: canary}, spec: {selector: {app: canary}, ports: [{port: 80}]}}`,
  'typo.yaml':
    '{apiVersion: v1, kind: Pod, metadata: {name: typo}, spec: {containers: [{name: a, image: a, livenessProbe: {htpGet: {}}}]}}',
  'webhook.yaml': `${web(ON_FIRST_NODE)}---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: check}, webhooks: [{name: check.example.com,
  clientConfig: {service: {namespace: default, name: web, port: 80}}, sideEffects: None, admissionReviewVersions: [v1],
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}]}`,
  'steady.yaml': web(ON_FIRST_NODE.replace('worker-1', 'worker-2')).replaceAll('web', 'steady'),
  'web.yaml': web(ON_FIRST_NODE),
  'ingresses.yaml': `
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: fallback}, spec: {defaultBackend: ${backend('web')},
  rules: [{host: a.example.com, ${paths('/api', 'steady')}}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: hostless},
  spec: {rules: [{host: b.example.com, ${paths('/', 'steady')}}, {${paths('/', 'web')}}]}}`,
  'outside.yaml': `
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: outside}, webhooks: [{name: a.example.com,
  clientConfig: {service: {namespace: policy, name: engine}}, sideEffects: None, admissionReviewVersions: [v1]}]}`,
  'prometheus.yaml': web(ON_FIRST_NODE).replaceAll('{name: web}', '{name: prometheus, namespace: monitoring}'),
  'large.yaml': web('', 'resources: {requests: {cpu: 2}}'),
};
const folder = mkdtempSync(join(tmpdir(), 'tabernetes-drill-'));
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}
afterAll(() => rmSync(folder, { recursive: true }));

async function run(paths: string[], options: string): Promise<{ code: number; stdout: string; stderr: string }> {
  const [log, error] = (['log', 'error'] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => undefined));
  const code = await drill([...paths.map((path) => join(folder, path)), ...`--node worker-1 --action drain ${options}`.split(' ')]);
  const result = { code, stdout: log!.mock.calls.join('\n'), stderr: error!.mock.calls.join('\n') };
  vi.restoreAllMocks();
  return result;
}

test('a kustomization whose volume follows its pod passes, and the report says what was assumed', async () => {
  const { code, stdout, stderr } = await run(['overlays/prod', 'monitor.yaml'], '--workers 2 --json');
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const report = JSON.parse(stdout) as Report;
  const recovered = { 'prod/web': { outcome: 'recovered' } };
  expect(report).toMatchObject({
    trials: [{ action: 'drain', machine: 'worker-1', blocked: false, services: recovered, ingresses: recovered }],
    workloads: [{ kind: 'Deployment', name: 'prod/web', verdict: 'outage', cure: expect.stringContaining('StatefulSet') }],
    standInImages: ['registry.corp.test/web:1'],
    inertObjects: [{ kind: 'ServiceMonitor' }],
    storage: [{ name: 'gp3', kind: 'block' }],
  });
  expect(report.trials[0]!.pods.evicted).toEqual([expect.stringMatching(/^prod\/web-/)]);
  expect(report.trials[0]).not.toHaveProperty('finding');
});

test('a chart exceeds --max-outage, and the same seed gives the same text', async () => {
  const again = () => run(['chart', 'monitor.yaml'], '--workers 2 --set delay=20 --max-outage 15s --seed 7');
  const first = await again();
  expect(first.code).toBe(1);
  expect(first.stdout).toMatch(/Deployment default\/web +outage of [23]\d s +Drain worker-1\n.*Cause: .*Cure: .*--max-outage is 15 s/s);
  expect(first.stdout).toContain('ServiceMonitor a\\u001b[2J');
  expect(first.stdout.split('\n').filter((line) => line.length > 100)).toEqual([]);
  expect(await again()).toEqual(first);
});

test('an application that is named like an add-on is tested like any other', async () => {
  const { code, stdout, stderr } = await run(['prometheus.yaml'], '--workers 2 --max-outage 0s --json');
  expect(code).toBe(1);
  expect(stderr).toContain('monitoring/prometheus');
  expect(JSON.parse(stdout)).toMatchObject({
    trials: [{ services: { 'monitoring/prometheus': { outcome: 'recovered' } } }],
    workloads: [{ name: 'monitoring/prometheus', verdict: 'outage' }],
  });
});

test("an application that doesn't fit the nodes isn't healthy to begin with", async () => {
  const { code, stdout, stderr } = await run(['large.yaml'], '--workers 1 --cpus 1 --json');
  expect(code).toBe(2);
  expect(stderr).toMatch(/isn't healthy to begin with.*cpu/is);
  expect(stderr).toMatch(/^Deployment default\/web: It has no ready pod .* requests .*--cpus/ms);
  expect(JSON.parse(stdout)).toEqual({ error: stderr });
});

test("a local volume's directory exists on its node", async () => {
  const { code, stdout, stderr } = await run(['local.yaml'], '--workers 2');
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toContain("Every node has these paths, which volumes need: /mnt/it's.");
});

test('the trials start only when an autoscaler has applied its minReplicas', async () => {
  const { stdout } = await run(['scaled.yaml'], '--workers 2 --json');
  expect((JSON.parse(stdout) as Report).trials[0]!.pods.evicted).toHaveLength(2);
});

test('what is missing is supplied and listed, and gives the exit code 2 after the report unless it is accepted', async () => {
  const { code, stdout, stderr } = await run(['missing.yaml', 'typo.yaml'], '--workers 1 --json');
  expect(code).toBe(2);
  expect(stderr).toMatch(
    /typo.yaml: Pod default\/typo: .*htpGet.*Secret default\/db\nPriorityClass high\nNode label pool = web.*Service default\/canary\n.*--allow-missing/s,
  );
  const report = JSON.parse(stdout) as Report;
  expect(report.failures).not.toEqual([]);
  expect(stderr).toBe([...report.failures, report.error].join('\n'));
  expect(report).toMatchObject({
    passed: false,
    workloads: [
      { name: 'default/web', verdict: 'down' },
      { name: 'default/typo', verdict: 'unmeasured' },
      { name: 'canary', verdict: 'unmeasured' },
    ],
  });
  const accepted = await run(['missing.yaml', 'typo.yaml'], '--workers 2 --allow-missing --ignore typo --strict');
  expect({ code: accepted.code, stderr: accepted.stderr }).toEqual({ code: 1, stderr: '' });
  expect(accepted.stdout).toMatch(/Ignored\n {2}- Pod default\/typo\n.*Failed\n.*Rollout canary wasn't measured/s);
});

test('a webhook that checks its own replacement never returns', async () => {
  const { code, stdout } = await run(['webhook.yaml'], '--workers 2 --json');
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    workloads: [{ verdict: 'down', summary: expect.stringContaining('check.example.com') }],
    trials: [{ podCreation: { outcome: 'down' } }],
  });
});

test("an Ingress's default backend and its rule without a host are visited, and a skipped webhook isn't measured", async () => {
  const { stdout } = await run(['steady.yaml', 'web.yaml', 'ingresses.yaml', 'outside.yaml'], '--workers 2 --json');
  const report = JSON.parse(stdout) as Report;
  expect(report.trials[0]).toMatchObject({
    services: { 'default/steady': { outcome: 'ok' } },
    ingresses: { 'default/fallback': { outcome: 'recovered' }, 'default/hostless': { outcome: 'recovered' } },
  });
  expect(report.concerns).toContainEqual(
    expect.objectContaining({ what: 'unmeasured', subject: 'ValidatingWebhookConfiguration outside' }),
  );
});
