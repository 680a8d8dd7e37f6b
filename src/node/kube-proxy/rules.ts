/** Computes the kernel's Service rules from Services and EndpointSlices at each sync. Pure. */
import type { Endpoint, EndpointSlice, Service, ServicePort } from '#api';
import type { Backend, ServiceRule } from '#host';
import type { ProxyConfiguration } from './configuration.ts';

/** kube-proxy's configuration, plus the inputs for topology-aware routing. */
type Settings = Partial<ProxyConfiguration> & { readonly zone?: string | undefined; readonly followsNodeHints?: boolean };

const DEFAULT_AFFINITY_SECONDS = 10_800;

interface PortEndpoint extends Backend {
  readonly ready: boolean;
  readonly serving: boolean;
  readonly terminating: boolean;
  readonly isLocal: boolean;
  readonly forZones: readonly string[];
  readonly forNodes: readonly string[];
}

/** Whether kube-proxy handles a Service: it has a cluster IP, and isn't labeled for another proxy. */
function isProxied(service: Service): boolean {
  const clusterIp = service.spec?.clusterIP;
  return (
    Boolean(clusterIp) &&
    clusterIp !== 'None' &&
    service.spec?.type !== 'ExternalName' &&
    !('service.kubernetes.io/service-proxy-name' in (service.metadata.labels ?? {}))
  );
}

function endpointsOf(slices: readonly EndpointSlice[], port: ServicePort, nodeName: string): PortEndpoint[] {
  const byAddress = new Map<string, PortEndpoint>();
  for (const slice of slices) {
    if (slice.addressType !== 'IPv4') continue;
    const slicePort = (slice.ports ?? []).find(
      ({ name, protocol }) => (name ?? '') === (port.name ?? '') && (protocol ?? 'TCP') === (port.protocol ?? 'TCP'),
    );
    if (!slicePort?.port) continue;
    for (const endpoint of (slice.endpoints ?? []) as Endpoint[]) {
      const address = endpoint.addresses[0];
      if (!address) continue;
      const { ready, serving, terminating } = endpoint.conditions ?? {};
      const found = {
        address,
        port: slicePort.port,
        ready: ready ?? true,
        serving: serving ?? ready ?? true,
        terminating: terminating ?? false,
        isLocal: endpoint.nodeName === nodeName,
        forZones: endpoint.hints?.forZones?.map(({ name }) => name) ?? [],
        forNodes: endpoint.hints?.forNodes?.map(({ name }) => name) ?? [],
      };
      // Deduplicate by address and port, because an endpoint can appear in two slices while they're being updated.
      byAddress.set(`${address}:${slicePort.port}`, found);
    }
  }
  return [...byAddress.values()].sort((a, b) => (a.address < b.address ? -1 : 1));
}

/** Returns the ready endpoints or, if there are none, the terminating endpoints that are still serving. */
function usable(endpoints: readonly PortEndpoint[]): PortEndpoint[] {
  const ready = endpoints.filter((endpoint) => endpoint.ready);
  return ready.length ? ready : endpoints.filter((endpoint) => endpoint.serving && endpoint.terminating);
}

/**
 * Returns the endpoints that are hinted for this zone or node (`here`). Returns undefined if there are none, or if any of `endpoints` is
 * unready or lacks a hint.
 */
function hinted(endpoints: readonly PortEndpoint[], hint: 'forZones' | 'forNodes', here: string | undefined): PortEndpoint[] | undefined {
  if (!here || !endpoints.every((endpoint) => endpoint.ready && endpoint[hint].length > 0)) return undefined;
  const close = endpoints.filter((endpoint) => endpoint[hint].includes(here));
  return close.length > 0 ? close : undefined;
}

const bare = (endpoints: readonly PortEndpoint[]): Backend[] => endpoints.map(({ address, port }) => ({ address, port }));

/** Returns a node's rules for one Service port: for the cluster IP, each external and load balancer IP, and the node port. */
function rulesOfPort(
  service: Service,
  port: ServicePort,
  slices: readonly EndpointSlice[],
  nodeName: string,
  settings: Settings,
): ServiceRule[] {
  const { mode = 'iptables', scheduler = 'rr', clusterCidr } = settings;
  const spec = service.spec!;
  const all = endpointsOf(slices, port, nodeName);
  const anywhere = usable(all);
  const onNode = settings.followsNodeHints ? hinted(anywhere, 'forNodes', nodeName) : undefined;
  const cluster = onNode ?? hinted(anywhere, 'forZones', settings.zone) ?? anywhere;
  const local = usable(all.filter(({ isLocal }) => isLocal));
  const protocol = (port.protocol ?? 'TCP') as ServiceRule['protocol'];
  const affinityMs =
    spec.sessionAffinity === 'ClientIP' ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? DEFAULT_AFFINITY_SECONDS) * 1000 : 0;
  const comment = `${service.metadata.namespace ?? ''}/${service.metadata.name}${port.name ? `:${port.name}` : ''}`;
  const rule = (address: string, portNumber: number, onlyLocal: boolean): ServiceRule => ({
    address,
    port: portNumber,
    protocol,
    backends: bare(onlyLocal ? local : cluster),
    // Drop packets if the Local policy excludes all endpoints. Reject them if there are no endpoints at all.
    withoutBackends: onlyLocal && cluster.length ? 'drop' : 'reject',
    affinityMs,
    comment,
    ...(onlyLocal && { isLocal: true }),
    ...(clusterCidr && { podCidr: clusterCidr }),
    ...(mode !== 'iptables' && { mode }),
    ...(mode === 'ipvs' && { scheduler }),
  });
  const isLocalOutside = spec.externalTrafficPolicy === 'Local';
  // externalTrafficPolicy doesn't apply to in-cluster clients. IPVS has one backend list for all clients, so it can exempt them only if the
  // node has no local endpoint.
  const insideBackends = bare(mode === 'ipvs' && local.length > 0 ? local : cluster);
  // Masquerade unless the policy is Local, so replies from pods on other nodes return through this node.
  const outside = (address: string, portNumber: number): ServiceRule => ({
    ...rule(address, portNumber, isLocalOutside),
    ...(isLocalOutside ? { insideBackends } : { masquerades: true }),
  });
  const inside = rule(spec.clusterIP!, port.port, spec.internalTrafficPolicy === 'Local');
  const rules: ServiceRule[] = [settings.masqueradeAll ? { ...inside, masquerades: true } : inside];
  const sourceRanges = spec.loadBalancerSourceRanges?.map((range) => range.trim()) ?? [];
  for (const address of spec.externalIPs ?? []) rules.push({ ...outside(address, port.port), kind: 'external' });
  for (const { ip, ipMode } of service.status?.loadBalancer?.ingress ?? [])
    if (ip && ipMode !== 'Proxy')
      rules.push({ ...outside(ip, port.port), kind: 'loadbalancer', ...(sourceRanges.length > 0 && { sourceRanges }) });
  if (port.nodePort) rules.push(outside('node', port.nodePort));
  return rules;
}

/** Returns all of a node's rules, sorted by Service. `slicesOf` looks up EndpointSlices by the Service's `namespace/name`. */
export function planServiceRules(
  services: readonly Service[],
  slicesOf: (key: string) => readonly EndpointSlice[],
  nodeName: string,
  settings: Settings = {},
): ServiceRule[] {
  const keyOf = (service: Service): string => `${service.metadata.namespace ?? ''}/${service.metadata.name}`;
  return services
    .filter(isProxied)
    .sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    .flatMap((service) =>
      (service.spec?.ports ?? []).flatMap((port) =>
        rulesOfPort(service, port as ServicePort, slicesOf(keyOf(service)), nodeName, settings),
      ),
    );
}
