// Core kinds and NetworkPolicy. The expected errors and defaults are those of kube-apiserver 1.33.4.
import { describe, expect, it } from 'vitest';
import { write } from '../submit.ts';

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

describe('a new object', () => {
  it.each<[string, object, string]>([
    [
      'Endpoints',
      { subsets: [{ notReadyAddresses: [{ ip: '0.0.0.0' }] }] },
      'subsets[0].notReadyAddresses[0].ip: Invalid value: "0.0.0.0": may not be unspecified',
    ],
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
  ])('is refused: %s %j', (kind, body, error) => {
    expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
  });

  it.each<[string, object, object]>([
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
  it.each<[string, object, object, string, string?]>([
    ['Node', { spec: { podCIDR: '10.244.9.0/24' } }, { spec: { podCIDR: '10.244.8.0/24' } }, 'spec.podCIDRs: Forbidden'],
    ['Event', event, { note: 'other' }, 'message: Invalid value: "other": field is immutable'],
    ['Namespace', {}, { status: { phase: 'Terminating' } }, "may only be 'Active' if `deletionTimestamp` is empty", 'status'],
    ['ResourceQuota', {}, { status: { used: { pods: '-1' } } }, 'status.used[pods]: Invalid value', 'status'],
  ])('is refused: %s %j to %j', (kind, body, change, error, subresource) => {
    expect(write(kind, body, change, subresource).errors).toEqual([expect.stringContaining(error)]);
  });
});
