/** The API server's etcd health check. It reuses recent results, so that frequent health requests don't overload etcd. */
import type { Clock } from '#host';
import { errorMessage } from '#stdlib';
import { withTimeout } from '../limits.ts';
import type { Check } from './checks.ts';

const PROBE_INTERVAL_MS = 1_000;
const PROBE_TIMEOUT_MS = 2_000;
/** A real clock moves on between two checks of one request. */
const SHARED_MS = 1;

const deadlineExceeded = (): Error => new Error('context deadline exceeded');

function rethrowAsProbeError(cause: unknown): never {
  throw new Error(`error getting data from etcd: ${errorMessage(cause)}`, { cause });
}

/**
 * Creates a check that probes etcd at most once per second. Calls in between repeat the result of the newest finished probe, or succeed if
 * none has finished yet.
 */
export function etcdCheck(clock: Clock, probe: () => Promise<unknown>): Check {
  // Newest first. The last entry is the only finished one, because a probe that finishes drops all older ones.
  const probes: Promise<unknown>[] = [Promise.resolve()];
  let probedAtMs = -Infinity;

  async function runProbe(): Promise<void> {
    probedAtMs = clock.monotonicMs();
    const result = withTimeout(clock, PROBE_TIMEOUT_MS, probe(), deadlineExceeded).catch(rethrowAsProbeError);
    probes.unshift(result);
    try {
      await result;
    } finally {
      if (probes.includes(result)) probes.length = probes.indexOf(result) + 1;
    }
  }

  async function repeatResult(): Promise<void> {
    await probes.at(-1);
  }

  // Round the elapsed time, so that a caller that comes once a second isn't a fraction of a millisecond too early for a new probe.
  return () => (Math.round(clock.monotonicMs() - probedAtMs) >= PROBE_INTERVAL_MS ? runProbe() : repeatResult());
}

/**
 * Shares a probe that has begun or succeeded just now, because /readyz has two etcd checks and each read needs a quorum round
 * trip.
 */
export function sharedProbe(clock: Clock, probe: () => Promise<unknown>): () => Promise<unknown> {
  let last: { readonly atMs: number; readonly found: Promise<unknown> } | undefined;
  return () => {
    const atMs = clock.monotonicMs();
    if (last && atMs - last.atMs < SHARED_MS) return last.found;
    const found: Promise<unknown> = probe().then(() => (last = { atMs: clock.monotonicMs(), found }));
    last = { atMs, found };
    return found;
  };
}
