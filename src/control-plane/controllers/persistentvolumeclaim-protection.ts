/** persistentvolumeclaim-protection-controller: a finalizer keeps a deleted claim until the pods that use it are gone. */
import { claimNamesOf, volumeClaimName, type PersistentVolumeClaim, type Pod } from '#api';
import { isControlledBy } from '#apimachinery';
import { defineController, resources, watchObjects, type Watch } from '#client';
import type { ManagerController } from './manager/settings.ts';
import { setFinalizer } from './persistentvolume-protection/finalizer.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';

/**
 * Whether a pod holds a claim, which it does from when it's scheduled until it's gone. It lets go of its ephemeral claims once it has shut
 * down, because a foreground deletion of the pod waits for them.
 */
function uses(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if (!pod.spec?.nodeName) return false;
  const isShutDown = Boolean(pod.metadata.deletionTimestamp) && pod.metadata.deletionGracePeriodSeconds === 0;
  return (pod.spec.volumes ?? []).some(
    (volume) => volumeClaimName(pod, volume) === claim.metadata.name && (!volume.ephemeral || (!isShutDown && isControlledBy(claim, pod))),
  );
}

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
        const { namespace = '', deletionTimestamp } = claim.metadata;
        const isUsed = (): boolean => pods.lister.inNamespace(namespace).some((pod) => uses(pod, claim));
        await setFinalizer(client, resources.persistentvolumeclaims, claim, FINALIZER, !deletionTimestamp || isUsed());
      },
    };
  },
});
