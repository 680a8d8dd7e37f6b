/** Lists and deletes the clusters stored in this browser. It finds them by the names of their machines' IndexedDB databases. */
import { deleteDB } from 'idb';
import { claimCluster, claimedClusters } from './ownership.ts';

async function storedDisks(): Promise<{ cluster: string; database: string }[]> {
  return (await indexedDB.databases()).flatMap(({ name = '' }) => {
    const [, cluster] = /^tabernetes\/([^/]+)\/[^/]+$/.exec(name) ?? [];
    return cluster ? [{ cluster, database: name }] : [];
  });
}

/** Both methods reject if the browser denies storage. */
export const storedClusters = {
  async list(): Promise<{ name: string; isOpen: boolean }[]> {
    const names = [...new Set((await storedDisks()).map(({ cluster }) => cluster))].sort();
    const open = await claimedClusters(names);
    return names.map((name) => ({ name, isOpen: open.includes(name) }));
  },
  /** Claims the cluster first, so that no tab opens it during the deletion. Returns false and deletes nothing if a tab has it open. */
  async remove(name: string): Promise<boolean> {
    const claim = await claimCluster(name);
    try {
      if (!claim.isOwner) return false;
      const disks = (await storedDisks()).filter(({ cluster }) => cluster === name);
      await Promise.all(disks.map(({ database }) => deleteDB(database)));
      return true;
    } finally {
      await claim.release();
    }
  },
};
