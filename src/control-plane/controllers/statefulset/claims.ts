/** Creates a StatefulSet's claims, and sets their owners so that the garbage collector enforces persistentVolumeClaimRetentionPolicy. */
import type { PersistentVolumeClaim, Pod, StatefulSet } from '#api';
import { deepEqual, isAlreadyExists, newControllerRef, type KubeObject } from '#apimachinery';
import { resources, type EventRecorder, type Lister, type RestClient } from '#client';
import { errorMessage } from '#stdlib';
import { claimsOf } from './pods.ts';

type OwnerReferences = NonNullable<KubeObject['metadata']['ownerReferences']>;

/** Returns a claim's desired owners. A condemned pod is outside the set's ordinal range. */
function claimOwners(set: StatefulSet, pod: Pod, claim: PersistentVolumeClaim, isCondemned: boolean): OwnerReferences {
  const { whenDeleted, whenScaled } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {};
  const isOwnedByPod = whenScaled === 'Delete' && isCondemned;
  const isOwnedBySet = whenDeleted === 'Delete' && !isOwnedByPod;
  const current = claim.metadata.ownerReferences ?? [];
  const others = current.filter(({ uid }) => uid !== set.metadata.uid && uid !== pod.metadata.uid);
  const own = isOwnedByPod ? [newControllerRef(pod)] : isOwnedBySet ? [newControllerRef(set)] : [];
  return [...others, ...own];
}

export interface ClaimControl {
  readonly client: RestClient;
  readonly events: EventRecorder;
  readonly claims: Lister<PersistentVolumeClaim>;
}

/** Creates a pod's missing claims. If one can't be created, it records a FailedCreate Event and rejects. */
export async function createMissingClaims({ client, events, claims }: ClaimControl, set: StatefulSet, pod: string): Promise<void> {
  for (const wanted of claimsOf(set, pod)) {
    const { name, namespace = '' } = wanted.metadata;
    if (claims.get(`${namespace}/${name}`)) continue;
    const subject = `Claim ${name} Pod ${pod} in StatefulSet ${set.metadata.name}`;
    try {
      await client.create(resources.persistentvolumeclaims, wanted);
      events.event(set, 'Normal', 'SuccessfulCreate', `create ${subject} success`);
    } catch (error) {
      if (isAlreadyExists(error)) continue;
      events.event(set, 'Warning', 'FailedCreate', `create ${subject} failed error: ${errorMessage(error)}`);
      throw error;
    }
  }
}

/** Updates the owner references on a pod's claims. */
export async function keepClaimOwners({ client, claims }: ClaimControl, set: StatefulSet, pod: Pod, isCondemned: boolean): Promise<void> {
  for (const { metadata } of claimsOf(set, pod.metadata.name)) {
    const claim = claims.get(`${metadata.namespace ?? ''}/${metadata.name}`);
    if (!claim) continue;
    const ownerReferences = claimOwners(set, pod, claim, isCondemned);
    if (deepEqual(ownerReferences, claim.metadata.ownerReferences ?? [])) continue;
    await client.update(resources.persistentvolumeclaims, { ...claim, metadata: { ...claim.metadata, ownerReferences } });
  }
}
