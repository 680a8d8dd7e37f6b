/**
 * persistentvolume-attach-detach-controller: asks for each CSI disk to be attached to the nodes of its pods, and to be detached from the
 * others. A queue key is a disk's name in a node's status. See attach-detach/sync.ts.
 */
import { claimNamesOf, type Node, type PersistentVolume, type PersistentVolumeClaim, type Pod } from '#api';
import { isConflict } from '#apimachinery';
import { attachedVolumeName, defineController, needsAttachment, resources, watchObjects } from '#client';
import type { Disks, Progress } from './attach-detach/disks.ts';
import type { ManagerController } from './manager/settings.ts';

const loadSync = () => import('./attach-detach/sync.ts');

/** The real controller's loop period. */
const CONFLICT_RETRY_MS = 100;

export const attachDetachController: ManagerController = defineController({
  name: 'persistentvolume-attach-detach-controller',
  account: 'attachdetach-controller',
  workers: 2,
  build(context) {
    const { informers } = context;
    const pods = informers.informer(resources.pods);
    const nodes = informers.informer(resources.nodes);
    const claims = informers.informer(resources.persistentvolumeclaims);
    const volumes = informers.informer(resources.persistentvolumes);
    const drivers = informers.informer(resources.csidrivers);
    const attachments = informers.informer(resources.volumeattachments);
    const progress = context.checkpoint?.map<Progress>('progress') ?? new Map<string, Progress>();

    const namesOf = (volume: PersistentVolume | undefined): string[] => (volume?.spec?.csi ? [attachedVolumeName(volume.spec.csi)] : []);
    const volumeOf = (claim: PersistentVolumeClaim | undefined): PersistentVolume | undefined =>
      claim?.status?.phase === 'Bound' ? volumes.lister.get(claim.spec?.volumeName ?? '') : undefined;
    const isDisk = (volume: PersistentVolume | undefined): volume is PersistentVolume =>
      volume?.spec?.csi !== undefined && needsAttachment(drivers.lister.get(volume.spec.csi.driver)?.spec);
    const disksOf = (pod: Pod): PersistentVolume[] =>
      claimNamesOf(pod)
        .map((name) => volumeOf(claims.lister.get(`${pod.metadata.namespace!}/${name}`)))
        .filter(isDisk);
    const allDisks = (): string[] => volumes.lister.list().filter(isDisk).flatMap(namesOf);
    const disksWhere = (matches: (entry: Progress) => boolean): string[] => [...progress.values()].filter(matches).map(({ disk }) => disk);
    const disksOn = ({ metadata, status }: Node): string[] => [
      ...(status?.volumesAttached ?? []).map(({ name }) => name),
      ...(status?.volumesInUse ?? []),
      ...disksWhere(({ nodeName }) => nodeName === metadata.name),
    ];
    const disks: Disks = {
      pods: pods.lister,
      nodes: nodes.lister,
      volumes: volumes.lister,
      attachments: attachments.lister,
      progress,
      disksOf,
    };
    return {
      watches: [
        watchObjects(pods, (pod) => disksOf(pod).flatMap(namesOf)),
        // A pod can name its node before that exists.
        watchObjects(nodes, (node, old) => [...disksOn(node), ...(old ? [] : allDisks())]),
        watchObjects(claims, (claim) => [volumeOf(claim)].filter(isDisk).flatMap(namesOf)),
        watchObjects(volumes, (volume) => [volume].filter(isDisk).flatMap(namesOf)),
        watchObjects(drivers, () => volumes.lister.list().flatMap(namesOf)),
        watchObjects(attachments, ({ metadata, spec }) => [
          ...namesOf(volumes.lister.get(spec.source.persistentVolumeName ?? '')),
          ...disksWhere(({ attachmentName }) => attachmentName === metadata.name),
        ]),
      ],
      started(queue) {
        for (const disk of disksWhere(() => true)) queue.add(disk);
      },
      async reconcile(disk) {
        const { syncDisk } = await context.load(loadSync);
        try {
          return await syncDisk(context, disks, disk);
        } catch (error) {
          if (isConflict(error)) return { requeueAfterMs: CONFLICT_RETRY_MS };
          throw error;
        }
      },
    };
  },
});
