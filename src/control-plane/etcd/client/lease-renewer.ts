/** Renews a lease every third of its TTL until it's lost or stopped. A failed renewal is retried sooner. */
import type { etcd } from '#contracts';
import type { Clock } from '#host';

export interface LeaseRenewer {
  /** Resolves if the lease is gone or couldn't be renewed within its TTL. It never settles after `stop`. */
  readonly lost: Promise<void>;
  stop(): void;
}

/** Pause after a keep-alive that failed (clientv3's retryConnWait). */
const RETRY_MS = 500;

export function keepLeaseAlive(
  clock: Clock,
  ttlSeconds: number,
  keepAlive: (timeoutMs: number) => Promise<etcd.LeaseKeepAliveResponse>,
): LeaseRenewer {
  let isStopped = false;
  let stopTimer: (() => void) | undefined;
  let deadlineMs = clock.monotonicMs() + ttlSeconds * 1000;
  let lose: () => void;
  const lost = new Promise<void>((resolve) => (lose = resolve));
  const next = (ms: number): void => {
    if (!isStopped) stopTimer = clock.after(ms, round);
  };
  const round = (): void => {
    const intervalMs = (ttlSeconds * 1000) / 3;
    keepAlive(intervalMs).then(
      ({ ttl }) => {
        if (isStopped) return;
        if (ttl <= 0) return lose();
        deadlineMs = clock.monotonicMs() + ttl * 1000;
        next((ttl * 1000) / 3);
      },
      () => {
        // Retry until the TTL has passed, then assume that the lease has expired.
        if (!isStopped && clock.monotonicMs() >= deadlineMs) lose();
        else next(RETRY_MS);
      },
    );
  };
  next((ttlSeconds * 1000) / 3);
  return {
    lost,
    stop() {
      isStopped = true;
      stopTimer?.();
    },
  };
}
