import { expect, test } from 'vitest';
import { volumeProtection } from '../../../../src/control-plane/controllers/persistentvolume-protection.ts';
import { objectOf, run } from './control-loop-bench.ts';

const ID = 'persistentvolumes pv';

test('keeps a deleted volume until it is no longer bound', async () => {
  const bench = await run(volumeProtection, [objectOf('PersistentVolume', 'pv', { status: { phase: 'Available' } })]);
  await bench.patch(ID, { metadata: { deletionTimestamp: 'now' }, status: { phase: 'Bound' } });
  expect(bench.get(ID)?.metadata.finalizers).toEqual(['kubernetes.io/pv-protection']);
  await bench.patch(ID, { status: { phase: 'Released' } });
  expect([bench.get(ID), bench.logs.error]).toEqual([undefined, []]);
});
