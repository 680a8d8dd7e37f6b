/** Copying the disks for a saved cluster. */
import { expect, it } from 'vitest';
import { copyDisks } from '../../../src/lab/machines/save-and-load.ts';

it('refuses a cluster that is too large to save before it has read every disk', async () => {
  const value = 'y'.repeat(150 * 1024 ** 2);
  const read: string[] = [];
  const readDisk = async (_cluster: string, name: string) => {
    read.push(name);
    return { batches: [], records: [{ set: 'files', key: '/big', value }] };
  };
  const plan = ['a', 'b', 'c', 'd'].map((name) => ({ name }));
  const copy = copyDisks(
    { dataCentre: { readDisk }, cluster: 'default' } as never,
    {} as never,
    plan as never,
    { running: new Map() } as never,
  );
  await expect(copy).rejects.toMatchObject({ fact: { what: 'file-too-large' } });
  expect(read).toEqual(['a', 'b']);
});
