/**
 * Records a leader election as spans, from the old leader's last heartbeat to the first write of the new term. Real etcd only logs some of
 * this. A recorded message carries its span's traceparent, and its receiver adds a child span, so a span without a child shows a lost
 * message. Messages that aren't part of an election get no span.
 */
import type { Attributes, Peer } from '#host';
import type { Message, RaftId } from '#raft';
import type { MemberCore } from './member-core.ts';
import { decodeRequest } from './requests.ts';

type TracedMessage = Message & { readonly trace?: string };

/** A recorded request that this member hasn't replied to yet. */
interface OpenRequest {
  readonly from: RaftId;
  readonly replyType: string;
  /** The last log index in the request. An acknowledgment below this index answers an earlier append. */
  readonly lastIndex: number;
  readonly trace: string;
}

/** The state of the term in which this member is the leader. `term` is 0 if it isn't the leader. */
interface LedTerm {
  readonly term: number;
  /** The peers that haven't been sent this term's first heartbeat yet. */
  readonly awaitingHeartbeat: Set<RaftId>;
  /** The index of the empty entry that began the term. */
  firstIndex?: number | undefined;
}

/** The most unanswered requests to remember. Raft never replies to some, so the oldest are forgotten. */
const OPEN_REQUESTS_MAX = 16;
const REQUEST_TYPES: readonly string[] = ['preVote', 'vote', 'append', 'heartbeat'];

function fieldsOf(message: Message): Attributes {
  const fields = Object.entries(message).filter(([name, value]) => name !== 'round' && value !== undefined && typeof value !== 'object');
  return {
    ...Object.fromEntries(fields.map(([name, value]) => [`raft.${name}`, value as string | number | boolean])),
    ...('entries' in message && { 'raft.entries': message.entries.length }),
    ...(message.type === 'propose' &&
      message.entries[0]?.kind === 'normal' && { 'etcd.request.id': decodeRequest(message.entries[0].data).id }),
  };
}

export class ElectionTracing {
  readonly #member: MemberCore;
  #openRequests: OpenRequest[] = [];
  #lastHeartbeat: Message | undefined;
  #lastHeartbeatMs = 0;
  #led: LedTerm = { term: 0, awaitingHeartbeat: new Set() };
  /** The latest term in which this member forwarded a write, and the latest term in which it applied a write. */
  readonly #terms = { forwarded: 0, applied: 0 };
  #firstWrite: { readonly id: string; readonly index: number } | undefined;

  constructor(member: MemberCore) {
    this.#member = member;
  }

  /** Records a span for each message that belongs to an election. Returns the messages to send, with a traceparent added to those. */
  sending(messages: readonly Message[]): readonly Message[] {
    let traced: TracedMessage[] | undefined;
    messages.forEach((message, at) => {
      const request = this.#takeRequestOf(message);
      if (!request && !this.#isPartOfElection(message)) return;
      if (message.type === 'preVote' || (message.type === 'vote' && !message.transfer)) this.#recordLastHeartbeat();
      traced ??= [...messages];
      const recorded: TracedMessage = { ...message, trace: this.#recordMessage('election.send', message, {}, request?.trace) };
      traced[at] = recorded;
    });
    return traced ?? messages;
  }

  received(message: TracedMessage): void {
    const { type, from, trace } = message;
    if (type === 'heartbeat') {
      this.#lastHeartbeat = message;
      this.#lastHeartbeatMs = this.#member.clock.monotonicMs();
    }
    if (trace === undefined) return;
    if (type === 'preVote' || (type === 'vote' && !message.transfer)) this.#recordLastHeartbeat();
    this.#record('election.receive', { 'raft.type': type }, trace);
    if (!REQUEST_TYPES.includes(type)) return;
    const lastIndex = type === 'append' ? message.index + message.entries.length : 0;
    this.#openRequests = [...this.#openRequests.slice(1 - OPEN_REQUESTS_MAX), { from, replyType: `${type}Reply`, lastIndex, trace }];
  }

  /** Records a step-down span if the leader loses its role within the same term, which means that it has lost its quorum. */
  roleChanged(): void {
    const { role, term, configuration } = this.#member.raft;
    if (role !== 'leader' && term === this.#led.term) this.#record('election.step_down', { 'raft.term': term });
    if (role !== 'leader') this.#led = { term: 0, awaitingHeartbeat: new Set() };
    else if (term !== this.#led.term)
      this.#led = { term, awaitingHeartbeat: new Set([...configuration.voters, ...configuration.learners]) };
  }

  /**
   * Call this before applying a request, so that the first write of each term is noted. At that point the applier is still at the previous
   * entry, which for a term's first write is the empty entry that began the term.
   */
  applying(id: string): void {
    const { appliedTerm, appliedIndex } = this.#member.applier;
    if (appliedTerm === this.#terms.applied) return;
    this.#terms.applied = appliedTerm;
    this.#firstWrite = { id, index: appliedIndex + 1 };
  }

  /** Call this when responding to a client's write that arrived at `startedMs`. It records a span if that's the term's first write. */
  responding(id: string, startedMs: number, client: Peer | undefined): void {
    if (id !== this.#firstWrite?.id || !client) return;
    this.#record('election.first_write', {
      'raft.term': this.#terms.applied,
      'raft.index': this.#firstWrite.index,
      'etcd.request.id': id,
      'etcd.request.took_ms': this.#member.clock.monotonicMs() - startedMs,
      'client.address': client.address,
      'tls.client.subject': client.certificate?.subject.commonName ?? '',
    });
  }

  #isPartOfElection(message: Message): boolean {
    if (message.type === 'heartbeat') return this.#led.awaitingHeartbeat.delete(message.to);
    if (message.type === 'append') {
      const first = (this.#led.firstIndex ??= message.entries.find(({ term }) => term === this.#led.term)?.index);
      // Record the appends that carry the term's empty entry or the write after it, until that write is committed.
      return first !== undefined && message.commit <= first && message.index <= first && message.entries.length > 0;
    }
    if (message.type === 'propose') {
      const { forwarded } = this.#terms;
      this.#terms.forwarded = this.#member.raft.term;
      return this.#terms.forwarded > Math.max(forwarded, this.#terms.applied);
    }
    return message.type === 'preVote' || message.type === 'vote' || message.type === 'timeoutNow';
  }

  /** If `reply` answers recorded requests, returns the latest of them. */
  #takeRequestOf(reply: Message): OpenRequest | undefined {
    if (this.#openRequests.length === 0) return undefined;
    const storedIndex = reply.type === 'appendReply' && reply.success ? reply.index : Infinity;
    const answered = this.#openRequests.filter(
      ({ from, replyType, lastIndex }) => from === reply.to && replyType === reply.type && lastIndex <= storedIndex,
    );
    if (answered.length > 0) this.#openRequests = this.#openRequests.filter((request) => !answered.includes(request));
    return answered.at(-1);
  }

  #recordLastHeartbeat(): void {
    if (!this.#lastHeartbeat) return;
    const ageMs = this.#member.clock.monotonicMs() - this.#lastHeartbeatMs;
    const { trace: _, ...heartbeat } = this.#lastHeartbeat as TracedMessage;
    this.#recordMessage('election.last_heartbeat', heartbeat, { 'election.age_ms': ageMs });
    this.#lastHeartbeat = undefined;
  }

  #recordMessage(name: string, message: Message, more: Attributes, parent?: string): string {
    const { state, settings } = this.#member;
    const nameOf = (raftId: RaftId): string => {
      const id = state.membership.idOf(raftId);
      return (id && state.membership.get(id)?.name) || (id ?? raftId.toString(16));
    };
    const ends = { 'raft.from': nameOf(message.from), 'raft.to': nameOf(message.to) };
    const cluster = { 'election.voters': state.membership.voters().length, 'election.timeout_ms': settings.electionMs };
    return this.#record(name, { ...fieldsOf(message), ...ends, ...cluster, ...more }, parent);
  }

  /** Records a span, and returns its traceparent. */
  #record(name: string, attributes: Attributes, parent?: string): string {
    const span = this.#member.telemetry.span(name, { 'etcd.member.name': this.#member.settings.name, ...attributes }, parent);
    span.end();
    return span.traceparent;
  }
}
