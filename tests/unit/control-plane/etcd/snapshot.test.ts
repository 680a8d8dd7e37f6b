import { expect, it } from 'vitest';
import { chunksOf, saveSnapshot, snapshotIn } from '../../../../src/control-plane/etcd/snapshot.ts';
import { memoryDisk } from './fakes.ts';

it('splits a text into chunks without an empty one', () => expect(chunksOf('abcd', 2)).toEqual(['ab', 'cd']));

it('saves a snapshot with a pause after each chunk, and notices a changed or missing chunk', async () => {
  const { snapshots, records } = memoryDisk();
  const snapshot = { index: 5, term: 2, conf: { voters: [1], learners: [] }, data: 'x'.repeat(256 * 1024 + 1) };
  const sizes: number[] = [];
  await saveSnapshot(snapshots, snapshot, true, async () => void sizes.push(records.size));
  expect([sizes, snapshotIn(records)]).toMatchObject([[1, 2], { isReceived: true, snapshot }]);
  records.set('chunk/5/1', 'y');
  expect(() => snapshotIn(records)).toThrow('snap: crc mismatch');
  records.delete('chunk/5/1');
  expect(() => snapshotIn(records)).toThrow('snap: crc mismatch');
});
