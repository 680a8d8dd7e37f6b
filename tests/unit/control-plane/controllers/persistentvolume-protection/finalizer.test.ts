import { expect, test } from 'vitest';
import type { PersistentVolume } from '#api';
import { resources } from '#client';
import { setFinalizer } from '../../../../../src/control-plane/controllers/persistentvolume-protection/finalizer.ts';
import { Bench, objectOf } from '../control-loop-bench.ts';

const benchWith = (finalizers: string[]): Bench => new Bench([objectOf('PersistentVolume', 'pv', {}, { finalizers })]);
const set = (bench: Bench, isWanted: boolean): Promise<void> =>
  setFinalizer(bench.context().client, resources.persistentvolumes, bench.get<PersistentVolume>('persistentvolumes pv')!, 'own', isWanted);

test.each([
  [['other'], true, ['other', 'own'], 1],
  [['own', 'other'], false, ['other'], 1],
  [['own'], true, ['own'], 0],
  [[], false, [], 0],
])('%j with the finalizer wanted (%s) becomes %j', async (before, isWanted, after, writes) => {
  const bench = benchWith(before);
  await set(bench, isWanted);
  expect([bench.get('persistentvolumes pv')?.metadata.finalizers, bench.writes.length]).toEqual([after, writes]);
});

test('ignores a stale write, but no other error', async () => {
  await expect(set(benchWith([]).failOnce('update', 'Conflict'), true)).resolves.toBeUndefined();
  await expect(set(benchWith([]).failOnce('update', 'NotFound'), true)).resolves.toBeUndefined();
  await expect(set(benchWith([]).failOnce('update', 'Forbidden'), true)).rejects.toThrow('Forbidden');
});
