/**
 * The second half of `kubeadm init`, on the first control plane node. It waits for the API server, creates kubeadm's objects, and labels
 * and taints the control plane nodes. It's idempotent, and writes a marker file when it's done.
 */
import { resources } from '#client';
import { applyInitObjects, markControlPlane } from '#kubeadm';
import type { Program } from '#host';
import { releaseOf } from '#releases';
import { INIT_MARKER, initClient, markInitFinished, retryForever } from './init-helpers.ts';
import { migrateObjects } from './object-migrations.ts';
import type { PlannedCluster } from './planned-cluster.ts';
import { loadFirstBoot } from './provisioning.ts';

const WORKLOADS: readonly string[] = ['Deployment', 'DaemonSet'];

/** Creates the program that finishes `kubeadm init`. It exits with 0 once all objects exist. */
export const kubeadmInit =
  (cluster: PlannedCluster, cloudAddress?: string): Program =>
  async (process) => {
    if (process.files.stat(INIT_MARKER)) {
      await migrateObjects(process, cluster);
      return 0;
    }
    const client = initClient(process, cluster);
    const objects = (await process.load(loadFirstBoot)).clusterObjects(process, cluster, cloudAddress);
    await retryForever(process, async () => {
      await client.get(resources.namespaces, 'kube-public');
      // Create the objects in parallel, so that etcd can batch the writes. Workloads come last, after everything that their pods need.
      const apply = (areWorkloads: boolean) =>
        Promise.all(objects.filter(({ kind }) => WORKLOADS.includes(kind) === areWorkloads).map((one) => applyInitObjects(client, [one])));
      const unknown = [...(await apply(false)), ...(await apply(true))].flat();
      if (unknown.length > 0)
        process.telemetry.log('warning', `kubeadm: the API has no ${[...new Set(unknown.map(({ kind }) => kind))].join(', ')}`);
    });
    const taints = cluster.taintsControlPlanes ? undefined : [];
    for (const { name } of cluster.controlPlanes)
      await retryForever(process, () => markControlPlane(client, name, releaseOf(process), taints));
    await markInitFinished(process.files);
    return 0;
  };
