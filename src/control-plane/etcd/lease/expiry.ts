/**
 * Tracks lease deadlines in monotonic milliseconds, on the leader only (etcd's primary lessor). A new leader gives each lease its full TTL
 * plus an election timeout, since clients couldn't renew it in the meantime. Expired leases are revoked through the log.
 */
import type { Lease } from './lessor.ts';

/** The most expired leases reported at once, so that a mass expiration doesn't flood the log. */
const EXPIRED_LEASES_MAX = 500;

export class LeaseExpiry {
  /** Deadline of each lease; undefined while this member does not lead. */
  #deadlines: Map<string, number> | undefined;

  get isPrimary(): boolean {
    return this.#deadlines !== undefined;
  }

  /** Called on becoming the leader. Each lease gets its full TTL plus `extendMs`. */
  promote(leases: Iterable<Lease>, nowMs: number, extendMs: number): void {
    this.#deadlines = new Map();
    for (const lease of leases) this.#deadlines.set(lease.id, nowMs + lease.ttlSeconds * 1000 + extendMs);
  }

  /** Called on losing leadership. */
  demote(): void {
    this.#deadlines = undefined;
  }

  granted(lease: Lease, nowMs: number): void {
    this.#deadlines?.set(lease.id, nowMs + lease.ttlSeconds * 1000);
  }

  revoked(id: string): void {
    this.#deadlines?.delete(id);
  }

  /** Resets a lease's TTL. Returns false if it's expired or unknown. */
  renew(lease: Lease, nowMs: number): boolean {
    const deadline = this.#deadlines?.get(lease.id);
    // An expired lease can't be renewed, because it's already being revoked.
    if (deadline === undefined || deadline <= nowMs) return false;
    this.#deadlines!.set(lease.id, nowMs + lease.ttlSeconds * 1000);
    return true;
  }

  /** Returns the remaining seconds, rounded down, or undefined if this member isn't tracking the lease. */
  remainingSeconds(id: string, nowMs: number): number | undefined {
    const deadline = this.#deadlines?.get(id);
    return deadline === undefined ? undefined : Math.max(0, Math.floor((deadline - nowMs) / 1000));
  }

  /** Returns the IDs of expired leases, at most EXPIRED_LEASES_MAX. */
  expired(nowMs: number): string[] {
    const ids: string[] = [];
    if (!this.#deadlines) return ids;
    for (const [id, deadline] of this.#deadlines) {
      if (deadline > nowMs) continue;
      ids.push(id);
      if (ids.length === EXPIRED_LEASES_MAX) break;
    }
    return ids;
  }
}
