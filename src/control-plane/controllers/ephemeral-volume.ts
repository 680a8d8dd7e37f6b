/** ephemeral-volume-controller: creates the claims for generic ephemeral volumes. The pod owns them, so they're deleted with it. */
import type { PersistentVolumeClaim, Pod } from '#api';
import { isControlledBy, newControllerRef, type KubeObject } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import { errorMessage } from '#stdlib';
import type { ManagerController } from './manager/settings.ts';

/** Builds the claims for a pod's generic ephemeral volumes, as pairs of volume name and claim. */
function ephemeralClaims(pod: Pod): [string, PersistentVolumeClaim][] {
  return (pod.spec?.volumes ?? []).flatMap(({ name, ephemeral }) => {
    const template = ephemeral?.volumeClaimTemplate;
    if (!template) return [];
    const { labels, annotations } = (template.metadata ?? {}) as { labels?: Record<string, string>; annotations?: Record<string, string> };
    const metadata = {
      name: `${pod.metadata.name}-${name}`,
      namespace: pod.metadata.namespace ?? '',
      ...(labels && { labels: { ...labels } }),
      ...(annotations && { annotations: { ...annotations } }),
      ownerReferences: [newControllerRef(pod)],
    };
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: structuredClone(template.spec) };
    return [[name, claim as PersistentVolumeClaim]];
  });
}

const hasEphemeral = (pod: Pod): boolean => !pod.metadata.deletionTimestamp && ephemeralClaims(pod).length > 0;

/** The ephemeral volume controller. Its queue holds pod keys. */
export const ephemeralVolumeController: ManagerController = defineController({
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  workers: 10,
  build({ client, informers, events }) {
    const pods = informers.informer(resources.pods);
    const claims = informers.informer(resources.persistentvolumeclaims);
    const keyOf = ({ metadata }: KubeObject): string => `${metadata.namespace ?? ''}/${metadata.name}`;
    const provide = async (pod: Pod, claim: PersistentVolumeClaim): Promise<void> => {
      const key = keyOf(claim);
      const known = claims.lister.get(key);
      if (known && !isControlledBy(known, pod)) throw new Error(`PVC ${key} was not created for pod ${keyOf(pod)} (pod is not owner)`);
      if (known) return;
      try {
        await client.create(resources.persistentvolumeclaims, claim);
      } catch (error) {
        throw new Error(`create PVC ${claim.metadata.name}: ${errorMessage(error)}`, { cause: error });
      }
    };
    return {
      watches: [
        watchObjects(pods, (pod) => (hasEphemeral(pod) ? [keyOf(pod)] : [])),
        watchObjects(claims, ({ metadata }) =>
          (metadata.ownerReferences ?? []).filter(({ kind }) => kind === 'Pod').map(({ name }) => `${metadata.namespace ?? ''}/${name}`),
        ),
      ],
      async reconcile(key) {
        const pod = pods.lister.get(key);
        if (!pod || !hasEphemeral(pod)) return;
        for (const [volume, claim] of ephemeralClaims(pod)) {
          try {
            await provide(pod, claim);
          } catch (error) {
            const why = `ephemeral volume ${volume}: ${errorMessage(error)}`;
            events.event(pod, 'Warning', 'FailedBinding', why);
            throw new Error(`pod ${key}, ${why}`, { cause: error });
          }
        }
      },
    };
  },
});
