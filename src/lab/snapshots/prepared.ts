/** Prepared clusters are snapshots that were taken right after a boot. A new cluster of the same shape resumes one instead of running kubeadm. */
import { errorMessage, ignoreFailure } from '#stdlib';
import { freshCertificates, UNCHANGED_FOR_MS } from '../machines/certificate-checks.ts';
import type { ClusterParts } from '../machines/cluster-parts.ts';
import { factEvent } from '../facts/facts.ts';
import type { StoredLab } from '../storage/lab-store.ts';
import type { ClusterSnapshot } from '../storage/cluster-snapshot.ts';
import { writeDisks } from './disks.ts';

/** The CAs are valid for ten years. */
const USABLE_FOR_MS = 9 * 365 * 24 * 60 * 60 * 1_000;

/** Marks a new cluster as one that will be prepared. Its machines continue the incarnations of the prepared ones, so their UIDs differ. */
export function awaitingPrepared(machines: StoredLab['machines'], names: readonly string[]): Pick<StoredLab, 'machines' | 'isUnprepared'> {
  const continued = names.map((name) => [name, { power: 'on', incarnation: Math.max(1, machines[name]?.incarnation ?? 0) }] as const);
  return { machines: { ...machines, ...Object.fromEntries(continued) }, isUnprepared: true };
}

/**
 * A prepared cluster's certificates aren't valid before its build time. Once its CAs need renewal, every node has to restart, so a fresh
 * boot is faster.
 */
const isUsableAt = ({ state }: ClusterSnapshot, wallMs: number): boolean =>
  wallMs >= state.lastWallMs && wallMs < state.createdWallMs + USABLE_FOR_MS;

/** Fills the disks of a new cluster, and returns the snapshot to resume. If it returns undefined, the disks are empty and the cluster boots. */
export async function usePrepared(parts: ClusterParts, isCurrent: () => boolean): Promise<ClusterSnapshot | undefined> {
  const { options, state, time, events } = parts;
  try {
    // The stored state has to say that the disks are incomplete before any of them is written.
    const [snapshot] = await Promise.all([options.prepared?.(state.stored.spec)?.(), state.save({})]);
    if (!isCurrent()) return undefined;
    if (snapshot && isUsableAt(snapshot, options.realWallMs())) {
      await writeDisks(options, state.stored, snapshot);
      if (!isCurrent()) return undefined;
      time.setWallClock(options.realWallMs());
      const { createdWallMs } = snapshot.state;
      const checkedWallMs = time.nowMs - createdWallMs < UNCHANGED_FOR_MS ? Math.ceil(time.nowMs) : createdWallMs;
      await ignoreFailure(
        state.save({ createdWallMs, certificates: freshCertificates(checkedWallMs), isUnprepared: undefined }),
        'the lab reports a failed save',
      );
      return snapshot;
    }
  } catch (error) {
    if (isCurrent()) events.emit('notice', factEvent({ what: 'not-prepared', reason: errorMessage(error) }));
  }
  if (isCurrent()) await ignoreFailure(state.save({ isUnprepared: undefined }), 'the lab reports a failed save');
  return undefined;
}
