/**
 * Linearizable reads with Raft's ReadIndex, like etcd's linearizableReadLoop. In each round, the leader confirms its commit index for
 * a batch of reads, which proceed once this member has applied that index. Reads that arrive during a round wait for the next round.
 */
import { etcdError } from '#etcd/errors';
import type { ConfirmedRead } from '#raft';

interface Reader {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

interface Round {
  readonly ctx: string;
  readonly readers: readonly Reader[];
  readonly deadlineMs: number;
  retryMs: number;
}

export type ReadIndexProblem = 'retry' | 'timeout' | 'leaderChanged';

/** How long to wait before resending a ReadIndex request, because the request or its response may have been lost. */
export const RETRY_MS = 500;

export class LinearizableReads {
  /** Readers that wait for the next round. */
  #next: Reader[] = [];
  /** The round that waits for its confirmation. */
  #round: Round | undefined;
  /** Confirmed rounds that wait for their index to be applied, in order of their index. */
  readonly #confirmed: { readonly index: number; readonly readers: readonly Reader[] }[] = [];
  #rounds = 0;
  readonly #prefix: string;
  readonly #timeoutMs: number;
  readonly #requestReadIndex: (ctx: string) => void;

  /** Creates the read queue. `prefix` makes request IDs unique across members and restarts. */
  constructor(
    prefix: string,
    timeoutMs: number,
    requestReadIndex: (ctx: string) => void,
    private readonly onProblem: (problem: ReadIndexProblem, round: number) => void,
  ) {
    this.#prefix = prefix;
    this.#timeoutMs = timeoutMs;
    this.#requestReadIndex = requestReadIndex;
  }

  /** Whether no read is waiting or being confirmed. If so, the next reader has to schedule a call to `begin`. */
  get isIdle(): boolean {
    return !this.#round && this.#next.length === 0;
  }

  /** Resolves when a read of this member's state is linearizable; rejects with `timeout` or `leaderChanged`. */
  wait(): Promise<void> {
    return new Promise((resolve, reject) => this.#next.push({ resolve, reject }));
  }

  /** Starts a round that asks the leader to confirm all waiting reads at once, unless a round is already in progress. */
  begin(nowMs: number): void {
    if (this.#round || this.#next.length === 0) return;
    const round = {
      ctx: `${this.#prefix}/${++this.#rounds}`,
      readers: this.#next,
      deadlineMs: nowMs + this.#timeoutMs,
      retryMs: nowMs + RETRY_MS,
    };
    this.#next = [];
    this.#round = round;
    this.#requestReadIndex(round.ctx);
  }

  /** Records confirmations, and releases the readers whose index has been applied. */
  confirm(states: readonly ConfirmedRead[], appliedIndex: number, nowMs: number): void {
    for (const state of states) {
      if (state.ctx !== this.#round?.ctx) continue;
      this.#confirmed.push({ index: state.index, readers: this.#round.readers });
      this.#round = undefined;
    }
    while (this.#confirmed.length > 0 && this.#confirmed[0]!.index <= appliedIndex) {
      for (const reader of this.#confirmed.shift()!.readers) reader.resolve();
    }
    this.begin(nowMs);
  }

  /** Fails the current round, because the old leader won't confirm it. */
  leaderChanged(nowMs: number): void {
    this.#endRound('leaderChanged', nowMs);
  }

  /** Resends the request, because a new leader can't confirm reads until it has committed an entry in its term. */
  retry(): void {
    if (this.#round) this.#requestReadIndex(this.#round.ctx);
  }

  /** Retries or fails the current round if it's overdue. */
  expire(nowMs: number): void {
    const round = this.#round;
    if (!round) return;
    if (round.deadlineMs <= nowMs) return this.#endRound('timeout', nowMs);
    if (round.retryMs > nowMs) return;
    round.retryMs = nowMs + RETRY_MS;
    this.onProblem('retry', this.#rounds);
    this.#requestReadIndex(round.ctx);
  }

  stop(): void {
    const readers = [...this.#confirmed.splice(0).flatMap((round) => round.readers), ...(this.#round?.readers ?? []), ...this.#next];
    this.#next = [];
    this.#round = undefined;
    for (const reader of readers) reader.reject(etcdError('stopped'));
  }

  #endRound(error: 'leaderChanged' | 'timeout', nowMs: number): void {
    if (this.#round) this.onProblem(error, this.#rounds);
    const readers = this.#round?.readers ?? [];
    this.#round = undefined;
    for (const reader of readers) reader.reject(etcdError(error));
    this.begin(nowMs);
  }
}
