/** Collects the nodes that have a disk or need it, from the controller's caches. */
import type { Node, PersistentVolume, Pod, VolumeAttachment } from '#api';
import { attachedVolumeName, attachmentNameOf } from '#client';
import type { Crypto } from '#host';
import { initAndAppStatuses, isPodTerminal } from '#rules';
import type { Disks, Progress } from './disks.ts';

const MANAGED = 'volumes.kubernetes.io/controller-managed-attach-detach';

/** One disk on one node. */
export interface Placement {
  /** Undefined if the Node was deleted. */
  readonly node: Node | undefined;
  /** The node's pods that need the disk. */
  readonly pods: readonly Pod[];
  /** The volume through which the first of them uses it. */
  readonly volume: PersistentVolume | undefined;
  readonly attachment: VolumeAttachment | undefined;
  /** Whether the node's `volumesAttached` has the disk, which allows the kubelet to mount it. */
  readonly isListed: boolean;
  progress: Progress;
}

/** A deleted pod keeps its disks while its status shows a running container, and a lost node never updates that status. */
const hasEnded = (pod: Pod): boolean =>
  isPodTerminal(pod) ||
  (pod.metadata.deletionTimestamp !== undefined &&
    initAndAppStatuses(pod.status).every(({ state }) => state?.terminated ?? state?.waiting));

/** The stage of an attachment that the controller doesn't remember. */
function stageOf(attachment: VolumeAttachment | undefined, isListed: boolean): Progress['stage'] {
  if (isListed) return 'attached';
  if (attachment?.metadata.deletionTimestamp) return 'detaching';
  return attachment ? 'attaching' : 'waiting';
}

export function placementsOf(disks: Disks, crypto: Crypto, disk: string): Placement[] {
  const isThis = (volume: PersistentVolume | undefined): boolean =>
    volume?.spec?.csi !== undefined && attachedVolumeName(volume.spec.csi) === disk;
  const lists = (node: Node | undefined): boolean => node?.status?.volumesAttached?.some(({ name }) => name === disk) ?? false;
  const users = disks.pods.list().filter((pod) => disks.disksOf(pod).some(isThis) && !hasEnded(pod));
  const attachments = disks.attachments.list().filter(({ spec }) => isThis(disks.volumes.get(spec.source.persistentVolumeName ?? '')));
  const nodeNames = new Set([
    ...[...disks.progress.values()].filter((each) => each.disk === disk).map(({ nodeName }) => nodeName),
    ...attachments.map(({ spec }) => spec.nodeName),
    ...disks.nodes.list().flatMap((node) => (lists(node) ? node.metadata.name : [])),
    ...users.map(({ spec }) => spec?.nodeName ?? '').filter((name) => disks.nodes.get(name)?.metadata.annotations?.[MANAGED] !== undefined),
  ]);
  return [...nodeNames].map((nodeName) => {
    const attachmentName = attachmentNameOf(crypto, disk, nodeName);
    const node = disks.nodes.get(nodeName);
    const attachment = disks.attachments.get(attachmentName);
    const pods = users.filter(({ spec }) => spec?.nodeName === nodeName);
    const isListed = lists(node);
    const known = disks.progress.get(attachmentName) ?? { disk, nodeName, attachmentName, stage: stageOf(attachment, isListed) };
    const progress = node ? { ...known, isInUse: node.status?.volumesInUse?.includes(disk) ?? false } : known;
    return { node, pods, volume: pods[0] && disks.disksOf(pods[0]).find(isThis), attachment, isListed, progress };
  });
}
