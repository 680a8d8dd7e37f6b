/** persistentvolumeclaim-protection-controller: a finalizer keeps a deleted claim until the pods that use it have terminated. */
import { claimNamesOf, type PersistentVolumeClaim, type Pod } from '#api';
import { defineController, resources, watchObjects, type Watch } from '#client';
import type { ManagerController } from './manager/settings.ts';
import { setFinalizer } from './persistentvolume-protection/finalizer.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';

/** Whether a pod still uses the named claim, which it does until it has succeeded or failed. */
const uses = (pod: Pod, name: string): boolean =>
  pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed' && claimNamesOf(pod).includes(name);

export const claimProtection: ManagerController = defineController({
  name: 'persistentvolumeclaim-protection-controller',
  account: 'pvc-protection-controller',
  workers: 1,
  build({ client, informers }) {
    const claims = informers.informer(resources.persistentvolumeclaims);
    const pods = informers.informer(resources.pods);
    const claimsOfPods: Watch = {
      informer: pods,
      connect(queue) {
        const changed = (pod: Pod): void => {
          for (const name of claimNamesOf(pod)) queue.add(`${pod.metadata.namespace ?? ''}/${name}`);
        };
        pods.addHandler({ updated: changed, deleted: changed });
      },
    };
    return {
      watches: [watchObjects(claims), claimsOfPods],
      async reconcile(key) {
        const claim: PersistentVolumeClaim | undefined = claims.lister.get(key);
        if (!claim) return;
        const { namespace = '', name, deletionTimestamp } = claim.metadata;
        const isUsed = (): boolean => pods.lister.inNamespace(namespace).some((pod) => uses(pod, name));
        await setFinalizer(client, resources.persistentvolumeclaims, claim, FINALIZER, !deletionTimestamp || isUsed());
      },
    };
  },
});
