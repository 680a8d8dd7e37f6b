// PersistentVolume: a piece of storage of the cluster that a claim can be bound to (registry/core/persistentvolume).
import { formatTime } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import type { StrategyContext } from '../kind.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { PersistentVolume } from '../types.ts';
import { formatAccessModes } from './access-modes.ts';
import { volumeWarnings } from './storage-warnings.ts';
import { persistentVolumeValidation } from './persistentvolume-validation.ts';

function claimCell(object: PersistentVolume): string {
  const claim = object.spec?.claimRef;
  return claim ? `${claim.namespace ?? ''}/${claim.name ?? ''}` : '';
}

const betaClass = 'volume.beta.kubernetes.io/storage-class';

const status = statusSubresource<PersistentVolume>('PersistentVolume');

/** Maintains lastPhaseTransitionTime, unless the client sets a new one. */
function prepareStatus(object: PersistentVolume, old: PersistentVolume, context: StrategyContext): void {
  status.strategy!.prepareForUpdate(object, old, context);
  const [now, before] = [(object.status ??= {}), old.status ?? {}];
  const isUnset = now.lastPhaseTransitionTime === undefined || now.lastPhaseTransitionTime === before.lastPhaseTransitionTime;
  if (!isUnset) return;
  const changed = now.phase === before.phase ? before.lastPhaseTransitionTime : formatTime(context.nowMs);
  if (changed !== undefined) now.lastPhaseTransitionTime = changed;
}

export const persistentVolume = defineKind<PersistentVolume>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolume',
  plural: 'persistentvolumes',
  shortNames: ['pv'],
  scope: 'Cluster',
  schema: 'io.k8s.api.core.v1.PersistentVolume',
  storageVersionHash: 'HN/zwEC+JgM=',
  cachedOnDemand: true,
  subresources: [{ ...status, strategy: { ...status.strategy!, prepareForUpdate: prepareStatus } }],
  strategy: {
    warnings: volumeWarnings,
    setDefaults(object) {
      object.spec ??= {};
      object.spec.persistentVolumeReclaimPolicy ||= 'Retain';
      object.spec.volumeMode ??= 'Filesystem';
      if (object.spec.hostPath) object.spec.hostPath.type ??= '';
      object.status ??= {};
      object.status.phase ||= 'Pending';
    },
    prepareForCreate(object, { nowMs }) {
      object.status = { phase: 'Pending', lastPhaseTransitionTime: formatTime(nowMs) };
    },
    prepareForUpdate: keepOldStatus,
    ...persistentVolumeValidation,
  },
  columns: [
    nameColumn(),
    textColumn('Capacity', 'Size of the volume.', (object) => String(object.spec?.capacity?.['storage'] ?? 0)),
    textColumn('Access Modes', 'Ways it can be mounted.', (object) => formatAccessModes(object.spec?.accessModes)),
    textColumn(
      'Reclaim Policy',
      'What happens to the volume when its claim is deleted.',
      (object) => object.spec?.persistentVolumeReclaimPolicy ?? '',
    ),
    textColumn('Status', 'Available, Bound, Released or Failed.', (object) =>
      object.metadata.deletionTimestamp ? 'Terminating' : (object.status?.phase ?? ''),
    ),
    textColumn('Claim', 'The claim it is bound to.', claimCell),
    textColumn('StorageClass', 'Its class.', (object) => object.metadata.annotations?.[betaClass] ?? object.spec?.storageClassName ?? ''),
    textColumn('VolumeAttributesClass', 'Its VolumeAttributesClass.', (object) => object.spec?.volumeAttributesClassName ?? '<unset>'),
    textColumn('Reason', 'Why it failed.', (object) => object.status?.reason ?? ''),
    ageColumn(),
    textColumn('VolumeMode', 'Filesystem or Block.', (object) => object.spec?.volumeMode ?? '<unset>', 1),
  ],
});
