import { describe, expect, it } from 'vitest';
import { applyDefaults, beforeCreate, beforeUpdate, decodeObject, kinds, type Kind, type StrategyContext } from '#api';
import { applyMergePatch, type KubeObject } from '#apimachinery';
import { releaseNamed } from '#releases';

const context = { release: releaseNamed(), nowMs: 0, newUid: () => 'uid-1' } as StrategyContext;
const kindNamed = (name: string): Kind => kinds.find(({ kind }) => kind === name)!;
const decoded = (kind: Kind, body: unknown): KubeObject => applyDefaults(kind, decodeObject(kind, body).object);

function create(name: string, spec: object): { object: KubeObject; fields: string[] } {
  const kind = kindNamed(name);
  const object = decoded(kind, { metadata: { name: 'web', namespace: 'default', resourceVersion: '1', labels: { app: 'web' } }, spec });
  return { object, fields: beforeCreate(kind, object, context).map(({ field }) => field) };
}

/** Creates an object, patches it, and returns the fields of the errors. */
function update(name: string, spec: object, patch: object, subresource?: string): string[] {
  const kind = kindNamed(name);
  const old = create(name, spec).object;
  const object = decoded(kind, applyMergePatch(old, patch));
  const through = kind.subresources.find((each) => each.name === subresource);
  return beforeUpdate(kind, object, old, context, through).map(({ field }) => field);
}

const pod = (spec: object = {}, container: object = {}): object => ({
  containers: [{ name: 'app', image: 'nginx', ...container }],
  ...spec,
});
const workload = (spec: object = pod()): object => ({
  selector: { matchLabels: { app: 'web' } },
  template: { metadata: { labels: { app: 'web' } }, spec },
});
const job = { template: { spec: pod({ restartPolicy: 'Never' }) } };
const volume = (source: object): object => pod({ volumes: [{ name: 'data', ...source }] });
const mount = (options: object, source: object = {}): object =>
  pod({ volumes: [{ name: 'data', ...source }] }, { volumeMounts: [{ name: 'data', mountPath: '/data', ...options }] });
const spread = { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' };
const file = { name: 'a', items: [{ key: 'k', path: 'same' }] };

describe('a new pod', () => {
  it.each<[object, string[]]>([
    [pod({ securityContext: { seccompProfile: {} } }), ['securityContext.seccompProfile.type']],
    [pod({ securityContext: { appArmorProfile: { type: 'Localhost' } } }), ['securityContext.appArmorProfile.localhostProfile']],
    [pod({ securityContext: { fsGroupChangePolicy: 'onrootmismatch' } }), ['securityContext.fsGroupChangePolicy']],
    [pod({ os: {} }), ['os.name']],
    [pod({ os: { name: 'windows' }, securityContext: { fsGroup: 1 } }), ['securityContext.fsGroup']],
    [pod({ hostAliases: [{ ip: '192.0.2.010', hostnames: ['a:80'] }] }), ['hostAliases[0].hostnames[0]']],
    [pod({ dnsConfig: { searches: ['_a.example.com.', 'a:80'], options: [{}] } }), ['dnsConfig.searches[1]', 'dnsConfig.options[0]']],
    [pod({ topologySpreadConstraints: [{ ...spread, minDomains: 2 }] }), ['topologySpreadConstraints[0].minDomains']],
    [pod({ topologySpreadConstraints: [{ ...spread, matchLabelKeys: ['app'] }] }), ['topologySpreadConstraints[0].matchLabelKeys']],
    [pod({ imagePullSecrets: [{}] }), []],
    [pod({}, { image: ' web' }), ['containers[0].image']],
    [pod({}, { envFrom: [{}] }), ['containers[0].envFrom']],
    [
      pod({}, { env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'My_Name', key: 'a' } } }] }),
      ['containers[0].env[0].valueFrom.secretKeyRef.name'],
    ],
    [
      pod({ restartPolicy: 'Never' }, { resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] }),
      ['containers[0].resizePolicy'],
    ],
    [pod({}, { volumeDevices: [{ name: 'data', devicePath: '/dev/a' }] }), ['containers[0].volumeDevices[0].name']],
    [mount({ mountPropagation: 'Bidirectional' }), ['containers[0].volumeMounts.mountPropagation']],
    [mount({ subPath: '/a' }), ['containers[0].volumeMounts.subPath']],
    [mount({}, { csi: {} }), ['volumes[0].csi.driver', 'volumes[0].csi.driver', 'containers[0].volumeMounts[0].name']],
    [volume({ configMap: { name: 'a' }, emptyDir: {} }), ['volumes[0].configMap']],
    [volume({ nfs: { server: 'a', path: 'b' } }), ['volumes[0].nfs.path']],
    [
      volume({ ephemeral: { volumeClaimTemplate: { spec: { accessModes: ['ReadWriteOnce'] } } } }),
      ['volumes[0].ephemeral.volumeClaimTemplate.spec.resources[storage]'],
    ],
    [volume({ projected: { sources: [{ secret: { name: 'a' }, configMap: { name: 'a' } }] } }), ['volumes[0].projected.sources[0]']],
    [volume({ projected: { sources: [{ secret: file }, { configMap: file }] } }), ['volumes[0].projected']],
  ])('%j has errors in %j', (spec, fields) => {
    expect(create('Pod', spec).fields).toEqual(fields.map((field) => `spec.${field}`));
  });

  it.each([
    ['registry.example:5000/a/b', 'Always'],
    ['nginx:1.27', 'IfNotPresent'],
    ['Web', 'IfNotPresent'],
  ])('with the image %s has the pull policy %s', (image, policy) => {
    expect(create('Pod', pod({}, { image })).object).toHaveProperty('spec.containers[0].imagePullPolicy', policy);
  });

  it('gets default host ports, while a template does not', () => {
    const spec = pod({ hostNetwork: true }, { ports: [{ containerPort: 80 }] });
    expect(create('Pod', spec).object).toHaveProperty('spec.containers[0].ports[0].hostPort', 80);
    const { object, fields } = create('Deployment', workload(spec));
    expect(fields).toEqual([]);
    expect(object).not.toHaveProperty('spec.template.spec.containers[0].ports[0].hostPort');
  });
});

describe('an update', () => {
  const gated = pod({ schedulingGates: [{ name: 'a' }], nodeSelector: { disk: 'ssd' } });
  const sized = (limits: object): object => pod({}, { resources: { requests: { cpu: '1', memory: '1Mi' }, limits } });
  it.each<[string, string, object, object, string | undefined, string[]]>([
    ['narrows a gated pod', 'Pod', gated, { spec: { nodeSelector: { zone: 'a' } } }, undefined, []],
    ['moves a gated pod', 'Pod', gated, { spec: { nodeSelector: { disk: 'hdd' } } }, undefined, ['spec.nodeSelector']],
    ['adds a gate', 'Pod', pod(), { spec: { schedulingGates: [{ name: 'a' }] } }, undefined, ['spec.schedulingGates[0].name']],
    [
      'adds an invalid probe',
      'Pod',
      pod(),
      { spec: pod({}, { readinessProbe: {} }) },
      undefined,
      ['spec.containers[0].readinessProbe', 'spec'],
    ],
    ['raises a memory limit', 'Pod', sized({ memory: '2Mi' }), { spec: sized({ memory: '3Mi' }) }, 'resize', []],
    [
      'lowers a memory limit',
      'Pod',
      sized({ memory: '3Mi' }),
      { spec: sized({ memory: '2Mi' }) },
      'resize',
      ['spec.containers[0].resources.limits[memory]'],
    ],
    ['changes the QoS class', 'Pod', pod(), { spec: sized({}) }, 'resize', ['spec']],
    ['gives a pod a bad address', 'Pod', pod(), { status: { podIP: 'web' } }, 'status', ['status.podIPs[0]']],
    [
      'has more ready replicas than replicas',
      'Deployment',
      workload(),
      { status: { readyReplicas: 1 } },
      'status',
      ['status.readyReplicas'],
    ],
    ['has a negative counter', 'DaemonSet', workload(), { status: { numberReady: -1 } }, 'status', ['status.numberReady']],
    ['has more ready pods than active ones', 'Job', job, { status: { ready: 1 } }, 'status', ['status.ready']],
  ])('that %s', (_, kind, spec, patch, subresource, fields) => {
    expect(update(kind, spec, patch, subresource)).toEqual(fields);
  });
});

describe('a new workload', () => {
  it.each<[string, object, string[]]>([
    ['StatefulSet', { ...workload(), serviceName: 'My_Service' }, ['spec.serviceName']],
    ['Deployment', workload(pod({}, { image: ' web' })), []],
    ['Job', { ...job, managedBy: 'app' }, ['spec.managedBy']],
    ['Job', { template: { ...job.template, metadata: { labels: { 'job-name': 'other' } } } }, ['spec.template.metadata.labels[job-name]']],
  ])('%s %j has errors in %j', (kind, spec, fields) => {
    expect(create(kind, spec).fields).toEqual(fields);
  });
});
