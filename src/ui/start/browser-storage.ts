/** Lazy wrappers for IndexedDB storage and cluster ownership. */
import type { Ownership } from '#host/browser';
import type { ValueStore } from '#lessons';
import { reasonOf } from '#ui';

const host = () => import('#host/browser').then(({ claimCluster, peekVersion, valueStore }) => ({ claimCluster, peekVersion, valueStore }));

export const claim = async (name: string): Promise<Ownership> => (await host()).claimCluster(name);

/**
 * Wraps a store so that each call opens its own connection. Writes are serialized, so that one that is retried after a lost connection
 * can't overwrite a later one.
 */
function lazyStore(open: () => Promise<ValueStore>): ValueStore {
  let lastWrite = Promise.resolve();
  const afterWrites = (): Promise<ValueStore> => lastWrite.then(open, open);
  return {
    read: async (key) => (await afterWrites()).read(key),
    list: async (prefix) => (await afterWrites()).list(prefix),
    write: (changes) => (lastWrite = afterWrites().then((store) => store.write(changes))),
  };
}

export const valuesIn = (database: string): ValueStore => lazyStore(async () => (await host()).valueStore(database));

/** Opens the store of lesson and task attempts. Its calls reject if a newer build has upgraded the database. */
export const attemptsIn = (database: string): ValueStore =>
  lazyStore(async () => {
    const { peekVersion, valueStore } = await host();
    const { requireKnownFormat } = await import('#lab');
    const { ATTEMPTS_VERSION } = await import('#lessons');
    const version = await peekVersion(database);
    try {
      requireKnownFormat(version, ATTEMPTS_VERSION);
    } catch (cause) {
      // Translate the error here, because the course displays its message as it is.
      throw new Error(reasonOf(cause), { cause });
    }
    return valueStore(database, ATTEMPTS_VERSION);
  });
