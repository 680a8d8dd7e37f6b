/** Stores a lab's state, such as its machine list, in IndexedDB. */
import type { LabStore, StoredLab } from '#lab';

async function peekState(cluster: string): Promise<StoredLab | undefined> {
  const { DATA_CENTRE, peekRecord } = await import('#host/browser');
  const kept = await peekRecord(cluster, DATA_CENTRE, 'lab', 'state');
  return kept === undefined ? undefined : (JSON.parse(kept) as StoredLab);
}

/** A lab's store that also holds a picture of the cluster map, so that the picture is deleted with the cluster. */
export interface ClusterStore extends LabStore {
  /** Whether the cluster is new, so its disks haven't been written yet. */
  readonly isNew: boolean;
  /** Returns the saved map picture. There is none if the cluster has to boot instead of resuming. */
  loadPicture(): Promise<string | undefined>;
  savePicture(picture: string | undefined): Promise<void>;
}

/** Opens a cluster's store in IndexedDB. Rejects if storage is denied or, before writing anything, if the cluster has a newer format. */
export async function openStore(cluster: string, onLost: (reason: string) => void): Promise<ClusterStore> {
  const { DATA_CENTRE, databaseName, migrateDatabases, openIndexedDbDisk, peekVersion } = await import('#host/browser');
  const { requireKnownFormat, STORED_FORMAT } = await import('#lab');
  const version = await peekVersion(databaseName(cluster, DATA_CENTRE));
  requireKnownFormat(version);
  const found = version > 0 ? await peekState(cluster) : undefined;
  if (found) requireKnownFormat(found.format);
  const records = (await openIndexedDbDisk(cluster, DATA_CENTRE, onLost, STORED_FORMAT)).records('lab');
  // Older builds can't open the cluster during a migration, because the database's version has already been raised.
  if (found) await migrateDatabases(cluster, found);
  // Remember whether the database is new. `load` then skips the read, which would have to wait while the page renders the map.
  let isEmpty = version === 0;
  return {
    isNew: !found || found.isUnprepared === true,
    loadPicture: async () => (found?.isResumable ? records.get('picture') : undefined),
    savePicture: (picture) => records.put({ picture }),
    async load() {
      const kept = isEmpty ? undefined : await records.get('state');
      return kept === undefined ? undefined : (JSON.parse(kept) as StoredLab);
    },
    save(stored) {
      isEmpty = false;
      return records.put({ state: JSON.stringify(stored) });
    },
  };
}

/**
 * Reads a stored cluster's spec without taking ownership from another tab. Returns undefined if there is none, and rejects if storage is
 * denied.
 */
export async function storedSpec(cluster: string): Promise<StoredLab['spec'] | undefined> {
  const stored = await peekState(cluster);
  if (!stored) return undefined;
  const { migrateState } = await import('#lab');
  return migrateState(stored).spec;
}
