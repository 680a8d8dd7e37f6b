/** Finds the claim behind a pod's volume. An ephemeral volume's claim has a generated name (component-helpers/storage/ephemeral). */
import type { Pod } from '../types.ts';

type Volume = NonNullable<NonNullable<Pod['spec']>['volumes']>[number];

/** Returns the name of the volume's PersistentVolumeClaim, or undefined if it doesn't use one. */
export function volumeClaimName(pod: Pod, volume: Volume): string | undefined {
  if (volume.persistentVolumeClaim) return volume.persistentVolumeClaim.claimName;
  return volume.ephemeral ? `${pod.metadata.name}-${volume.name}` : undefined;
}

export function claimNamesOf(pod: Pod): string[] {
  return (pod.spec?.volumes ?? []).flatMap((volume) => volumeClaimName(pod, volume) ?? []);
}
