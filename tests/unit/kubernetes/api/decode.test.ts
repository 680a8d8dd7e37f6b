import { describe, expect, it, test } from 'vitest';
import { decodeObject, kinds, type Kind } from '#api';
import { releaseNamed } from '#releases';
import { dropDisabledFields } from '../../../../src/kubernetes/api/feature-gates.ts';
import { defaulted } from './errors-of.ts';

const kindNamed = (name: string): Kind => kinds.find(({ kind }) => kind === name)!;
const specOf = (kind: string, spec: object): unknown => (decodeObject(kindNamed(kind), { spec }).object as { spec?: unknown }).spec;

describe('decoding', () => {
  it.each<[string, string, object, object]>([
    ['a null item is an empty struct', 'NetworkPolicy', { ingress: [null] }, { ingress: [{}] }],
    ['a null item is an empty string', 'Service', { externalIPs: [null] }, { externalIPs: [''] }],
    ['an empty string is dropped', 'PersistentVolumeClaim', { volumeName: '' }, {}],
    ['an empty string behind a pointer is kept', 'PersistentVolumeClaim', { storageClassName: '' }, { storageClassName: '' }],
    ['only the zeros behind pointers are kept', 'Deployment', { replicas: 0, minReadySeconds: 0, paused: false }, { replicas: 0 }],
    ['an int-or-string keeps its zero', 'PodDisruptionBudget', { maxUnavailable: 0 }, { maxUnavailable: 0 }],
  ])('%s', (_, kind, given, expected) => {
    expect(specOf(kind, given)).toEqual(expected);
  });

  it.each<[string, object, object]>([
    ['Pod', { resources: { limits: { cpu: '1' } }, resourceClaims: [{ name: 'gpu' }] }, {}],
    [
      'Pod',
      { volumes: [{ name: 'v', image: { reference: 'busybox' } }], containers: [{ volumeMounts: [{ name: 'v' }] }] },
      { containers: [{}] },
    ],
    ['PersistentVolumeClaim', { volumeAttributesClassName: 'gold', dataSourceRef: { name: 'a', namespace: 'b' } }, {}],
  ])('drops the fields of a %s that 1.33 gates', (name, spec, expected) => {
    const { object } = decodeObject(kindNamed(name), { spec });
    dropDisabledFields(name, object, releaseNamed('1.33'));
    expect(object).toHaveProperty('spec', expected);
  });

  it('does not report a gated field as unknown', () => {
    expect(decodeObject(kindNamed('Pod'), { spec: { resources: {} } }).unknownFields).toEqual([]);
  });
});

test('empty lists that Go always writes are null', () => {
  expect(defaulted('rbac.authorization.k8s.io/v1', 'ClusterRole', { rules: [] })).toMatchObject({ rules: null });
  expect(defaulted('discovery.k8s.io/v1', 'EndpointSlice', { addressType: 'IPv4' })).toMatchObject({ endpoints: null, ports: null });
});
