/**
 * Grants etcd leases for keys that expire. Keys with the same long TTL that are written within a minute share a lease, as in the real
 * server.
 */
import type { Clock } from '#host';
import type { Etcd } from './etcd.ts';

/** How long one lease is shared. */
const LEASE_SHARE_MS = 60_000;
/** The shortest TTL for which leases are shared, because sharing can extend a key's lifetime by up to a minute. */
const SHARED_TTL_SECONDS_MIN = 600;

/** Returns the ID of a lease that lasts at least `ttlSeconds`, or undefined if there's no TTL. */
export type LeaseFor = (ttlSeconds: number | undefined) => Promise<string | undefined>;

export function createSharedLeases(etcd: Etcd, clock: Clock): LeaseFor {
  const leases = new Map<number, { id: Promise<string>; untilMs: number }>();
  return (ttlSeconds) => {
    if (!ttlSeconds) return Promise.resolve(undefined);
    if (ttlSeconds < SHARED_TTL_SECONDS_MIN) return etcd.grantLease(ttlSeconds);
    const shared = leases.get(ttlSeconds);
    if (shared && shared.untilMs > clock.monotonicMs()) return shared.id;
    const id = etcd.grantLease(ttlSeconds + LEASE_SHARE_MS / 1000);
    id.catch(() => leases.delete(ttlSeconds));
    leases.set(ttlSeconds, { id, untilMs: clock.monotonicMs() + LEASE_SHARE_MS });
    return id;
  };
}
