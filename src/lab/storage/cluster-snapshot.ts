/** The snapshot types. A snapshot is immutable plain data, and shares unchanged pieces with other snapshots. */
import type { management } from '#contracts';
import type { SavedState } from './lab-store.ts';

export type { SnapshotInfo } from './lab-store.ts';

/** One machine in a snapshot: its disk and, if it was running, its memory. */
export interface MachineImage extends management.DiskContents {
  readonly memory?: management.MachineMemory | undefined;
}

/** A cluster at one instant. */
export interface ClusterSnapshot {
  /** The lab's state. Its `lastWallMs` is the time of the snapshot. */
  readonly state: SavedState;
  /** The machines that were frozen as a whole. */
  readonly frozen: readonly string[];
  readonly skews: readonly (readonly [machine: string, skewMs: number])[];
  /** When the cluster's boot began. It's set only if the snapshot was taken during that boot. */
  readonly bootWallMs?: number | undefined;
  /** The encoded timeline (../visitors/timeline.ts). */
  readonly timeline?: string | undefined;
  /** Whether a lab that starts from it is the same cluster after a reload. Otherwise it's a copy, which starts without a timeline. */
  readonly isContinued?: true;
  readonly machines: Readonly<Record<string, MachineImage>>;
}
