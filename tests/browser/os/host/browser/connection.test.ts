/** The browser drops connections to IndexedDB. No page can make it do so, so these tests abort the transactions and close the connection. */
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, expect, onTestFinished, test, vi, type MockInstance } from 'vitest';
import { databaseName, openIndexedDbDisk, valueStore } from '#host/browser';
import { Connection } from '../../../../../src/os/host/browser/connection.ts';

const LOST = new DOMException('Connection to Indexed Database server lost', 'UnknownError');
const { transaction } = IDBDatabase.prototype;
let transactions: MockInstance<IDBDatabase['transaction']>;
let [count, name] = [0, ''];

beforeEach(() => {
  name = databaseName('connection', `machine-${++count}`);
  transactions = vi.spyOn(IDBDatabase.prototype, 'transaction');
});
afterEach(() => void vi.useRealTimers().restoreAllMocks());

async function openDisk() {
  const failures: string[] = [];
  const disk = await openIndexedDbDisk('connection', `machine-${count}`, (reason) => failures.push(reason));
  onTestFinished(() => disk.close());
  return { disk, failures, files: disk.records('files'), database: transactions.mock.contexts.at(-1) as IDBDatabase };
}

/** The next transaction is aborted, but those that begin with it still commit. */
const loseNextTransaction = (andThen?: () => unknown) =>
  transactions.mockImplementationOnce(function (this: IDBDatabase, ...args) {
    const lost = transaction.apply(this, args);
    queueMicrotask(() => (lost.abort(), this.close(), andThen?.()));
    return lost;
  });

const exists = async () => (await indexedDB.databases()).some((each) => each.name === name);

test('a disk repeats its reads and writes in their order, however often it is lost', async () => {
  const { disk, files, failures } = await openDisk();
  for (let round = 0; round < 6; round++) {
    loseNextTransaction();
    await Promise.all([files.put({ a: 'first', [round]: 'kept' }), files.put({ a: 'second' }), disk.log('wal').append(round, ['x'], '')]);
    loseNextTransaction();
    expect(await Promise.all([files.get('a'), files.get(`${round}`)])).toEqual(['second', 'kept']);
  }
  expect([(await disk.log('wal').read()).map(({ firstIndex }) => firstIndex), failures]).toEqual([[0, 1, 2, 3, 4, 5], []]);
});

test.each([false, true])('opening again does not take the disk back from a later life (deleted in between: %s)', async (isDeleted) => {
  const early = await openDisk();
  early.database.close();
  if (isDeleted) await deleteDB(name);
  const late = await openDisk();
  await expect(early.files.put({ stray: '' })).rejects.toMatchObject({ code: 'fenced' });
  await late.files.put({ kept: '' });
  expect(await late.files.keys('')).toEqual(['kept']);
});

test.each([
  ['deleted', () => deleteDB(name)],
  ['upgraded', async () => (await openDB(name, 2)).close()],
])('a database that was %s meanwhile is reported and left alone', async (what, change) => {
  const { database, files, failures } = await openDisk();
  database.close();
  await change();
  for (const key of 'ab') await expect(files.put({ [key]: '' })).rejects.toThrow(what);
  expect([failures, await exists()]).toEqual([[expect.stringContaining(what)], what === 'upgraded']);
});

test('a disk that was closed repeats nothing', async () => {
  const { disk, files } = await openDisk();
  loseNextTransaction(() => disk.close());
  await expect(files.put({ a: '' })).rejects.toMatchObject({ code: 'failed' });
  expect(await (await openDisk()).files.keys('')).toEqual([]);
});

test('a call that never ends is repeated after the close event, and an outage is not remembered', async () => {
  const onLost = vi.fn();
  const connection = new Connection(name, { version: 1, stores: ['a'] }, onLost);
  const database = await connection.run(async (opened) => opened);
  const hanging = connection.run(
    vi
      .fn()
      .mockReturnValueOnce(new Promise(() => undefined))
      .mockResolvedValue('again'),
  );
  database.dispatchEvent(new Event('close'));
  expect(await hanging).toBe('again');

  vi.useFakeTimers();
  const opening = vi.spyOn(indexedDB, 'open').mockImplementation(() => {
    throw LOST;
  });
  await Promise.all([expect(connection.run(() => Promise.reject(LOST))).rejects.toBe(LOST), vi.advanceTimersByTimeAsync(10_000)]);
  opening.mockRestore();
  expect([await connection.run(async ({ version }) => version), onLost.mock.calls]).toEqual([1, [[LOST.message]]]);
  connection.close();
});

test('a value store repeats a call, but not on a database that was deleted', async () => {
  const values = valueStore(name);
  loseNextTransaction();
  await values.write({ a: 1 });
  loseNextTransaction();
  expect(await values.list('')).toEqual([1]);
  loseNextTransaction(() => deleteDB(name));
  await expect(values.write({ b: 2 })).rejects.toThrow('was deleted');
  expect(await exists()).toBe(false);
});
