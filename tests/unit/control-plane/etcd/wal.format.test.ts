import { expect, it } from 'vitest';
import { DiskError } from '#host';
import type { Entry } from '#raft';
import { copyWal, readWal, Wal, walOf } from '../../../../src/control-plane/etcd/wal.ts';
import { memoryDisk } from './fakes.ts';

const IDENTITY = { memberId: '1', clusterId: 'c1' };
const STATE = { term: 2, vote: 1, commit: 0 };
const entriesOf = (first: number, count: number, term = 1): Entry[] =>
  Array.from({ length: count }, (_, at) => ({ index: first + at, term, kind: at % 2 ? 'conf' : 'normal', data: `a:${at}` }));

it.each([
  ['continues the log', 5, [...entriesOf(3, 2), ...entriesOf(5, 1, 2)]],
  ['replaces a suffix', 4, [...entriesOf(3, 1), ...entriesOf(4, 1, 2)]],
  ['begins before the log', 2, entriesOf(2, 1, 2)],
  ['leaves a gap', 6, entriesOf(6, 1, 2)],
])('reads a batch that %s', async (_name, index, entries) => {
  const { log } = memoryDisk();
  await new Wal(log, IDENTITY, 0).append(entriesOf(3, 2), { ...STATE, term: 1 }, 3);
  await new Wal(log, IDENTITY, 1).append(entriesOf(index, 1, 2), STATE, index);
  expect(await readWal(log)).toEqual({ identity: IDENTITY, hardState: STATE, base: 1, entries });
});

it.each([{ memberId: '2' }, { clusterId: 'c2' }])('refuses a batch of %j', async (other) => {
  const { log } = memoryDisk();
  for (const identity of [IDENTITY, { ...IDENTITY, ...other }]) await new Wal(log, identity, 0).append([], STATE, 1);
  await expect(readWal(log)).rejects.toThrow('wal: conflicting metadata found');
});

it('reports a changed entry or a corrupt disk as a checksum mismatch', async () => {
  const { log, batches } = memoryDisk();
  await new Wal(log, IDENTITY, 0).append(entriesOf(1, 1), STATE, 1);
  expect(() => walOf([{ ...batches[0]!, entries: ['1:n:b'] }])).toThrow('walpb: crc mismatch');
  await expect(readWal({ ...log, read: () => Promise.reject(new DiskError('corrupt', 'bad')) })).rejects.toThrow('walpb: crc mismatch');
  await expect(readWal({ ...log, read: () => Promise.reject(new DiskError('full', 'no space')) })).rejects.toThrow('no space');
});

it('keeps the newest hard state when it compacts', async () => {
  const { log } = memoryDisk();
  const wal = new Wal(log, IDENTITY, 0);
  for (const index of [1, 2]) await wal.append(entriesOf(index, 1), STATE, index);
  await wal.compactTo(3);
  expect(await readWal(log)).toMatchObject({ hardState: STATE, entries: [{ index: 2 }] });
});

it('copies a log in batches, none of which commits an entry that follows it', async () => {
  const [source, copy] = [memoryDisk(), memoryDisk()];
  await new Wal(source.log, IDENTITY, 0).append(entriesOf(1, 128), { ...STATE, commit: 100 }, 1);
  await copyWal(source.batches, copy.log);
  expect([walOf(copy.batches), copy.batches.length, walOf(copy.batches.slice(0, 1)).hardState.commit]).toEqual([
    walOf(source.batches),
    3,
    64,
  ]);
});
