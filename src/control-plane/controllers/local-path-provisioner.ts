/**
 * The provisioner for the StorageClass `standard` (rancher.io/local-path). It gives each claim a directory on the node that the scheduler
 * chose. Real clusters run it as a Deployment, but here it's part of kube-controller-manager and uses the volume binder's service account.
 */
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '#api';
import { isAlreadyExists, isNotFound } from '#apimachinery';
import {
  classOf,
  PROVISIONED_BY,
  provisionedVolume,
  SELECTED_NODE,
  defineController,
  resources,
  STORAGE_PROVISIONER,
  watchObjects,
} from '#client';
import type { ManagerController } from './manager/settings.ts';

/** The provisioner's name in StorageClasses. */
const LOCAL_PATH = 'rancher.io/local-path';
const ROOT = '/var/local-path-provisioner';
/** The host path provisioners of other local clusters. They don't need a selected node. */
const HOST_PATH: readonly string[] = ['k8s.io/minikube-hostpath', 'docker.io/hostpath', 'microk8s.io/hostpath'];
const isOurs = (provisioner = ''): boolean => provisioner === LOCAL_PATH || HOST_PATH.includes(provisioner);

/** Builds the volume for a claim. Without a `node`, the volume is a separate directory on each node, as in a multi-node minikube. */
function localVolume(claim: PersistentVolumeClaim, storageClass: StorageClass, node: string | undefined): PersistentVolume {
  const { name, namespace = '', uid = '' } = claim.metadata;
  const hostPath = { path: `${ROOT}/pvc-${uid}_${namespace}_${name}`, type: 'DirectoryOrCreate' } as const;
  if (node === undefined) return provisionedVolume(claim, storageClass, { hostPath });
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In' as const, values: [node] }];
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  return provisionedVolume(claim, storageClass, { hostPath, nodeAffinity }, { 'local.path.provisioner/selected-node': node });
}

/** The lab's own StorageClass. It accepts ReadWriteMany, like minikube's class of the same name. */
const LAB_CLASS = 'standard';
const NO_BLOCK = `${LOCAL_PATH} does not support block volume provisioning`;

/** Returns the error with which the real local-path provisioner refuses a claim. */
function refusalOf({ spec }: PersistentVolumeClaim): string | undefined {
  if (spec?.volumeMode === 'Block') return NO_BLOCK;
  if (spec?.selector) return 'claim.Spec.Selector is not supported';
  const isShared = spec?.accessModes?.some((mode) => mode.endsWith('Many'));
  return isShared ? 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes' : undefined;
}

export const localPathProvisioner: ManagerController = defineController({
  name: 'local-path-provisioner',
  account: 'persistent-volume-binder',
  eventSource: `${LOCAL_PATH}_local-path-provisioner`,
  workers: 1,
  build({ client, informers, events }) {
    const claims = informers.informer(resources.persistentvolumeclaims);
    const volumes = informers.informer(resources.persistentvolumes);
    const classes = informers.informer(resources.storageclasses);

    const provision = async (key: string): Promise<void> => {
      const claim = claims.lister.get(key);
      const node = claim?.metadata.annotations?.[SELECTED_NODE];
      if (!claim || claim.metadata.deletionTimestamp || claim.spec?.volumeName) return;
      if (!isOurs(claim.metadata.annotations?.[STORAGE_PROVISIONER])) return;
      const storageClass = classes.lister.get(classOf(claim));
      if (!storageClass) return;
      const prefix = `failed to provision volume with StorageClass "${classOf(claim)}": `;
      const fail = (cause: string): void =>
        events.event(claim, 'Warning', 'ProvisioningFailed', cause === NO_BLOCK ? cause : prefix + cause);
      const isLocalPath = storageClass.provisioner === LOCAL_PATH;
      if (node === undefined && isLocalPath) return fail('configuration error, no node was specified');
      const refusal = isLocalPath && refusalOf(claim);
      if (refusal && classOf(claim) !== LAB_CLASS) return fail(refusal);
      const volume = localVolume(claim, storageClass, node);
      if (volumes.lister.get(volume.metadata.name)) return;
      if (refusal) {
        const notice = `This claim gets a directory on one node. The real ${LOCAL_PATH} would leave it Pending: ${refusal}.`;
        events.event(claim, 'Warning', 'LabLimitation', notice);
      }
      events.event(claim, 'Normal', 'Provisioning', `External provisioner is provisioning volume for claim "${key}"`);
      try {
        await client.create(resources.persistentvolumes, volume);
      } catch (error) {
        if (isAlreadyExists(error)) return;
        throw error;
      }
      events.event(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume.metadata.name}`);
    };

    /** Deletes a released volume if this provisioner created it and its reclaim policy is Delete. */
    const reclaim = async (name: string): Promise<void> => {
      const volume = volumes.lister.get(name);
      if (!volume || volume.metadata.deletionTimestamp || !isOurs(volume.metadata.annotations?.[PROVISIONED_BY])) return;
      if (volume.status?.phase !== 'Released' || volume.spec?.persistentVolumeReclaimPolicy !== 'Delete') return;
      try {
        await client.delete(resources.persistentvolumes, name);
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    };

    return {
      watches: [
        watchObjects(claims),
        {
          informer: volumes,
          connect(queue) {
            const changed = ({ metadata }: PersistentVolume): void => queue.add(`volume:${metadata.name}`);
            volumes.addHandler({ added: changed, updated: changed });
          },
        },
        { informer: classes, connect: () => undefined },
      ],
      reconcile: (key) => (key.startsWith('volume:') ? reclaim(key.slice('volume:'.length)) : provision(key)),
    };
  },
});
