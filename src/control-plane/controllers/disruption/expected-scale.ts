/** Computes a budget's expected pod count from the replica counts of its pods' owners. */
import { kindByGroupKind, type Deployment, type Pod, type ReplicaSet, type ReplicationController, type StatefulSet } from '#api';
import { controllerOf, type KubeObject, type OwnerReference } from '#apimachinery';
import { resources, type InformerFactory, type Lister, type RestClient } from '#client';
import { readScale, scalePath } from '../workloads/scale.ts';

export interface Owners {
  readonly replicasets: Lister<ReplicaSet>;
  readonly deployments: Lister<Deployment>;
  readonly statefulsets: Lister<StatefulSet>;
  readonly replicationControllers: Lister<ReplicationController>;
}

export const ownersOf = (informers: InformerFactory): Owners => ({
  replicasets: informers.informer(resources.replicasets).lister,
  deployments: informers.informer(resources.deployments).lister,
  statefulsets: informers.informer(resources.statefulsets).lister,
  replicationControllers: informers.informer(resources.replicationcontrollers).lister,
});

/**
 * Returns the workload that controls a pod. For a ReplicaSet's pod, that's the ReplicaSet's own controller, such as a Deployment, if it has
 * one.
 */
export function topOwner({ replicasets }: Owners, pod: Pod): OwnerReference | undefined {
  const owner = controllerOf(pod);
  const replicaset = owner?.kind === 'ReplicaSet' ? replicasets.get(`${pod.metadata.namespace ?? ''}/${owner.name}`) : undefined;
  return (replicaset && controllerOf(replicaset)) ?? owner;
}

/** Returns an owner's desired replicas from a cache or its scale subresource, or else an error message. */
async function scaleOf(client: RestClient, owners: Owners, owner: OwnerReference, pod: Pod): Promise<number | string> {
  const namespace = pod.metadata.namespace ?? '';
  const caches: Readonly<Record<string, Lister<KubeObject & { spec?: { replicas?: number } }>>> = {
    Deployment: owners.deployments,
    ReplicaSet: owners.replicasets,
    StatefulSet: owners.statefulsets,
    ReplicationController: owners.replicationControllers,
  };
  const found = caches[owner.kind]?.get(`${namespace}/${owner.name}`);
  if (found?.metadata.uid === owner.uid) return found.spec?.replicas ?? 1;
  const path = await scalePath(client, owner, namespace);
  const scale = path === undefined ? undefined : await readScale(client, path);
  if (scale) return scale.spec.replicas ?? 0;
  const group = owner.apiVersion.includes('/') ? owner.apiVersion.split('/')[0]! : '';
  const kind = kindByGroupKind(group, owner.kind);
  if (!kind || kind.subresources.some(({ name }) => name === 'scale')) return `found no controllers for pod "${pod.metadata.name}"`;
  return `${kind.plural}.${group} does not implement the scale subresource`;
}

/** Sums the replicas of the distinct owners. `isUnmanaged` is true if any pod has no controller. */
export async function expectedScale(
  client: RestClient,
  owners: Owners,
  pods: readonly Pod[],
): Promise<{ scale: number; isUnmanaged: boolean } | { problem: string }> {
  const scales = new Map<string, number>();
  let isUnmanaged = false;
  for (const pod of pods) {
    const owner = topOwner(owners, pod);
    if (!owner) isUnmanaged = true;
    if (!owner || scales.has(owner.uid)) continue;
    const scale = await scaleOf(client, owners, owner, pod);
    if (typeof scale === 'string') return { problem: scale };
    scales.set(owner.uid, scale);
  }
  return { scale: [...scales.values()].reduce((sum, scale) => sum + scale, 0), isUnmanaged };
}
