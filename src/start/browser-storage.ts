/** Reaches IndexedDB and the browser's locks, whose code loads on first use. */
import type { Ownership } from '#host/browser';
import type { ValueStore } from '#lessons';

const host = () => import('#host/browser').then(({ claimCluster, valueStore }) => ({ claimCluster, valueStore }));

export const claim = async (name: string): Promise<Ownership> => (await host()).claimCluster(name);

export const valuesIn = (database: string): ValueStore => ({
  read: async (key) => (await host()).valueStore(database).read(key),
  list: async (prefix) => (await host()).valueStore(database).list(prefix),
  write: async (changes) => (await host()).valueStore(database).write(changes),
});
