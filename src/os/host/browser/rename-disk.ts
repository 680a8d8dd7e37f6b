/**
 * Migrates a machine's first disk from the unsuffixed database name that builds up to 0.3.0 used. IndexedDB can't rename a database, so the
 * disk is copied.
 */
import { deleteDB, unwrap } from 'idb';
import { readTransaction } from './connection.ts';
import { withDatabase } from './indexeddb-disk.ts';
import { peek } from './peek-record.ts';

const STORES = ['log', 'records', 'fence'] as const;

/**
 * Copies a disk to its new name, including damaged entries. The original is deleted last, so an interrupted call can be repeated as long as
 * the machine hasn't booted.
 */
export async function renameOldDisk(cluster: string, machine: string): Promise<void> {
  const oldName = `tabernetes/${cluster}/${machine}`;
  const contents = await peek(oldName, (old) =>
    Promise.all(
      STORES.map(async (name) => {
        const { store } = readTransaction(old, name);
        return { name, keys: await store.getAllKeys(), values: await store.getAll() };
      }),
    ),
  );
  if (!contents) return;
  await withDatabase(cluster, machine, (database) => {
    const transaction = database.transaction(STORES, 'readwrite', { durability: 'strict' });
    for (const { name, keys, values } of contents) {
      const store = unwrap(transaction.objectStore(name));
      store.clear();
      keys.forEach((key, at) => store.put(values[at], key));
    }
    return transaction.done;
  });
  await deleteDB(oldName);
}
