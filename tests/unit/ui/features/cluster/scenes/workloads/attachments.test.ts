import { expect, test } from 'vitest';
import { attachmentsOf, isClaimOf } from '../../../../../../../src/ui/features/cluster/scenes/workloads/attachments.ts';
import { podOf } from '../../fixtures.ts';

test('lists each mounted or referenced object once, without the ServiceAccount’s token', () => {
  const volumes = [
    { name: 'html', configMap: { name: 'pages' } },
    { name: 'tls', secret: { secretName: 'certificate', optional: true } },
    { name: 'data', persistentVolumeClaim: { claimName: 'db' } },
    { name: 'both', projected: { sources: [{ secret: { name: 'projected' } }] } },
    { name: 'kube-api-access-x', projected: { sources: [{ configMap: { name: 'kube-root-ca.crt' } }] } },
  ];
  const app = {
    volumeMounts: volumes.map(({ name }) => ({ name, mountPath: `/${name}` })).reverse(),
    env: [{ valueFrom: { configMapKeyRef: { name: 'colors' } } }, { value: 'plain' }],
  };
  const pod = podOf('shop/web', {
    spec: { volumes, initContainers: [{ envFrom: [{ secretRef: { name: 'login' } }] }], containers: [app] },
  });
  expect(attachmentsOf([pod, pod])).toEqual([
    { kind: 'Secret', name: 'login' },
    { kind: 'Secret', name: 'projected', path: '/both' },
    { kind: 'PersistentVolumeClaim', name: 'db', path: '/data' },
    { kind: 'Secret', name: 'certificate', path: '/tls', isOptional: true },
    { kind: 'ConfigMap', name: 'pages', path: '/html' },
    { kind: 'ConfigMap', name: 'colors' },
  ]);
});

test('a StatefulSet’s claims have its namespace, and are named after its template and its pods', () => {
  const set = { metadata: { name: 'db', namespace: 'shop' }, spec: { volumeClaimTemplates: [{ metadata: { name: 'data' } }] } };
  const keys = ['shop/data-db-0', 'shop/data-db-12', 'other/data-db-0', 'shop/data-db2-0', 'shop/db-data-0'];
  expect(keys.filter((key) => isClaimOf(set, podOf(key)))).toEqual(['shop/data-db-0', 'shop/data-db-12']);
});
