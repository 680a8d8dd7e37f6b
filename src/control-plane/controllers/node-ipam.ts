/** node-ipam-controller (range allocator): each node gets its own block of the cluster's pod addresses as spec.podCIDR. IPv4 only. */
import type { Node } from '#api';
import { isNotFound } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import { NO_CHECKPOINT } from '#host';
import { ipv4Range, isIpv4Cidr, numberToIpv4 } from '#stdlib';
import { nodeReference } from './node-lifecycle/reference.ts';
import type { ManagerController } from './manager/settings.ts';

/**
 * Returns a subnet of `clusterCidr` with prefix length `maskSize` that neither a node nor a Service CIDR uses, if any. The search begins
 * after the subnet `last` and wraps around, so a deleted node's subnet isn't reused right away.
 */
export function nextCidr(
  clusterCidr: string,
  maskSize: number,
  taken: ReadonlySet<string>,
  serviceCidrs: readonly string[] = [],
  last?: string,
): string | undefined {
  const size = 2 ** (32 - maskSize);
  const cluster = ipv4Range(clusterCidr);
  const services = serviceCidrs.filter((cidr) => isIpv4Cidr(cidr)).map(ipv4Range);
  const start = last ? ipv4Range(last).base + size - cluster.base : 0;
  for (let offset = start; offset < start + cluster.size; offset += size) {
    const base = cluster.base + (offset % cluster.size);
    const text = `${numberToIpv4(base)}/${maskSize}`;
    if (!taken.has(text) && !services.some((range) => range.base < base + size && base < range.base + range.size)) return text;
  }
  return undefined;
}

export const nodeIpamController: ManagerController = defineController({
  name: 'node-ipam-controller',
  account: 'node-controller',
  // One worker: two nodes must never get the same block.
  workers: 1,
  build({ client, informers, settings, events, checkpoint = NO_CHECKPOINT }) {
    const nodes = informers.informer(resources.nodes);
    const cluster = settings.clusterCidr || '0.0.0.0/0';
    if (!isIpv4Cidr(cluster)) throw new Error(`invalid CIDR address: ${cluster}`);
    if (settings.allocateNodeCidrs && ipv4Range(cluster).size < 2 ** (32 - settings.nodeCidrMaskSize))
      throw new Error(
        'Controller: Invalid --cluster-cidr, mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family',
      );
    /** CIDRs that are assigned but not yet in the cache, by node name. */
    const reserved = new Map<string, string>();
    /** The latest allocation. It isn't in the API, so a restarted or newly elected manager begins at the start of the range again. */
    let last: string | undefined = checkpoint.keep('last', () => last);
    const takenBlocks = (): Set<string> =>
      new Set([...nodes.lister.list().flatMap((node: Node) => node.spec?.podCIDRs ?? []), ...reserved.values()]);
    return {
      watches: settings.allocateNodeCidrs ? [watchObjects(nodes)] : [],
      async reconcile(name) {
        const node = nodes.lister.get(name);
        if (!node || node.spec?.podCIDR) {
          reserved.delete(name);
          return;
        }
        const cidr = reserved.get(name) ?? nextCidr(cluster, settings.nodeCidrMaskSize, takenBlocks(), settings.serviceCidrs, last);
        if (!cidr) {
          events.event({ reference: nodeReference(node) }, 'Normal', 'CIDRNotAvailable', `Node ${name} status is now: CIDRNotAvailable`);
          throw new Error('CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range');
        }
        if (!reserved.has(name)) last = cidr;
        reserved.set(name, cidr);
        try {
          await client.patch(resources.nodes, name, undefined, 'strategic', { spec: { podCIDR: cidr, podCIDRs: [cidr] } });
        } catch (error) {
          if (!isNotFound(error)) throw error;
          reserved.delete(name);
        }
      },
    };
  },
});
