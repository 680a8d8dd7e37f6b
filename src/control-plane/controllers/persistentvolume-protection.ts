/** persistentvolume-protection-controller: a finalizer keeps a deleted volume until it's no longer bound. */
import type { PersistentVolume } from '#api';
import { defineController, resources, watchObjects } from '#client';
import type { ManagerController } from './manager/settings.ts';
import { setFinalizer } from './persistentvolume-protection/finalizer.ts';

const FINALIZER = 'kubernetes.io/pv-protection';

export const volumeProtection: ManagerController = defineController({
  name: 'persistentvolume-protection-controller',
  account: 'pv-protection-controller',
  workers: 1,
  build({ client, informers }) {
    const volumes = informers.informer(resources.persistentvolumes);
    return {
      watches: [watchObjects(volumes)],
      async reconcile(key) {
        const volume: PersistentVolume | undefined = volumes.lister.get(key);
        if (!volume) return;
        const isWanted = !volume.metadata.deletionTimestamp || volume.status?.phase === 'Bound';
        await setFinalizer(client, resources.persistentvolumes, volume, FINALIZER, isWanted);
      },
    };
  },
});
