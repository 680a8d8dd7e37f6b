/**
 * The migrations of the API objects that the lab creates, numbered by the stored format. They run when the first control plane node boots
 * again, and not when it resumes.
 */
import type { Process } from '#host';
import { createOrUpdate } from '#kubeadm';
import { migrate, type Migration } from '#stdlib';
import { INIT_CREDENTIALS, INIT_FINISHED, INIT_MARKER, initClient, markInitFinished, retryForever } from './init-helpers.ts';
import { nodeNetworkObjects } from './node-network-access.ts';
import type { PlannedCluster } from './planned-cluster.ts';

interface Context {
  readonly process: Process;
  readonly cluster: PlannedCluster;
}

/** The marker file had just `done`, and the pod network wasn't allowed to read NetworkPolicies. */
async function allowReadingPolicies({ process, cluster }: Context): Promise<void> {
  const { files } = process;
  if (files.readText(INIT_MARKER) === INIT_FINISHED || !files.stat(INIT_CREDENTIALS)) return;
  const client = initClient(process, cluster);
  await retryForever(process, () => createOrUpdate(client, nodeNetworkObjects()));
  await markInitFinished(files);
}

const MIGRATIONS: readonly Migration<Promise<void>, Context>[] = [
  { format: 2, convert: (earlier, context) => earlier.then(() => allowReadingPolicies(context)) },
];

export const migrateObjects = (process: Process, cluster: PlannedCluster): Promise<void> =>
  migrate(MIGRATIONS, Promise.resolve(), { process, cluster });
