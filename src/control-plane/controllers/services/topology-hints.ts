/**
 * Computes EndpointSlice hints, which tell kube-proxy which zone or node an endpoint should serve. With `trafficDistribution`, each
 * endpoint serves its own zone, and with PreferSameNode also its own node. `topology-mode: Auto` divides the endpoints among the zones in
 * proportion to their CPUs, and sets no hints if that would overload an endpoint.
 */
import type { Endpoint, Node, Service } from '#api';
import { milliValue } from '#apimachinery';
import type { Release } from '#releases';
import { CONTROL_PLANE_ROLE, MASTER_ROLE } from '#releases';
import { isNodeReady } from '#rules';

const ZONE = 'topology.kubernetes.io/zone';
/** The highest load allowed for an endpoint: 20% more than its fair share of the traffic. */
const OVERLOAD = 1.2;

/** A Service's topology hints. `zones` maps endpoint addresses to hinted zones, and `whyNone` explains why Auto mode set no hints. */
export interface Hints {
  readonly zones: ReadonlyMap<string, string>;
  readonly prefersSameNode?: boolean;
  readonly whyNone?: string;
}

/** Whether a Service's topology mode is Auto. The deprecated topology-aware-hints annotation takes precedence over topology-mode. */
export function isTopologyAware({ metadata: { annotations } }: Service): boolean {
  const mode = annotations?.['service.kubernetes.io/topology-aware-hints'] ?? annotations?.['service.kubernetes.io/topology-mode'];
  return mode === 'Auto' || mode === 'auto';
}

const isCounted = ({ metadata: { labels = {} }, status }: Node): boolean =>
  !(CONTROL_PLANE_ROLE in labels || MASTER_ROLE in labels) && isNodeReady({ status });

/** A fingerprint of the node fields that affect hints. */
export const topologyOf = (node: Node): string => [node.metadata.labels?.[ZONE], isCounted(node), node.status?.allocatable?.['cpu']].join();

/** Distributes `count` endpoints among the zones, or returns the reason that they can't be balanced. */
function sharesOf(nodes: readonly Node[], count: number): Map<string, number> | string {
  const cpus = new Map<string, number>();
  for (const { metadata, status } of nodes.filter(isCounted)) {
    const zone = metadata.labels?.[ZONE];
    const cpu = milliValue(status?.allocatable?.['cpu'] ?? 0);
    if (!zone || !cpu) return 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes';
    cpus.set(zone, (cpus.get(zone) ?? 0) + cpu);
  }
  const countsText = `(${count} endpoints, ${cpus.size} zones)`;
  if (cpus.size < 2) return 'Nodes only ready in one zone';
  if (cpus.size > count) return `Insufficient number of endpoints ${countsText}`;
  const total = [...cpus.values()].reduce((sum, cpu) => sum + cpu);
  const shares = new Map([...cpus].map(([zone, cpu]) => [zone, (count * cpu) / total]));
  const needed = [...shares.values()].reduce((sum, share) => sum + Math.ceil(share / OVERLOAD), 0);
  return needed > count
    ? `Unable to allocate minimum required endpoints to each zone without exceeding overload threshold ${countsText}`
    : shares;
}

/** Computes the zone hints for a Service's endpoints. Only ready endpoints get one. */
export function planHints(service: Service, endpoints: readonly Endpoint[], nodes: readonly Node[], release: Release): Hints {
  const ready = endpoints.filter(({ conditions }) => conditions?.ready);
  const zones = new Map(ready.flatMap(({ addresses, zone }) => (zone ? [[addresses[0]!, zone] as const] : [])).sort());
  if (!isTopologyAware(service)) {
    const distribution = service.spec?.trafficDistribution;
    const isKnown = distribution === 'PreferClose' || (distribution && release.has('PreferSameTrafficDistribution'));
    return isKnown ? { zones, prefersSameNode: distribution === 'PreferSameNode' } : { zones: new Map() };
  }
  const lacking = zones.size < ready.length ? 'One or more endpoints do not have a zone specified' : sharesOf(nodes, ready.length);
  if (typeof lacking === 'string') return { zones: new Map(), whyNone: lacking };
  const add = (zone: string, count: number): unknown => lacking.set(zone, (lacking.get(zone) ?? 0) - count);
  for (const zone of zones.values()) add(zone, 1);
  for (const [address, own] of zones) {
    const [poorest, lack] = [...lacking].reduce((most, each) => (each[1] > most[1] ? each : most));
    if (lacking.get(own)! >= 0 || lack - lacking.get(own)! <= 1) continue;
    zones.set(address, poorest);
    add(own, -1);
    add(poorest, 1);
  }
  return { zones };
}
