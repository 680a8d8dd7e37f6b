/** Reads and writes the Lease of a leader election, as client-go's `resourcelock.LeaseLock` does. */
import type { Lease } from '#api';
import { deepEqual, formatMicroTime, isNotFound } from '#apimachinery';
import type { Clock, Telemetry, Checkpoint } from '#host';
import { errorMessage } from '#stdlib';
import { resources } from './resource.ts';
import type { RequestOptions, RestClient } from './rest-client.ts';

interface LeaseLockOptions {
  readonly client: RestClient;
  readonly clock: Clock;
  readonly telemetry: Telemetry;
  readonly checkpoint?: Checkpoint | undefined;
  readonly name: string;
  readonly namespace: string;
  readonly identity: string;
  readonly leaseDurationMs: number;
  readonly requestLimits: RequestOptions & { readonly signal: AbortSignal; readonly timeoutMs: number };
  onNewLeader?(identity: string): void;
}

/** Returns the spec that a candidate should write, or undefined while another candidate holds an unexpired Lease. */
export function planLease(
  current: Lease | undefined,
  identity: string,
  leaseDurationMs: number,
  observedAgeMs: number,
  nowWallMs: number,
): Lease['spec'] | undefined {
  const old = current?.spec;
  const seconds = Math.max(1, Math.round(leaseDurationMs / 1000));
  const isOwn = old?.holderIdentity === identity;
  if (old && !isOwn) {
    const heldMs = (old.leaseDurationSeconds ?? seconds) * 1000;
    if (old.holderIdentity && observedAgeMs < heldMs) return undefined;
  }
  const now = formatMicroTime(nowWallMs);
  const fresh = { holderIdentity: identity, leaseDurationSeconds: seconds, acquireTime: now, renewTime: now, leaseTransitions: 0 };
  if (!old) return fresh;
  if (isOwn) return { ...fresh, acquireTime: old.acquireTime ?? now, leaseTransitions: old.leaseTransitions ?? 0 };
  return { ...fresh, leaseTransitions: (old.leaseTransitions ?? 0) + 1 };
}

/** One candidate's access to the Lease. Its methods reject with the REST client's errors. */
export class LeaseLock {
  /** The Lease as it was last read or written. */
  lease: Lease | undefined;
  /** When this process last saw the Lease's spec change, on its monotonic clock. The lease duration counts from then. */
  #changedMs = 0;
  #reportedLeader = '';
  /** False until this process has seen the Lease itself. A copy from a checkpoint may be stale. */
  #isObserved = false;

  constructor(private readonly options: LeaseLockOptions) {
    const saved = options.checkpoint?.keep('lease', () => ({ lease: this.lease, changedMs: this.#changedMs }));
    this.lease = saved?.lease;
    this.#changedMs = saved?.changedMs ?? 0;
    this.#reportedLeader = saved?.lease?.spec?.holderIdentity ?? '';
  }

  /** Reads the Lease, and returns whether this candidate may write it. */
  async isAvailable(): Promise<boolean> {
    const { client, name, namespace, requestLimits } = this.options;
    try {
      this.#observe(await client.get(resources.leases, name, namespace, requestLimits));
    } catch (error) {
      if (!isNotFound(error)) throw error;
      this.#observe(undefined);
    }
    return this.#plan() !== undefined;
  }

  /** Creates or updates the Lease with this candidate as its holder, without reading it first. Returns false if another one holds it. */
  async write(): Promise<boolean> {
    const { client, name, namespace, requestLimits } = this.options;
    const spec = this.#plan();
    if (!spec) return false;
    const lease: Lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name, namespace }, ...this.lease, spec };
    const { leases } = resources;
    this.#observe(await (this.lease ? client.update(leases, lease, requestLimits) : client.create(leases, lease, requestLimits)));
    return true;
  }

  /** Renews the Lease. The holder first tries to write without reading, and reads the Lease only if that fails. */
  async renew(): Promise<boolean> {
    const { identity, telemetry, requestLimits } = this.options;
    if (this.#isObserved && this.lease?.spec?.holderIdentity === identity) {
      try {
        return await this.write();
      } catch (error) {
        if (requestLimits.signal.aborted) throw error;
        telemetry.log('error', `Failed to update lease optimistically, falling back to slow path: ${errorMessage(error)}`);
      }
    }
    return (await this.isAvailable()) && this.write();
  }

  /** Clears the holder if it's still this candidate. It reads the Lease first, because a canceled renewal may still have been applied. */
  async release(): Promise<void> {
    const { client, name, namespace, identity, clock, requestLimits } = this.options;
    if (this.lease?.spec?.holderIdentity !== identity) return;
    const limits = { timeoutMs: requestLimits.timeoutMs };
    const lease = await client.get(resources.leases, name, namespace, limits);
    if (lease.spec?.holderIdentity !== identity) return;
    const now = formatMicroTime(clock.wallMs());
    const spec = { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1, acquireTime: now, renewTime: now };
    await client.update(resources.leases, { ...lease, spec }, limits);
  }

  #plan(): Lease['spec'] | undefined {
    const { identity, leaseDurationMs, clock } = this.options;
    return planLease(this.lease, identity, leaseDurationMs, clock.monotonicMs() - this.#changedMs, clock.wallMs());
  }

  #observe(lease: Lease | undefined): void {
    if (!deepEqual(lease?.spec, this.lease?.spec)) this.#changedMs = this.options.clock.monotonicMs();
    this.lease = lease;
    this.#isObserved = true;
    const holder = lease?.spec?.holderIdentity;
    if (!holder || holder === this.#reportedLeader) return;
    this.#reportedLeader = holder;
    this.options.onNewLeader?.(holder);
  }
}
