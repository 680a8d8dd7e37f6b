/**
 * One etcd member, as in etcd's EtcdServer. It owns the Raft core and the replicated state, starts and stops them, and passes each
 * applied entry to the parts that depend on it: pending-requests.ts, leadership.ts, peers.ts and member-lifecycle.ts.
 */
import type { etcd } from '#contracts';
import type { Clock, Random, RpcCall, Telemetry } from '#host';
import type { ConfirmedRead, Raft } from '#raft';
import { errorMessage } from '#stdlib';
import { SimpleTokens } from './auth/simple-tokens.ts';
import { DiskWork, type MemberDisk } from './disk-work.ts';
import { ElectionTracing } from './election-tracing.ts';
import { EntryApplier, type ApplyListener } from './entry-applier.ts';
import { Leadership } from './leadership.ts';
import type { MemberCore, MemberSettings } from './member-core.ts';
import type { MemberLifecycle } from './member-lifecycle.ts';
import type { MemberMetrics } from './metrics.ts';
import type { Transport } from './peer-transport.ts';
import { syncPeers } from './peers.ts';
import { PendingRequests } from './pending-requests.ts';
import { Quota } from './quota.ts';
import type { RaftLoop } from './raft-loop.ts';
import { changeLogOf, type ChangeContext, type NewRequest } from './requests.ts';
import { heartbeatWarning } from './slow-work.ts';
import type { StateMachine } from './state-machine.ts';
import { versionMonitor } from './version-monitor.ts';

/** How long a removed member keeps running, so that its peers can learn that the removal is committed. */
const REMOVAL_GRACE_MS = 1_000;
/**
 * How many heartbeat intervals a follower's tick may be delayed (see `#tickSlackMs`). That's well below the election timeout, which is at
 * least five heartbeat intervals.
 */
const FOLLOWER_SLACK_TICKS = 1.5;

type MemberOptions = Pick<MemberCore, 'settings' | 'clock' | 'random' | 'telemetry' | 'metrics'> & {
  readonly disk: MemberDisk;
  readonly lifecycle: MemberLifecycle;
};

/** Receives the changes of the replicated state. */
export type MemberListener = Pick<ApplyListener, 'requestApplied' | 'stateReplaced'>;

export class EtcdMember implements MemberCore {
  readonly settings: MemberSettings;
  readonly clock: Clock;
  readonly random: Random;
  readonly telemetry: Telemetry;
  readonly metrics: MemberMetrics;
  readonly applier: EntryApplier;
  readonly disk: DiskWork;
  readonly requests: PendingRequests;
  readonly leadership: Leadership;
  readonly tokens: SimpleTokens;
  readonly elections: ElectionTracing = new ElectionTracing(this);
  readonly quota: Quota = new Quota(this);
  /** Resolves with the exit code: 0 if the member was stopped or removed, and 1 if it can't continue. */
  readonly ended: Promise<number>;
  raft!: Raft;
  loop!: RaftLoop;
  transport!: Transport;
  /** Whether the member has begun to serve clients. */
  hasStarted = false;
  readonly #lifecycle: MemberLifecycle;
  readonly #listeners = new Set<MemberListener>();
  readonly #checkVersion: () => void;
  readonly #warnOfHeartbeat: (gapMs: number) => void;
  /** The time of the last Raft tick before the disk stalled. Undefined unless a stalled disk is making the member miss ticks. */
  #stalledAfterMs: number | undefined;
  #end!: (code: number) => void;
  #onCaughtUp: (() => void) | undefined;

  constructor({ settings, clock, random, telemetry, metrics, disk, lifecycle }: MemberOptions) {
    this.settings = settings;
    this.clock = clock;
    this.random = random;
    this.telemetry = telemetry;
    this.metrics = metrics;
    this.#lifecycle = lifecycle;
    this.ended = new Promise((resolve) => (this.#end = resolve));
    this.disk = new DiskWork(this, disk);
    this.#warnOfHeartbeat = heartbeatWarning(this);
    this.tokens = new SimpleTokens(clock);
    this.applier = new EntryApplier((revision) => this.headerAt(revision), {
      requestCommitted: (request) => {
        // The entries that a start replays were checked when they were first applied.
        if (this.hasStarted) this.quota.checkCommitted(request);
      },
      requestApplied: (request, outcome, events) => this.#requestApplied(request, outcome, events),
      changeApplied: (change, error) => this.#changeApplied(change, error),
      stateReplaced: () => this.#stateReplaced(),
    });
    // Stop from a timer, so that the member first finishes applying its current entries.
    this.#checkVersion = versionMonitor(this, () => void clock.after(0, () => this.stop(1)));
    this.requests = new PendingRequests(this);
    this.leadership = new Leadership(this, () => this.requests.leaderElected());
  }

  /** Sets the Raft core, its loop and the transport. They're created after the member, because they call back into it. */
  attach(raft: Raft, loop: RaftLoop, transport: Transport): void {
    this.raft = raft;
    this.loop = loop;
    this.transport = transport;
  }

  get state(): StateMachine {
    return this.applier.state;
  }
  get leaderId(): string {
    const { leader } = this.raft;
    // A joining member hears from its leader before it has applied the entries that list the members.
    return leader === 0 ? '0' : (this.state.membership.idOf(leader) ?? this.transport.idOf(leader) ?? '0');
  }
  get isLeader(): boolean {
    return this.raft.role === 'leader';
  }
  get isLearner(): boolean {
    return this.raft.role === 'learner';
  }
  get hasEnded(): boolean {
    return this.#lifecycle.hasEnded;
  }

  /** A response has the term of the last applied entry, so a cut-off candidate's rising term doesn't show. */
  headerAt(revision: number): etcd.ResponseHeader {
    return { clusterId: this.settings.clusterId, memberId: this.settings.memberId, revision, raftTerm: this.applier.appliedTerm };
  }
  /** Returns a response header at the current revision. */
  header(): etcd.ResponseHeader {
    return this.headerAt(this.state.store.revision);
  }

  listen(listener: MemberListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  propose<Response>(request: NewRequest, call?: Partial<RpcCall>): Promise<Response> {
    return this.requests.propose(request, call);
  }
  linearize(): Promise<void> {
    return this.requests.linearize();
  }

  /** Starts ticking. Calls `onCaughtUp` once the entries that were committed before the start are applied. */
  start(onCaughtUp: () => void): void {
    this.#onCaughtUp = onCaughtUp;
    this.loop.wake();
    this.clock.every(this.settings.heartbeatMs, () => this.#tick(), { slackMs: () => this.#tickSlackMs() });
    this.#checkCaughtUp(this.raft.commit);
  }

  stop(code: number): void {
    this.#lifecycle.send('EXITED');
    this.loop.stop();
    this.requests.stop();
    this.transport.stop();
    this.#end(code);
  }

  /** Stops the member because it's no longer part of the cluster. */
  removed(): void {
    if (this.hasEnded) return;
    this.telemetry.log('warning', 'server error', { error: 'the member has been permanently removed from the cluster' });
    this.telemetry.log('warning', 'data-dir used by this member must be removed');
    this.#lifecycle.send('REMOVED');
    this.stop(0);
  }

  /** Stops the member because it can't continue. */
  fatal(message: string, error: unknown): void {
    this.telemetry.log('error', message, { level: 'fatal', error: errorMessage(error) });
    this.stop(1);
  }

  panic(message: string): void {
    this.telemetry.log('error', message, { level: 'panic' });
    this.stop(2);
  }

  checkLeadership(): void {
    if (!this.leadership.update()) return;
    this.elections.roleChanged();
    this.#publishFacts();
  }

  /** The Raft loop calls this at the end of each round. */
  roundApplied(reads: readonly ConfirmedRead[]): void {
    const { commit } = this.raft;
    this.requests.roundApplied(reads);
    this.#checkCaughtUp(commit);
    this.metrics.proposalsCommitted.set(commit);
    this.metrics.proposalsApplied.set(this.applier.appliedIndex);
  }

  #checkCaughtUp(commit: number): void {
    const onCaughtUp = this.#onCaughtUp;
    if (!onCaughtUp || commit > this.applier.appliedIndex) return;
    this.#onCaughtUp = undefined;
    onCaughtUp();
  }

  /**
   * Returns how long the clock may delay the next Raft tick. A follower that's receiving heartbeats lets its tick wait until the next
   * heartbeat arrives, which saves a separate wake-up.
   *
   * After a missed heartbeat, ticks are on time again, long before the election timeout. If they stayed deferred, one candidate's request
   * would wake the other followers and make them campaign too.
   */
  #tickSlackMs(): number {
    const { role, leader, ticksWaited } = this.raft;
    return role !== 'leader' && leader !== 0 && ticksWaited === 0 ? FOLLOWER_SLACK_TICKS * this.settings.heartbeatMs : 0;
  }

  #tick(): void {
    if (this.hasEnded) return;
    if (this.disk.isStalled) this.#stalledAfterMs ??= this.clock.monotonicMs() - this.settings.heartbeatMs;
    else this.raft.tick();
    this.disk
      .commit()
      ?.then(() => this.loop.resumeApplying())
      .catch((error: unknown) => this.fatal('failed to commit tx', error));
    this.transport.tick();
    this.requests.expire();
    // A follower that still has a leader has only counted the tick, so there's nothing to send, write or apply.
    if (this.raft.role !== 'follower' || this.raft.leader === 0) this.loop.wake();
    this.#publishFacts();
  }

  /** Called when a WAL sync ends. If ticks were missed while the disk stalled, it delivers just one, as Go's ticker would. */
  synced(): void {
    if (this.#stalledAfterMs === undefined || this.hasEnded) return;
    if (this.isLeader) this.#warnOfHeartbeat(this.clock.monotonicMs() - this.#stalledAfterMs);
    this.#stalledAfterMs = undefined;
    this.raft.tick();
  }

  #publishFacts(): void {
    const { role, term, commit } = this.raft;
    const { memberId, isFsyncOff, electionMs } = this.settings;
    const raft = { role, term, commit, applied: this.applier.appliedIndex } as const;
    const facts = { leader: role === 'leader', raft, revision: this.state.store.revision, memberId, electionMs };
    this.#lifecycle.publish(isFsyncOff ? { ...facts, isFsyncOff } : facts, this.state.hasAlarm('NOSPACE'));
  }

  #requestApplied(...[request, outcome, events]: Parameters<ApplyListener['requestApplied']>): void {
    for (const { type } of events) this.metrics[type === 'PUT' ? 'puts' : 'deletes'].add();
    if ('leaseGrant' in request) {
      const lease = outcome.error ? undefined : this.state.lessor.get(request.leaseGrant.id);
      if (lease) this.leadership.expiry.granted(lease, this.clock.monotonicMs());
    }
    if ('leaseRevoke' in request && !outcome.error) this.leadership.expiry.revoked(request.leaseRevoke.id);
    if ('memberAttributes' in request) {
      this.#checkVersion();
      this.#publishMembers();
    }
    if ('alarm' in request) {
      const { action, alarm, memberId } = request.alarm;
      this.telemetry.log('warning', action === 'ACTIVATE' ? 'alarm raised' : 'alarm disarmed', { alarm, from: memberId });
    }
    if ('auth' in request && !outcome.error) this.tokens.changed(request.auth);
    for (const listener of this.#listeners) listener.requestApplied(request, outcome, events);
    this.elections.applying(request.id);
    this.requests.settle(request.id, outcome.response, outcome.error);
  }

  #changeApplied(change: ChangeContext, error: Error | undefined): void {
    const { id, kind, member } = change;
    const { clusterId, memberId } = this.settings;
    this.requests.settle(id, error ? undefined : this.state.membership.list(), error);
    if (error) return;
    this.#publishMembers();
    const [message, fields] = changeLogOf(change);
    this.telemetry.log('info', message, { 'cluster-id': clusterId, 'local-member-id': memberId, ...fields });
    this.#checkVersion();
    if (member.id !== memberId) syncPeers(this);
    else if (kind === 'remove') this.clock.after(REMOVAL_GRACE_MS, () => this.removed());
  }

  #publishMembers(): void {
    this.telemetry.facts({ clusterId: this.settings.clusterId, members: this.state.membership.list() });
  }

  #stateReplaced(): void {
    this.#publishMembers();
    this.#checkVersion();
    if (this.leadership.expiry.isPrimary) this.leadership.restartLeases();
    syncPeers(this);
    for (const listener of this.#listeners) listener.stateReplaced();
    if (this.state.membership.isRemoved(this.settings.memberId)) this.clock.after(REMOVAL_GRACE_MS, () => this.removed());
  }
}
