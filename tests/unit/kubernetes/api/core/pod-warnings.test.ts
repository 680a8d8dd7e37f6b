import { describe, expect, it, test } from 'vitest';
import { warningsFor } from '#api';
import type { KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';
import { kindNamed } from '../kind-steps.ts';
import { warned } from '../warned.ts';

describe('warnings', () => {
  test('pods with hidden variables and old node labels are warned about', () => {
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p' },
      spec: { nodeSelector: { 'beta.kubernetes.io/os': 'linux' }, containers: [{ name: 'c', env: [{ name: 'A' }, { name: 'A' }] }] },
    } as KubeObject;
    expect(warningsFor(kindNamed('v1', 'Pod'), pod, releaseNamed(CURRENT))).toEqual([
      'spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead',
      'spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply',
    ]);
  });
});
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
