/** The Lease that the kubelet renews as its node's heartbeat (KEP-589). node-reporter.ts decides when. */
import type { Lease } from '#api';
import { formatMicroTime, isConflict, isNotFound, StatusError } from '#apimachinery';
import { resources } from '#client';
import type { Clock } from '#host';
import type { KubeletContext } from './context.ts';

const LEASE_NAMESPACE = 'kube-node-lease';
/** A heartbeat gives up after one period, so that a silent API server shows in the log before the node turns NotReady. */
export const HEARTBEAT_LIMITS = { timeoutMs: 10_000 } as const;

export class NodeLease {
  /** The Lease from the last successful update, which saves a GET before the next one. */
  #latest: Lease | undefined;

  constructor(
    private readonly client: NonNullable<KubeletContext['heartbeatClient']>,
    private readonly settings: KubeletContext['settings'],
    private readonly clock: Clock,
    private readonly nodeUid: () => string | undefined,
  ) {}

  /** Updates the Lease, or creates it if there is none. */
  async renew(): Promise<void> {
    const { client } = this;
    const { nodeName, leaseDurationSeconds } = this.settings;
    const spec = { holderIdentity: nodeName, leaseDurationSeconds, renewTime: formatMicroTime(this.clock.wallMs()) };
    const written = this.#latest;
    this.#latest = undefined;
    try {
      const lease = written ?? (await client.get(resources.leases, nodeName, LEASE_NAMESPACE, HEARTBEAT_LIMITS));
      this.#latest = await client.update(resources.leases, { ...lease, spec: { ...lease.spec, ...spec } }, HEARTBEAT_LIMITS);
    } catch (error) {
      if (written && isConflict(error)) return this.renew();
      if (!(error instanceof StatusError) || !isNotFound(error)) throw error;
      const uid = this.nodeUid();
      const owner = uid ? { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid }] } : {};
      const lease: Lease = {
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: { name: nodeName, namespace: LEASE_NAMESPACE, ...owner },
        spec,
      };
      await client.create(resources.leases, lease);
    }
  }
}
