// Networking, storage and cluster kinds. The expected errors and defaults are those of kube-apiserver 1.33.4.
import { beforeCreate, beforeUpdate, kindOf, warningsFor } from '#api';
import { formatFieldError, type KubeObject } from '#apimachinery';
import { canonicalIp } from '#stdlib';
import { releaseNamed } from '#releases';
import { describe, expect, it } from 'vitest';
import { defaulted } from './errors-of.ts';

const context = { release: releaseNamed(), nowMs: 0, newUid: () => 'uid', randomSuffix: () => 'abcde' };
const ports = [{ port: 80 }];
const volume = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'] };
const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const event = {
  eventTime: '2025-03-04T05:06:07.000000Z',
  regarding: { namespace: 'default' },
  type: 'Normal',
  reason: 'Started',
  action: 'Start',
  reportingController: 'starter',
  reportingInstance: 'one',
};
const groups: Readonly<Record<string, string>> = {
  EndpointSlice: 'discovery',
  IngressClass: 'networking',
  NetworkPolicy: 'networking',
  ServiceCIDR: 'networking',
  StorageClass: 'storage',
  CSIDriver: 'storage',
  CSINode: 'storage',
  VolumeAttachment: 'storage',
  RuntimeClass: 'node',
  Event: 'events',
  CertificateSigningRequest: 'certificates',
};

/** Creates an object from `body` and, if there is a `change`, updates it with those top-level fields. */
function write(
  name: string,
  body: object,
  change?: object,
  subresource?: string,
): { object: KubeObject; errors: string[]; warnings: string[] } {
  const apiVersion = groups[name] ? `${groups[name]}.k8s.io/v1` : 'v1';
  const kind = kindOf(apiVersion, name)!;
  const metadata = { name: 'x', resourceVersion: '1', ...(kind.scope === 'Namespaced' && { namespace: 'default' }) };
  const created = defaulted(apiVersion, name, { metadata, ...body });
  const errors = beforeCreate(kind, created, context).map(formatFieldError);
  if (!change) return { object: created, errors, warnings: warningsFor(kind, created, releaseNamed()) };
  const object = defaulted(apiVersion, name, { ...created, ...change });
  const route = kind.subresources.find((each) => each.name === subresource);
  return { object, errors: beforeUpdate(kind, object, created, context, route).map(formatFieldError), warnings: [] };
}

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
    [
      'Endpoints',
      { subsets: [{ notReadyAddresses: [{ ip: '0.0.0.0' }] }] },
      'subsets[0].notReadyAddresses[0].ip: Invalid value: "0.0.0.0": may not be unspecified',
    ],
    [
      'EndpointSlice',
      { addressType: 'IPv4', endpoints: [{ addresses: ['2001:db8::1'] }] },
      'endpoints[0].addresses: Invalid value: "2001:db8::1": must be an IPv4 address',
    ],
    ['PersistentVolume', { spec: { ...volume, local: { path: '/a' }, nodeAffinity: {} } }, 'spec.nodeAffinity.required: Required value'],
    [
      'PersistentVolume',
      { spec: { ...volume, nfs: { server: 'a', path: 'b' } } },
      'spec.nfs.path: Invalid value: "b": must be an absolute path',
    ],
    ['PersistentVolume', { spec: { ...volume, hostPath: { path: '/a/../b' } } }, "must not contain '..'"],
    ['PersistentVolume', { spec: { ...volume, csi: { driver: 'a' } } }, 'spec.csi.volumeHandle: Required value'],
    ['PersistentVolumeClaim', { spec: { ...claim, storageClassName: 'Fast' } }, 'spec.storageClassName: Invalid value: "Fast"'],
    ['PersistentVolumeClaim', { spec: { ...claim, accessModes: ['ReadWriteOnce', 'ReadWriteOncePod'] } }, 'spec.accessModes: Forbidden'],
    [
      'Secret',
      { type: 'kubernetes.io/dockerconfigjson', stringData: { '.dockerconfigjson': 'other' } },
      "invalid character 'o' looking for beginning of value",
    ],
    ['Node', { spec: { podCIDR: 'web' } }, 'spec.podCIDRs[0]: Invalid value: "web": must be a valid CIDR value'],
    ['Node', { spec: { taints: [{ key: 'a' }] } }, 'metadata.taints[0].effect: Required value'],
    ['Event', { ...event, deprecatedCount: 3 }, 'count: Invalid value: "": needs to be unset'],
    [
      'IngressClass',
      { spec: { controller: 'a.io/b', parameters: { kind: 'A', name: 'a', namespace: 'a' } } },
      'spec.parameters.namespace: Forbidden',
    ],
    ['ServiceCIDR', { spec: { cidrs: ['192.0.2.5/24'] } }, 'must not have bits set beyond the prefix length'],
    [
      'StorageClass',
      { provisioner: 'a', allowedTopologies: [{ matchLabelExpressions: [{ key: 'a' }] }] },
      'matchLabelExpressions[0].values: Required value',
    ],
    [
      'CSIDriver',
      { spec: { tokenRequests: [{ audience: 'a', expirationSeconds: 1 }] } },
      'may not specify a duration less than 10 minutes',
    ],
    ['CSINode', { spec: { drivers: [{ name: 'a' }] } }, 'spec.drivers[0].nodeID: Required value'],
    ['VolumeAttachment', { spec: { attacher: 'a', nodeName: 'a', source: {} } }, 'must specify exactly one of'],
    [
      'RuntimeClass',
      { handler: 'a', scheduling: { tolerations: [{ key: 'a', operator: 'Is' }] } },
      'scheduling.tolerations.tolerations[0].operator: Unsupported value',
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
    [
      'Node',
      { spec: { podCIDR: '10.244.9.0/24' }, status: { capacity: { cpu: '2' } } },
      { spec: { podCIDRs: ['10.244.9.0/24'] }, status: { allocatable: { cpu: '2' } } },
    ],
    [
      'PersistentVolumeClaim',
      { spec: { ...claim, dataSource: { kind: 'PersistentVolumeClaim', name: 'a' } } },
      { spec: { dataSourceRef: { name: 'a' } } },
    ],
    [
      'IngressClass',
      { spec: { controller: 'a.io/b', parameters: { kind: 'A', name: 'a' } } },
      { spec: { parameters: { scope: 'Cluster' } } },
    ],
  ])('gets defaults: %s %j', (kind, body, object) => {
    expect(write(kind, body)).toMatchObject({ errors: [], object });
  });

  it.each<[string, object, string]>([
    [
      'Service',
      { spec: { ports, externalIPs: ['192.0.2.010'] } },
      'non-standard IP address "192.0.2.010" will be considered invalid in a future Kubernetes release: use "192.0.2.10"',
    ],
    [
      'NetworkPolicy',
      { spec: { ingress: [{ from: [{ ipBlock: { cidr: '192.0.2.5/24' } }] }] } },
      'is ambiguous in this context (should be "192.0.2.0/24" or "192.0.2.5/32"?)',
    ],
    [
      'Secret',
      { type: 'kubernetes.io/tls', stringData: { 'tls.crt': 'a', 'tls.key': 'b' } },
      'tls: failed to find any PEM data in certificate input',
    ],
  ])('is accepted with a warning: %s %j', (kind, body, warning) => {
    expect(write(kind, body)).toMatchObject({ errors: [], warnings: [expect.stringContaining(warning)] });
  });
});

describe('an update', () => {
  const failed = { conditions: [{ type: 'Failed', status: 'Unknown' }] };

  it.each<[string, object, object, string, string?]>([
    [
      'Service',
      { spec: { ports, type: 'LoadBalancer' } },
      { spec: { ports, type: 'LoadBalancer', loadBalancerClass: 'a' } },
      'may not change once set',
    ],
    ['Node', { spec: { podCIDR: '10.244.9.0/24' } }, { spec: { podCIDR: '10.244.8.0/24' } }, 'spec.podCIDRs: Forbidden'],
    ['Event', event, { note: 'other' }, 'message: Invalid value: "other": field is immutable'],
    ['Namespace', {}, { status: { phase: 'Terminating' } }, "may only be 'Active' if `deletionTimestamp` is empty", 'status'],
    ['ResourceQuota', {}, { status: { used: { pods: '-1' } } }, 'status.used[pods]: Invalid value', 'status'],
    [
      'Service',
      { spec: { ports, type: 'LoadBalancer' } },
      { status: { loadBalancer: { ingress: [{ ip: 'web' }] } } },
      'must be a valid IP address',
      'status',
    ],
    ['CertificateSigningRequest', { spec: {} }, { status: failed }, 'supported values: "True"', 'status'],
  ])('is refused: %s %j to %j', (kind, body, change, error, subresource) => {
    expect(write(kind, body, change, subresource).errors).toEqual([expect.stringContaining(error)]);
  });

  it('keeps the address and the node port that it leaves out of a Service', () => {
    const spec = { type: 'NodePort', clusterIP: '10.96.0.77', ports: [{ port: 80, nodePort: 30080 }] };
    expect(write('Service', { spec }, { spec: { type: 'NodePort', ports } })).toMatchObject({ errors: [], object: { spec } });
  });

  it('cannot approve a signing request through its status', () => {
    const status = { conditions: [{ type: 'Approved', status: 'True' }] };
    expect(write('CertificateSigningRequest', { spec: {} }, { status }, 'status').object).not.toHaveProperty('status.conditions');
  });
});

it.each([
  ['010.0.0.001', '10.0.0.1'],
  ['2001:0DB8:0:0:1:0:0:1', '2001:db8::1:0:0:1'],
  ['0:0:0:0:0:0:0:0', '::'],
  ['0::1', '::1'],
  ['1:0:0:0:0:0:0:0', '1::'],
  ['::ffff:192.0.2.1', '192.0.2.1'],
  ['256.0.0.1', undefined],
])('spells the address %s as %s', (text, canonical) => {
  expect(canonicalIp(text)).toBe(canonical);
});
