/** Reads from a database that may be another tab's. A disk's fence stays as it is, and a database that isn't there isn't created. */
import { MissingDatabaseError, readTransaction, withConnection, type Work } from './connection.ts';
import { databaseName } from './indexeddb-disk.ts';

/** Resolves to undefined if there is no such database. Rejects where storage is denied. */
export const peek = <T>(name: string, read: Work<unknown, T>): Promise<T | undefined> =>
  withConnection(name, undefined, read).catch((error: unknown) => {
    if (error instanceof MissingDatabaseError) return undefined;
    throw error;
  });

export const peekRecord = (cluster: string, machine: string, set: string, key: string): Promise<string | undefined> =>
  peek(
    databaseName(cluster, machine),
    (database) => readTransaction(database, 'records').store.get([set, key]) as Promise<string | undefined>,
  );

/** Resolves to 0 if there is no such database. */
export const peekVersion = async (name: string): Promise<number> => (await peek(name, ({ version }) => Promise.resolve(version))) ?? 0;
