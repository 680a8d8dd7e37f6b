/** Diagnoses that need several nodes or a certain moment. `tests/simulation/diagnoses/failures/diagnose.test.ts` has the others. */
// @covers src/ui/features/cluster/scenes/strip/strip-subject.ts
import { expect, test } from 'vitest';
import { stripDiagnosis } from '../../../../src/ui/features/cluster/scenes/strip/strip-subject.ts';
import { diagnoseSubject, latestProblem } from '../../../../src/diagnoses/failures/diagnose.ts';
import type { Facts, Kind } from '../../../../src/diagnoses/failures/diagnosis.ts';
import { diagnoseComponent } from '../../../../src/diagnoses/failures/node.ts';

const PLANE = 'node-role.kubernetes.io/control-plane';
const factsOf = (lists: Partial<Record<Kind, object[]>>): Facts => ({
  machines: new Map(),
  list: (kind) => lists[kind] as never,
  port: () => undefined,
});
const node = (name: string, cpu: string, spec = {}, labels = {}) => ({
  metadata: { name, labels },
  spec,
  status: { allocatable: { cpu } },
});
const tainted = (key: string) => ({ taints: [{ key, effect: 'NoSchedule' }] });
const plane = node('plane', '2', tainted(PLANE), { [PLANE]: '' });
const message = '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu. preemption: none.';
const pod = (name: string, spec = {}, metadata = {}) => ({
  metadata: { name, namespace: 'shop', ...metadata },
  spec: { containers: [{ name, resources: { requests: { cpu: '1500m' } } }], ...spec },
  status: { conditions: [{ type: 'PodScheduled', status: 'False', message }] },
});
const whyPending = (nodes: object[], spec = {}) =>
  diagnoseSubject(
    { kind: 'pods', name: 'report', namespace: 'shop' },
    factsOf({ Node: [plane, ...nodes], Pod: [pod('report', spec), pod('placed', { nodeName: 'a' })] }),
  )[0];

test('a cause is one sentence with its facts, and its scene names the namespace', () => {
  expect(whyPending([node('a', '2300m'), node('b', '800m')])).toMatchObject({
    cause: '`report` requests 1500m of CPU, but each worker has only 800m left.',
    scene: { show: 'scheduling', pod: 'shop/report' },
  });
});

test('each node that the pod selects has its own obstacle', () => {
  const nodes = [node('a', '2'), node('b', '2', tainted('team'), { disk: 'ssd' })];
  expect(whyPending(nodes)?.cause).toMatch(/at most 500m left on `a`, and it doesn’t tolerate `team:NoSchedule` on `b`\.$/);
  expect(whyPending(nodes, { nodeSelector: { disk: 'ssd' } })?.cause).toBe('`report` doesn’t tolerate the taint `team:NoSchedule` on `b`.');
});

test('an outdated message and a list that hasn’t arrived give no diagnosis', () => {
  expect(whyPending([node('a', '2'), node('b', '2')])).toBeUndefined();
  const RoleBinding = [{ metadata: { name: 'read', namespace: 'shop' }, roleRef: { kind: 'Role', name: 'view' } }];
  expect(latestProblem(factsOf({ RoleBinding, Role: [] }))).toBeUndefined();
  expect(latestProblem(factsOf({ RoleBinding, Role: [], ClusterRole: [] }))?.scene).toEqual({ show: 'access', binding: 'shop/read' });
});

test('a disk that its driver hasn’t attached is explained before there’s an Event', () => {
  const waiting = {
    ...pod('db', { nodeName: 'a', volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
    status: { phase: 'Pending' },
  };
  const claim = { metadata: { name: 'data', namespace: 'shop' }, spec: { volumeName: 'disk' } };
  const causeWith = (nodeName: string, attached: boolean) => {
    const spec = { attacher: 'ebs.csi.aws.com', nodeName, source: { persistentVolumeName: 'disk' } };
    const VolumeAttachment = [{ metadata: { name: 'csi-1' }, spec, status: { attached } }];
    const facts = factsOf({ Pod: [waiting], Warning: [], PersistentVolumeClaim: [claim], VolumeAttachment });
    return diagnoseSubject({ kind: 'pods', name: 'db', namespace: 'shop' }, facts)[0]?.cause;
  };
  expect(causeWith('a', false)).toBe('The driver `ebs.csi.aws.com` hasn’t attached the disk of the claim `data` yet.');
  expect([causeWith('a', true), causeWith('b', true)]).toEqual([undefined, undefined]);
});

test('a pod of an earlier revision isn’t blamed', () => {
  const revised = (name: string, revision: string) => ({
    metadata: {
      name,
      namespace: 'shop',
      annotations: { 'deployment.kubernetes.io/revision': revision },
      ownerReferences: [{ name: 'web' }],
    },
  });
  const Pod = [pod('web-1-a', {}, { ownerReferences: [{ kind: 'ReplicaSet', name: 'web-1' }] })];
  const blamedAt = (revision: string) =>
    latestProblem(factsOf({ Pod, Node: [plane], ReplicaSet: [revised('web-1', '1')], Deployment: [revised('web', revision)] }), ['Pod']);
  expect([blamedAt('1')?.subject.name, blamedAt('2')]).toEqual(['web-1-a', undefined]);
});

test('the strip prefers the step’s object to the newest one', () => {
  const facts = factsOf({ Node: [plane], Pod: ['1', '2'].map((time) => pod(`pod-${time}`, {}, { creationTimestamp: time })) });
  expect(stripDiagnosis({ show: 'cluster' }, facts)?.subject.name).toBe('pod-2');
  expect(stripDiagnosis({ show: 'scheduling', pod: 'pod-1' }, facts)?.subject.name).toBe('pod-1');
  expect(stripDiagnosis({ show: 'scheduling', pod: 'gone' }, facts)).toBeUndefined();
});

const causeOf = (kind: Kind, name: string, facts: Facts) => diagnoseSubject({ kind, name, namespace: 'shop' }, facts)[0]?.cause;

test.each([
  ['ready', 'exited', true],
  ['ready', 'unready', false],
  ['unready', 'exited', false],
])('with an API server that is %s, a scheduler that is %s is blamed: %s', (server, scheduler, isBlamed) => {
  const components = Object.entries({ 'kube-apiserver': server, 'kube-scheduler': scheduler }).map(([name, state]) => ({ name, state }));
  const machines = new Map([['plane', { power: 'on', state: 'running', components } as never]]);
  const cause = causeOf('Pod', 'report', { ...factsOf({ Node: [plane], Pod: [pod('report')] }), machines });
  expect(cause?.includes('kube-scheduler isn’t running')).toBe(isBlamed);
});

test('a claim that waits for its pod blames a released volume only if the scheduler does', () => {
  const spec = { resources: { requests: { storage: '1Gi' } }, capacity: { storage: '1Gi' } };
  const user = pod('report', { volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] });
  const lists = {
    Node: [node('a', '1')],
    PersistentVolumeClaim: [{ metadata: { name: 'data', namespace: 'shop', uid: '1' }, spec, status: { phase: 'Pending' } }],
    PersistentVolume: [{ metadata: { name: 'old' }, spec, status: { phase: 'Released' } }],
    Event: [{ involvedObject: { uid: '1' }, message: 'waiting for pod report to be scheduled' }],
  };
  const why = (status: object) => causeOf('PersistentVolumeClaim', 'data', factsOf({ ...lists, Pod: [{ ...user, status }] }));
  expect(why(user.status)).toContain('requests 1500m of CPU');
  expect(why({ conditions: [{ message: "1 node(s) didn't find available persistent volumes to bind" }] })).toContain('the volume `old`');
});

test('a readiness failure from before the container started isn’t its cause', () => {
  const web = pod('web', { nodeName: 'a', containers: [{ name: 'web', readinessProbe: { tcpSocket: { port: 80 } } }] });
  const Pod = [{ ...web, status: { containerStatuses: [{ name: 'web', state: { running: { startedAt: '2026-01-02' } } }] } }];
  const event = { involvedObject: { fieldPath: '{web}' }, reason: 'Unhealthy', message: 'Readiness probe failed: connection refused' };
  const why = (lastTimestamp: string) => causeOf('Pod', 'web', factsOf({ Pod, Warning: [{ ...event, lastTimestamp }] }));
  expect(why('2026-01-01')).toContain('hasn’t passed');
  expect(why('2026-01-03')).toContain('nothing is listening');
});

test('a probe that caused a restart is said to fail only if it has failed since', () => {
  const web = pod('web', { nodeName: 'a', containers: [{ name: 'web', livenessProbe: { tcpSocket: { port: 80 } } }] });
  const runs = { state: { running: { startedAt: '2026-01-02' } }, lastState: { terminated: { exitCode: 137 } } };
  const Pod = [{ ...web, status: { containerStatuses: [{ name: 'web', ready: true, ...runs }] } }];
  const involvedObject = { fieldPath: '{web}' };
  const kill = { involvedObject, reason: 'Killing', message: 'Container web failed liveness probe', lastTimestamp: '2026-01-01' };
  const failure = { involvedObject, reason: 'Unhealthy', message: 'Liveness probe failed: connection refused' };
  const why = (lastTimestamp: string) => causeOf('Pod', 'web', factsOf({ Pod, Event: [kill, { ...failure, lastTimestamp }] }));
  expect(why('2026-01-01')).toBe('The kubelet stopped the container `web` because it failed its `livenessProbe`.');
  expect(why('2026-01-03')).toContain('fails because nothing is listening');
});

test('a Service with many replicas asks for the port of its oldest pod only', () => {
  const labels = { app: 'web' };
  const Pod = ['1', '2', '3'].map((time) => ({
    ...pod(`web-${time}`, {}, { labels, creationTimestamp: time, ownerReferences: [{ name: 'web' }] }),
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  }));
  const Service = [{ metadata: { name: 'web', namespace: 'shop' }, spec: { selector: labels, ports: [{ port: 80 }] } }];
  const asked: string[] = [];
  causeOf('Service', 'web', { ...factsOf({ Pod, Service }), port: ({ metadata }) => void asked.push(metadata.name) });
  expect(asked).toEqual(['web-1']);
});

test.each([
  [[], false, undefined],
  [['haproxy'], false, undefined],
  [['containerd'], false, undefined],
  [['kubelet'], false, '`containerd` hasn’t been started on `a`.'],
  [['containerd'], true, '`kubelet` hasn’t been started on `a`.'],
])('a host that runs %j needs the node agents only as a node (registered: %s)', (names, isRegistered, cause) => {
  const host = { name: 'a', roles: ['host'], state: 'running', components: names.map((name) => ({ name, state: 'running' })) };
  const facts = { ...factsOf({ Node: isRegistered ? [node('a', '2')] : [] }), machines: new Map([['a', host as never]]) };
  expect(diagnoseSubject({ kind: 'Node', name: 'a' }, facts)[0]?.cause).toBe(cause);
});

test.each([
  [undefined, undefined],
  ['worker', '`kubelet` isn’t running on `a`.'],
] as const)('a kubelet that exits is a problem only once kubeadm has set it up (%s)', (membership, cause) => {
  const components = [
    { name: 'containerd', state: 'running' },
    { name: 'kubelet', state: 'back-off' },
  ];
  const machines = new Map([['a', { name: 'a', roles: ['host'], state: 'running', components } as never]]);
  const installation = () => ({ programs: ['containerd', 'kubelet', 'kubeadm'], membership, networkFile: undefined });
  expect(diagnoseSubject({ kind: 'Node', name: 'a' }, { ...factsOf({ Node: [] }), machines, installation })[0]?.cause).toBe(cause);
});

test.each([
  [pod('antrea-agent', { nodeName: 'a', hostNetwork: true, containers: [{ image: 'antrea/antrea-agent-ubuntu' }] }), 'simulate Antrea'],
  [pod('operator', { nodeName: 'a' }, { labels: { 'k8s-app': 'tigera-operator' } }), 'hasn’t installed Calico'],
  [pod('web', { nodeName: 'a' }), 'pod network isn’t working'],
])('a node without a pod network is explained by its pods: %#', (each, cause) => {
  const conditions = [{ type: 'Ready', status: 'False', message: 'reason:NetworkPluginNotReady' }];
  const facts = factsOf({ Node: [{ ...node('a', '1'), status: { conditions } }], Pod: [each] });
  expect(diagnoseSubject({ kind: 'Node', name: 'a' }, facts)[0]?.cause).toContain(cause);
});

const MISMATCH = { is: 'cgroup-driver', unit: 'kubelet', program: 'containerd', path: '/etc/containerd/config.toml', ageMs: 0 } as const;

test.each(['SandboxChanged', 'FailedCreatePodSandBox'])('%s is blamed on the cgroup drivers only while they differ', (reason) => {
  const stuck = { ...pod('web', { nodeName: 'a' }, { uid: 'u' }), status: { phase: 'Pending' } };
  const events = [{ metadata: { name: 'e' }, reason, involvedObject: { uid: 'u' } }];
  const facts = factsOf({ Node: [node('a', '2')], Pod: [stuck], Event: events, Warning: events });
  const why = (known: Facts) => JSON.stringify(diagnoseSubject({ kind: 'pods', name: 'web', namespace: 'shop' }, known));
  expect(why({ ...facts, unitProblems: () => [MISMATCH] })).toContain('different cgroup drivers');
  expect(why(facts)).not.toContain('cgroup');
});

test("a component's diagnosis names the cgroup drivers without an API server", () => {
  const facts = { ...factsOf({}), machines: new Map([['a', { name: 'a', state: 'running' } as never]]) };
  const mismatched = { ...facts, unitProblems: () => [MISMATCH] };
  for (const name of ['kube-apiserver', 'etcd', 'kubelet'])
    expect(diagnoseComponent(name, 'a', mismatched)?.cause).toContain('different cgroup drivers');
  expect(diagnoseComponent('keepalived', 'a', mismatched)).toBeUndefined();
  expect(diagnoseComponent('etcd', 'a', facts)).toBeUndefined();
});

const named = (name: string, more = {}, metadata = {}) => ({ metadata: { name, namespace: 'shop', ...metadata }, ...more });
const webService = (selector: object) => [named('web', { spec: { selector } })];
const webDeployment = (spec: object) => [
  named('web', { spec: { selector: { matchLabels: { app: 'web' } }, template: { metadata: { labels: { app: 'web' } } }, ...spec } }),
];
const autoscaler = (reason: string, text = '') => [
  named('web', {
    spec: { scaleTargetRef: { kind: 'Deployment', name: 'api' } },
    status: { conditions: [{ status: 'False', reason, message: text }] },
  }),
];

test.each<[Kind, Partial<Record<Kind, object[]>>, string]>([
  [
    'Service',
    { Service: webService({ app: 'wbe' }), Pod: [pod('a', {}, { labels: { app: 'web', tier: 'front' } })] },
    'The Service `web` selects `app=wbe`, but the pods in its namespace have `app=web`.',
  ],
  [
    'Service',
    { Service: webService({ app: 'web' }), Pod: [], Deployment: webDeployment({ replicas: 0 }) },
    'The Service `web` has no endpoints because the Deployment `web` is scaled to zero.',
  ],
  ['Deployment', { Deployment: webDeployment({ replicas: 1, paused: true }) }, 'The `web` rollout is paused.'],
  [
    'Ingress',
    { Ingress: [named('web', { spec: {} })], Service: [], IngressClass: [] },
    'The Ingress `web` has no `ingressClassName`, and no controller has given it an IP address.',
  ],
  [
    'HorizontalPodAutoscaler',
    { HorizontalPodAutoscaler: autoscaler('FailedGetScale') },
    'The autoscaler `web` can’t find the Deployment `api`.',
  ],
  [
    'HorizontalPodAutoscaler',
    { HorizontalPodAutoscaler: autoscaler('FailedGetResourceMetric', 'missing request for cpu in container app of Pod a') },
    'The autoscaler `web` can’t calculate utilization because the container `app` has no `cpu` request.',
  ],
  [
    'PodDisruptionBudget',
    {
      PodDisruptionBudget: [
        named('web', { spec: {}, status: { expectedPods: 3, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 3 } }),
      ],
    },
    'The PodDisruptionBudget `web` allows no eviction because it requires 3 ready pods and has 2.',
  ],
  [
    'RoleBinding',
    {
      RoleBinding: [
        named('web', { roleRef: { kind: 'Role', name: 'read' }, subjects: [{ kind: 'ServiceAccount', name: 'robot', namespace: 'ci' }] }),
      ],
      Role: [named('read')],
      ServiceAccount: [named('robot')],
    },
    'The binding `web` names the ServiceAccount `robot`, which doesn’t exist in `ci`.',
  ],
  [
    'PersistentVolumeClaim',
    { PersistentVolumeClaim: [named('web', {}, { deletionTimestamp: 'now', finalizers: ['kubernetes.io/pvc-protection'] })] },
    '`web` is being deleted and is waiting for these finalizers: `kubernetes.io/pvc-protection`.',
  ],
  ['Pod', { Pod: [pod('web', { nodeName: 'typo' })], Node: [plane] }, '`web` is assigned to the node `typo`, which doesn’t exist.'],
])('explains a %s (%#)', (kind, lists, cause) => expect(causeOf(kind, 'web', factsOf(lists))).toBe(cause));

test.each([
  [{ capacity: { storage: '500Mi' } }, 'The claim `data` requests `1Gi`, but the volume `small` has `500Mi`.'],
  [{ accessModes: ['ReadOnlyMany'] }, 'The claim `data` requests `ReadWriteOnce`, but the volume `small` has `ReadOnlyMany`.'],
  [{}, undefined],
])('a claim is compared with a free volume that has %j', (offered, cause) => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const facts = factsOf({
    PersistentVolumeClaim: [named('data', { spec, status: { phase: 'Pending' } })],
    PersistentVolume: [
      { metadata: { name: 'small' }, spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1024Mi' }, ...offered } },
    ],
    Event: [{ message: 'no persistent volumes available for this claim' }],
    Pod: [],
  });
  expect(causeOf('PersistentVolumeClaim', 'data', facts)).toBe(cause);
});

test('a shortage names the worker with the most room, and a node affinity the term that comes closest', () => {
  expect(whyPending([node('a', '1800m'), node('b', '900m')])?.cause).toBe(
    '`report` requests 1500m of CPU, but no worker has more than 900m left.',
  );
  const inZones = { key: 'zone', operator: 'In', values: ['a', 'b'] };
  const nodeSelectorTerms = [{ matchExpressions: [inZones, { key: 'gpu', operator: 'Exists' }] }, { matchExpressions: [inZones] }];
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
  expect(whyPending([node('a', '4')], { affinity })?.cause).toBe('`report` requires a node with `zone in (a,b)`, but no node matches.');
});
