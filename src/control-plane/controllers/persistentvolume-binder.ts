/**
 * persistentvolume-binder-controller: binds claims to volumes, releases the volumes of deleted claims, and asks provisioners for new
 * volumes.
 */
import { claimNamesOf, type PersistentVolume, type PersistentVolumeClaim, type StorageClass } from '#api';
import { isConflict, isNotFound, objectKey } from '#apimachinery';
import type { ManagerController } from './manager/settings.ts';
import {
  BETA_STORAGE_PROVISIONER,
  BIND_COMPLETED,
  boundStatus,
  claimWithVolume,
  classOf,
  isReservedFor,
  reservedVolume,
  SELECTED_NODE,
  STORAGE_PROVISIONER,
  volumeFor,
  volumeMismatch,
  wasBound,
  defineController,
  eventRecorder,
  resources,
  storageBytes,
  watchObjects,
  type ControllerContext,
  type EventRecorder,
  type Informer,
  type RestClient,
  type Watch,
} from '#client';

/** The retry interval for pending claims, as in the real controller. */
const RESYNC_MS = 15_000;

type Phase = 'Available' | 'Bound' | 'Released' | 'Failed';

async function ignoreStaleWrite(write: Promise<unknown>): Promise<void> {
  try {
    await write;
  } catch (error) {
    // Ignore a conflict, because the watch will deliver the newer version and trigger another sync.
    if (!isConflict(error) && !isNotFound(error)) throw error;
  }
}

const setPhase = async (client: RestClient, volume: PersistentVolume, phase: Phase, message?: string): Promise<void> => {
  if (volume.status?.phase === phase) return;
  const status = { ...volume.status, phase, message } as NonNullable<PersistentVolume['status']>;
  await ignoreStaleWrite(client.updateStatus(resources.persistentvolumes, { ...volume, status }));
};

async function bind(client: RestClient, volume: PersistentVolume, claim: PersistentVolumeClaim): Promise<void> {
  const reserved =
    volume.spec?.claimRef?.uid === claim.metadata.uid
      ? volume
      : await client.update(resources.persistentvolumes, reservedVolume(volume, claim));
  await setPhase(client, reserved, 'Bound');
  const isNamed = claim.spec?.volumeName === volume.metadata.name && claim.metadata.annotations?.[BIND_COMPLETED] === 'yes';
  const named = isNamed ? claim : await client.update(resources.persistentvolumeclaims, claimWithVolume(claim, volume));
  if (named.status?.phase !== 'Bound')
    await ignoreStaleWrite(client.updateStatus(resources.persistentvolumeclaims, { ...named, status: boundStatus(volume) }));
}

/** Warns about a bound claim's VolumeAttributesClass, which has no effect because none of the lab's storage drivers supports it. */
function warnOfUnappliedAttributes(events: EventRecorder, claim: PersistentVolumeClaim): void {
  const name = claim.spec?.volumeAttributesClassName;
  if (!name || claim.status?.phase !== 'Bound' || name === claim.status.currentVolumeAttributesClassName) return;
  const message = `The VolumeAttributesClass "${name}" has no effect, because no storage driver in this lab supports volume attributes.`;
  events.event(claim, 'Warning', 'LabLimitation', message);
}

/** Binds a claim to the volume that it names, or reports why that isn't possible. */
async function syncNamedVolume(
  { client, events }: ControllerContext,
  claim: PersistentVolumeClaim,
  volume: PersistentVolume | undefined,
): Promise<void> {
  const lose = async (reason: string, message: string): Promise<void> => {
    if (claim.status?.phase === 'Lost') return;
    events.event(claim, 'Warning', reason, message);
    await ignoreStaleWrite(client.updateStatus(resources.persistentvolumeclaims, { ...claim, status: { phase: 'Lost' } }));
  };
  if (!volume) {
    const what = claim.spec?.volumeName ? 'its' : 'reference to';
    return wasBound(claim) ? lose('ClaimLost', `Bound claim has lost ${what} PersistentVolume. Data on the volume is lost!`) : undefined;
  }
  if (isReservedFor(volume, claim)) return bind(client, volume, claim);
  const { name } = volume.metadata;
  if (volume.spec?.claimRef)
    return wasBound(claim)
      ? lose('ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly')
      : events.event(claim, 'Warning', 'FailedBinding', `volume "${name}" already bound to a different claim.`);
  const mismatch = wasBound(claim) ? undefined : volumeMismatch(volume, claim);
  if (mismatch === undefined) return bind(client, volume, claim);
  events.event(claim, 'Warning', 'VolumeMismatch', `Cannot bind to requested volume "${name}": ${mismatch}`);
}

/** Queues a changed volume and the claims that might use it. */
function watchVolumes(volumes: Informer<PersistentVolume>, claims: Informer<PersistentVolumeClaim>): Watch {
  return {
    informer: volumes,
    connect(queue) {
      const changed = (volume: PersistentVolume): void => {
        queue.add(`volume:${volume.metadata.name}`);
        for (const claim of claims.lister.list()) {
          const isFree = !volume.spec?.claimRef && !volume.metadata.deletionTimestamp;
          const isNamed = claim.spec?.volumeName === volume.metadata.name;
          if (
            isNamed ||
            isReservedFor(volume, claim) ||
            (isFree && claim.status?.phase === 'Pending' && classOf(claim) === classOf(volume))
          )
            queue.add(objectKey(claim));
        }
      };
      volumes.addHandler({ added: changed, updated: changed, deleted: changed });
    },
  };
}

/** Queues a deleted claim's volume so that it's released. */
function watchClaimsOf(claims: Informer<PersistentVolumeClaim>): Watch {
  return {
    informer: claims,
    connect(queue) {
      claims.addHandler({
        deleted: ({ spec }) => {
          if (spec?.volumeName) queue.add(`volume:${spec.volumeName}`);
        },
      });
    },
  };
}

/**
 * Records an ExternalExpanding Event when a claim requests more storage. That's all that the real expand controller would do here, because
 * only CSI drivers expand volumes.
 */
function watchGrowth(claims: Informer<PersistentVolumeClaim>, { client, clock, telemetry }: ControllerContext): Watch {
  let events: EventRecorder | undefined;
  return watchObjects(claims, (claim, old = claim) => {
    if (
      storageBytes(claim.spec?.resources?.requests) <=
      Math.max(storageBytes(old.spec?.resources?.requests), storageBytes(claim.status?.capacity))
    )
      return [];
    events ??= eventRecorder({ client, clock, telemetry, component: 'volume_expand' });
    events.event(claim, 'Normal', 'ExternalExpanding', 'waiting for an external controller to expand this PVC');
    return [];
  });
}

/** Marks a volume Released. An NFS or local volume with the Delete policy becomes Failed, because no plugin can delete it. */
async function release({ client, events }: ControllerContext, volume: PersistentVolume): Promise<void> {
  const { metadata, spec, status } = volume;
  if (spec?.persistentVolumeReclaimPolicy !== 'Delete' || !(spec.nfs ?? spec.local)) return setPhase(client, volume, 'Released');
  if (status?.phase === 'Failed') return;
  const message = `error getting deleter volume plugin for volume "${metadata.name}": no deletable volume plugin matched`;
  events.event(volume, 'Warning', 'VolumeFailedDelete', message);
  await setPhase(client, volume, 'Failed', message);
}

export const persistentVolumeBinder: ManagerController = defineController({
  name: 'persistentvolume-binder-controller',
  account: 'persistent-volume-binder',
  eventSource: 'persistentvolume-controller',
  workers: 1,
  build(context) {
    const { client, informers, events } = context;
    const claims = informers.informer(resources.persistentvolumeclaims);
    const volumes = informers.informer(resources.persistentvolumes);
    const classes = informers.informer(resources.storageclasses);
    const pods = informers.informer(resources.pods);

    const syncVolume = async (name: string): Promise<void> => {
      const volume = volumes.lister.get(name);
      if (!volume) return;
      const reference = volume.spec?.claimRef;
      // A claimRef without a UID reserves the volume for a future claim.
      if (!reference?.uid) return setPhase(client, volume, 'Available');
      const claim = claims.lister.get(`${reference.namespace ?? ''}/${reference.name ?? ''}`);
      if (claim?.metadata.uid === reference.uid) return claim.spec?.volumeName === name ? setPhase(client, volume, 'Bound') : undefined;
      return release(context, volume);
    };

    /** Annotates the claim for its provisioner, and records an Event that explains the wait. */
    const provide = async (claim: PersistentVolumeClaim, storageClass: StorageClass | undefined): Promise<void> => {
      const name = classOf(claim);
      if (name === '')
        return events.event(claim, 'Normal', 'FailedBinding', 'no persistent volumes available for this claim and no storage class is set');
      if (!storageClass) return events.event(claim, 'Warning', 'ProvisioningFailed', `storageclass.storage.k8s.io "${name}" not found`);
      const { provisioner } = storageClass;
      if (provisioner === 'kubernetes.io/no-provisioner')
        return events.event(claim, 'Warning', 'ProvisioningFailed', `no volume plugin matched name: ${provisioner}`);
      if (claim.metadata.annotations?.[STORAGE_PROVISIONER] !== provisioner) {
        const annotations = { [BETA_STORAGE_PROVISIONER]: provisioner, [STORAGE_PROVISIONER]: provisioner };
        const changed = { ...claim, metadata: { ...claim.metadata, annotations: { ...claim.metadata.annotations, ...annotations } } };
        await ignoreStaleWrite(client.update(resources.persistentvolumeclaims, changed));
      }
      events.event(
        claim,
        'Normal',
        'ExternalProvisioning',
        `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
      );
    };

    /** Reports whether a WaitForFirstConsumer claim is waiting for a pod to be created or to be scheduled. */
    const recordDelayEvent = (claim: PersistentVolumeClaim): void => {
      const waiting = pods.lister
        .inNamespace(claim.metadata.namespace ?? '')
        .filter((pod) => !pod.spec?.nodeName && claimNamesOf(pod).includes(claim.metadata.name))
        .map(({ metadata }) => metadata.name);
      if (waiting.length === 0)
        return events.event(claim, 'Normal', 'WaitForFirstConsumer', 'waiting for first consumer to be created before binding');
      const subject = `pod${waiting.length > 1 ? 's' : ''} ${waiting.join(',')}`;
      events.event(claim, 'Normal', 'WaitForPodScheduled', `waiting for ${subject} to be scheduled`);
    };

    const syncClaim = async (key: string): Promise<{ requeueAfterMs: number } | undefined> => {
      const claim = claims.lister.get(key);
      if (!claim || claim.metadata.deletionTimestamp) return undefined;
      const all = volumes.lister.list();
      const { volumeName } = claim.spec ?? {};
      if (volumeName || wasBound(claim)) {
        warnOfUnappliedAttributes(events, claim);
        await syncNamedVolume(context, claim, volumeName ? volumes.lister.get(volumeName) : undefined);
        return undefined;
      }
      const storageClass = classes.lister.get(classOf(claim));
      const isDelayed = storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
      const reserved = all.find((volume) => isReservedFor(volume, claim));
      const found = isDelayed ? reserved : volumeFor(claim, all);
      if (found) {
        await bind(client, found, claim);
        return undefined;
      }
      if (isDelayed && !claim.metadata.annotations?.[SELECTED_NODE]) recordDelayEvent(claim);
      else await provide(claim, storageClass);
      return { requeueAfterMs: RESYNC_MS };
    };

    return {
      watches: [
        watchObjects(claims),
        watchClaimsOf(claims),
        watchGrowth(claims, context),
        watchVolumes(volumes, claims),
        { informer: classes, connect: () => undefined },
        { informer: pods, connect: () => undefined },
      ],
      reconcile: (key) => (key.startsWith('volume:') ? syncVolume(key.slice('volume:'.length)) : syncClaim(key)),
    };
  },
});
