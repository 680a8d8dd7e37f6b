/**
 * Moves one disk. The controller only creates and deletes VolumeAttachments, and the driver's attacher does the work. A disk leaves a node
 * once no pod there needs it and the kubelet has unmounted it. A lost node never confirms that, so its disk is detached by force.
 */
import type { Pod, VolumeAttachment } from '#api';
import { isAlreadyExists, isNotFound } from '#apimachinery';
import { resources, type ReconcileResult } from '#client';
import { isNodeReady, isOutOfService } from '#rules';
import type { ManagerContext } from '../manager/settings.ts';
import type { Disks, Progress } from './disks.ts';
import { placementsOf, type Placement } from './placements.ts';

/** How long a node that isn't ready gets to unmount a disk (maxWaitForUnmountDuration). */
const UNMOUNT_WAIT_MS = 360_000;
/** How long one attempt waits for the attacher (csiTimeout). */
const ATTEMPT_MS = 120_000;

/** Says which pods hold the disk. It names only those in the waiting pod's own namespace. */
function conflictText({ metadata: { namespace } }: Pod, holders: readonly Pod[]): string {
  if (holders.length === 0) return "Volume is already exclusively attached to one node and can't be attached to another";
  const names = holders.filter(({ metadata }) => metadata.namespace === namespace).map(({ metadata }) => metadata.name);
  const others = holders.length - names.length;
  const parts = [names.length > 0 && `pod(s) ${names.join(', ')}`, others > 0 && `${others} pod(s) in different namespaces`];
  return `Volume is already used by ${parts.filter(Boolean).join(' and ')}`;
}

/** One pass over a disk's placements. */
class Pass {
  readonly #nowMs: number;
  readonly #placements: Placement[];
  #nextMs = Infinity;

  constructor(
    private readonly context: ManagerContext,
    private readonly disks: Disks,
    private readonly disk: string,
  ) {
    this.#nowMs = context.clock.monotonicMs();
    this.#placements = placementsOf(disks, context.crypto, disk);
  }

  async run(): Promise<ReconcileResult> {
    for (const placement of this.#placements) {
      const { pods, progress } = placement;
      this.#note(placement, { unwantedSinceMs: pods.length > 0 ? undefined : (progress.unwantedSinceMs ?? this.#nowMs) });
      if (progress.stage === 'attached') this.#checkAttachment(placement);
      if (placement.progress.stage === 'detaching' || this.#mayDetach(placement)) await this.#detach(placement);
    }
    for (const placement of this.#placements) {
      const { pods, progress } = placement;
      if (pods.length === 0 && progress.stage === 'waiting') this.disks.progress.delete(progress.attachmentName);
      if (pods.length > 0 && progress.stage !== 'detaching') await this.#attach(placement);
    }
    return this.#nextMs === Infinity ? {} : { requeueAfterMs: this.#nextMs - this.#nowMs };
  }

  #note(placement: Placement, change: Partial<Progress>): void {
    placement.progress = { ...placement.progress, ...change };
    this.disks.progress.set(placement.progress.attachmentName, placement.progress);
  }

  /** Whether that time has come. If it hasn't, the disk is synced again then. */
  #hasCome(timeMs: number): boolean {
    if (timeMs > this.#nowMs) this.#nextMs = Math.min(this.#nextMs, timeMs);
    return timeMs <= this.#nowMs;
  }

  /** The real controller doesn't react to a deleted VolumeAttachment. It finds out at its next periodic check. */
  #checkAttachment(placement: Placement): void {
    const periodMs = this.context.settings.attachmentCheckPeriodMs;
    if (placement.attachment || periodMs === undefined) return this.#note(placement, { checkMs: undefined });
    const checkMs = placement.progress.checkMs ?? Math.ceil(this.#nowMs / periodMs) * periodMs;
    this.#note(placement, this.#hasCome(checkMs) ? { stage: 'detaching' } : { checkMs });
  }

  #mayDetach({ node, attachment, progress: { stage, isInUse, unwantedSinceMs, attemptEndMs = 0 } }: Placement): boolean {
    if (unwantedSinceMs === undefined || stage === 'waiting') return false;
    const isAnswered = attachment?.status?.attached || attachment?.status?.attachError;
    if (stage === 'attaching' && !isAnswered && !this.#hasCome(attemptEndMs)) return false;
    if (!isInUse || (node && isOutOfService(node))) return true;
    if (node && isNodeReady(node)) return false;
    return this.context.settings.forcesDetach && this.#hasCome(unwantedSinceMs + UNMOUNT_WAIT_MS);
  }

  async #detach(placement: Placement): Promise<void> {
    const { client, telemetry } = this.context;
    const { attachment, progress } = placement;
    await this.#list(placement, false);
    if (progress.stage !== 'detaching') {
      const why =
        placement.node && isOutOfService(placement.node)
          ? 'node has out-of-service taint'
          : 'this volume is not safe to detach, but maxWaitForUnmountDuration expired';
      const message = `attacherDetacher.DetachVolume started${progress.isInUse ? `: ${why}, force detaching` : ''}`;
      telemetry.log('info', message, { node: progress.nodeName, volumeName: this.disk });
      this.#note(placement, { stage: 'detaching' });
    }
    if (attachment?.metadata.deletionTimestamp) return;
    try {
      await client.delete(resources.volumeattachments, progress.attachmentName);
    } catch (error) {
      if (!isNotFound(error)) throw error;
      // Only the API server's answer frees the disk, because the cache may not have seen the attachment yet.
      if (!attachment) this.#note(placement, { stage: 'waiting', attemptEndMs: undefined, checkMs: undefined, warning: undefined });
    }
  }

  async #attach(placement: Placement): Promise<void> {
    const { attachment, pods, progress, volume } = placement;
    const { stage, attemptEndMs } = progress;
    if (stage === 'attached') return this.#list(placement, true);
    if (stage === 'waiting' && this.#isBlocked(placement)) return;
    const subject = `for volume "${volume!.metadata.name}"`;
    if (attachment?.status?.attached && !attachment.metadata.deletionTimestamp) {
      await this.#list(placement, true);
      for (const pod of pods)
        this.context.events.event(pod, 'Normal', 'SuccessfulAttachVolume', `AttachVolume.Attach succeeded ${subject} `);
      return this.#note(placement, { stage: 'attached', attemptEndMs: undefined, warning: undefined });
    }
    const { driver, volumeHandle } = volume!.spec!.csi!;
    const isOver = attemptEndMs !== undefined && this.#hasCome(attemptEndMs);
    const failure = attachment?.status?.attachError?.message;
    if (isOver || (failure !== undefined && failure !== progress.warning)) {
      const warning = failure ?? `timed out waiting for external-attacher of ${driver} CSI driver to attach volume ${volumeHandle}`;
      this.#warn(placement, warning, () => `AttachVolume.Attach failed ${subject} : ${warning}`);
    }
    if (attemptEndMs !== undefined && !isOver) return;
    this.#note(placement, { stage: 'attaching', attemptEndMs: undefined });
    if (!attachment) await this.#request(placement);
    this.#note(placement, { attemptEndMs: this.#nowMs + ATTEMPT_MS });
    this.#nextMs = Math.min(this.#nextMs, this.#nowMs + ATTEMPT_MS);
  }

  /** Whether another node holds a disk that only one may have. The pods are told once, and not while the attacher is at work. */
  #isBlocked(placement: Placement): boolean {
    const { metadata, spec } = placement.volume!;
    if (spec?.accessModes?.some((mode) => mode.endsWith('Many'))) return false;
    const holders = this.#placements.filter(({ progress }) => progress.stage !== 'waiting');
    const isSettled = ({ progress: { stage, warning } }: Placement): boolean =>
      stage === 'attached' || (stage === 'attaching' && warning !== undefined);
    if (holders.some(isSettled) && placement.progress.warning === undefined) {
      const users = holders.flatMap(({ pods }) => pods);
      this.#warn(placement, 'Multi-Attach', (pod) => `Multi-Attach error for volume "${metadata.name}" ${conflictText(pod, users)}`);
    }
    return holders.length > 0;
  }

  #warn(placement: Placement, warning: string, textFor: (pod: Pod) => string): void {
    for (const pod of placement.pods) this.context.events.event(pod, 'Warning', 'FailedAttachVolume', textFor(pod));
    this.#note(placement, { warning });
  }

  async #request({ volume, progress: { attachmentName, nodeName } }: Placement): Promise<void> {
    const attachment: VolumeAttachment = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'VolumeAttachment',
      metadata: { name: attachmentName },
      spec: { attacher: volume!.spec!.csi!.driver, nodeName, source: { persistentVolumeName: volume!.metadata.name } },
    };
    this.context.telemetry.log('info', 'attacherDetacher.AttachVolume started', { volumeName: this.disk, nodeName });
    try {
      await this.context.client.create(resources.volumeattachments, attachment);
    } catch (error) {
      if (!isAlreadyExists(error)) throw error;
    }
  }

  /** Updates the node's `volumesAttached`. It conflicts if the cached Node is stale, so a disk that's in use again isn't taken away. */
  async #list({ node, isListed }: Placement, shouldList: boolean): Promise<void> {
    if (!node || isListed === shouldList) return;
    const others = (node.status?.volumesAttached ?? []).filter(({ name }) => name !== this.disk);
    const volumesAttached = shouldList ? [...others, { name: this.disk, devicePath: '' }] : others;
    const { name, resourceVersion } = node.metadata;
    const patch = { metadata: { resourceVersion }, status: { volumesAttached: volumesAttached.length > 0 ? volumesAttached : null } };
    await this.context.client.patch(resources.nodes, name, undefined, 'merge', patch, { subresource: 'status' });
  }
}

export const syncDisk = (context: ManagerContext, disks: Disks, disk: string): Promise<ReconcileResult> =>
  new Pass(context, disks, disk).run();
