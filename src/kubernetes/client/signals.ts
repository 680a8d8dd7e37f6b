/** A tree of abort signals, like Go's contexts. Any number of short-lived children share one listener on the long-lived parent. */
import { Cancellation } from '#host';

export interface SignalTree {
  /** Creates a child signal. Call `release` when it's no longer needed. */
  fork(): { readonly signal: AbortSignal; readonly abort: (reason?: unknown) => void; readonly release: () => void };
}

export function signalTree(parent: AbortSignal): SignalTree {
  const children = new Set<AbortController>();
  parent.addEventListener(
    'abort',
    () => {
      for (const child of [...children]) child.abort(parent.reason);
      children.clear();
    },
    { once: true },
  );
  return {
    fork() {
      const child = new AbortController();
      if (parent.aborted) child.abort(parent.reason);
      else children.add(child);
      return { signal: child.signal, abort: (reason) => child.abort(reason), release: () => void children.delete(child) };
    },
  };
}

/** Returns a signal for the HTTP client that follows `parent` until `release`, so that a request leaves no listeners on `parent`. */
export function followSignal(parent: AbortSignal): { readonly signal: AbortSignal; readonly release: () => void } {
  const own = new Cancellation();
  const onAbort = (): void => own.abort(parent.reason);
  if (parent.aborted) onAbort();
  else parent.addEventListener('abort', onAbort, { once: true });
  return { signal: own.signal, release: () => parent.removeEventListener('abort', onAbort) };
}
