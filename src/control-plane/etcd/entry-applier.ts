/**
 * Applies committed requests and membership changes to the replicated state, in order. It's synchronous, so the applied index,
 * configuration and state are always consistent for a snapshot.
 */
import { etcdError } from '#etcd/errors';
import type { Configuration, Entry, Snapshot } from '#raft';
import { raftIdOf } from './membership.ts';
import type { HeaderAt } from './mvcc/apply-kv.ts';
import type { StoreEvent } from './mvcc/version.ts';
import { decodeChange, decodeRequest, type ChangeContext, type LogRequest } from './requests.ts';
import { decodeState, encodeState, encodeStateInChunks } from './state-image.ts';
import { StateMachine } from './state-machine.ts';

export interface ApplyListener {
  /** Called before a request is applied. */
  requestCommitted?(request: LogRequest): void;
  /** Called after a request is applied. `events` are the changes of its revision, if it made any. */
  requestApplied(
    request: LogRequest,
    outcome: { readonly response?: unknown; readonly error?: Error },
    events: readonly StoreEvent[],
  ): void;
  /** Called after a membership change is applied, or refused with `error`. */
  changeApplied(change: ChangeContext, error: Error | undefined): void;
  /** Called after a leader's snapshot has replaced the whole state. */
  stateReplaced(): void;
}

export class EntryApplier {
  state = new StateMachine();
  appliedIndex = 0;
  appliedTerm = 0;
  readonly #headerAt: HeaderAt;
  readonly #listener: ApplyListener;

  constructor(headerAt: HeaderAt, listener: ApplyListener) {
    this.#headerAt = headerAt;
    this.#listener = listener;
  }

  snapshot(): Snapshot {
    const { appliedIndex: index, appliedTerm: term, state } = this;
    return { index, term, conf: state.membership.configuration(), data: encodeState(state) };
  }

  /** Like `snapshot`, but awaits `pause` between chunks so that other tasks can run. */
  async snapshotInChunks(pause: () => Promise<void>): Promise<Snapshot> {
    const { appliedIndex: index, appliedTerm: term, state } = this;
    return { index, term, conf: state.membership.configuration(), data: await encodeStateInChunks(state, pause) };
  }

  /** Replaces the state with a snapshot's. Throws SnapshotCorruptError. */
  restore(snapshot: Snapshot): void {
    this.state = decodeState(snapshot.data);
    this.appliedIndex = snapshot.index;
    this.appliedTerm = snapshot.term;
    this.#listener.stateReplaced();
  }

  /** Returns the new configuration if the entry changed the membership. */
  apply(entry: Entry): Configuration | undefined {
    const configuration = entry.kind === 'conf' ? this.#applyChange(decodeChange(entry.data)) : undefined;
    if (entry.kind === 'normal' && entry.data !== '') this.#applyRequest(entry);
    this.appliedIndex = entry.index;
    this.appliedTerm = entry.term;
    return configuration;
  }

  #applyRequest(entry: Entry): void {
    const request = decodeRequest(entry.data);
    this.#listener.requestCommitted?.(request);
    const outcome = this.state.apply(request, this.#headerAt);
    this.#listener.requestApplied(request, outcome, outcome.events);
  }

  #applyChange(change: ChangeContext): Configuration | undefined {
    const error = this.#changeError(change);
    if (!error) this.state.applyChange(change);
    this.#listener.changeApplied(change, error);
    return error ? undefined : this.state.membership.configuration();
  }

  #changeError(context: ChangeContext): Error | undefined {
    try {
      this.state.checkChange(context);
    } catch (error) {
      if (error instanceof Error && error.name === 'RpcError') return error;
      throw error;
    }
    // Reject a new member whose Raft ID collides with another member's. That's unlikely but possible, because a Raft ID is only 52 bits of
    // the member ID.
    const holder = context.kind === 'add' ? this.state.membership.idOf(raftIdOf(context.member.id)) : undefined;
    return holder === undefined || holder === context.member.id ? undefined : etcdError('memberExists');
  }
}
