/** StorageObjectInUseProtection: new claims and volumes get the finalizer that keeps them while they are in use. */
import type { AdmissionPlugin } from './plugin.ts';

const finalizers: Readonly<Record<string, string>> = {
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
  persistentvolumes: 'kubernetes.io/pv-protection',
  volumeattributesclasses: 'kubernetes.io/vac-protection',
};

export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  isOnByDefault: true,
  resources: Object.keys(finalizers),
  async admit(attributes) {
    const finalizer = finalizers[attributes.kind.plural];
    if (finalizer === undefined || attributes.operation !== 'CREATE' || attributes.subresource || attributes.kind.ownSchema) return;
    const metadata = attributes.object!.metadata;
    if (!metadata.finalizers?.includes(finalizer)) metadata.finalizers = [...(metadata.finalizers ?? []), finalizer];
  },
};
