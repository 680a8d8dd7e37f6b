/** Pure functions that match PersistentVolumes to claims and bind them, like upstream's pv_controller. */
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '#api';
import { compareQuantity, parseQuantity, quantityValue, selectorFromLabelSelector, type LabelSelector } from '#apimachinery';

/** Marks a claim or volume that the controller bound, as opposed to one that a user pre-bound. */
const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
/** Marks a claim whose binding is complete. */
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
/** The scheduler's choice of a node, for claims that wait for their first consumer. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
/** Names a claim's provisioner. */
export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
/** The earlier name of that annotation, which is still set beside it. */
export const BETA_STORAGE_PROVISIONER = 'volume.beta.kubernetes.io/storage-provisioner';
/** Names the provisioner that created a volume. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';

const betaClass = 'volume.beta.kubernetes.io/storage-class';

/** Returns a claim's or volume's storage class name, or '' if it has none. */
export const classOf = ({ metadata, spec }: PersistentVolumeClaim | PersistentVolume): string =>
  metadata.annotations?.[betaClass] ?? spec?.storageClassName ?? '';

/**
 * Whether a claim has the bind-completed annotation. A claim that was created from an exported manifest has it too, and so counts as bound.
 */
export const wasBound = (claim: PersistentVolumeClaim): boolean => claim.metadata.annotations?.[BIND_COMPLETED] !== undefined;

/** Whether a volume is reserved for a claim. */
export function isReservedFor({ spec }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const reference = spec?.claimRef;
  return (
    reference?.namespace === claim.metadata.namespace &&
    reference?.name === claim.metadata.name &&
    (!reference.uid || reference.uid === claim.metadata.uid)
  );
}

const sizeOf = (volume: PersistentVolume): ReturnType<typeof parseQuantity> =>
  parseQuantity(String(volume.spec?.capacity?.['storage'] ?? '0'));

/** Returns the PV controller's message for why a volume doesn't match a claim, or undefined if it matches. */
export function volumeMismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (volume.metadata.deletionTimestamp) return `the volume is marked for deletion "${volume.metadata.name}"`;
  if (storageBytes(volume.spec?.capacity) < storageBytes(claim.spec?.resources?.requests)) return 'requested PV is too small';
  if (classOf(volume) !== classOf(claim)) return 'storageClassName does not match';
  if ((volume.spec?.volumeAttributesClassName ?? '') !== (claim.spec?.volumeAttributesClassName ?? ''))
    return 'volumeAttributesClassName does not match';
  if ((volume.spec?.volumeMode ?? 'Filesystem') !== (claim.spec?.volumeMode ?? 'Filesystem')) return 'incompatible volumeMode';
  const modes = volume.spec?.accessModes ?? [];
  return (claim.spec?.accessModes ?? []).every((mode) => modes.includes(mode)) ? undefined : 'incompatible accessMode';
}

function fits(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  if (volume.status?.phase !== 'Available' || volumeMismatch(volume, claim) !== undefined) return false;
  const selector = claim.spec?.selector as LabelSelector | undefined;
  return !selector || selectorFromLabelSelector(selector).matches(volume.metadata.labels);
}

/** Chooses the volume to bind: one whose `claimRef` names the claim, or else the smallest unbound volume that matches the claim. */
export function volumeFor(claim: PersistentVolumeClaim, volumes: readonly PersistentVolume[]): PersistentVolume | undefined {
  const reserved = volumes.find((volume) => isReservedFor(volume, claim) && !volume.metadata.deletionTimestamp);
  if (reserved) return reserved;
  return volumes
    .filter((volume) => !volume.spec?.claimRef && fits(volume, claim))
    .sort((a, b) => compareQuantity(sizeOf(a), sizeOf(b)) || (a.metadata.name < b.metadata.name ? -1 : 1))[0];
}

/** Returns a copy of the volume whose claimRef points to the claim. */
export function reservedVolume(volume: PersistentVolume, claim: PersistentVolumeClaim): PersistentVolume {
  const { namespace = '', name, uid = '', resourceVersion = '' } = claim.metadata;
  const isPreBound = isReservedFor(volume, claim);
  return {
    ...volume,
    metadata: {
      ...volume.metadata,
      ...(!isPreBound && { annotations: { ...volume.metadata.annotations, [BOUND_BY_CONTROLLER]: 'yes' } }),
    },
    spec: { ...volume.spec, claimRef: { kind: 'PersistentVolumeClaim', apiVersion: 'v1', namespace, name, uid, resourceVersion } },
  };
}

/** Returns a copy of the claim that is bound to the volume. */
export function claimWithVolume(claim: PersistentVolumeClaim, volume: PersistentVolume): PersistentVolumeClaim {
  const isPreBound = claim.spec?.volumeName === volume.metadata.name;
  const annotations = { ...claim.metadata.annotations, [BIND_COMPLETED]: 'yes', ...(!isPreBound && { [BOUND_BY_CONTROLLER]: 'yes' }) };
  return { ...claim, metadata: { ...claim.metadata, annotations }, spec: { ...claim.spec, volumeName: volume.metadata.name } };
}

export const boundStatus = ({ spec }: PersistentVolume): NonNullable<PersistentVolumeClaim['status']> => ({
  phase: 'Bound',
  accessModes: [...(spec?.accessModes ?? [])],
  capacity: { ...spec?.capacity },
  ...(spec?.volumeAttributesClassName && { currentVolumeAttributesClassName: spec.volumeAttributesClassName }),
});

/** Builds the volume that a provisioner creates for a claim. `source` describes the backing storage. */
export function provisionedVolume(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  source: PersistentVolume['spec'],
  annotations: Readonly<Record<string, string>> = {},
): PersistentVolume {
  const { name, namespace = '', uid = '', resourceVersion = '' } = claim.metadata;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `pvc-${uid}`, annotations: { ...annotations, [PROVISIONED_BY]: storageClass.provisioner } },
    spec: {
      accessModes: [...(claim.spec?.accessModes ?? [])],
      capacity: { storage: String(claim.spec?.resources?.requests?.['storage'] ?? '0') },
      claimRef: { kind: 'PersistentVolumeClaim', apiVersion: 'v1', namespace, name, uid, resourceVersion },
      ...source,
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata.name,
      volumeMode: claim.spec?.volumeMode ?? 'Filesystem',
    },
  };
}

export const storageBytes = (list: Readonly<Record<string, string | number>> | undefined): number => quantityValue(list?.['storage'] ?? 0);
