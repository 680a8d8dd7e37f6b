/** Notices when etcd loses its leader, and follows the failover step by step. */
import { followFailover, leadershipOf, type FailoverStory, type Leadership } from '../../model/failover-story.ts';

export class FailoverTracker {
  /** The latest failover. Undefined until etcd has lost a leader. */
  story = $state.raw<FailoverStory>();
  #leadership: Leadership | undefined;

  /** Updates the failover. One begins only while `isReady`, because a cluster that has never been ready has no leader to lose. */
  update(cluster: Parameters<typeof followFailover>[2], isReady: boolean): void {
    if (isReady || this.story) this.story = followFailover(this.story, this.#leadership, cluster);
    this.#leadership = leadershipOf(cluster.machines) ?? this.#leadership;
  }

  clear(): void {
    this.story = this.#leadership = undefined;
  }
}
