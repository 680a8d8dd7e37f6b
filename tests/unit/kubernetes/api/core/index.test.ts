// Core kinds and IngressClass. The expected errors and defaults are those of kube-apiserver 1.33.4.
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
    ['Event', { ...event, deprecatedCount: 3 }, 'count: Invalid value: "": needs to be unset'],
  ])('is refused: %s %j', (kind, body, error) => {
    expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
  });

  it.each<[string, object, object]>([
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
});

describe('an update', () => {
  it.each<[string, object, object, string, string?]>([
    ['Event', event, { note: 'other' }, 'message: Invalid value: "other": field is immutable'],
    ['ResourceQuota', {}, { status: { used: { pods: '-1' } } }, 'status.used[pods]: Invalid value', 'status'],
  ])('is refused: %s %j to %j', (kind, body, change, error, subresource) => {
    expect(write(kind, body, change, subresource).errors).toEqual([expect.stringContaining(error)]);
  });
});
