/**
 * The Raft core's public API, for its host: the program that supplies the clock, disk and network. Inputs only change the member's state.
 * The host then collects the results with `applyCommitted`, `takeMessages`, `takeWrite` and `takeReads`. Any order is safe, but that order
 * leaves nothing to do until the next input.
 *
 * A host should also call `takeMessages` before `applyCommitted`. A leader that applies a member's removal stops sending to that member,
 * which would then never learn that its removal is committed.
 */
import { advanceCommit, applyCommitted, matchIndexOf } from './commit.ts';
import { finishWrite, startWrite } from './durability.ts';
import { countVotes, expireTimeout, sendGrantedVote, sendVoteRequests, waitForLeader } from './election.ts';
import { sendAcknowledgment } from './follower.ts';
import { sendHeartbeats, tickLeader } from './heartbeats.ts';
import { createMember, type Member } from './member.ts';
import type { Message } from './messages.ts';
import { propose } from './proposals.ts';
import { confirmReads, requestRead } from './reads.ts';
import { receive } from './receive.ts';
import { replicate } from './replication.ts';
import { sendTimeoutNow, startTransfer, tickTransfer } from './transfer.ts';
import { NONE } from './types.ts';
import type { Configuration, ConfirmedRead, Entry, ProposalOutcome, RaftId, RaftSettings, Role, StoredState, Write } from './types.ts';

/** One member of a Raft cluster, from its start until it stops or crashes. */
export class Raft {
  readonly #member: Member;

  constructor(settings: RaftSettings, stored: StoredState) {
    this.#member = createMember(settings, stored);
  }

  tick(): void {
    const { leadership } = this.#member;
    if (!leadership) return waitForLeader(this.#member);
    tickTransfer(this.#member, leadership);
    tickLeader(this.#member, leadership);
  }

  /** Acts as if the election timeout had expired. A leader does nothing. */
  campaign(): void {
    if (!this.#member.leadership) expireTimeout(this.#member);
  }

  receive(message: Message): void {
    receive(this.#member, message);
  }

  propose(kind: Entry['kind'], data: string): ProposalOutcome {
    return propose(this.#member, this.id, [{ kind, data }]);
  }

  /** Starts a linearizable read with the unique ID `ctx`. `takeReads` returns it once it's confirmed, unless a message is lost. */
  read(ctx: string): void {
    requestRead(this.#member, this.id, ctx);
  }

  transferLeadership(to: RaftId): void {
    startTransfer(this.#member, to);
  }

  /** Passes each entry that's ready to `apply`, which returns the new configuration if it accepts a membership change. */
  applyCommitted(apply: (entry: Entry) => Configuration | undefined, maxIndex = Infinity): void {
    applyCommitted(this.#member, apply, maxIndex);
  }

  /** Returns the messages that are ready to be sent. */
  takeMessages(): readonly Message[] {
    const member = this.#member;
    const { leadership } = member;
    if (leadership) {
      for (const follower of leadership.followers.values()) replicate(member, follower);
      confirmReads(member);
      sendHeartbeats(member, leadership);
      sendTimeoutNow(member, leadership);
    } else {
      sendGrantedVote(member);
      sendAcknowledgment(member);
      sendVoteRequests(member);
    }
    return member.outbox.splice(0);
  }

  /** Returns the next write, unless one is in progress or none is needed. */
  takeWrite(): Write | undefined {
    return startWrite(this.#member);
  }

  /** Reports that the write is durable, and that the application has restored its snapshot if it had one. */
  finishWrite(): void {
    finishWrite(this.#member);
    countVotes(this.#member);
    advanceCommit(this.#member);
  }

  takeReads(): readonly ConfirmedRead[] {
    confirmReads(this.#member);
    return this.#member.confirmedReads.splice(0);
  }

  /** Forgets the entries up to `index`, which must be applied. A follower that still needs them gets a snapshot. */
  compact(index: number): void {
    if (index < this.firstIndex) return;
    if (index > this.applied) throw new Error(`Entry ${index} can't be compacted before it's applied.`);
    this.#member.log.compact(index);
  }

  entryAt(index: number): Entry | undefined {
    return this.#member.log.entryAt(index);
  }

  /** Returns the term of the entry at `index`. It's also known for the compacted entry just before `firstIndex`. */
  termAt(index: number): number | undefined {
    return this.#member.log.termAt(index);
  }

  /** Returns the last log index that this leader knows to be on a member's disk, or 0 if this member isn't the leader. */
  matchIndex(id: RaftId): number {
    return matchIndexOf(this.#member, id);
  }

  get id(): RaftId {
    return this.#member.id;
  }

  get role(): Role {
    return this.#member.role;
  }

  get term(): number {
    return this.#member.term;
  }

  get vote(): RaftId {
    return this.#member.vote;
  }

  /** The leader's ID, or NONE if the member knows no leader or is campaigning. */
  get leader(): RaftId {
    return this.#member.leader;
  }

  get commit(): number {
    return this.#member.commit;
  }

  get applied(): number {
    return this.#member.applied;
  }

  get firstIndex(): number {
    return this.#member.log.firstIndex;
  }

  get lastIndex(): number {
    return this.#member.log.lastIndex;
  }

  /** The last index at which the disk matches the log in memory. */
  get durableIndex(): number {
    return this.#member.durable.index;
  }

  get configuration(): Configuration {
    return this.#member.configuration;
  }

  /** The ticks since the election timer was last reset or, on a leader, since its last quorum check. */
  get ticksWaited(): number {
    return this.#member.ticksWaited;
  }

  get transferTarget(): RaftId {
    return this.#member.leadership?.transfer?.to ?? NONE;
  }
}
