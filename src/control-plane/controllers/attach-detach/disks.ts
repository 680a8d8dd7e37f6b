/** What the attach/detach controller reads, and what it remembers. */
import type { Node, PersistentVolume, Pod, VolumeAttachment } from '#api';
import type { Lister } from '#client';

/** What the API doesn't record about one disk on one node. A new leader starts without it, so its waits begin again. */
export interface Progress {
  readonly disk: string;
  readonly nodeName: string;
  readonly attachmentName: string;
  /** Set before each write, because the cache shows the write only later. A `waiting` node doesn't hold the disk. */
  readonly stage: 'waiting' | 'attaching' | 'attached' | 'detaching';
  /** Whether the node last reported the disk as in use. That still counts after the Node is deleted. */
  readonly isInUse?: boolean;
  readonly unwantedSinceMs?: number | undefined;
  /** When the current attempt to attach times out. */
  readonly attemptEndMs?: number | undefined;
  /** When the controller notices that the VolumeAttachment was deleted by someone else. */
  readonly checkMs?: number | undefined;
  /** The last warning that the pods got. */
  readonly warning?: string | undefined;
}

export interface Disks {
  readonly pods: Lister<Pod>;
  readonly nodes: Lister<Node>;
  readonly volumes: Lister<PersistentVolume>;
  readonly attachments: Lister<VolumeAttachment>;
  /** Keyed by the VolumeAttachment's name. */
  readonly progress: Map<string, Progress>;
  /** Returns the pod's volumes that have to be attached. */
  disksOf(pod: Pod): PersistentVolume[];
}
