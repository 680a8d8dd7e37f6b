/** The migrations of a stored cluster's IndexedDB databases, numbered by the stored format. They run before any machine starts. */
import { migrate, type Migration } from '#stdlib';
import { renameOldDisk } from './rename-disk.ts';

/** A cluster's name, and the parts of its stored state that say which databases it has. */
interface StoredCluster {
  readonly name: string;
  readonly format: number;
  readonly machines: object;
}

/** The state of formats 1 to 4 always has the number 1. That changes only with the next save, so an interrupted step runs again. */
async function renameDisks({ name, format, machines }: StoredCluster): Promise<void> {
  if (format === 1) for (const machine of Object.keys(machines)) await renameOldDisk(name, machine);
}

const MIGRATIONS: readonly Migration<Promise<void>, StoredCluster>[] = [
  { format: 5, convert: (earlier, cluster) => earlier.then(() => renameDisks(cluster)) },
];

export const migrateDatabases = (name: string, state: Omit<StoredCluster, 'name'>): Promise<void> =>
  migrate(MIGRATIONS, Promise.resolve(), { ...state, name });
