/**
 * The replicated lease table, with TTLs and attached keys. Only the leader tracks deadlines, in expiry.ts. Lease checkpoints aren't
 * simulated, which matches etcd 3.5's default.
 */
import { etcdError } from '#etcd/errors';
import { NO_LEASE } from '../mvcc/version.ts';

export interface Lease {
  /** The lease's ID in lowercase hexadecimal. */
  readonly id: string;
  /** Granted TTL in seconds. */
  readonly ttlSeconds: number;
  readonly keys: ReadonlySet<string>;
}

interface MutableLease extends Lease {
  readonly keys: Set<string>;
}

/** The longest TTL that etcd accepts, about 285 years. */
export const LEASE_TTL_SECONDS_MAX = 9_000_000_000;

export class Lessor {
  readonly #leases = new Map<string, MutableLease>();
  /** The lease of each key that has one. */
  readonly #leaseOfKey = new Map<string, string>();

  get(id: string): Lease | undefined {
    return this.#leases.get(id);
  }

  /** All leases in order of their ids. */
  list(): Lease[] {
    return [...this.#leases.values()].sort((one, other) => (one.id < other.id ? -1 : 1));
  }

  get size(): number {
    return this.#leases.size;
  }

  /** Creates a lease. Throws `leaseExists`, `leaseTtlTooLarge`, or `leaseNotFound` if `id` is NO_LEASE. */
  grant(id: string, ttlSeconds: number): Lease {
    if (id === NO_LEASE) throw etcdError('leaseNotFound');
    if (ttlSeconds > LEASE_TTL_SECONDS_MAX) throw etcdError('leaseTtlTooLarge');
    if (this.#leases.has(id)) throw etcdError('leaseExists');
    const lease = { id, ttlSeconds, keys: new Set<string>() };
    this.#leases.set(id, lease);
    return lease;
  }

  /** Removes a lease and returns its sorted keys, which the caller must delete. Throws `leaseNotFound`. */
  revoke(id: string): string[] {
    const lease = this.#leases.get(id);
    if (!lease) throw etcdError('leaseNotFound');
    this.#leases.delete(id);
    for (const key of lease.keys) this.#leaseOfKey.delete(key);
    return [...lease.keys].sort();
  }

  /** Throws `leaseNotFound` unless the lease exists or is NO_LEASE. */
  check(id: string): void {
    if (id !== NO_LEASE && !this.#leases.has(id)) throw etcdError('leaseNotFound');
  }

  /** Moves a key to a lease, or detaches it for NO_LEASE. */
  attach(key: string, id: string): void {
    const former = this.#leaseOfKey.get(key);
    if (former === id) return;
    if (former !== undefined) {
      this.#leases.get(former)?.keys.delete(key);
      this.#leaseOfKey.delete(key);
    }
    if (id === NO_LEASE) return;
    this.#leases.get(id)?.keys.add(key);
    this.#leaseOfKey.set(key, id);
  }
}
