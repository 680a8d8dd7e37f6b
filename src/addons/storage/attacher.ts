/**
 * external-attacher carries out the driver's VolumeAttachments. Attaching gives a disk a device name on the file server, and only that name
 * is mounted. Detaching removes it, so a node that still runs loses its access, as it does with a real disk.
 */
import type { VolumeAttachment } from '#api';
import { formatTime, isNotFound } from '#apimachinery';
import { resources, watchObjects, type Controller, type ControllerContext } from '#client';
import { errorMessage } from '#stdlib';
import { requireSingleNode } from './disks.ts';
import { SIDECAR_BACK_OFF, type Driver } from './shares.ts';

type Context = ControllerContext<Driver>;

const finalizerOf = ({ name }: Driver): string => `external-attacher/${name.replaceAll('.', '-')}`;

async function setStatus({ client }: Context, { metadata }: VolumeAttachment, status: object): Promise<void> {
  await client.patch(resources.volumeattachments, metadata.name, undefined, 'merge', { status }, { subresource: 'status' });
}

async function setFinalizers({ client }: Context, { metadata }: VolumeAttachment, finalizers: readonly string[]): Promise<void> {
  const patch = { metadata: { uid: metadata.uid, finalizers } };
  await client.patch(resources.volumeattachments, metadata.name, undefined, 'merge', patch);
}

async function attach(context: Context, attachment: VolumeAttachment): Promise<void> {
  const { client, settings: driver } = context;
  const { finalizers = [], uid } = attachment.metadata;
  if (!finalizers.includes(finalizerOf(driver))) await setFinalizers(context, attachment, [...finalizers, finalizerOf(driver)]);
  const { persistentVolumeName, inlineVolumeSpec } = attachment.spec.source;
  const spec = persistentVolumeName ? (await client.get(resources.persistentvolumes, persistentVolumeName)).spec : inlineVolumeSpec;
  requireSingleNode(spec?.accessModes);
  const { server, share = '/' } = spec?.csi?.volumeAttributes ?? {};
  const devicePath = `/dev/disk/by-id/${uid!}`;
  await driver.call(server, 'Attach', { share, devicePath });
  await setStatus(context, attachment, { attached: true, attachError: null, attachmentMetadata: { server, devicePath } });
}

async function detach(context: Context, attachment: VolumeAttachment): Promise<void> {
  const { settings: driver } = context;
  const { finalizers = [] } = attachment.metadata;
  const { server, devicePath } = attachment.status?.attachmentMetadata ?? {};
  if (!finalizers.includes(finalizerOf(driver))) return;
  if (devicePath) await driver.call(server, 'Detach', { share: devicePath });
  const others = finalizers.filter((each) => each !== finalizerOf(driver));
  await setFinalizers(context, attachment, others).catch((error: unknown) => {
    if (!isNotFound(error)) throw error;
  });
}

export const attacher: Controller<Driver> = {
  name: 'external-attacher',
  workers: 2,
  build(context) {
    const { informers, clock, settings: driver } = context;
    const attachments = informers.informer(resources.volumeattachments);
    return {
      backOff: SIDECAR_BACK_OFF,
      // The attacher's own updates don't enqueue an attachment, so that an error is retried with back-off.
      watches: [
        watchObjects(attachments, ({ metadata }, old) =>
          old && old.metadata.uid === metadata.uid && old.metadata.deletionTimestamp === metadata.deletionTimestamp ? [] : [metadata.name],
        ),
      ],
      async reconcile(name) {
        const attachment = attachments.lister.get(name);
        if (attachment?.spec.attacher !== driver.name) return;
        const isDeleted = attachment.metadata.deletionTimestamp !== undefined;
        try {
          if (isDeleted) await detach(context, attachment);
          else if (!attachment.status?.attached) await attach(context, attachment);
        } catch (error) {
          const failure = { message: errorMessage(error), time: formatTime(clock.wallMs()) };
          await setStatus(context, attachment, isDeleted ? { detachError: failure } : { attachError: failure });
          throw error;
        }
      },
    };
  },
};
