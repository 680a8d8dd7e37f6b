/**
 * A lightweight abort signal for a single request. A native AbortSignal costs more than a whole call inside a machine, and retains its
 * listeners until the next full garbage collection.
 */

/** Acts as both AbortController and AbortSignal. It implements only the subset in platform.d.ts, so never pass it to a native API. */
export class Cancellation {
  aborted = false;
  reason: unknown;
  private listeners: Set<() => void> | undefined;

  get signal(): AbortSignal {
    return this as unknown as AbortSignal;
  }

  abort(reason: unknown): void {
    if (this.aborted) return;
    this.aborted = true;
    this.reason = reason;
    for (const listener of this.listeners ?? []) listener();
    this.listeners = undefined;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  addEventListener(_type: 'abort', listener: () => void): void {
    if (!this.aborted) (this.listeners ??= new Set()).add(listener);
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.listeners?.delete(listener);
  }
}
