/**
 * Finds where a port of `localhost` leads if Services are published there, as with Docker Desktop. It asks the API server for each
 * connection, so it costs nothing while it's unused. The connection then goes to a node port, and through kube-proxy's rules.
 */
import type { Service } from '#api';
import { resources, type RestClient } from '#client';
import type { LoopbackFallback } from '#host';

const REQUEST = { timeoutMs: 2_000, isTrimmed: true } as const;
/** A node stays Ready for a while after it has lost its power, so a connection tries several. */
const NODES_MAX = 3;

async function nodeAddresses(client: RestClient, { metadata, spec }: Service): Promise<string[]> {
  let { items: nodes } = await client.list(resources.nodes, REQUEST);
  if (spec?.externalTrafficPolicy === 'Local') {
    const selection = { namespace: metadata.namespace!, labelSelector: `kubernetes.io/service-name=${metadata.name}` };
    const { items } = await client.list(resources.endpointslices, { ...REQUEST, ...selection });
    const ready = items.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
    nodes = nodes.filter((node) => ready.some(({ nodeName }) => nodeName === node.metadata.name));
  }
  return nodes
    .filter((node) => node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
    .flatMap(({ status }) => status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? [])
    .slice(0, NODES_MAX);
}

/** If several Services have the port, the oldest one keeps it. */
export async function serviceTargets(client: RestClient, port: number): ReturnType<LoopbackFallback> {
  const { items } = await client.list(resources.services, REQUEST);
  const createdMs = ({ metadata }: Service): number => Date.parse(metadata.creationTimestamp ?? '');
  for (const service of [...items].sort((a, b) => createdMs(a) - createdMs(b))) {
    const { type, ports = [] } = service.spec ?? {};
    const match = ports.find(
      (each) => each.protocol === 'TCP' && (each.nodePort === port || (type === 'LoadBalancer' && each.port === port)),
    );
    if (!match) continue;
    const { nodePort } = match;
    if (nodePort) return (await nodeAddresses(client, service)).map((address) => ({ address, port: nodePort }));
    return (service.status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => (ip ? { address: ip, port } : []));
  }
  return [];
}
