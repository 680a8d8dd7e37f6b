import { expect, it } from 'vitest';
import { newControllerRef } from '#apimachinery';
import { claimsOf, ordinalOf, podOf } from '../../../../../src/control-plane/controllers/statefulset/pods.ts';
import { templateOf } from '../workloads/bench.ts';
import { replica, setOf, WITH_CLAIM } from './fixtures.ts';

it.each([
  ['web-12', 12],
  ['web-a-1', undefined],
  ['api-1', undefined],
])('the ordinal of %s is %s', (name, ordinal) => expect(ordinalOf(setOf(), replica(0, 'Ready', { name }))).toBe(ordinal));

it('gives a pod its identity, and its claims in place of volumes with the same name', () => {
  const set = setOf({ ...WITH_CLAIM, serviceName: 'headless' });
  const template = templateOf('redis', {
    volumes: [
      { name: 'data', emptyDir: {} },
      { name: 'cache', emptyDir: {} },
    ],
  });
  const { metadata, spec } = podOf(set, 1, template, 'revision');
  expect(metadata).toEqual({
    name: 'web-1',
    generateName: 'web-',
    namespace: 'default',
    labels: {
      app: 'web',
      'statefulset.kubernetes.io/pod-name': 'web-1',
      'apps.kubernetes.io/pod-index': '1',
      'controller-revision-hash': 'revision',
    },
    ownerReferences: [newControllerRef(set)],
  });
  expect(spec).toEqual({
    containers: template.spec.containers,
    hostname: 'web-1',
    subdomain: 'headless',
    volumes: [
      { name: 'data', persistentVolumeClaim: { claimName: 'data-web-1' } },
      { name: 'cache', emptyDir: {} },
    ],
  });
});

it("names a claim after its template and pod, and gives it the selector's labels", () => {
  expect(claimsOf(setOf(WITH_CLAIM), 'web-1')).toEqual([
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data-web-1', namespace: 'default', labels: { app: 'web' } },
      spec: { accessModes: ['ReadWriteOnce'] },
    },
  ]);
});

it("gives a pod a claim for each template, with that template's labels and spec", () => {
  const volumeClaimTemplates = [
    { metadata: { name: 'data' }, spec: { storageClassName: 'fast' } },
    { metadata: { name: 'logs', labels: { backup: 'no' } }, spec: { storageClassName: 'slow' } },
  ];
  const set = setOf({ volumeClaimTemplates }, { namespace: 'shop' });
  expect(claimsOf(set, 'web-2')).toMatchObject([
    { metadata: { name: 'data-web-2', namespace: 'shop' }, spec: { storageClassName: 'fast' } },
    { metadata: { name: 'logs-web-2', labels: { app: 'web', backup: 'no' } }, spec: { storageClassName: 'slow' } },
  ]);
  expect(podOf(set, 2, templateOf(), 'revision').spec?.volumes).toEqual([
    { name: 'data', persistentVolumeClaim: { claimName: 'data-web-2' } },
    { name: 'logs', persistentVolumeClaim: { claimName: 'logs-web-2' } },
  ]);
});
