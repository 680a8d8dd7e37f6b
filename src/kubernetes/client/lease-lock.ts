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
  readonly releasesWithoutRead?: boolean | undefined;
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

/** One candidate's access to the Lease. Failed requests are logged, except in `release`, which rejects. */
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

  /** The holder that this candidate last saw, or an empty string. */
  get holder(): string {
    return this.lease?.spec?.holderIdentity ?? '';
  }

  /** Reads the Lease, and returns whether this candidate may write it. */
  async isAvailable(): Promise<boolean> {
    const { client, name, namespace, requestLimits } = this.options;
    try {
      this.#observe(await client.get(resources.leases, name, namespace, requestLimits));
    } catch (error) {
      if (!isNotFound(error)) return this.#fail(`error retrieving resource lock ${namespace}/${name}: ${errorMessage(error)}`);
      this.#observe(undefined);
    }
    return this.#plan() !== undefined;
  }

  /** Creates or updates the Lease with this candidate as its holder, without reading it first. Returns whether that worked. */
  write(): Promise<boolean> {
    const problem = this.lease ? 'Failed to update lock' : 'error initially creating leader election record';
    return this.#write((reason) => `${problem}: ${reason}`);
  }

  /** Renews the Lease. Until it expires, the holder first tries to write without reading, and reads the Lease only if that fails. */
  async renew(): Promise<boolean> {
    const { identity, clock, leaseDurationMs, requestLimits } = this.options;
    if (this.#isObserved && this.holder === identity && clock.monotonicMs() - this.#changedMs < leaseDurationMs) {
      if (await this.#write((reason) => `Failed to update lock optimistically: ${reason}, falling back to slow path`)) return true;
      if (requestLimits.signal.aborted) return false;
    }
    return (await this.isAvailable()) && this.write();
  }

  /** Calls `onNewLeader` if the holder has changed since the last call. */
  reportNewHolder(): void {
    if (!this.holder || this.holder === this.#reportedLeader) return;
    this.#reportedLeader = this.holder;
    this.options.onNewLeader?.(this.holder);
  }

  /** Clears the holder if it's still this candidate. It reads the Lease first, because a canceled renewal may still have been applied. */
  async release(): Promise<void> {
    const { client, name, namespace, identity, clock, requestLimits } = this.options;
    if (this.holder !== identity) return;
    const limits = { timeoutMs: requestLimits.timeoutMs };
    const lease = this.options.releasesWithoutRead ? this.lease! : await client.get(resources.leases, name, namespace, limits);
    if (lease.spec?.holderIdentity !== identity) return;
    const now = formatMicroTime(clock.wallMs());
    const spec = { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1, acquireTime: now, renewTime: now };
    await client.update(resources.leases, { ...lease, spec }, limits);
  }

  async #write(describeFailure: (reason: string) => string): Promise<boolean> {
    const { client, name, namespace, requestLimits } = this.options;
    const spec = this.#plan();
    if (!spec) return false;
    const lease: Lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name, namespace }, ...this.lease, spec };
    const { leases } = resources;
    try {
      this.#observe(await (this.lease ? client.update(leases, lease, requestLimits) : client.create(leases, lease, requestLimits)));
      return true;
    } catch (error) {
      return this.#fail(describeFailure(errorMessage(error)));
    }
  }

  #fail(message: string): false {
    if (!this.options.requestLimits.signal.aborted) this.options.telemetry.log('error', message);
    return false;
  }

  #plan(): Lease['spec'] | undefined {
    const { identity, leaseDurationMs, clock } = this.options;
    return planLease(this.lease, identity, leaseDurationMs, clock.monotonicMs() - this.#changedMs, clock.wallMs());
  }

  #observe(lease: Lease | undefined): void {
    if (!deepEqual(lease?.spec, this.lease?.spec)) this.#changedMs = this.options.clock.monotonicMs();
    this.lease = lease;
    this.#isObserved = true;
  }
}
