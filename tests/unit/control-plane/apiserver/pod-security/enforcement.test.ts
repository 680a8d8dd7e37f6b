import { describe, expect, it } from 'vitest';
import { podSecurity } from '../../../../../src/control-plane/apiserver/admission/pod-security.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from '../admission/bench.ts';

const namespace = (labels: Record<string, string>) =>
  make('Namespace', {
    name: 'default',
    labels: Object.fromEntries(Object.entries(labels).map(([key, value]) => [`pod-security.kubernetes.io/${key}`, value])),
  });
const object = pod({ hostPID: true });
const debugged = pod({ hostPID: true, ephemeralContainers: [{ name: 'debug', image: 'busybox' }] });
const upgraded = pod({ hostPID: true, containers: [{ name: 'app', image: 'nginx:1.29' }] });
const template = { spec: { hostPID: true, containers: [] } };
const problem = 'PodSecurity "baseline:latest": host namespaces (hostPID=true)';

it.each([
  ['a new pod', { object }, `violates ${problem}`],
  ['new ephemeral containers', { object: debugged, old: object, subresource: 'ephemeralcontainers' }, `violates ${problem}`],
  ['a changed image', { object: upgraded, old: object }, `violates ${problem}`],
  ['a status update', { object: upgraded, old: object, subresource: 'status' }, undefined],
  ['a pod that complies', { object: pod() }, undefined],
  ['a pod without a spec', { object: make('Pod', 'web') }, undefined],
  ['an update that changes no container', { object, old: object }, undefined],
  ['a binding', { object, subresource: 'binding' }, undefined],
  ['a deletion', { old: object }, undefined],
])('enforces the level on %s', async (_, write, refusal) => {
  const outcome = await runPlugin(podSecurity, write, [namespace({ enforce: 'baseline' })]);
  expect([outcome.refusal, outcome.warnings]).toEqual([refusal, []]);
});

it.each([
  ['a pod', { object }, 1],
  ['a PodTemplate', { object: make('PodTemplate', 'web', { template }) }, 1],
  ['a Deployment', { object: make('Deployment', 'web', { spec: { template } }) }, 1],
  ['a CronJob', { object: make('CronJob', 'web', { spec: { jobTemplate: { spec: { template } } } }) }, 1],
  ["a Deployment's status", { object: make('Deployment', 'web', { spec: { template } }), subresource: 'status' }, 0],
  ['a Deployment without a template', { object: make('Deployment', 'web') }, 0],
  ['another resource', { object: make('Service', 'web', { spec: { template } }) }, 0],
])('counts the warnings about %s', async (_, write, count) => {
  expect((await runPlugin(podSecurity, write, [namespace({ warn: 'baseline' })])).warnings).toEqual(
    Array(count).fill(`would violate ${problem}`),
  );
});

it('refuses a probe host', async () => {
  const object = pod({ containers: [{ name: 'app', livenessProbe: { httpGet: { host: 'db' } } }] });
  expect((await runPlugin(podSecurity, { object }, [namespace({ enforce: 'baseline' })])).refusal).toContain('probe or lifecycle host');
});

describe('a change to a namespace', () => {
  const pods = [
    ...['b', 'a', 'c'].map((name) => pod({ hostPID: true }, { name })),
    ...['d', 'e'].map((name) => pod({ volumes: [{ name: 'root', hostPath: {} }] }, { name })),
    pod({ securityContext: { sysctls: [{ name: 'kernel.msgmax' }] } }, { name: 'f' }),
    pod(),
  ];

  it.each([
    [{}, { enforce: 'baseline' }, 'latest'],
    [{ enforce: 'baseline' }, { enforce: 'baseline', 'enforce-version': 'v1.33' }, 'v1.33'],
  ])('from %j to %j lists the existing pods that violate it', async (before, after, version) => {
    expect((await runPlugin(podSecurity, { object: namespace(after), old: namespace(before) }, pods)).warnings).toEqual([
      `existing pods in namespace "default" violate the new PodSecurity enforce level "baseline:${version}"`,
      'a (and 2 other pods): host namespaces',
      'd (and 1 other pod): hostPath volumes',
      'f: forbidden sysctls',
    ]);
  });

  it.each([
    ['keeps the level', { object: namespace({ enforce: 'baseline' }), old: namespace({ enforce: 'baseline' }) }, pods],
    ['keeps an invalid label', { object: namespace({ warn: 'strict' }), old: namespace({ warn: 'strict' }) }, pods],
    ['creates it', { object: namespace({ enforce: 'baseline' }) }, pods],
    ['no pod violates', { object: namespace({ enforce: 'baseline' }), old: namespace({}) }, [pod()]],
  ])('that %s passes silently', async (_, write, stored) => {
    const { refusal, warnings } = await runPlugin(podSecurity, write, stored);
    expect([refusal, warnings]).toEqual([undefined, []]);
  });

  it.each([undefined, namespace({})])('is refused if it adds an invalid label (%#)', async (old) => {
    expect((await runPlugin(podSecurity, { object: namespace({ warn: 'strict' }), old })).status?.code).toBe(422);
  });
});
