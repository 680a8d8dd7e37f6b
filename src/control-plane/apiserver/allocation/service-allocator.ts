/**
 * Allocates cluster IPs and node ports. They're reserved before the Service is stored, and released if the write fails. After a successful
 * write, those that the Service no longer uses are released.
 */
import type { Kind, Service } from '#api';
import { internalError, internalField, invalid, invalidObject, type KubeObject } from '#apimachinery';
import { canonicalIp } from '#stdlib';
import type { ClusterIpPool, ClusterIps } from './cluster-ips.ts';
import type { NodePortPool, NodePorts } from './node-ports.ts';

/** The IP and ports reserved for one write. */
export interface Reservation {
  /** Marks the write as successful. */
  keep(): void;
  /** Called after the write, whatever its result. Releases the IP and ports that the stored Service doesn't use. */
  settle(): Promise<void>;
}

/** Reserves and releases a Service's cluster IP and node ports. It does nothing for other kinds. */
export interface ServiceAllocator {
  reserve(kind: Kind, object: KubeObject, old: KubeObject | undefined, dryRun: boolean): Promise<Reservation>;
  release(kind: Kind, object: KubeObject): Promise<void>;
}

const nothing: Reservation = { keep: () => undefined, settle: () => Promise.resolve() };

function usesClusterIp(service: Service): boolean {
  return service.spec?.type !== 'ExternalName' && service.spec?.clusterIP !== 'None';
}
function nodePortsOf(service: Service | undefined): number[] {
  const ports = (service?.spec?.ports ?? []).map((port) => port.nodePort ?? 0);
  return [...new Set([...ports, service?.spec?.healthCheckNodePort ?? 0].filter((port) => port > 0))];
}
function clusterIpOf(service: Service | undefined): string {
  return canonicalIp(service?.spec?.clusterIP ?? '') ?? '';
}

class ServiceReservation implements Reservation {
  private readonly takenPorts: number[] = [];
  private takenIp = '';
  private kept = false;

  constructor(
    private readonly ips: ClusterIpPool,
    private readonly ports: NodePortPool,
    private readonly service: Service,
    private readonly old: Service | undefined,
    private readonly kind: Kind,
  ) {}

  private refuse(error: ReturnType<typeof invalid>): Error {
    return invalidObject(this.kind, this.service.metadata.name, [error]);
  }

  async takeClusterIp(): Promise<void> {
    const spec = this.service.spec!;
    const { name, namespace = '' } = this.service.metadata;
    if (!usesClusterIp(this.service)) return;
    if (spec.clusterIP && spec.clusterIP === this.old?.spec?.clusterIP) return;
    if (spec.clusterIP) {
      const wanted = clusterIpOf(this.service);
      const failure = (reason: string): Error =>
        this.refuse(invalid('spec.clusterIPs', [wanted], `failed to allocate IP ${wanted}: ${reason}`));
      if (!this.ips.inRange(wanted)) throw failure(this.ips.outOfRangeText(wanted));
      const outcome = await this.ips.take(wanted, namespace, name);
      if (!outcome) throw failure('provided IP is already allocated');
      // Only a newly allocated IP is released if the write fails. An IP that was already allocated to this Service may be in use by another
      // server that's creating the same Service.
      if (outcome === 'new') this.takenIp = wanted;
    } else {
      const address = await this.ips.takeAny(namespace, name);
      if (!address) throw internalError('failed to allocate a serviceIP: range is full');
      this.takenIp = address;
      spec.clusterIP = address;
    }
    spec.clusterIPs = [spec.clusterIP];
  }

  async takeNodePorts(): Promise<void> {
    const { type, allocateLoadBalancerNodePorts, ports = [] } = this.service.spec ?? {};
    if (type !== 'NodePort' && type !== 'LoadBalancer') return;
    const had = nodePortsOf(this.old);
    // TCP and UDP ports with the same number share a node port.
    const shared = new Map(ports.filter(({ nodePort }) => nodePort).map(({ port, nodePort }) => [port, nodePort]));
    for (const [at, port] of ports.entries()) {
      const field = `spec.ports[${at}].nodePort`;
      if (!port.nodePort && allocateLoadBalancerNodePorts === false) continue;
      const wanted = port.nodePort || shared.get(port.port);
      if (wanted && !had.includes(wanted) && !this.takenPorts.includes(wanted)) {
        if (!this.ports.inRange(wanted))
          throw this.refuse(
            invalid(field, wanted, `provided port is not in the valid range. The range of valid ports is ${this.ports.text}`),
          );
        if (!(await this.ports.take(wanted))) throw this.refuse(invalid(field, wanted, 'provided port is already allocated'));
        this.takenPorts.push(wanted);
      }
      const found = wanted || (await this.ports.takeAny());
      if (!found) throw this.refuse(internalField(field, 'failed to allocate a nodePort: range is full'));
      if (!wanted) this.takenPorts.push(found);
      shared.set(port.port, found);
      port.nodePort = found;
    }
  }

  /** Allocates the port on which a load balancer checks whether a node has local endpoints. */
  async takeHealthCheckPort(): Promise<void> {
    const spec = this.service.spec;
    if (spec?.type !== 'LoadBalancer' || spec.externalTrafficPolicy !== 'Local') return;
    const field = 'spec.healthCheckNodePort';
    const wanted = spec.healthCheckNodePort;
    if (wanted && nodePortsOf(this.old).includes(wanted)) return;
    if (wanted && !(this.ports.inRange(wanted) && (await this.ports.take(wanted))))
      throw this.refuse(
        internalField(field, `failed to allocate requested HealthCheck NodePort ${wanted}: provided port is already allocated`),
      );
    const found = wanted || (await this.ports.takeAny());
    if (!found) throw this.refuse(internalField(field, 'failed to allocate a HealthCheck NodePort: range is full'));
    this.takenPorts.push(found);
    spec.healthCheckNodePort = found;
  }

  keep(): void {
    this.kept = true;
  }

  async settle(): Promise<void> {
    const now = this.kept ? this.service : this.old;
    const used = nodePortsOf(now);
    const candidates = this.kept ? nodePortsOf(this.old) : this.takenPorts;
    const ports = candidates.filter((port) => !used.includes(port));
    if (ports.length > 0) await this.ports.release(ports);
    const ip = this.kept ? clusterIpOf(this.old) : this.takenIp;
    if (ip && ip !== clusterIpOf(now)) await this.ips.release(ip);
  }
}

export function createServiceAllocator(ips: ClusterIps, ports: NodePorts): ServiceAllocator {
  const isService = (kind: Kind): boolean => kind.group === '' && kind.plural === 'services';
  return {
    async reserve(kind, object, old, dryRun) {
      if (!isService(kind)) return nothing;
      const reservation = new ServiceReservation(
        dryRun ? ips.dryRun() : ips,
        dryRun ? await ports.dryRun() : ports,
        object as Service,
        old as Service | undefined,
        kind,
      );
      try {
        await reservation.takeClusterIp();
        await reservation.takeNodePorts();
        await reservation.takeHealthCheckPort();
      } catch (error) {
        await reservation.settle();
        throw error;
      }
      return reservation;
    },
    async release(kind, object) {
      if (!isService(kind)) return;
      const ip = clusterIpOf(object as Service);
      if (ip) await ips.release(ip);
      const released = nodePortsOf(object as Service);
      if (released.length > 0) await ports.release(released);
    },
  };
}
