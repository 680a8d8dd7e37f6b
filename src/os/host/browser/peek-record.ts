/** Reads from a database that may be another tab's. A disk's fence stays as it is, and a database that isn't there isn't created. */
import { wrap, type IDBPDatabase } from 'idb';
import { databaseName } from './indexeddb-disk.ts';

/** Resolves to undefined if there is no such database. Rejects where storage is denied. */
export async function peek<T>(name: string, read: (database: IDBPDatabase) => Promise<T>): Promise<T | undefined> {
  const database = await new Promise<IDBDatabase | undefined>((resolve, reject) => {
    const request = indexedDB.open(name);
    request.onupgradeneeded = () => request.transaction?.abort();
    request.onsuccess = () => resolve(request.result);
    request.onerror = (event) => {
      event.preventDefault();
      if (request.error?.name === 'AbortError') resolve(undefined);
      else reject(request.error ?? new Error(`the database ${name} could not be opened`));
    };
  });
  try {
    return database && (await read(wrap(database)));
  } finally {
    database?.close();
  }
}

export const peekRecord = (cluster: string, machine: string, set: string, key: string): Promise<string | undefined> =>
  peek(databaseName(cluster, machine), (database) => database.get('records', [set, key]) as Promise<string | undefined>);

/** Resolves to 0 if there is no such database. */
export const peekVersion = async (name: string): Promise<number> => (await peek(name, ({ version }) => Promise.resolve(version))) ?? 0;
