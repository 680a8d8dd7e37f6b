/** A disk that was written as a whole has runs of batches in one record. Appends, and disks of earlier builds, have one batch in each. */
import { afterEach, expect, test } from 'vitest';
import {
  databaseName,
  deleteDisk,
  openIndexedDbDisk,
  readStoredDisk,
  writeStoredDisk,
} from '../../../../../src/os/host/browser/indexeddb-disk.ts';

const batchAt = (index: number) => ({ firstIndex: index, entries: [`${index} ${'x'.repeat(1_000)}`], meta: `meta ${index}` });
const batches = Array.from({ length: 200 }, (_, at) => batchAt(at + 1));
const records = [
  { set: 'a.snap', key: 'k', value: 'before' },
  { set: 'files', key: 'journal-0000000001', value: '[]' },
  { set: 'later', key: 'k', value: 'after' },
];
const image = { batches: batches.map((batch) => ({ log: 'wal', ...batch })), records };
const open = () => openIndexedDbDisk('runs', 'machine', (reason) => expect.unreachable(reason));

const recordCount = () =>
  new Promise((resolve) => {
    const request = indexedDB.open(databaseName('runs', 'machine'));
    request.onsuccess = () => {
      const count = request.result.transaction('log').objectStore('log').count();
      count.onsuccess = () => resolve(count.result);
      request.result.close();
    };
  });

afterEach(() => deleteDisk('runs', 'machine'));

test('a whole disk takes few records, and reads as it was written', async () => {
  await writeStoredDisk('runs', 'machine', image);
  expect(await recordCount()).toBe(5);
  expect(await readStoredDisk('runs', 'machine')).toEqual(image);
});

test('a machine appends to such a log, and compacts it without losing an entry that it needs', async () => {
  await writeStoredDisk('runs', 'machine', image);
  const disk = await open();
  const log = disk.log('wal');
  const { firstIndex, entries, meta } = batchAt(201);
  await log.append(firstIndex, entries, meta);
  await log.compactTo(120);
  const read = await log.read();
  disk.close();
  expect(read[0]!.firstIndex).toBeGreaterThan(1);
  expect(read[0]!.firstIndex).toBeLessThanOrEqual(120);
  expect(read).toEqual([...batches, batchAt(201)].slice(read[0]!.firstIndex - 1));
});

test('a snapshot reads everything but the files', async () => {
  await writeStoredDisk('runs', 'machine', image);
  const disk = await open();
  const read = await disk.logsAndRecords();
  disk.close();
  expect(read).toEqual({ batches: image.batches, records: [records[0], records[2]] });
});
