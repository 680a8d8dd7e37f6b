import { expect, test } from 'vitest';
import { claimProtection } from '../../../../src/control-plane/controllers/persistentvolumeclaim-protection.ts';
import { objectOf, run } from './control-loop-bench.ts';

const ID = 'persistentvolumeclaims default/web-data';
const claim = objectOf('PersistentVolumeClaim', 'web-data', {}, { ownerReferences: [{ uid: 'web', controller: true }] });
const named = { name: 'v', persistentVolumeClaim: { claimName: 'web-data' } };
const ephemeral = { name: 'data', ephemeral: {} };
const pod = (volume: object, { nodeName = 'a', phase = 'Running', metadata = {} } = {}) =>
  objectOf('Pod', 'web', { spec: { nodeName, volumes: [volume] }, status: { phase } }, metadata);
const terminating = (deletionGracePeriodSeconds: number) => ({ metadata: { deletionTimestamp: 'now', deletionGracePeriodSeconds } });

test.each([
  ['a running pod', true, pod(named)],
  [
    'a pod with a second volume',
    true,
    objectOf('Pod', 'web', { spec: { nodeName: 'a', volumes: [{ name: 'tmp', emptyDir: {} }, named] } }),
  ],
  ['a finished pod', true, pod(named, { phase: 'Succeeded' })],
  ['a pod that has shut down', true, pod(named, terminating(0))],
  ['an unscheduled pod', false, pod(named, { nodeName: '', phase: 'Pending' })],
  ['a pod with another claim', false, pod({ name: 'v', persistentVolumeClaim: { claimName: 'other' } })],
  ['the terminating owner of an ephemeral claim', true, pod(ephemeral, terminating(30))],
  ['the owner of an ephemeral claim that has shut down', false, pod(ephemeral, terminating(0))],
  ['a pod that does not own the ephemeral claim', false, pod(ephemeral, { metadata: { uid: 'other' } })],
])('%s keeps a deleted claim: %s', async (_, isKept, user) => {
  const bench = await run(claimProtection, [claim, user]);
  expect(bench.get(ID)?.metadata.finalizers).toEqual(['kubernetes.io/pvc-protection']);
  await bench.patch(ID, { metadata: { deletionTimestamp: 'now' } });
  expect(bench.get(ID) !== undefined).toBe(isKept);
  await bench.remove('pods default/web');
  expect([bench.get(ID), bench.logs.error]).toEqual([undefined, []]);
});
