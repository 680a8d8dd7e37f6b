/** Notices when etcd loses its leader, and follows the failover step by step. */
import { followFailover, leadershipOf, type FailoverStory, type Leadership } from '../../model/failover-story.ts';

type Snapshot = Parameters<typeof followFailover>[2];

export class FailoverTracker {
  /** The latest failover. Undefined until etcd has lost a leader. */
  story = $state.raw<FailoverStory>();
  /** The machines and faults when the story began, on which a replay draws its election. */
  atLoss: Pick<Snapshot, 'machines' | 'faults'> | undefined;
  #leadership: Leadership | undefined;

  /** Updates `story`. The first failover can begin only while `isReady`, because a booting cluster has no leader to lose. */
  update(cluster: Snapshot, isReady: boolean): void {
    const lostAtMs = this.story?.lostAtMs;
    if (isReady || this.story) this.story = followFailover(this.story, this.#leadership, cluster);
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- it never changes
    if (this.story?.lostAtMs !== lostAtMs) this.atLoss = { machines: new Map(cluster.machines), faults: cluster.faults };
    this.#leadership = leadershipOf(cluster.machines) ?? this.#leadership;
  }

  clear(): void {
    this.story = undefined;
    this.atLoss = undefined;
    this.#leadership = undefined;
  }
}
