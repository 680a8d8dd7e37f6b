/**
 * The disk in the browser: one IndexedDB database per machine, strict durability. A write is acknowledged at its transaction's
 * complete event. A fencing number, raised at each power-on and checked in every write, keeps two lives of a machine apart.
 */
import { deleteDB, openDB, unwrap, type DBSchema, type IDBPDatabase } from 'idb';
import { errorMessage } from '#stdlib';
import { DiskError, type Disk, type DiskErrorCode, type Log, type LogBatch, type Records } from '../storage/disk.ts';
import type { DiskImage } from '../storage/disk-image.ts';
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

/** This disk holds the lab's own state, beside those of the machines. */
export const DATA_CENTRE = 'data-centre';
const MAX_KEY = '\uffff';

/** Where a batch of a log ends: its last index and one. */
interface BatchEnd {
  readonly sequence: number;
  readonly end: number;
}

/** A machine's first disk ends in `.1`, because a reset in the first release deletes the plain names even when it runs from memory. */
export const databaseName = (cluster: string, disk: string): string =>
  `tabernetes/${cluster}/${disk}${disk === DATA_CENTRE || disk.includes('.') ? '' : '.1'}`;

/** Deletes what a machine has stored. */
export const deleteDisk = (cluster: string, machine: string): Promise<void> => deleteDB(databaseName(cluster, machine));

/** Whether the browser lets this page make a database. None is left behind. */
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

/** A disk and its faults. */
export interface BrowserDisk extends Disk {
  setFault(fault: BrowserDiskFault): void;
  /** Reads everything but the files. */
  logsAndRecords(): Promise<DiskImage>;
  close(): void;
}

/** What a disk reports when the browser's quota refuses a write. Its programs see only a full disk. */
export const STORAGE_FULL = "the browser's storage is full";

function toDiskError(error: unknown): DiskError {
  if (error instanceof DiskError) return error;
  const name = error instanceof DOMException ? error.name : '';
  const code: DiskErrorCode = name === 'QuotaExceededError' ? 'full' : 'failed';
  const detail = errorMessage(error);
  return new DiskError(code, code === 'full' ? 'no space left on device' : `input/output error: ${detail}`);
}

/** The number of a new life. A database that opens and takes no write is closed again. */
async function raiseFence(database: IDBPDatabase<Schema>): Promise<number> {
  try {
    const { store, done } = database.transaction('fence', 'readwrite', { durability: 'strict' });
    const raise = async (): Promise<number> => {
      const fence = ((await store.get('life')) ?? 0) + 1;
      await store.put(fence, 'life');
      return fence;
    };
    return (await Promise.all([raise(), done]))[0];
  } catch (error) {
    database.close();
    throw toDiskError(error);
  }
}

async function openDatabase(
  cluster: string,
  machine: string,
  onLost: (reason: string) => void,
  version = 1,
): Promise<IDBPDatabase<Schema>> {
  const database: IDBPDatabase<Schema> = await openDB<Schema>(databaseName(cluster, machine), version, {
    upgrade(fresh, oldVersion) {
      if (oldVersion > 0) return;
      fresh.createObjectStore('log');
      fresh.createObjectStore('records');
      fresh.createObjectStore('fence');
    },
    blocking: () => {
      database.close();
      onLost('another tab deletes or upgrades the database of this machine');
    },
    terminated: () => onLost('the browser closed the database of this machine'),
  }).catch((error: unknown) => {
    throw toDiskError(error);
  });
  return database;
}

/** Opens a database for one piece of work, which fails by itself if the database is lost. */
export async function withDatabase<T>(cluster: string, machine: string, work: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
  const database = await openDatabase(cluster, machine, () => undefined);
  try {
    return await work(database);
  } catch (error) {
    throw toDiskError(error);
  } finally {
    database.close();
  }
}

/** Reads the logs and the records in these ranges at one instant. */
async function readImage(database: IDBPDatabase<Schema>, ranges: readonly (IDBKeyRange | undefined)[]): Promise<DiskImage> {
  const transaction = database.transaction(['log', 'records']);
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

/** What a machine has stored at one instant; a life that runs keeps its disk. Rejects with DiskError. */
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
    return new Promise<void>((resolve, reject) => {
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(toDiskError(transaction.error));
    });
  });

/** Opens the database of a machine and takes it over from any earlier life. Rejects with DiskError. `onFailure` is told when the database is lost, and STORAGE_FULL. */
export async function openIndexedDbDisk(
  cluster: string,
  machine: string,
  onFailure: (reason: string) => void,
  version?: number,
): Promise<BrowserDisk> {
  let fault: BrowserDiskFault = 'none';
  const database = await openDatabase(cluster, machine, onFailure, version);
  const refusal = (error: unknown): DiskError => {
    const refused = toDiskError(error);
    if (refused.code === 'full') onFailure(STORAGE_FULL);
    return refused;
  };
  const fence = await raiseFence(database);
  const nextSequence = new Map<string, Promise<number>>();
  const sequenceOf = (log: string): Promise<number> => {
    const known =
      nextSequence.get(log) ??
      database.getAllKeys('log', IDBKeyRange.bound([log, -1], [log, Infinity])).then((keys) => (keys.at(-1)?.[1] ?? 0) + 1);
    nextSequence.set(
      log,
      known.then((sequence) => sequence + 1),
    );
    return known;
  };
  const ends = new Map<string, Promise<BatchEnd[]>>();
  /** Reads a log. Transactions take effect in the order they are made in, so from now on every append is noted in `ends`. */
  const look = (log: string): Promise<readonly [keys: [string, number][], runs: StoredRun[]]> => {
    const { store } = database.transaction('log');
    const range = IDBKeyRange.bound([log, -1], [log, Infinity]);
    const found = Promise.all([store.getAllKeys(range), store.getAll(range)]);
    if (ends.has(log)) return found;
    const known = found.then(([keys, runs]) => keys.map(([, sequence], at) => ({ sequence, end: endOf(batchesIn(runs[at]!)) })));
    ends.set(log, known);
    known.catch(() => ends.delete(log));
    return found;
  };
  const endsOf = async (log: string): Promise<BatchEnd[]> => {
    if (!ends.has(log)) await look(log);
    return ends.get(log)!;
  };
  /**
   * One transaction, by the browser's own interface: a write-ahead log makes hundreds in a boot. The fence is read first; where it is ours the
   * transaction is committed at once, without waiting to hear of each request, and any request that fails aborts it with its reason.
   */
  const write = async (name: 'log' | 'records', act: (store: IDBObjectStore) => unknown): Promise<void> => {
    admitWrite(fault);
    return new Promise((resolve, reject) => {
      try {
        const transaction = unwrap(database).transaction([name, 'fence'], 'readwrite', { durability: 'strict' });
        let isFenced = false;
        const fenced = transaction.objectStore('fence').get('life');
        fenced.onsuccess = () => {
          isFenced = fenced.result !== fence;
          if (isFenced) transaction.abort();
          else transaction.commit();
        };
        transaction.oncomplete = () => resolve();
        transaction.onabort = () =>
          reject(isFenced ? new DiskError('fenced', 'another life of this machine owns the disk') : refusal(transaction.error));
        act(transaction.objectStore(name));
      } catch (error) {
        reject(refusal(error));
      }
    });
  };
  const log = (name: string): Log => ({
    async append(firstIndex, entries, meta) {
      const batch: LogBatch = { firstIndex, entries, meta };
      const sequence = await sequenceOf(name);
      const known = ends.get(name);
      await write('log', (store) => store.put({ ...batch, checksum: checksumOf(batch) } satisfies StoredBatch, [name, sequence]));
      (await known)?.push({ sequence, end: endOf([batch]) });
    },
    async compactTo(index) {
      const held = await endsOf(name);
      // From the oldest on, and never the newest, which holds the newest state.
      let count = 0;
      while (count < held.length - 1 && held[count]!.end <= index) count++;
      if (count === 0) return;
      const dropped = IDBKeyRange.bound([name, -1], [name, held[count - 1]!.sequence]);
      await write('log', (store) => store.delete(dropped));
      held.splice(0, count);
    },
    async read() {
      const [, runs] = await look(name).catch((error: unknown) => {
        throw toDiskError(error);
      });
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
      get: (key) => database.get('records', [set, key]),
      async keys(prefix) {
        return (await database.getAllKeys('records', below(prefix))).map(([, key]) => key);
      },
      async entries(prefix) {
        const [keys, values] = await Promise.all([
          database.getAllKeys('records', below(prefix)),
          database.getAll('records', below(prefix)),
        ]);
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
      await write('records', (store) => store.delete(below0(name)));
    },
    setFault(newFault) {
      fault = newFault;
    },
    logsAndRecords: () => readImage(database, [IDBKeyRange.upperBound([FILES], true), IDBKeyRange.lowerBound([FILES, MAX_KEY], true)]),
    close: () => database.close(),
  };
}

const below0 = (set: string): IDBKeyRange => IDBKeyRange.bound([set, ''], [set, MAX_KEY]);
