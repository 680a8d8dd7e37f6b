// @covers src/kubernetes/api/core/storage-warnings.ts
import { describe, expect, it } from 'vitest';
import { warned } from './warned.ts';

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
