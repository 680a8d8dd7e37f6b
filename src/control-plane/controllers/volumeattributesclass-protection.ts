/** The volumeattributesclass-protection-controller keeps a deleted VolumeAttributesClass until no volume or claim uses it. */
import type { PersistentVolume, PersistentVolumeClaim } from '#api';
import { defineController, resources, watchObjects } from '#client';
import type { ManagerController } from './manager/settings.ts';
import { setFinalizer } from './persistentvolume-protection/finalizer.ts';

const FINALIZER = 'kubernetes.io/vac-protection';

type VolumeOrClaim = PersistentVolume | PersistentVolumeClaim;

function classesOf(user: VolumeOrClaim | undefined): string[] {
  const status = user?.status as PersistentVolumeClaim['status'];
  const target = status?.modifyVolumeStatus?.targetVolumeAttributesClassName;
  return [user?.spec?.volumeAttributesClassName, status?.currentVolumeAttributesClassName, target].flatMap((name) => name || []);
}

export const attributesClassProtection: ManagerController = defineController({
  name: 'volumeattributesclass-protection-controller',
  since: 'VolumeAttributesClass',
  workers: 1,
  build({ client, informers }) {
    const classes = informers.informer(resources.volumeattributesclasses);
    const volumes = informers.informer(resources.persistentvolumes);
    const claims = informers.informer(resources.persistentvolumeclaims);
    const concerned = (user: VolumeOrClaim, old?: VolumeOrClaim): string[] => [user, old].flatMap(classesOf);
    const isUsed = (name: string): boolean => [...volumes.lister.list(), ...claims.lister.list()].flatMap(classesOf).includes(name);
    return {
      watches: [watchObjects(classes), watchObjects(volumes, concerned), watchObjects(claims, concerned)],
      async reconcile(name) {
        const found = classes.lister.get(name);
        if (!found) return;
        await setFinalizer(client, resources.volumeattributesclasses, found, FINALIZER, !found.metadata.deletionTimestamp || isUsed(name));
      },
    };
  },
});
