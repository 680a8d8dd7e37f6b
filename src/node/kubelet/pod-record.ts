/** The state that a pod's worker keeps between syncs. */
import type { Pod } from '#api';
import type { PodLifecycle, SavedPodLifecycle } from './pod-lifecycle.ts';
import type { WaitingReason } from './pod-status.ts';
import type { ResizeProblem } from './resize.ts';

/** A pod worker's state, which lasts until the pod has terminated. */
export interface PodRecord {
  pod: Pod;
  readonly lifecycle: PodLifecycle;
  /** The failed starts that the pod's status shows, by container name. */
  readonly waiting: Map<string, WaitingReason>;
  /** Why an in-place resize of the pod is deferred or infeasible. */
  resize?: ResizeProblem | undefined;
  /** The volume manager's back-off. It also applies to a running pod whose volumes can't be refreshed. */
  mountBackOff?: { readonly delayMs: number; readonly untilMs: number } | undefined;
  /** The containers that are being stopped, by ID. After a resume, their grace periods continue from here. */
  readonly stopping: Record<string, Stopping>;
  /** The containers that are backing off, by name. */
  readonly retries: Map<string, Retry>;
}

/** A failed container start that the status doesn't show yet. It moves to `PodRecord.waiting` when the retry is due. */
interface Retry {
  readonly failure: WaitingReason;
  readonly dueMs: number;
}

/** The progress of a container's graceful stop. */
export interface Stopping {
  readonly sinceMs: number;
  isHookDone: boolean;
}

/** A PodRecord as saved in a snapshot. The pod isn't saved, because it's read from the API or its manifest again. */
export interface SavedPodRecord extends Pick<PodRecord, 'resize' | 'mountBackOff' | 'stopping'> {
  readonly lifecycle: SavedPodLifecycle;
  /** The pending retries by container name. Older snapshots lack them. */
  readonly retries?: readonly (readonly [string, Retry])[];
  readonly waiting: readonly (readonly [string, WaitingReason])[];
}

export const savePodRecord = ({ lifecycle, waiting, resize, mountBackOff, stopping, retries }: PodRecord): SavedPodRecord => ({
  lifecycle: lifecycle.save(),
  waiting: [...waiting],
  resize,
  mountBackOff,
  stopping,
  retries: [...retries],
});
