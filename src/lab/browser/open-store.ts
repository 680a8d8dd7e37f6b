/** Where a lab remembers which machines it has. */
import { UNVERSIONED } from '#releases';
import type { LabStore, StoredLab } from '#lab';

/** The database of what the data centre itself remembers, beside those of its machines. */
const DATA_CENTRE = 'data-centre';

/** The store of a cluster in IndexedDB. Rejects where storage is denied. */
export async function openStore(cluster: string, onLost: (reason: string) => void): Promise<LabStore> {
  const { openIndexedDbDisk, STORAGE_FULL } = await import('#host/browser');
  // The lab reports a full storage itself, when its save is rejected.
  const onFailure = (reason: string): void => void (reason !== STORAGE_FULL && onLost(reason));
  const records = (await openIndexedDbDisk(cluster, DATA_CENTRE, onFailure)).records('lab');
  return {
    async load() {
      const kept = await records.get('state');
      return kept === undefined ? undefined : (JSON.parse(kept) as StoredLab);
    },
    save: (stored) => records.put({ state: JSON.stringify(stored) }),
  };
}

/** The shape of a stored cluster, read without taking it from the tab that runs it; undefined where there is none. Rejects where storage is denied. */
export async function storedSpec(cluster: string): Promise<StoredLab['spec'] | undefined> {
  const kept = await import('#host/browser').then(({ peekRecord }) => peekRecord(cluster, DATA_CENTRE, 'lab', 'state'));
  const spec = kept === undefined ? undefined : (JSON.parse(kept) as StoredLab).spec;
  // Importing `withVersion` would load the whole lab before the first paint.
  return spec && { ...spec, kubernetesVersion: spec.kubernetesVersion ?? UNVERSIONED };
}
