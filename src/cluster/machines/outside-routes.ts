/** The routes that machines outside the cluster have to its external IP addresses. Nodes don't need them, because they run kube-proxy. */
import { BALANCER_RANGE, GATEWAY_RANGE } from '#addons';
import type { Kernel } from '#host';
import type { Provisioning } from '#provisioning';
import { cloudAddressOf, type BootSettings } from './cloud-machines.ts';

/**
 * Routes the external IP ranges. The cloud's load balancers are reached through the cloud provider's machine. Any node's kube-proxy can
 * forward traffic for a Gateway, so that route uses the first node that's powered on. It moves only when that node is powered off, as a
 * MetalLB address would.
 */
export function setOutsideRoutes(kernel: Kernel, settings: BootSettings): void {
  if (settings.role !== 'workstation' && settings.role !== 'etcd') return;
  const { machines, off = [] } = settings.provisioning as unknown as Provisioning;
  const cloud = cloudAddressOf(settings);
  const nodes = machines.filter(({ name, role }) => (role === 'control-plane' || role === 'worker') && !off.includes(name));
  const current = kernel.routes().find(({ cidr }) => cidr === GATEWAY_RANGE)?.via;
  const node = nodes.find(({ address }) => address === current) ?? nodes[0];
  kernel.setRoutes([
    ...(cloud ? [{ cidr: BALANCER_RANGE, via: cloud }] : []),
    ...(node ? [{ cidr: GATEWAY_RANGE, via: node.address }] : []),
  ]);
}
