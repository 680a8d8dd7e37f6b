/** PersistentVolumeClaimResize: a claim can only grow if it's bound and its StorageClass allows expansion. */
import { kindByGroupKind, storageKey, type PersistentVolumeClaim, type StorageClass } from '#api';
import { compareQuantity, maybeParseQuantity } from '#apimachinery';
import type { Core } from '../core.ts';
import { targetsResource, refuse, type AdmissionPlugin } from './plugin.ts';

const sizeOf = ({ spec }: PersistentVolumeClaim): ReturnType<typeof maybeParseQuantity> =>
  maybeParseQuantity(spec?.resources?.requests?.['storage']);

async function mayGrow(core: Core, { spec }: PersistentVolumeClaim): Promise<boolean> {
  if (!spec?.storageClassName) return false;
  const kind = kindByGroupKind('storage.k8s.io', 'StorageClass')!;
  const found = (await core.store.get(kind, storageKey(kind, spec.storageClassName)))?.object as StorageClass | undefined;
  return found?.allowVolumeExpansion === true;
}

export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  isOnByDefault: true,
  resources: ['persistentvolumeclaims'],
  async validate(attributes, core) {
    if (attributes.operation !== 'UPDATE' || !targetsResource(attributes, '', 'persistentvolumeclaims')) return;
    const [claim, old] = [attributes.object as PersistentVolumeClaim, attributes.old as PersistentVolumeClaim];
    const [now, before] = [sizeOf(claim), sizeOf(old)];
    if (!now || !before || compareQuantity(now, before) <= 0) return;
    if (old.status?.phase !== 'Bound') throw refuse(attributes, 'Only bound persistent volume claims can be expanded');
    if (!(await mayGrow(core, claim)))
      throw refuse(
        attributes,
        'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
      );
  },
};
