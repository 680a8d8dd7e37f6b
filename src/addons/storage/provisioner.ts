/**
 * external-provisioner creates a share and a PersistentVolume for each of the driver's claims. With the Delete policy, it removes both
 * after release.
 */
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '#api';
import { isAlreadyExists, objectKey } from '#apimachinery';
import {
  classOf,
  PROVISIONED_BY,
  provisionedVolume,
  resources,
  STORAGE_PROVISIONER,
  storageBytes,
  watchObjects,
  type Controller,
  type ControllerContext,
} from '#client';
import { cleanPath } from '#host';
import { placeDisk } from './disks.ts';
import { SIDECAR_BACK_OFF, type Driver } from './shares.ts';
import { snapshotOrigin } from './snapshotter.ts';

type Context = ControllerContext<Driver>;

/** Returns the share to clone for a claim with a data source. */
async function sourceOf({ client, settings: driver }: Context, { spec, metadata }: PersistentVolumeClaim): Promise<string | undefined> {
  const source = spec?.dataSource ?? spec?.dataSourceRef;
  if (!source) return undefined;
  try {
    const wanted = storageBytes(spec?.resources?.requests);
    if (source.kind === 'VolumeSnapshot') {
      const { share, sizeBytes } = await snapshotOrigin(client, source.name, metadata.namespace);
      if (wanted >= sizeBytes) return share;
      throw new Error(`requested volume size ${wanted} is less than the size ${sizeBytes} for the source snapshot ${source.name}`);
    }
    if (source.kind !== 'PersistentVolumeClaim') throw new Error('this driver copies only claims and snapshots');
    const origin = await client.get(resources.persistentvolumeclaims, source.name, metadata.namespace);
    if (!origin.spec?.volumeName) throw new Error(`the PVC DataSource ${source.name} must have a status of Bound`);
    const held = storageBytes(origin.spec.resources?.requests);
    if (wanted < held)
      throw new Error(
        `error, new PVC request must be greater than or equal in size to the specified PVC data source, requested ${wanted} but source is ${held}`,
      );
    const csi = (await client.get(resources.persistentvolumes, origin.spec.volumeName)).spec?.csi;
    if (csi?.driver !== driver.name) throw new Error('claim in dataSource not bound or invalid');
    return csi.volumeAttributes?.['share'];
  } catch (error) {
    throw new Error(`error getting handle for DataSource Type ${source.kind} by Name ${source.name}: ${(error as Error).message}`, {
      cause: error,
    });
  }
}

async function provision(context: Context, claim: PersistentVolumeClaim, storageClass: StorageClass): Promise<void> {
  const { client, events, settings: driver } = context;
  const name = `pvc-${claim.metadata.uid!}`;
  const { server = '', share: parent = '/' } = storageClass.parameters ?? {};
  const share = cleanPath(`${parent}/${name}`);
  events.event(claim, 'Normal', 'Provisioning', `External provisioner is provisioning volume for claim "${objectKey(claim)}"`);
  try {
    if (claim.spec?.selector) throw new Error('claim Selector is not supported');
    if (claim.spec?.volumeMode === 'Block')
      throw new Error('rpc error: code = InvalidArgument desc = block volume capability not supported');
    const placement = driver.hasDisks ? await placeDisk(context, claim, storageClass) : {};
    await driver.call(server, 'Provide', {
      share,
      quotaBytes: storageBytes(claim.spec?.resources?.requests),
      from: await sourceOf(context, claim),
    });
    const csi = { driver: driver.name, volumeHandle: `${server}#${share}`, volumeAttributes: { server, share } };
    await client.create(resources.persistentvolumes, provisionedVolume(claim, storageClass, { csi, ...placement }));
  } catch (error) {
    if (isAlreadyExists(error)) return;
    events.event(
      claim,
      'Warning',
      'ProvisioningFailed',
      `failed to provision volume with StorageClass "${classOf(claim)}": ${(error as Error).message}`,
    );
    throw error;
  }
  events.event(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${name}`);
}

async function removeShare({ client, settings: driver }: Context, { metadata: { name }, spec }: PersistentVolume): Promise<void> {
  const attachments = driver.hasDisks ? (await client.list(resources.volumeattachments)).items : [];
  const attachment = attachments.find((each) => each.spec.source.persistentVolumeName === name);
  if (attachment) throw new Error(`persistentvolume ${name} is still attached to node ${attachment.spec.nodeName}`);
  const { server, share = '/' } = spec?.csi?.volumeAttributes ?? {};
  await driver.call(server, 'Remove', { share });
}

/** The provisioner's controller. A queue key with a slash names a claim, and one without names a PersistentVolume. */
export const provisioner: Controller<Driver> = {
  name: 'external-provisioner',
  workers: 2,
  build(context) {
    const { client, informers, events, settings: driver } = context;
    const claims = informers.informer(resources.persistentvolumeclaims);
    const volumes = informers.informer(resources.persistentvolumes);
    const reclaim = async (name: string): Promise<void> => {
      const volume = volumes.lister.get(name);
      if (volume?.metadata.annotations?.[PROVISIONED_BY] !== driver.name || volume.metadata.deletionTimestamp) return;
      if (volume.status?.phase !== 'Released' || volume.spec?.persistentVolumeReclaimPolicy !== 'Delete') return;
      await removeShare(context, volume).catch((error: unknown) => {
        events.event(volume, 'Warning', 'VolumeFailedDelete', (error as Error).message);
        throw error;
      });
      await client.delete(resources.persistentvolumes, name);
    };
    return {
      backOff: SIDECAR_BACK_OFF,
      watches: [watchObjects(claims), watchObjects(volumes)],
      async reconcile(key) {
        const claim = claims.lister.get(key);
        if (!claim) return reclaim(key);
        const { annotations, deletionTimestamp, uid } = claim.metadata;
        if (annotations?.[STORAGE_PROVISIONER] !== driver.name || deletionTimestamp) return;
        if (claim.spec?.volumeName || volumes.lister.get(`pvc-${uid!}`)) return;
        await provision(context, claim, await client.get(resources.storageclasses, classOf(claim)));
      },
    };
  },
};
