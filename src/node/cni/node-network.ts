/**
 * The node's part of the pod network. It writes the CNI configuration once the node has a pod CIDR, and routes every other node's pod CIDR
 * through that node's IP address. It models a host-gateway network, such as flannel's host-gw or kindnet.
 */
import type { Node } from '#api';
import { createInformer, resources, type RestClient } from '#client';
import type { Files, Process, Program, Route, Tunnel } from '#host';
import { declareFlags, parseFlags } from '#stdlib';
import { releaseOf } from '#releases';
import { nodeNetworkClient } from './credentials.ts';
import { enforcePolicies } from './policy-agent.ts';
import { followRejoin } from './rejoin.ts';
import { CNI_CONFIGURATION_DIRECTORY, CNI_CONFIGURATION_PATH, configurationListOf } from './configuration.ts';

export const addressOf = (node: Node): string | undefined => node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;

const podCidrOf = (node: Node): string | undefined => node.spec?.podCIDR;

type RangeOf = (node: Node) => string | undefined;

interface RouteOptions {
  /** Returns the range to route to a node. The default is its pod CIDR. */
  readonly rangeOf?: RangeOf;
  readonly tunnel?: Tunnel | undefined;
}

/** Computes the routes from the node `ownName` to the pod CIDRs of all other nodes. */
function routesFor(ownName: string | undefined, nodes: readonly Node[], { rangeOf = podCidrOf, tunnel }: RouteOptions): Route[] {
  const routes: Route[] = [];
  for (const node of nodes) {
    const cidr = rangeOf(node);
    const via = addressOf(node);
    if (node.metadata.name !== ownName && cidr && via) routes.push({ cidr, via, ...(tunnel && { tunnel }) });
  }
  return routes.sort((a, b) => (a.cidr < b.cidr ? -1 : 1));
}

/** Writes the CNI configuration for a pod CIDR, unless the file is up to date. */
export function writeConfiguration(files: Files, podCidr: string): void {
  const text = configurationListOf(podCidr);
  if (files.stat(CNI_CONFIGURATION_PATH) && files.readText(CNI_CONFIGURATION_PATH) === text) return;
  files.makeDirectory(CNI_CONFIGURATION_DIRECTORY, { recursive: true });
  files.write(CNI_CONFIGURATION_PATH, text);
}

/** The file that caches the routes, so that a node that boots while the API server is down can still reach pods on other nodes. */
const ROUTES_PATH = '/var/lib/cni/routes.json';

/**
 * Watches Nodes and maintains the routes to other nodes' pods. It calls `onOwnNode` with each version of this machine's Node. Call the
 * returned function when the results of `rangeOf` change.
 */
export function followNodes(
  process: Process,
  client: RestClient,
  nodeName: () => string,
  onOwnNode: ((node: Node) => void) | undefined,
  options: RouteOptions = {},
): () => void {
  const { files, telemetry } = process;
  const kernel = process.kernel!;
  // In a container (where `process.peers` is set), saving routes only helps if the directory is mounted from the node.
  const keepsRoutes = !process.peers || files.stat('/var/lib/cni') !== undefined;
  if (files.stat(ROUTES_PATH)) kernel.setRoutes(JSON.parse(files.readText(ROUTES_PATH)) as Route[]);
  const nodes = createInformer(resources.nodes, { client, clock: process.clock, random: process.random.fork('nodes'), telemetry });
  const sync = (): void => {
    const known = nodes.lister.list();
    // Fall back to matching by address, because `kubeadm join --node-name` gives the Node a name other than the host's.
    const own = known.find((node) => node.metadata.name === nodeName()) ?? known.find((node) => addressOf(node) === kernel.facts.address);
    if (own) onOwnNode?.(own);
    // Keep the existing routes until the first list arrives.
    if (!nodes.hasSynced && known.length === 0) return;
    const routes = routesFor(own?.metadata.name, known, options);
    if (JSON.stringify(routes) === JSON.stringify(kernel.routes())) return;
    kernel.setRoutes(routes);
    if (!keepsRoutes) return;
    files.makeDirectory('/var/lib/cni', { recursive: true });
    files.write(ROUTES_PATH, JSON.stringify(routes));
  };
  nodes.addHandler({ added: sync, updated: sync, deleted: sync });
  nodes.run(new AbortController().signal);
  return sync;
}

/**
 * The pod network program, which systemd starts on each node. It takes `--kubeconfig` and `--node-name` (default: the host name), and runs
 * until SIGTERM, or until a join needs systemd to restart it.
 */
export const nodeNetwork: Program = async (process) => {
  const { kernel, files } = process;
  if (!kernel) throw new Error('the node network needs a privileged process');
  const flags = parseFlags(process.argv, declareFlags({ string: 'kubeconfig node-name' }), { keepsUnknown: true });
  if (!flags.text('kubeconfig')) return process.stderr.write('node-network: --kubeconfig is required\n').then(() => 1);
  const client = nodeNetworkClient(process, flags.text('kubeconfig'), `node-network/v${releaseOf(process).minor}.0`);
  const givenName = (): string => flags.get('node-name') ?? kernel.facts.hostname;
  let nodeName = givenName();
  /** The pod CIDR that was last written. The file is written once per CIDR, so deleting it leaves the node without a pod network. */
  let configured: string | undefined = process.checkpoint.keep('pod-range', () => configured);
  followNodes(process, client, givenName, ({ metadata, spec }) => {
    nodeName = metadata.name;
    if (spec?.podCIDR && spec.podCIDR !== configured) writeConfiguration(files, spec.podCIDR);
    configured = spec?.podCIDR ?? configured;
  });
  enforcePolicies(process, client, () => nodeName);
  return new Promise((exit) => {
    process.onSignal('TERM', () => exit(0));
    followRejoin(process, flags.text('kubeconfig'), client.config, () => exit(0));
  });
};
