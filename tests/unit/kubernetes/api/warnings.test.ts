/** Texts of Warning headers, as the real server words them: what is stored all the same and will surprise. */
import { applyDefaults, kindByGroupKind, warningsFor } from '#api';
import type { KubeObject } from '#apimachinery';
import { releaseNamed } from '#releases';
import { describe, expect, it } from 'vitest';

function warned(group: string, kind: string, body: object, old?: object): string[] {
  const found = kindByGroupKind(group, kind)!;
  const complete = (value: object): KubeObject =>
    applyDefaults(found, {
      apiVersion: group ? `${group}/v1` : 'v1',
      kind,
      metadata: { name: 'x' },
      ...structuredClone(value),
    } as KubeObject);
  return warningsFor(found, complete(body), releaseNamed(), old && complete(old));
}
const template = (spec: object, metadata: object = {}): object => ({
  metadata,
  spec: { containers: [{ name: 'a', image: 'a' }], ...spec },
});
const twice = {
  containers: [
    {
      name: 'a',
      image: 'a',
      env: [
        { name: 'A', value: '1' },
        { name: 'A', value: '2' },
      ],
    },
  ],
};
const hidden = 'hides previous definition of "A", which may be dropped when using apply';

describe('a template', () => {
  it.each([
    ['apps', 'Deployment', { template: template(twice) }, `spec.template.spec.containers[0].env[1]: ${hidden}`],
    [
      'batch',
      'CronJob',
      { jobTemplate: { spec: { template: template(twice) } } },
      `spec.jobTemplate.spec.template.spec.containers[0].env[1]: ${hidden}`,
    ],
    [
      'apps',
      'DaemonSet',
      { template: template({ nodeSelector: { 'beta.kubernetes.io/os': 'linux' } }) },
      'spec.template.spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead',
    ],
  ])('of %s %s is looked at', (group, kind, spec, text) => {
    expect(warned(group, kind, { spec })).toEqual([text]);
  });

  it('is looked at again only when it has changed', () => {
    const of = (generation: number): object => ({ metadata: { name: 'x', generation }, spec: { template: template(twice) } });
    expect(warned('apps', 'Deployment', of(1), of(1))).toEqual([]);
    expect(warned('apps', 'Deployment', of(2), of(1))).toHaveLength(1);
  });
});

describe('a pod', () => {
  const port = (more: object): object => ({ containerPort: 80, protocol: 'TCP', ...more });
  const ports = (...list: object[]): object => ({ containers: [{ name: 'a', image: 'a', ports: list }] });
  const term = { matchExpressions: [{ key: 'beta.kubernetes.io/arch', operator: 'Exists' }] };
  it.each([
    [twice, `spec.containers[0].env[1]: ${hidden}`],
    [ports(port({}), port({})), 'spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]'],
    [ports(port({}), port({ hostPort: 80 })), 'spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]'],
    [
      ports(port({ hostIP: '10.0.0.1' })),
      'spec.containers[0].ports[0]: hostIP set without hostPort: {Name: HostPort:0 ContainerPort:80 Protocol:TCP HostIP:10.0.0.1}',
    ],
    [
      { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [term] } } } },
      'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key: ' +
        'beta.kubernetes.io/arch is deprecated since v1.14; use "kubernetes.io/arch" instead',
    ],
    [
      { topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'a', whenUnsatisfiable: 'DoNotSchedule' }] },
      'spec.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching no pod',
    ],
    [{ imagePullSecrets: [{ name: 'a' }, { name: 'a' }] }, 'spec.imagePullSecrets[1].name: duplicate name "a"'],
    [
      { containers: [{ name: 'a', image: 'a', resources: { limits: { memory: '100m' } } }] },
      'spec.containers[0].resources.limits[memory]: fractional byte value "100m" is invalid, must be an integer',
    ],
    [{ volumes: [{ name: 'a', gitRepo: { repository: 'a' } }] }, 'spec.volumes[0].gitRepo: deprecated in v1.11'],
  ])('%j is warned of', (spec, text) => {
    expect(warned('', 'Pod', { spec: { containers: [{ name: 'a', image: 'a' }], ...spec } })).toContain(text);
  });

  it('may build a variable on its first value, and have a port with two protocols', () => {
    const env = [
      { name: 'A', value: '1' },
      { name: 'A', value: '$(A)2' },
    ];
    expect(
      warned('', 'Pod', { spec: { containers: [{ name: 'a', image: 'a', env, ports: [port({}), port({ protocol: 'UDP' })] }] } }),
    ).toEqual([]);
  });

  it('has a hostname made of its name', () => {
    const [text] = warned('', 'Pod', { metadata: { name: 'a.b' }, spec: { containers: [{ name: 'a', image: 'a' }] } });
    expect(text).toMatch(
      /^metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: \[/,
    );
  });
});

describe('other kinds', () => {
  it.each([
    [
      'networking.k8s.io',
      'Ingress',
      { metadata: { name: 'x', annotations: { 'kubernetes.io/ingress.class': 'nginx' } }, spec: {} },
      `annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead`,
    ],
    [
      '',
      'PersistentVolume',
      { spec: { persistentVolumeReclaimPolicy: 'Recycle' } },
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    ],
    [
      '',
      'PersistentVolumeClaim',
      { metadata: { name: 'x', annotations: { 'volume.beta.kubernetes.io/storage-class': 'a' } }, spec: {} },
      'metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead',
    ],
    ['', 'Service', { spec: { externalName: 'a.b' } }, 'spec.externalName is ignored when spec.type is not "ExternalName"'],
  ])('%s/%s', (group, kind, body, text) => {
    expect(warned(group, kind, body)).toEqual([text]);
  });
});
