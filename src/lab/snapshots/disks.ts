/**
 * Writes a snapshot's disks to storage. No transaction spans the machines' databases, so each machine has two disks. A restore fills the
 * unused set, and then a single write of the lab's state switches to it. Until that write, the current cluster is untouched.
 */
import type { LabOptions } from '../api/lab-options.ts';
import { diskName, type StoredLab } from '../storage/lab-store.ts';
import type { ClusterSnapshot } from '../storage/cluster-snapshot.ts';

/** Writes each machine's disk to the set of disks that `state` selects. If a write fails, it deletes them all and rejects. */
export async function writeDisks(
  { dataCentre, cluster, resume }: LabOptions,
  state: StoredLab,
  { machines }: ClusterSnapshot,
): Promise<void> {
  const writes = Object.entries(machines).map(([name, { disk, files, memory }]) =>
    dataCentre.writeDisk(cluster, diskName(state, name), disk, files, resume ? memory : undefined),
  );
  const failed = (await Promise.allSettled(writes)).find((write) => write.status === 'rejected');
  if (!failed) return;
  await wipeDisks({ dataCentre, cluster }, state, Object.keys(machines));
  throw failed.reason;
}

/** Deletes these machines' disks from the set of disks that `state` selects. */
export const wipeDisks = (
  { dataCentre, cluster }: Pick<LabOptions, 'dataCentre' | 'cluster'>,
  state: StoredLab,
  machines: readonly string[],
): Promise<void> =>
  dataCentre.wipe(
    cluster,
    machines.map((name) => diskName(state, name)),
  );
