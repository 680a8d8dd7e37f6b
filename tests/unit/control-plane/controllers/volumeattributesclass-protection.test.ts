import { expect, test } from 'vitest';
import { attributesClassProtection } from '../../../../src/control-plane/controllers/volumeattributesclass-protection.ts';
import { objectOf, run } from './control-loop-bench.ts';

const ID = 'volumeattributesclasses fast';

test.each([
  ['PersistentVolume', { spec: { volumeAttributesClassName: 'fast' } }],
  ['PersistentVolumeClaim', { spec: { volumeAttributesClassName: 'fast' } }],
  ['PersistentVolumeClaim', { status: { currentVolumeAttributesClassName: 'fast' } }],
  ['PersistentVolumeClaim', { status: { modifyVolumeStatus: { targetVolumeAttributesClassName: 'fast' } } }],
])('keeps a deleted class while a %s has %j', async (kind, fields) => {
  const bench = await run(attributesClassProtection, [objectOf('VolumeAttributesClass', 'fast')]);
  await bench.put(objectOf(kind, 'data', fields));
  await bench.patch(ID, { metadata: { deletionTimestamp: 'now' } });
  expect(bench.get(ID)?.metadata.finalizers).toEqual(['kubernetes.io/vac-protection']);
  await bench.put(objectOf(kind, 'data'));
  expect([bench.get(ID), bench.logs.error]).toEqual([undefined, []]);
});
