/**
 * Client-side throttling, for `--kube-api-qps` and `--kube-api-burst`. Unlike in Kubernetes, a component without either flag has no limit.
 */
import type { Clock, Telemetry } from '#host';
import { formatDuration } from '#stdlib';
import { tokenBucket } from './back-off.ts';
import { clientOver, type RawRequest, type RestClient } from './rest-client.ts';

/** The wait above which a throttled request is logged, at most once per LOG_PERIOD_MS. */
const LOGGED_WAIT_MS = 1_000;
const LOG_PERIOD_MS = 10_000;

export interface RateLimit {
  readonly qps: number;
  readonly burst: number;
}

/**
 * Builds a rate limit, or returns undefined for none. Zero means unset, as in kubeadm's files, and a negative rate turns the limit off.
 * Throws for an invalid value.
 */
export function rateLimitOf(qps: unknown, burst: unknown, defaults: RateLimit): RateLimit | undefined {
  const given = { qps: qps ?? 0, burst: burst ?? 0 };
  if (typeof given.qps !== 'number') throw new Error(`clientConnection.qps: Invalid value: ${JSON.stringify(qps)}: must be a number`);
  if (typeof given.burst !== 'number' || !Number.isInteger(given.burst) || given.burst < 0)
    throw new Error(`clientConnection.burst: Invalid value: ${JSON.stringify(burst)}: must be a non-negative integer`);
  if (given.qps < 0 || given.qps === Infinity || (!given.qps && !given.burst)) return undefined;
  return { qps: given.qps || defaults.qps, burst: given.burst || defaults.burst };
}

/** Wraps a client in a rate limit. The new client shares the connection, but has its own token bucket. */
export type Throttled = (client: RestClient) => RestClient;

export function throttling(limit: RateLimit | undefined, clock: Clock, telemetry: Pick<Telemetry, 'log'>): Throttled {
  if (!limit) return (client) => client;
  let quietUntilMs = -Infinity;
  return (client) => {
    const bucket = tokenBucket(limit.qps, limit.burst);
    async function throttle({ method, path, signal }: RawRequest): Promise<void> {
      const waitMs = bucket.reserve(clock.monotonicMs());
      if (waitMs > 0) await clock.sleep(waitMs, signal);
      if (waitMs <= LOGGED_WAIT_MS || clock.monotonicMs() < quietUntilMs) return;
      quietUntilMs = clock.monotonicMs() + LOG_PERIOD_MS;
      const why = `delay="${formatDuration(waitMs)}" reason="client-side throttling, not priority and fairness"`;
      telemetry.log('info', `"Waited before sending request" ${why} verb="${method}" URL="${client.config.server}${path}"`);
    }
    async function request(raw: RawRequest): ReturnType<RestClient['request']> {
      // Don't throttle a watch's first attempt, only its retries.
      if (!/[?&]watch=true/.test(raw.path)) await throttle(raw);
      return client.request({ ...raw, beforeRetry: () => throttle(raw) });
    }
    return clientOver(client.config, { request, close: () => client.close() });
  };
}
