/**
 * Reads from a database that another tab may be using. It doesn't lock that tab out by raising the disk's fencing token, and doesn't create
 * a missing database.
 */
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

/** Returns a database's version, or 0 if it doesn't exist. */
export const peekVersion = async (name: string): Promise<number> => (await peek(name, ({ version }) => Promise.resolve(version))) ?? 0;
