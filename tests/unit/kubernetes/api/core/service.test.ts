// @covers src/kubernetes/api/address-rules.ts
// @covers src/kubernetes/apimachinery/addresses.ts
import { describe, expect, it, test } from 'vitest';
import { kindOf, warningsFor } from '#api';
import { releaseNamed } from '#releases';
import { defaulted, errorsOf } from '../errors-of.ts';
import { stepsOf } from '../kind-steps.ts';
import { write } from '../submit.ts';

// The expected values were recorded from this release.
const { cells, change, create } = stepsOf('1.33');

const ports = [{ port: 80 }];

describe('a new object', () => {
  it.each<[string, object, string]>([
    [
      'Service',
      { spec: { ports, externalTrafficPolicy: 'Local' } },
      'spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services',
    ],
    ['Service', { spec: { ports, loadBalancerSourceRanges: ['192.0.2.0/24'] } }, 'spec.LoadBalancerSourceRanges: Forbidden'],
    ['Service', { spec: { ports, loadBalancerClass: 'a' } }, 'spec.loadBalancerClass: Forbidden'],
    ['Service', { spec: { ports, healthCheckNodePort: 30001 } }, 'spec.healthCheckNodePort: Invalid value: 30001: may only be set when'],
    ['Service', { spec: { ports, externalIPs: ['127.0.0.1'] } }, 'may not be in the loopback range'],
    ['Service', { spec: { ports, ipFamilies: ['IPv6'] } }, 'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster'],
    ['Service', { spec: { ports, ipFamilyPolicy: 'RequireDualStack' } }, 'this cluster is not configured for dual-stack services'],
    ['Service', { spec: { ports, clusterIPs: ['10.96.0.77'] } }, 'must be empty when `clusterIP` is not specified'],
    [
      'Service',
      { spec: { type: 'ExternalName', externalName: 'a.example', clusterIP: 'None' } },
      'spec.clusterIPs: Forbidden: may not be set for ExternalName services',
    ],
  ])('is refused: %s %j', (kind, body, error) => {
    expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
  });

  it.each<[string, object, object]>([
    ['Service', { spec: { ports, externalIPs: ['192.0.2.1'] } }, { spec: { externalTrafficPolicy: 'Cluster', ipFamilies: ['IPv4'] } }],
    [
      'Service',
      { spec: { clusterIP: 'None' } },
      { spec: { clusterIPs: ['None'], ipFamilies: ['IPv4', 'IPv6'], ipFamilyPolicy: 'RequireDualStack' } },
    ],
  ])('gets defaults: %s %j', (kind, body, object) => {
    expect(write(kind, body)).toMatchObject({ errors: [], object });
  });

  it('is accepted with a warning about a non-standard IP address before 1.36', () => {
    const body = { metadata: { name: 'x', namespace: 'default' }, spec: { ports, externalIPs: ['192.0.2.010'] } };
    expect(errorsOf('v1', 'Service', body, undefined, '1.35')).toEqual([]);
    expect(warningsFor(kindOf('v1', 'Service')!, defaulted('v1', 'Service', body), releaseNamed('1.35'))).toEqual([
      'spec.externalIPs[0]: non-standard IP address "192.0.2.010" will be considered invalid in a future Kubernetes release: use "192.0.2.10"',
    ]);
  });
});

describe('an update', () => {
  it.each<[string, object, object, string, string?]>([
    [
      'Service',
      { spec: { ports, type: 'LoadBalancer' } },
      { spec: { ports, type: 'LoadBalancer', loadBalancerClass: 'a' } },
      'may not change once set',
    ],
    [
      'Service',
      { spec: { ports, type: 'LoadBalancer' } },
      { status: { loadBalancer: { ingress: [{ ip: 'web' }] } } },
      'must be a valid IP address',
      'status',
    ],
  ])('is refused: %s %j to %j', (kind, body, change, error, subresource) => {
    expect(write(kind, body, change, subresource).errors).toEqual([expect.stringContaining(error)]);
  });

  it('keeps the address and the node port that it leaves out of a Service', () => {
    const spec = { type: 'NodePort', clusterIP: '10.96.0.77', ports: [{ port: 80, nodePort: 30080 }] };
    expect(write('Service', { spec }, { spec: { type: 'NodePort', ports } })).toMatchObject({ errors: [], object: { spec } });
  });
});

describe('services', () => {
  const body = (spec: object) => ({ metadata: { name: 'web', namespace: 'default' }, spec });
  test('get their defaults and are shown with ports and selector', () => {
    const { object, errors } = create('v1', 'Service', body({ selector: { app: 'web' }, ports: [{ port: 80 }] }));
    expect(errors).toEqual([]);
    expect(object['spec']).toMatchObject({
      type: 'ClusterIP',
      sessionAffinity: 'None',
      internalTrafficPolicy: 'Cluster',
      ports: [{ port: 80, protocol: 'TCP', targetPort: 80 }],
    });
    expect(cells('v1', 'Service', { ...object, spec: { ...object['spec'], clusterIP: '10.96.0.7' } })).toEqual([
      'web',
      'ClusterIP',
      '10.96.0.7',
      '<none>',
      '80/TCP',
      '0s',
      'app=web',
    ]);
  });
  test('need names for several ports and keep their address', () => {
    expect(create('v1', 'Service', body({ ports: [{ port: 80 }, { port: 81 }] })).errors).toEqual([
      'spec.ports[0].name: Required value',
      'spec.ports[1].name: Required value',
    ]);
    expect(
      change('v1', 'Service', body({ clusterIP: '10.96.0.7', clusterIPs: ['10.96.0.7'], ports: [{ port: 80 }] }), (object) =>
        Object.assign(object.spec, { clusterIP: '10.96.99.99', clusterIPs: ['10.96.99.99'] }),
      ),
    ).toEqual(['spec.clusterIPs[0]: Invalid value: []string{"10.96.99.99"}: may not change once set']);
  });
});

describe('a Service that changes its type', () => {
  const meta = { name: 'web', namespace: 'default' };
  const given = { clusterIP: '10.96.0.7', clusterIPs: ['10.96.0.7'], ports: [{ port: 80, nodePort: 30080 }] };
  const after = (type: string, spec: object = {}): { spec: Record<string, unknown>; errors: string[] } => {
    let seen: { spec: Record<string, unknown> } | undefined;
    const errors = change('v1', 'Service', { metadata: meta, spec: { ...given, type: 'LoadBalancer' } }, (object) => {
      Object.assign(object.spec, { type, ...spec });
      seen = object as never;
    });
    return { spec: seen!.spec, errors };
  };
  test('loses what belonged to the old one', () => {
    const { spec, errors } = after('ClusterIP');
    expect(errors).toEqual([]);
    expect(spec).toMatchObject({ clusterIP: '10.96.0.7', ports: [{ port: 80 }] });
    expect(JSON.stringify(spec)).not.toMatch(/nodePort|externalTrafficPolicy|allocate/);
    const external = after('ExternalName', { externalName: 'example.com' });
    expect(external.errors).toEqual([]);
    expect(external.spec).not.toHaveProperty('clusterIP');
  });
  test('is refused where it changes such a field with it', () => {
    expect(after('ClusterIP', { ports: [{ port: 80, protocol: 'TCP', targetPort: 80, nodePort: 30081 }] }).errors).toEqual([
      "spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'",
    ]);
  });
});
