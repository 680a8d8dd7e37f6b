import { describe, expect, it } from 'vitest';
import { startLab } from '../lab/server.ts';
import { create } from './fixtures.ts';

describe('claims', () => {
  it('get the default class, and a finalizer that keeps them while they are used', async () => {
    const lab = await startLab();
    const path = '/apis/storage.k8s.io/v1/storageclasses';
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
    const storageClass = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'standard', annotations },
      provisioner: 'x/y',
    };
    expect((await lab.ask({ method: 'POST', path, body: storageClass })).status).toBe(201);
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'c' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    };
    const { json } = await create(lab, 'persistentvolumeclaims', claim);
    expect(json.spec.storageClassName).toBe('standard');
    expect(json.metadata.finalizers).toEqual(['kubernetes.io/pvc-protection']);
  });
});
