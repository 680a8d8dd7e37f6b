// @covers src/lab/clusters/initial-state.ts
import { expect, test, vi } from 'vitest';
import { memoryStore, STORED_FORMAT, type LabStore, type StoredLab } from '#lab';
import { CURRENT } from '#releases';
import { openFake } from '../fake-data-centre.ts';

async function visit(store: LabStore): Promise<StoredLab> {
  const { lab } = await openFake({ store, spec: { kubernetesVersion: CURRENT } });
  await lab.ready;
  lab.close();
  return (await store.load())!;
}

test.each([
  ['1.34', '1.34'],
  [undefined, '1.33'],
])('a stored 1 with the version %s gets the real number, and runs %s', async (kubernetesVersion, expected) => {
  const store = memoryStore();
  const stored = await visit(store);
  expect(stored.format).toBe(STORED_FORMAT);
  await store.save({ ...stored, format: 1, spec: { ...stored.spec, kubernetesVersion: kubernetesVersion! } });
  expect(await visit(store)).toMatchObject({ format: STORED_FORMAT, spec: { kubernetesVersion: expected } });
});

test('a newer format is refused before an interrupted load is finished', async () => {
  const newer = { ...(await visit(memoryStore())), format: STORED_FORMAT + 1, replaces: ['worker-1'] };
  const save = vi.fn();
  await expect(visit({ load: () => Promise.resolve(newer), save })).rejects.toMatchObject({ fact: { what: 'stored-newer' } });
  expect(save).not.toHaveBeenCalled();
});
