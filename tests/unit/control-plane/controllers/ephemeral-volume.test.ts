import { expect, test } from 'vitest';
import { ephemeralVolumeController as controller } from '../../../../src/control-plane/controllers/ephemeral-volume.ts';
import { Bench, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';

const ID = 'persistentvolumeclaims default/web-cache';
const volumeClaimTemplate = { metadata: { labels: { a: 'b' }, annotations: { c: 'd' } }, spec: { accessModes: ['ReadWriteOnce'] } };
const volumes = [
  { name: 'cache', ephemeral: { volumeClaimTemplate } },
  { name: 'tmp', emptyDir: {} },
];
const pod = objectOf('Pod', 'web', { spec: { volumes } });

test('creates a claim that the pod owns, and again after it is deleted', async () => {
  const bench = await run(controller, [pod]);
  await bench.remove(ID);
  expect(bench.writes).toEqual([`create ${ID}`, `create ${ID}`]);
  expect(bench.get(ID)).toMatchObject(volumeClaimTemplate);
  expect(bench.get(ID)?.metadata.ownerReferences).toMatchObject([{ kind: 'Pod', uid: 'web', controller: true }]);
});

test('creates no claim for a terminating pod', async () => {
  const bench = await run(controller, [pod]);
  await bench.patch('pods default/web', { metadata: { deletionTimestamp: 'now' } });
  await bench.remove(ID);
  await bench.remove('pods default/web');
  expect([bench.names('persistentvolumeclaims'), bench.logs.error]).toEqual([[], []]);
});

test('refuses a claim of that name that the pod does not own', async () => {
  expect((await run(controller, [pod, objectOf('PersistentVolumeClaim', 'web-cache')])).events).toEqual([
    'Warning FailedBinding web: ephemeral volume cache: PVC default/web-cache was not created for pod default/web (pod is not owner)',
  ]);
});

test('records a failed create, and retries it', async () => {
  const bench = new Bench([pod]);
  expect(await reactionTo('Forbidden', 'create', controller, bench)).toBe(LOGGED);
  expect(bench.events).toEqual(['Warning FailedBinding web: ephemeral volume cache: create PVC web-cache: Forbidden']);
});
