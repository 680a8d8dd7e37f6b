/** Handles leader changes and leadership transfers for a member. */
import { etcdError } from '#etcd/errors';
import type { Role } from '#raft';
import { LeaseExpiry } from './lease/expiry.ts';
import type { MemberCore } from './member-core.ts';
import { raftIdOf } from './membership.ts';

export class Leadership {
  /** The lease deadlines, which only the leader tracks. */
  readonly expiry = new LeaseExpiry();
  #lastLeader = 0;
  #lastRole: Role = 'follower';

  constructor(
    private readonly member: MemberCore,
    private readonly onElected: () => void,
  ) {}

  /** Handles a change of the member's role or of its leader, and returns whether there was one. */
  update(): boolean {
    const { leader } = this.member.raft;
    // Treat a learner as a follower, as etcd's log does.
    const role = this.member.raft.role === 'learner' ? 'follower' : this.member.raft.role;
    if (leader === this.#lastLeader && role === this.#lastRole) return false;
    const { metrics, telemetry, settings, leaderId } = this.member;
    if (leader !== 0 && leader !== this.#lastLeader) {
      metrics.leaderChanges.add();
      this.onElected();
    }
    this.#lastLeader = leader;
    this.#lastRole = role;
    metrics.hasLeader.set(leader === 0 ? 0 : 1);
    metrics.isLeader.set(role === 'leader' ? 1 : 0);
    if (role !== 'leader') this.expiry.demote();
    else if (!this.expiry.isPrimary) this.restartLeases();
    const message = leader === 0 ? 'raft.node: lost leader' : 'raft.node: elected leader';
    telemetry.log('info', message, {
      'local-member-id': settings.memberId,
      leader: leaderId,
      role: role === 'pre-candidate' ? 'preCandidate' : role,
    });
    return true;
  }

  /** Gives every lease its full TTL, because a new leader doesn't know when they were last renewed. */
  restartLeases(): void {
    const { state, clock, settings } = this.member;
    this.expiry.promote(state.lessor.list(), clock.monotonicMs(), settings.electionMs);
  }

  /** Transfers leadership, and resolves once the target leads. Rejects with `timeoutLeaderTransfer` after the request timeout. */
  async transferTo(targetId: string): Promise<void> {
    const { raft, loop, clock, settings } = this.member;
    const target = raftIdOf(targetId);
    const deadlineMs = clock.monotonicMs() + settings.requestTimeoutMs;
    raft.transferLeadership(target);
    loop.wake();
    while (raft.leader !== target) {
      if (clock.monotonicMs() >= deadlineMs) throw etcdError('timeoutLeaderTransfer');
      await clock.sleep(settings.heartbeatMs / 2);
    }
  }
}
