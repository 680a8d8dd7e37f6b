import { describe, expect, it } from 'vitest';
import { startLab, type ApiResponse } from '../lab/server.ts';
import { post } from './requests.ts';

describe('plugins that are on by default', () => {
  it('let claims grow only where their class does', async () => {
    const lab = await startLab();
    const path = '/api/v1/namespaces/default/persistentvolumeclaims';
    const claim = (storage: string): object => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'c' },
      spec: { accessModes: ['ReadWriteOnce'], storageClassName: 'slow', resources: { requests: { storage } } },
    });
    await post(lab, path, claim('1Gi'));
    const grow = (): Promise<ApiResponse> =>
      lab.ask({
        method: 'PATCH',
        path: `${path}/c`,
        headers: { 'content-type': 'application/merge-patch+json' },
        body: { spec: { resources: { requests: { storage: '2Gi' } } } },
      });
    const forbidden = 'persistentvolumeclaims "c" is forbidden: ';
    await lab.ask({
      method: 'PATCH',
      path: `${path}/c/status`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { status: { phase: 'Bound' } },
    });
    expect((await grow()).json.message).toBe(
      `${forbidden}only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize`,
    );
    const body = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'slow' },
      provisioner: 'x',
      allowVolumeExpansion: true,
    };
    await post(lab, '/apis/storage.k8s.io/v1/storageclasses', body);
    expect((await grow()).status).toBe(200);
    await lab.server.stop();
  });
});
