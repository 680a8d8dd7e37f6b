/**
 * Tracks proposed requests until they're applied. Without a leader, a proposal is held until one is elected. A proposal that times out may
 * still take effect later.
 */
import { etcdError } from '#etcd/errors';
import { RpcError } from '#host';
import type { ProposalOutcome } from '#raft';

/** Proposes one request to the Raft core. */
export type Submit = () => ProposalOutcome;

interface Waiter {
  readonly resolve: (response: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly sinceMs: number;
  readonly deadlineMs: number;
}

/** Chooses the timeout error for a request proposed at `sinceMs`. */
export type TimeoutCause = (sinceMs: number) => 'timeout' | 'timeoutLeaderFail' | 'timeoutConnectionLost';

export class Proposals {
  /** The callers that are waiting for their request to be applied, by request ID, oldest first. */
  readonly #waiters = new Map<string, Waiter>();
  /** Requests made while no leader was known, by id. */
  #withoutLeader = new Map<string, Submit>();
  readonly #timeoutMs: number;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  get pendingCount(): number {
    return this.#waiters.size;
  }

  /** Submits a request, and waits for `settle` or `expire`. Rejects with RpcError. */
  propose(id: string, nowMs: number, submit: Submit, signal?: AbortSignal): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#waiters.set(id, { resolve, reject, sinceMs: nowMs, deadlineMs: nowMs + this.#timeoutMs });
      this.#submit(id, submit);
      if (this.#withoutLeader.has(id)) signal?.addEventListener('abort', () => this.#withdraw(id));
    });
  }

  /** Cancels a proposal that's still waiting for a leader. Once Raft has accepted a proposal, it can't be canceled. */
  #withdraw(id: string): void {
    if (this.#withoutLeader.has(id)) this.settle(id, undefined, new RpcError('Canceled', 'context canceled'));
  }

  #submit(id: string, submit: Submit): void {
    const outcome = submit();
    if (outcome === 'no-leader') this.#withoutLeader.set(id, submit);
    else if (outcome === 'removed') this.settle(id, undefined, etcdError('stopped'));
    else if (outcome === 'transferring') this.settle(id, undefined, new RpcError('Unknown', 'raft proposal dropped'));
  }

  /** Submits the requests that waited for a leader, and returns whether there were any. */
  submitWaiting(): boolean {
    if (this.#withoutLeader.size === 0) return false;
    const waiting = this.#withoutLeader;
    this.#withoutLeader = new Map();
    for (const [id, submit] of waiting) this.#submit(id, submit);
    return true;
  }

  /** Resolves or rejects a request, if it was proposed on this member. */
  settle(id: string, response: unknown, error?: Error): void {
    const waiter = this.#waiters.get(id);
    if (!waiter) return;
    this.#waiters.delete(id);
    this.#withoutLeader.delete(id);
    if (error) waiter.reject(error);
    else waiter.resolve(response);
  }

  /** Rejects the requests that have timed out. */
  expire(nowMs: number, cause: TimeoutCause): void {
    for (const [id, waiter] of this.#waiters) {
      // Stop at the first request that hasn't expired. All have the same timeout, so the remaining ones expire later.
      if (waiter.deadlineMs > nowMs) return;
      // etcd words a timeout only for a proposal that Raft has accepted. Otherwise it passes on its context's error.
      const isHeld = this.#withoutLeader.has(id);
      this.settle(id, undefined, isHeld ? new RpcError('DeadlineExceeded', 'context deadline exceeded') : etcdError(cause(waiter.sinceMs)));
    }
  }

  stop(): void {
    for (const id of [...this.#waiters.keys()]) this.settle(id, undefined, etcdError('stopped'));
  }
}
