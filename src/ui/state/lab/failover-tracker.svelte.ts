/** Notices when etcd loses its leader, and follows the failover step by step. */
import { followFailover, leadershipOf, type FailoverStory, type Leadership } from '../../model/failover-story.ts';

export class FailoverTracker {
  /** The latest failover. Undefined until etcd has lost a leader. */
  story = $state.raw<FailoverStory>();
  #leadership: Leadership | undefined;

  /** Updates `story`. The first failover can begin only while `isReady`, because a booting cluster has no leader to lose. */
  update(cluster: Parameters<typeof followFailover>[2], isReady: boolean): void {
    if (isReady || this.story) this.story = followFailover(this.story, this.#leadership, cluster);
    this.#leadership = leadershipOf(cluster.machines) ?? this.#leadership;
  }

  clear(): void {
    this.story = this.#leadership = undefined;
  }
}
