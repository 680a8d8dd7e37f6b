/** Exponential backoff for replacing failed DaemonSet pods, so that a node that rejects them doesn't cause a hot loop. */
import type { Clock } from '#host';

const INITIAL_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 15 * 60_000;

/** Tracks the backoff for failed pods, separately for each DaemonSet, revision and node. */
export interface FailedPods {
  /** Returns the remaining backoff. Returning 0 allows the replacement and doubles the next backoff. */
  waitMs(key: string): number;
}

export function failedPods(clock: Pick<Clock, 'monotonicMs'>): FailedPods {
  const waits = new Map<string, { ms: number; sinceMs: number }>();
  return {
    waitMs(key) {
      const now = clock.monotonicMs();
      // The backoff resets after a long time without failures.
      for (const [other, { sinceMs }] of waits) if (now - sinceMs > 2 * MAX_BACKOFF_MS) waits.delete(other);
      const last = waits.get(key);
      const leftMs = last ? last.sinceMs + last.ms - now : 0;
      if (leftMs > 0) return leftMs;
      waits.set(key, { ms: last ? Math.min(last.ms * 2, MAX_BACKOFF_MS) : INITIAL_BACKOFF_MS, sinceMs: now });
      return 0;
    },
  };
}
