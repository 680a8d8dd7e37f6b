/** What a container is started with: its command, environment, user, kernel parameters, names, and what it leaves behind at its end. */
// @covers src/os/host/machine/capabilities.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { runToEnd, type OneShot, type Outcome } from './one-shot-pods.ts';
import { resumedCluster } from '../../student.ts';

const PRINT = ['sh', '-c', 'env | sort'];
const field = (name: string, fieldPath: string): object => ({ name, valueFrom: { fieldRef: { fieldPath } } });
const resource = (name: string, of: string): object => ({ name, valueFrom: { resourceFieldRef: { resource: of } } });
const terminated = ({ pod }: Outcome): { message?: string; reason?: string; exitCode?: number } =>
  pod.status.containerStatuses[0].state.terminated;

const PRINTING: readonly OneShot[] = [
  {
    name: 'ConfigMap, from environment field',
    container: { command: PRINT, env: [{ name: 'WORD', valueFrom: { configMapKeyRef: { name: 'words', key: 'data_1' } } }] },
    prints: /^WORD=value-1$/m,
  },
  {
    name: 'ConfigMap, from environment variables',
    container: { command: PRINT, envFrom: [{ configMapRef: { name: 'words' } }, { prefix: 'p-', configMapRef: { name: 'words' } }] },
    prints: /^data_1=value-1\n(.*\n)*p-data_1=value-1$/m,
  },
  {
    name: 'Secrets, pod environment field',
    container: { command: PRINT, env: [{ name: 'WORD', valueFrom: { secretKeyRef: { name: 'words', key: 'data_1' } } }] },
    prints: /^WORD=value-1$/m,
  },
  {
    name: 'Secrets, pod environment from source',
    container: { command: PRINT, envFrom: [{ secretRef: { name: 'words' } }] },
    prints: /^data_1=value-1$/m,
  },
  {
    name: 'DownwardAPI, environment for name, namespace and ip',
    container: { command: PRINT, env: [field('NAME', 'metadata.name'), field('SPACE', 'metadata.namespace'), field('IP', 'status.podIP')] },
    prints: /^IP=10\.244\.1\.\d+\n(.*\n)*NAME=one-\d+\n(.*\n)*SPACE=default$/m,
  },
  {
    name: 'DownwardAPI, environment for host ip',
    container: { command: PRINT, env: [field('HOST', 'status.hostIP')] },
    prints: /^HOST=10\.0\.0\.\d+$/m,
  },
  {
    name: 'DownwardAPI, environment for hostIPs',
    container: { command: PRINT, env: [field('HOST', 'status.hostIPs')] },
    prints: /^HOST=10\.0\.0\.\d+$/m,
  },
  {
    name: 'DownwardAPI, environment for Pod UID',
    container: { command: PRINT, env: [field('ID', 'metadata.uid')] },
    prints: /^ID=[0-9a-f-]{36}$/m,
  },
  {
    name: 'DownwardAPI, environment for CPU and memory limits and requests',
    container: {
      command: PRINT,
      resources: { requests: { cpu: '250m', memory: '32Mi' }, limits: { cpu: '1250m', memory: '64Mi' } },
      env: [resource('A', 'limits.cpu'), resource('B', 'limits.memory'), resource('C', 'requests.cpu'), resource('D', 'requests.memory')],
    },
    prints: /^A=2\nB=67108864\nC=1\nD=33554432$/m,
  },
  {
    name: 'DownwardAPI, environment for default CPU and memory limits and requests',
    container: { command: PRINT, env: [resource('A', 'limits.cpu'), resource('B', 'limits.memory')] },
    prints: /^A=4\nB=8485076992$/m,
  },
  {
    name: 'Environment variables, expansion',
    container: {
      command: PRINT,
      env: [
        { name: 'A', value: 'a' },
        { name: 'B', value: '$(A);;$$(A)' },
      ],
    },
    prints: /^A=a\nB=a;;\$\(A\)$/m,
  },
  {
    name: 'Environment variables, command expansion',
    container: { command: ['sh', '-c', 'echo $(WORD) $WORD'], env: [{ name: 'WORD', value: 'test value' }] },
    prints: 'test value test value\n',
  },
  {
    name: 'Environment variables, command argument expansion',
    container: { command: ['sh', '-c'], args: ['echo $(WORD)'], env: [{ name: 'WORD', value: 'test value' }] },
    prints: 'test value\n',
  },
  { name: 'Containers, with command', container: { command: ['echo', 'mine'] }, prints: 'mine\n' },
  { name: 'Containers, with command and arguments', container: { command: ['echo'], args: ['mine', 'too'] }, prints: 'mine too\n' },
  {
    name: 'Containers, with arguments',
    container: { image: 'curlimages/curl', args: ['http://nowhere.test'] },
    prints: /^curl: \(6\) Could not resolve host: nowhere\.test/,
  },
  { name: 'Containers, without command and arguments', container: { image: 'hello-world' }, prints: /Hello from Docker!/ },
  { name: 'Kubelet, log output, default', container: { command: ['sh', '-c', 'echo out; echo err >&2'] }, prints: /out[^]*err|err[^]*out/ },
  {
    name: 'Kubelet, hostAliases',
    container: { command: ['cat', '/etc/hosts'] },
    spec: { hostAliases: [{ ip: '123.45.67.89', hostnames: ['foo', 'bar'] }] },
    prints: /^# Kubernetes-managed hosts file\.[^]*\n# Entries added by HostAliases\.\n123\.45\.67\.89\tfoo\tbar\n$/,
  },
  {
    name: 'a pod with a subdomain knows its full name',
    container: { command: ['hostname', '-f'] },
    spec: { hostname: 'box', subdomain: 'sub' },
    prints: 'box.sub.default.svc.cluster.local\n',
  },
  {
    name: 'Kubelet, managed etc hosts',
    container: { command: ['cat', '/etc/hosts'] },
    spec: { hostNetwork: true },
    prints: /^(?![^]*Kubernetes-managed)/,
  },
  {
    name: 'Kubelet, pod with read only root file system',
    container: { command: ['sh', '-c', 'echo test > /file; sleep 0'], securityContext: { readOnlyRootFilesystem: true } },
    prints: /Read-only file system/,
  },
  {
    name: 'Security Context, readOnlyRootFilesystem=false.',
    container: { command: ['sh', '-c', 'touch /file && ls /file'], securityContext: { readOnlyRootFilesystem: false } },
    prints: '/file\n',
  },
  {
    name: 'Security Context, privileged=false.',
    container: { command: ['sh', '-c', 'grep CapEff /proc/1/status'], securityContext: { privileged: false } },
    prints: 'CapEff:\t00000000a80425fb\n',
  },
  {
    name: 'Sysctl, test sysctls',
    container: { command: ['cat', '/proc/sys/kernel/shm_rmid_forced'] },
    spec: { securityContext: { sysctls: [{ name: 'kernel.shm_rmid_forced', value: '1' }] } },
    prints: '1\n',
  },
];

/** `Uid` and `Gid` of the first process. */
const identity = (name: string, uid: number, gid: number, container: object, spec: object = {}): OneShot => ({
  name,
  container: { command: ['sh', '-c', 'grep id: /proc/1/status'], ...container },
  spec,
  prints: new RegExp(`^Uid:\\t${uid}\\t[^]*Gid:\\t${gid}\\t`, 'm'),
});
const USERS: readonly OneShot[] = [
  identity('Security Context, runAsUser=65534', 65_534, 65_534, { securityContext: { runAsUser: 65_534 } }),
  identity('Security Context, allowPrivilegeEscalation=false.', 1000, 0, {
    securityContext: { runAsUser: 1000, allowPrivilegeEscalation: false },
  }),
  identity('Security Context, test RunAsGroup at container level', 1001, 2002, { securityContext: { runAsUser: 1001, runAsGroup: 2002 } }),
  identity('Security Context, test RunAsGroup at pod level', 1001, 2002, {}, { securityContext: { runAsUser: 1001, runAsGroup: 2002 } }),
];

const LOG_POLICY = { terminationMessagePolicy: 'FallbackToLogsOnError' };
const ENDING: readonly (OneShot & {
  readonly leaves: { readonly message?: string; readonly reason?: string; readonly exitCode?: number };
})[] = [
  {
    name: 'Container Runtime, TerminationMessage, from log output of succeeding container',
    container: { command: ['sh', '-c', 'echo DONE'], ...LOG_POLICY },
    leaves: { reason: 'Completed', exitCode: 0 },
  },
  {
    name: 'Container Runtime, TerminationMessage, from file of succeeding container',
    container: { command: ['sh', '-c', 'echo -n OK > /dev/termination-log; echo DONE'], ...LOG_POLICY },
    leaves: { message: 'OK' },
  },
  {
    name: "Container Runtime, TerminationMessage, from container's log output of failing container",
    container: { command: ['sh', '-c', 'echo -n DONE; exit 1'], ...LOG_POLICY },
    leaves: { reason: 'Error', exitCode: 1, message: 'DONE' },
  },
  {
    name: 'Container Runtime, TerminationMessagePath, non-root user and non-default path',
    container: {
      command: ['sh', '-c', 'echo -n DONE > /dev/termination-custom-log'],
      terminationMessagePath: '/dev/termination-custom-log',
      securityContext: { runAsUser: 1000 },
    },
    leaves: { message: 'DONE' },
  },
  { name: 'Kubelet, failed pod, terminated reason', container: { command: ['false'] }, leaves: { reason: 'Error', exitCode: 1 } },
];

const OBJECTS = [
  { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'words' }, data: { data_1: 'value-1' } },
  { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'words' }, stringData: { data_1: 'value-1' } },
];

describe('a container', () => {
  let outcomes: Map<string, Outcome>;

  beforeAll(async () => {
    const student = await resumedCluster('pod surroundings', { controlPlanes: 1, workers: 1 });
    outcomes = await runToEnd(student, [...PRINTING, ...USERS, ...ENDING], OBJECTS);
  });

  it.each([...PRINTING, ...USERS].map(({ name, prints }) => [name, prints!] as const))('%s', (name, prints) => {
    const { log } = outcomes.get(name)!;
    if (typeof prints === 'string') expect(log).toBe(prints);
    else expect(log).toMatch(prints);
  });

  it.each(ENDING.map(({ name, leaves }) => [name, leaves] as const))('%s', (name, leaves) => {
    const left = terminated(outcomes.get(name)!);
    expect(left).toMatchObject(leaves);
    expect(left.message).toBe(leaves.message);
  });
});
