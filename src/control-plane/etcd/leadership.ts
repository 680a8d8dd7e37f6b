/** Handles leader changes and leadership transfers for a member. */
import { etcdError } from '#etcd/errors';
import type { Role, RoleMachine } from '#raft';
import { LeaseExpiry } from './lease/expiry.ts';
import type { MemberCore } from './member-core.ts';
import { raftIdOf } from './membership.ts';

/** Wraps a role machine, so that it logs the events that Raft's state doesn't show afterward. */
export function withElectionLog(roles: RoleMachine, { telemetry, settings: { memberId } }: MemberCore): RoleMachine {
  return {
    get role() {
      return roles.role;
    },
    decide(event, term) {
      if (event === 'ELECTION_TIMEOUT') telemetry.log('info', `${memberId} is starting a new election at term ${term}`);
      if (event === 'QUORUM_LOST') telemetry.log('warning', `${memberId} stepped down to follower since quorum is not active`);
      return roles.decide(event, term);
    },
  };
}

export class Leadership {
  /** The lease deadlines, which only the leader tracks. */
  readonly expiry = new LeaseExpiry();
  #lastLeader = 0;
  #lastLeaderId = '0';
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
    const { metrics, telemetry, settings, raft } = this.member;
    if (role !== this.#lastRole) telemetry.log('info', `${settings.memberId} became ${role} at term ${raft.term}`);
    if (leader !== this.#lastLeader) this.#logLeaderChange();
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
    return true;
  }

  #logLeaderChange(): void {
    const { raft, telemetry, settings, leaderId } = this.member;
    let change = `changed leader from ${this.#lastLeaderId} to ${leaderId}`;
    if (raft.leader === 0) change = `lost leader ${this.#lastLeaderId}`;
    else if (this.#lastLeader === 0) change = `elected leader ${leaderId}`;
    telemetry.log('info', `raft.node: ${settings.memberId} ${change} at term ${raft.term}`);
    this.#lastLeaderId = leaderId;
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
