/** kube-proxy's BoundedFrequencyRunner. It runs a function on request, with a minimum and a maximum interval between runs. */
import type { Clock, Stop } from '#host';

/**
 * How many runs may happen back to back after an idle time. With two, a change to a Service doesn't delay the matching change to its
 * EndpointSlice.
 */
const BURST = 2;

export interface SyncBounds {
  readonly minMs: number;
  readonly maxMs: number;
}

export interface SyncRunner {
  /** Schedules a run. Pending requests are coalesced. */
  request(): void;
  stop(): void;
}

/** Creates the runner, which does nothing until the first request. */
export function syncRunner(clock: Clock, bounds: SyncBounds, run: () => void): SyncRunner {
  /** The time at which a full BURST of runs is allowed again. Each run moves it later by the minimum interval. */
  let refilledMs = -Infinity;
  let pending: { atMs: number; stop: Stop } | undefined;
  const runAt = (atMs: number): void => {
    pending?.stop();
    pending = { atMs, stop: clock.after(Math.max(0, atMs - clock.monotonicMs()), execute) };
  };
  const execute = (): void => {
    pending = undefined;
    const nowMs = clock.monotonicMs();
    refilledMs = Math.max(refilledMs, nowMs) + bounds.minMs;
    run();
    if (!pending) runAt(nowMs + bounds.maxMs);
  };
  return {
    request() {
      const atMs = Math.max(clock.monotonicMs(), refilledMs - (BURST - 1) * bounds.minMs);
      if (!pending || pending.atMs > atMs) runAt(atMs);
    },
    stop: () => pending?.stop(),
  };
}
