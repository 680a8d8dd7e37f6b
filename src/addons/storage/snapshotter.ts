/**
 * snapshot-controller and external-snapshotter in one. A VolumeSnapshot is a copy of a share. Pre-provisioned contents and finalizers
 * aren't supported.
 */
import { formatQuantity, formatTime, objectKey, quantityFromUnits, type KubeObject } from '#apimachinery';
import { resources, storageBytes, watchObjects, type Controller, type ControllerContext, type Resource, type RestClient } from '#client';
import { SIDECAR_BACK_OFF, type Driver, type Origin } from './shares.ts';

interface Snapshot extends KubeObject {
  spec: { source: { persistentVolumeClaimName?: string }; volumeSnapshotClassName?: string };
  status?: { readyToUse?: boolean; boundVolumeSnapshotContentName?: string };
}
interface SnapshotClass extends KubeObject {
  driver: string;
  deletionPolicy: string;
}
interface Content extends KubeObject {
  spec: { driver: string; deletionPolicy: string; volumeSnapshotRef: { name: string; namespace: string; uid?: string } };
  /** `snapshotHandle` has the form `server#share`. */
  status?: { snapshotHandle?: string; restoreSize?: number };
}

const GROUP = 'snapshot.storage.k8s.io';
const SNAPSHOTS: Resource<Snapshot> = {
  group: GROUP,
  version: 'v1',
  kind: 'VolumeSnapshot',
  plural: 'volumesnapshots',
  scope: 'Namespaced',
};
const CONTENTS: Resource<Content> = {
  group: GROUP,
  version: 'v1',
  kind: 'VolumeSnapshotContent',
  plural: 'volumesnapshotcontents',
  scope: 'Cluster',
};
const CLASSES: Resource<SnapshotClass> = {
  group: GROUP,
  version: 'v1',
  kind: 'VolumeSnapshotClass',
  plural: 'volumesnapshotclasses',
  scope: 'Cluster',
};

/** Returns the share that holds a snapshot's files, and its size. Rejects if the snapshot isn't ready. */
export async function snapshotOrigin(client: RestClient, name: string, namespace: string | undefined): Promise<Origin> {
  const { status } = await client.get(SNAPSHOTS, name, namespace);
  if (!status?.readyToUse || !status.boundVolumeSnapshotContentName) throw new Error(`snapshot ${name} is not Ready`);
  const content = await client.get(CONTENTS, status.boundVolumeSnapshotContentName);
  return { share: content.status?.snapshotHandle?.split('#')[1], sizeBytes: content.status?.restoreSize ?? 0 };
}

async function classFor({ client, settings: driver }: ControllerContext<Driver>, name: string | undefined): Promise<SnapshotClass> {
  if (name) return client.get(CLASSES, name);
  const found = (await client.list(CLASSES)).items.find(
    (each) => each.driver === driver.name && each.metadata.annotations?.['snapshot.storage.kubernetes.io/is-default-class'] === 'true',
  );
  if (!found) throw new Error('cannot find default snapshot class');
  return found;
}

/** Takes the snapshot and returns its status. Every step is idempotent. */
async function take(context: ControllerContext<Driver>, snapshot: Snapshot): Promise<object> {
  const { client, events, clock, settings: driver } = context;
  const { name, namespace, uid = '' } = snapshot.metadata;
  const claimName = snapshot.spec.source.persistentVolumeClaimName;
  if (!claimName) throw new Error('the snapshot source PVC name is not specified');
  const volumeName = (await client.get(resources.persistentvolumeclaims, claimName, namespace)).spec?.volumeName;
  if (!volumeName) throw new Error(`the PVC ${claimName} is not yet bound to a PV, will not attempt to take a snapshot`);
  const { csi, capacity } = (await client.get(resources.persistentvolumes, volumeName)).spec ?? {};
  if (!csi) throw new Error(`cannot find CSI PersistentVolumeSource for volume ${volumeName}`);
  const chosen = await classFor(context, snapshot.spec.volumeSnapshotClassName);
  if (chosen.driver !== driver.name || csi.driver !== driver.name) throw new Error(`only the driver ${driver.name} takes snapshots here`);
  events.event(snapshot, 'Normal', 'CreatingSnapshot', `Waiting for a snapshot ${objectKey(snapshot)} to be created by the CSI driver.`);
  const { server = '', share: from } = csi.volumeAttributes ?? {};
  const [share, contentName, restoreSize] = [`/snapshot-${uid}`, `snapcontent-${uid}`, storageBytes(capacity)];
  await driver.call(server, 'Provide', { share, from });
  const content = {
    apiVersion: `${GROUP}/v1`,
    kind: CONTENTS.kind,
    metadata: { name: contentName },
    spec: {
      driver: driver.name,
      deletionPolicy: chosen.deletionPolicy,
      source: { volumeHandle: csi.volumeHandle },
      volumeSnapshotClassName: chosen.metadata.name,
      volumeSnapshotRef: { name, namespace, uid },
    },
    status: { readyToUse: true, restoreSize, snapshotHandle: `${server}#${share}` },
  };
  await client.patch(CONTENTS, contentName, undefined, 'apply', content, { fieldManager: 'csi-snapshotter', force: true });
  events.event(snapshot, 'Normal', 'SnapshotReady', `Snapshot ${objectKey(snapshot)} is ready to use.`);
  return {
    readyToUse: true,
    error: null,
    boundVolumeSnapshotContentName: contentName,
    creationTime: formatTime(clock.wallMs()),
    restoreSize: formatQuantity(quantityFromUnits(restoreSize, 'BinarySI')),
  };
}

/** The snapshot controller. A queue key with a slash names a VolumeSnapshot, and one without names a VolumeSnapshotContent. */
export const snapshotter: Controller<Driver> = {
  name: 'external-snapshotter',
  workers: 1,
  build(context) {
    const { client, informers, events, settings: driver } = context;
    const snapshots = informers.informer(SNAPSHOTS);
    const contents = informers.informer(CONTENTS);
    const reclaim = async ({ metadata, spec, status }: Content): Promise<void> => {
      const { name, namespace, uid } = spec.volumeSnapshotRef;
      if (spec.driver !== driver.name || spec.deletionPolicy !== 'Delete') return;
      if (!uid || snapshots.lister.get(`${namespace}/${name}`)?.metadata.uid === uid) return;
      const [server, share] = status?.snapshotHandle?.split('#') ?? [];
      if (share) await driver.call(server, 'Remove', { share });
      await client.delete(CONTENTS, metadata.name);
    };
    return {
      backOff: SIDECAR_BACK_OFF,
      watches: [
        watchObjects(snapshots, (snapshot) => [objectKey(snapshot), `snapcontent-${snapshot.metadata.uid!}`]),
        watchObjects(contents),
      ],
      async reconcile(key) {
        const [snapshot, content] = [snapshots.lister.get(key), contents.lister.get(key)];
        if (content) return reclaim(content);
        if (!snapshot || snapshot.status?.readyToUse) return;
        const { name, namespace } = snapshot.metadata;
        const report = (status: object): Promise<unknown> =>
          client.patch(SNAPSHOTS, name, namespace, 'merge', { status }, { subresource: 'status' });
        try {
          await report(await take(context, snapshot));
        } catch (error) {
          const message = `Failed to create snapshot content with error ${(error as Error).message}`;
          events.event(snapshot, 'Warning', 'SnapshotContentCreationFailed', message);
          await report({ readyToUse: false, error: { message } });
          throw error;
        }
      },
    };
  },
};
