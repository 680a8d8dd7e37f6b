/** An export drops what the cluster assigned, and keeps the same fields where the learner chose them. */
import { expect, test } from 'vitest';
import { portable, type ApiObject } from '../../../../src/lab/share/portable.ts';

const exported = (object: object): unknown => JSON.parse(JSON.stringify(portable(object as ApiObject)));
const managing = (spec: object) => ({ managedFields: [{ manager: 'kubectl', fieldsV1: { 'f:spec': spec } }] });
const BOUND = { annotations: { 'pv.kubernetes.io/bound-by-controller': 'yes' } };

test.each([
  ['a headless Service', 'Service', {}, { clusterIP: 'None', clusterIPs: ['None'] }, { clusterIP: 'None' }],
  [
    'a chosen node port',
    'Service',
    managing({ 'f:ports': { 'k:{"port":80,"protocol":"TCP"}': { 'f:nodePort': {} } } }),
    { ports: [{ nodePort: 30080 }] },
    { ports: [{ nodePort: 30080 }] },
  ],
  ['an assigned node port', 'Service', {}, { ports: [{ port: 80, nodePort: 31234 }] }, { ports: [{ port: 80 }] }],
  [
    'a claim with a chosen class and volume',
    'PersistentVolumeClaim',
    managing({ 'f:storageClassName': {} }),
    { storageClassName: 'fast', volumeName: 'data' },
    { storageClassName: 'fast', volumeName: 'data' },
  ],
  ['a volume that a controller bound', 'PersistentVolume', BOUND, { claimRef: { name: 'data', uid: '1' } }, {}],
  ['a reserved volume', 'PersistentVolume', {}, { claimRef: { name: 'data', uid: '1' } }, { claimRef: { name: 'data' } }],
  [
    'a pod',
    'Pod',
    {},
    {
      nodeName: 'worker-1',
      priority: 10,
      priorityClassName: 'high',
      volumes: [{ name: 'data' }, { name: 'kube-api-access-abcde' }],
      initContainers: [{ volumeMounts: [{ name: 'kube-api-access-abcde' }, { name: 'data' }] }],
      containers: [],
    },
    { priorityClassName: 'high', volumes: [{ name: 'data' }], initContainers: [{ volumeMounts: [{ name: 'data' }] }], containers: [] },
  ],
])('the spec of %s', (_what, kind, metadata, spec, expected) => {
  expect(exported({ kind, metadata: { name: 'a', ...metadata }, spec })).toEqual({ kind, metadata: { name: 'a' }, spec: expected });
});

test("a Secret keeps its data, and its namespace, labels, annotations and finalizers that are the learner's", () => {
  const own = { name: 'a', namespace: 'shop', labels: { app: 'web' }, annotations: { note: 'mine' }, finalizers: ['example.com/keep'] };
  const metadata = {
    ...own,
    uid: '1',
    annotations: { note: 'mine', 'kubectl.kubernetes.io/last-applied-configuration': '{}' },
    finalizers: ['kubernetes.io/pvc-protection', 'example.com/keep'],
  };
  const secret = { kind: 'Secret', type: 'Opaque', data: { a: 'Yg==' } };
  expect(exported({ ...secret, metadata })).toEqual({ ...secret, metadata: own });
});
