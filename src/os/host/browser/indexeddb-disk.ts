/**
 * A machine's disk as an IndexedDB database with strict durability. A write is acknowledged when its transaction completes. Each power-on
 * raises a fencing token that every write checks, so a worker from an earlier boot can't write.
 */
import { deleteDB, unwrap, type DBSchema, type IDBPDatabase, type IDBPObjectStore } from 'idb';
import { errorMessage } from '#stdlib';
import { DiskError, type Disk, type DiskErrorCode, type Log, type LogBatch, type Records } from '../storage/disk.ts';
import type { DiskImage } from '../storage/disk-image.ts';
import { Connection, isOverQuota, readTransaction, withConnection, type Work } from './connection.ts';
import { admitWrite, type BrowserDiskFault } from './disk-fault.ts';
import { FILES } from '../storage/stored-files.ts';
import { batchesIn, checksumOf, endOf, runsOf, type StoredBatch, type StoredRun } from './stored-batches.ts';

interface Schema extends DBSchema {
  /** Key: [log, sequence]. */
  log: { key: [string, number]; value: StoredRun };
  /** Key: [record set, key]. */
  records: { key: [string, string]; value: string };
  fence: { key: string; value: number };
}

const STORES = ['log', 'records', 'fence'];

/** The name of the disk that holds the lab's own state and belongs to no machine. */
export const DATA_CENTRE = 'data-centre';
const MAX_KEY = '\uffff';

/** Where a stored batch of log entries ends. `end` is one past its last index. */
interface BatchEnd {
  readonly sequence: number;
  readonly end: number;
}

/**
 * Returns the name of a disk's IndexedDB database. A machine's first disk gets the suffix `.1` to protect it from pages that still run the
 * lab's first release. Resetting a cluster there deletes the databases without a suffix, even in memory mode.
 */
export const databaseName = (cluster: string, disk: string): string =>
  `tabernetes/${cluster}/${disk}${disk === DATA_CENTRE || disk.includes('.') ? '' : '.1'}`;

export const deleteDisk = (cluster: string, machine: string): Promise<void> => deleteDB(databaseName(cluster, machine));

/** Tests whether the page can create a database, without leaving one behind. */
export const canStore = (): Promise<boolean> =>
  new Promise<boolean>((resolve, reject) => {
    const request = indexedDB.open('tabernetes-probe');
    request.onupgradeneeded = request.onsuccess = () => {
      resolve(true);
      request.transaction?.abort();
      request.result.close();
    };
    request.onerror = (event) => {
      event.preventDefault();
      reject(toDiskError(request.error));
    };
  }).catch(() => false);

export interface BrowserDisk extends Disk {
  setFault(fault: BrowserDiskFault): void;
  /** Reads everything but the files. */
  logsAndRecords(): Promise<DiskImage>;
  close(): void;
}

/** The failure message for an exceeded browser quota. */
export const STORAGE_FULL = "the browser's storage is full";

function toDiskError(error: unknown): DiskError {
  if (error instanceof DiskError) return error;
  const code: DiskErrorCode = isOverQuota(error) ? 'full' : 'failed';
  const detail = errorMessage(error);
  return new DiskError(code, code === 'full' ? 'no space left on device' : `input/output error: ${detail}`);
}

function throwDiskError(error: unknown): never {
  throw toDiskError(error);
}

/**
 * Increments the stored fencing token for a new boot, and returns it. The count restarts if the database is deleted and recreated, so a
 * random fraction is added. Otherwise, a worker from an earlier boot could reconnect and find that its token matches again.
 */
async function raiseFence(database: IDBPDatabase<Schema>): Promise<number> {
  const { store, done } = database.transaction('fence', 'readwrite', { durability: 'strict' });
  const raise = async (): Promise<number> => {
    const fence = Math.floor((await store.get('life')) ?? 0) + 1 + Math.random();
    await store.put(fence, 'life');
    return fence;
  };
  return (await Promise.all([raise(), done]))[0];
}

/** Opens a machine's database, runs `work` and closes the database again. Rejects with DiskError. */
export const withDatabase = <T>(cluster: string, machine: string, work: Work<Schema, T>): Promise<T> =>
  withConnection(databaseName(cluster, machine), { version: 1, stores: STORES }, work).catch(throwDiskError);

const completionOf = (transaction: IDBTransaction): Promise<void> =>
  new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error ?? new Error('the transaction was aborted'));
  });

/** Reads the logs and the records in these ranges at one instant. */
async function readImage(database: IDBPDatabase<Schema>, ranges: readonly (IDBKeyRange | undefined)[]): Promise<DiskImage> {
  const transaction = readTransaction(database, 'log', 'records');
  const log = transaction.objectStore('log');
  const records = transaction.objectStore('records');
  const readRange = async (range: IDBKeyRange | undefined): Promise<DiskImage['records']> => {
    const [keys, values] = await Promise.all([records.getAllKeys(range), records.getAll(range)]);
    return keys.map(([set, key], at) => ({ set, key, value: values[at]! }));
  };
  const [places, runs, ...found] = await Promise.all([log.getAllKeys(), log.getAll(), ...ranges.map(readRange)]);
  const batches = runs.flatMap((run, at) =>
    batchesIn(run).map(({ checksum, ...batch }) => {
      if (checksum !== checksumOf(batch)) throw new DiskError('corrupt', `checksum mismatch on ${database.name.split('/').at(-1)}`);
      return { log: places[at]![0], ...batch };
    }),
  );
  return { batches, records: found.flat() };
}

/** Reads a consistent image of a disk without fencing off the machine that is using it. Rejects with DiskError. */
export const readStoredDisk = (cluster: string, machine: string): Promise<DiskImage> =>
  withDatabase(cluster, machine, (database) => readImage(database, [undefined]));

/** Replaces what a machine has stored, in one transaction. Rejects with DiskError. */
export const writeStoredDisk = (cluster: string, machine: string, image: DiskImage): Promise<void> =>
  withDatabase(cluster, machine, (database) => {
    const transaction = unwrap(database).transaction(['log', 'records'], 'readwrite', { durability: 'strict' });
    const logs = transaction.objectStore('log');
    const records = transaction.objectStore('records');
    logs.clear();
    records.clear();
    for (const [at, { log, run }] of runsOf(image.batches).entries()) logs.put(run, [log, at + 1]);
    for (const { set, key, value } of image.records) records.put(value, [set, key]);
    return completionOf(transaction);
  });

/**
 * Opens a machine's database and fences off earlier boots. Rejects with DiskError. Calls `onFailure` if the database is lost. With `onFull`,
 * a write waits while the browser's storage is full, so that no program mistakes that for a full disk.
 */
export async function openIndexedDbDisk(
  cluster: string,
  machine: string,
  onFailure: (reason: string) => void,
  version = 1,
  onFull?: (isFull: boolean) => void,
): Promise<BrowserDisk> {
  let fault: BrowserDiskFault = 'none';
  const connection = new Connection<Schema>(databaseName(cluster, machine), { version, stores: STORES }, onFailure);
  const read = <Name extends 'log' | 'records', T>(
    name: Name,
    work: (store: IDBPObjectStore<Schema, [Name], Name>) => Promise<T>,
  ): Promise<T> =>
    connection.run((database) => work(readTransaction<Schema, [Name]>(database, name).objectStore(name))).catch(throwDiskError);
  const fence = await connection.run(raiseFence).catch((error: unknown) => {
    connection.close();
    throw toDiskError(error);
  });
  if (onFull) connection.waitWhenFull(onFull);
  let refusals = 0;
  const ends = new Map<string, Promise<BatchEnd[]>>();
  /**
   * Reads a log. The first read also fills `ends`, the cache of batch boundaries that appends and compaction use. The cache misses no batch, because
   * transactions run in creation order: an earlier append shows up in this read, and a later one adds itself.
   */
  const readLog = (log: string): Promise<readonly [keys: [string, number][], runs: StoredRun[]]> => {
    const range = IDBKeyRange.bound([log, -1], [log, Infinity]);
    const found = read('log', (store) => Promise.all([store.getAllKeys(range), store.getAll(range)]));
    if (ends.has(log)) return found;
    const known = found.then(([keys, runs]) => keys.map(([, sequence], at) => ({ sequence, end: endOf(batchesIn(runs[at]!)) })));
    ends.set(log, known);
    known.catch(() => ends.delete(log));
    return found;
  };
  const endsOf = (log: string): Promise<BatchEnd[]> => {
    if (!ends.has(log)) void readLog(log);
    return ends.get(log)!;
  };
  const nextSequence = new Map<string, Promise<number>>();
  const sequenceOf = (log: string): Promise<number> => {
    const known = nextSequence.get(log) ?? endsOf(log).then((held) => (held.at(-1)?.sequence ?? 0) + 1);
    const next = known.then((sequence) => sequence + 1);
    nextSequence.set(log, next);
    next.catch(() => nextSequence.delete(log));
    return known;
  };
  /**
   * Runs one write transaction with the raw IndexedDB API, for speed: a write-ahead log makes hundreds per boot. If the fencing token still
   * matches, it commits without waiting for each request. A failed request aborts the transaction.
   */
  const write = async (name: 'log' | 'records', act: (store: IDBObjectStore) => unknown): Promise<void> => {
    admitWrite(fault);
    let isFenced = false;
    const transact: Work<Schema, void> = (database) => {
      const transaction = unwrap(database).transaction([name, 'fence'], 'readwrite', { durability: 'strict' });
      const fenced = transaction.objectStore('fence').get('life');
      const refusalsBefore = refusals;
      if (onFull) transaction.addEventListener('abort', () => isOverQuota(transaction.error) && refusals++);
      fenced.onsuccess = () => {
        isFenced = fenced.result !== fence;
        // Don't overtake a write that is waiting for room, or the log would have a gap if the page closed now.
        if (isFenced || refusals !== refusalsBefore) transaction.abort();
        else transaction.commit();
      };
      act(transaction.objectStore(name));
      return completionOf(transaction);
    };
    return connection.run(transact).catch((error: unknown) => {
      throw isFenced ? new DiskError('fenced', 'another life of this machine owns the disk') : toDiskError(error);
    });
  };
  const log = (name: string): Log => ({
    async append(firstIndex, entries, meta) {
      const batch: LogBatch = { firstIndex, entries, meta };
      const sequence = await sequenceOf(name);
      const known = ends.get(name);
      await write('log', (store) => store.put({ ...batch, checksum: checksumOf(batch) } satisfies StoredBatch, [name, sequence]));
      const held = await known;
      // Record the batch unless it's already listed, which happens if the log was read again after a lost connection.
      if (sequence > (held?.at(-1)?.sequence ?? 0)) held?.push({ sequence, end: endOf([batch]) });
    },
    async compactTo(index) {
      const held = await endsOf(name);
      // Drop the oldest batches, but always keep the newest, which holds the latest state.
      let count = 0;
      while (count < held.length - 1 && held[count]!.end <= index) count++;
      if (count === 0) return;
      const dropped = IDBKeyRange.bound([name, -1], [name, held[count - 1]!.sequence]);
      await write('log', (store) => store.delete(dropped));
      held.splice(0, count);
    },
    async read() {
      const [, runs] = await readLog(name);
      const batches = runs.flatMap(batchesIn);
      const last = batches.at(-1);
      if (fault === 'corrupt-tail' && last) batches[batches.length - 1] = { ...last, checksum: last.checksum ^ 1 };
      for (const batch of batches)
        if (batch.checksum !== checksumOf(batch)) throw new DiskError('corrupt', `checksum mismatch in ${name} at ${batch.firstIndex}`);
      return batches.map(({ firstIndex, entries, meta }) => ({ firstIndex, entries, meta }));
    },
  });
  const records = (set: string): Records => {
    const below = (prefix: string): IDBKeyRange => IDBKeyRange.bound([set, prefix], [set, prefix + MAX_KEY]);
    return {
      get: (key) => read('records', (store) => store.get([set, key])),
      async keys(prefix) {
        return (await read('records', (store) => store.getAllKeys(below(prefix)))).map(([, key]) => key);
      },
      async entries(prefix) {
        const [keys, values] = await read('records', (store) =>
          Promise.all([store.getAllKeys(below(prefix)), store.getAll(below(prefix))]),
        );
        return new Map(keys.map(([, key], at) => [key, values[at]!]));
      },
      put: (entries) =>
        write('records', (store) => {
          for (const [key, value] of Object.entries(entries))
            if (value === undefined) store.delete([set, key]);
            else store.put(value, [set, key]);
        }),
    };
  };
  return {
    log,
    records,
    remove: async (name) => {
      nextSequence.delete(name);
      ends.delete(name);
      await write('log', (store) => store.delete(IDBKeyRange.bound([name, -1], [name, Infinity])));
      await write('records', (store) => store.delete(rangeOfSet(name)));
    },
    setFault(newFault) {
      fault = newFault;
    },
    logsAndRecords: () =>
      connection.run((database) =>
        readImage(database, [IDBKeyRange.upperBound([FILES], true), IDBKeyRange.lowerBound([FILES, MAX_KEY], true)]),
      ),
    close: () => connection.close(),
  };
}

const rangeOfSet = (set: string): IDBKeyRange => IDBKeyRange.bound([set, ''], [set, MAX_KEY]);
