/**
 * When a Service's type changes, drops the fields that only the old type allows, so that the client needn't clear them
 * (dropTypeDependentFields).
 */
import { deepEqual } from '#apimachinery';
import type { Service } from '../types.ts';

type Spec = NonNullable<Service['spec']>;

const hasNodePorts = ({ type }: Spec): boolean => type === 'NodePort' || type === 'LoadBalancer';
const hasAddress = ({ type }: Spec): boolean => type !== 'ExternalName';
const isLoadBalancer = ({ type }: Spec): boolean => type === 'LoadBalancer';

/** Whether the Service needs a `healthCheckNodePort`, through which a load balancer finds the nodes that run the Service's pods. */
export const needsHealthCheckPort = (spec: Spec): boolean => isLoadBalancer(spec) && spec.externalTrafficPolicy === 'Local';

/** Returns whether traffic from outside the cluster can reach the Service. */
export const isExternallyAccessible = (spec: Spec): boolean =>
  hasNodePorts(spec) || (spec.type === 'ClusterIP' && Boolean(spec.externalIPs?.length));

/** The fields that depend on a Service's type, each with the test for whether a Service may have it. */
const FIELDS: readonly (readonly [(spec: Spec) => boolean, keyof Spec])[] = [
  [hasAddress, 'clusterIPs'],
  [hasAddress, 'ipFamilies'],
  [hasAddress, 'ipFamilyPolicy'],
  [needsHealthCheckPort, 'healthCheckNodePort'],
  [isLoadBalancer, 'allocateLoadBalancerNodePorts'],
  [isLoadBalancer, 'loadBalancerClass'],
  [isExternallyAccessible, 'externalTrafficPolicy'],
];
const nodePorts = ({ ports = [] }: Spec): number[] => ports.flatMap(({ nodePort }) => nodePort || []);

/** Keeps the node ports that an update leaves out. Ports are matched by name. */
export function keepNodePorts(spec: Spec, old: Spec): void {
  if (needsHealthCheckPort(spec) && needsHealthCheckPort(old) && old.healthCheckNodePort)
    spec.healthCheckNodePort ||= old.healthCheckNodePort;
  if (![spec, old].every((each) => hasNodePorts(each) && (!isLoadBalancer(each) || each.allocateLoadBalancerNodePorts !== false))) return;
  const requested = new Set(nodePorts(spec));
  const before = new Map(old.ports?.map(({ name = '', nodePort }) => [name, nodePort]));
  for (const port of spec.ports ?? []) {
    const nodePort = before.get(port.name ?? '');
    if (nodePort && !requested.has(nodePort)) port.nodePort ||= nodePort;
  }
}

/** Drops the fields that the Service's new type doesn't allow, but only those that this update left unchanged. */
export function dropFieldsOfOldType(object: Service, old: Service): void {
  const { spec } = object;
  const before = old.spec;
  if (!spec || !before) return;
  const dropped = FIELDS.filter(([belongs, name]) => belongs(before) && !belongs(spec) && deepEqual(spec[name], before[name]));
  for (const [, name] of dropped) {
    delete spec[name];
    if (name === 'clusterIPs') delete spec.clusterIP;
  }
  if (hasNodePorts(before) && !hasNodePorts(spec) && nodePorts(spec).every((port) => nodePorts(before).includes(port)))
    for (const port of spec.ports ?? []) delete port.nodePort;
  if (isLoadBalancer(before) && !isLoadBalancer(spec) && object.status) object.status.loadBalancer = {};
}
