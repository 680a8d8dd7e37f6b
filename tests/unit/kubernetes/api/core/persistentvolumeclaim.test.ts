import { describe, expect, test } from 'vitest';
import { cells, change } from '../kind-steps.ts';

describe('PersistentVolumeClaim', () => {
  const claim = { metadata: { name: 'pvc' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };
  test('a bound claim may grow and not shrink', () => {
    const bound = { phase: 'Bound', capacity: { storage: '1Gi' } };
    const resize = (storage: string): string[] =>
      change('v1', 'PersistentVolumeClaim', claim, (object) => (object.spec.resources.requests.storage = storage), bound);
    expect(resize('2Gi')).toEqual([]);
    expect(resize('500Mi')).toEqual(['spec.resources.requests.storage: Forbidden: field can not be less than status.capacity']);
  });
  test('the binder may name the volume of a claim, and nobody may change its access modes', () => {
    expect(change('v1', 'PersistentVolumeClaim', claim, (object) => (object.spec.volumeName = 'pv'))).toEqual([]);
    expect(
      change('v1', 'PersistentVolumeClaim', claim, (object) => (object.spec.accessModes = ['ReadWriteMany'])).map(
        (error) => error.split('\n')[0],
      ),
    ).toEqual([
      'spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims',
    ]);
  });
});

test.each([
  [{ volumeName: 'pv' }, 'Bound', 'data|Bound|pv|10Gi|RWO,RWX|normal|<unset>|<unknown>|Filesystem'],
  [{}, 'Pending', 'data|Pending||||normal|<unset>|<unknown>|Filesystem'],
])('the table shows the capacity and access modes only for a claim with a volume: %j', (binding, phase, row) => {
  const spec = { storageClassName: 'normal', volumeMode: 'Filesystem', ...binding };
  const status = { phase, capacity: { storage: '10Gi' }, accessModes: ['ReadWriteOnce', 'ReadWriteMany'] };
  expect(cells('v1', 'PersistentVolumeClaim', { metadata: { name: 'data' }, spec, status }).join('|')).toBe(row);
});
