/** The migrations of a cluster's state, which run when it's read from storage, a file or a snapshot. A newer format is refused. */
import { UNVERSIONED } from '#releases';
import { planMachines } from '#spec';
import { LabError } from '#facts';
import { formatOf, migrate, without, type Migration } from '#stdlib';
import { UNCHECKED_CERTIFICATES, type SavedState, type StoredLab } from './lab-store.ts';

/** Formats 5 to 8 changed only the disks and the memory, which each machine migrates when it starts. */
const MIGRATIONS: readonly Migration<SavedState>[] = [
  {
    format: 3,
    convert(state) {
      const { plan, removed = [], disks = {}, certificates = UNCHECKED_CERTIFICATES }: Partial<SavedState> = state;
      // A cluster without a list of machines never used its spec's cloud provider.
      return { ...state, plan: plan ?? planMachines({ ...state.spec, cloudProvider: 'none' }), removed, disks, certificates };
    },
  },
  {
    format: 4,
    convert: ({ spec, ...state }) => ({ ...state, spec: { ...spec, kubernetesVersion: spec.kubernetesVersion ?? UNVERSIONED } }),
  },
  // These two fields chose which mistakes a cluster tolerated.
  { format: 9, convert: (state) => ({ ...without(state, 'refusesMistakes'), spec: without(state.spec, 'keepsRemoved') }) },
];

/**
 * The version of the stored format. Every change to the disks or the lab's state that an earlier build would misread needs a new one. It's
 * also the version of the state's IndexedDB database, so the browser refuses older builds even if they never check the number.
 */
export const STORED_FORMAT = formatOf(MIGRATIONS);

/** Throws a LabError if a newer build has stored the data. */
export function requireKnownFormat(found: number, known = STORED_FORMAT): void {
  if (found > known) throw new LabError({ what: 'stored-newer', found, known });
}

export const migrateState = (state: SavedState): SavedState => migrate(MIGRATIONS, state);

/** Migrates the state from a lab's store. Throws a LabError if its format is newer. */
export function inCurrentFormat(stored: StoredLab): StoredLab {
  requireKnownFormat(stored.format);
  return { ...migrateState(stored), format: STORED_FORMAT };
}
