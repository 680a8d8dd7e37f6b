/** The state that the Compare view shares with the rest of the page, such as the status line, while two clusters run side by side. */
import type { Snippet } from 'svelte';
import type { SnapshotInfo } from '#lab';
import type { ClusterStatus } from '../model/cluster-status.ts';
import type { LabView } from './lab/lab-view.svelte.ts';

/** The snapshot from which two compared clusters start. */
export interface Fork {
  readonly snapshot: SnapshotInfo;
  /** Names the snapshot, in the page's language. */
  readonly origin: () => string;
}

interface Pair {
  readonly status: () => ClusterStatus;
  readonly views: () => readonly LabView[];
  /** The content that replaces the timeline and the terminal during the comparison. */
  readonly foot: Snippet;
}

export class Comparing {
  #pair = $state.raw<Pair>();
  #fork = $state.raw<Fork>();

  readonly pair = $derived(this.#pair);
  /** The snapshot that both clusters are copies of. Undefined if two topologies are being compared. */
  readonly fork = $derived(this.#fork);

  show(pair: Pair | undefined): void {
    this.#pair = pair;
  }

  startFrom(fork: Fork | undefined): void {
    this.#fork = fork;
  }
}
