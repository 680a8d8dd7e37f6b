/** The visitors' use of the API: they follow the objects that lead to their targets, and try a write. */
import type { EndpointSlice, Node } from '#api';
import { informerFactory, resources, restClient, type RestClient, type RestConfig } from '#client';
import type { visits } from '#contracts';
import { VISITORS_USER_AGENT, type Process } from '#host';
import { routeOf } from './routes.ts';
import { failureOf } from './visit.ts';

const READ_TIMEOUT_MS = 5_000;
const WRITE_TIMEOUT_MS = 3_000;

const clientOf = ({ network, clock, files }: Process, config: RestConfig): RestClient =>
  restClient({ network, clock, files, config, userAgent: VISITORS_USER_AGENT });

const addressesOf = (nodes: readonly Node[]): string[] =>
  nodes.flatMap(({ status }) => status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? []).sort();

/** Reads the plan for some targets from the API. */
export async function readPlan(process: Process, config: RestConfig, targets: readonly visits.Target[]): Promise<visits.Plan> {
  const client = clientOf(process, config);
  const everywhere = { timeoutMs: READ_TIMEOUT_MS, isTrimmed: true };
  const nearby = { ...everywhere, ...(targets.length === 1 && { namespace: targets[0]!.namespace }) };
  try {
    const [nodes, services, slices, ingresses] = await Promise.all([
      client.list(resources.nodes, everywhere),
      client.list(resources.services, everywhere),
      client.list(resources.endpointslices, nearby),
      client.list(resources.ingresses, nearby),
    ]);
    const objects = { services: services.items, slices: slices.items, ingresses: ingresses.items };
    return { visits: targets.map((target) => ({ target, route: routeOf(objects, target) })), nodes: addressesOf(nodes.items) };
  } finally {
    client.close();
  }
}

/**
 * Creates a built-in PriorityClass over a new connection. The transaction has to pass Raft before etcd finds that the key exists, so 409
 * means that writes are accepted, and nothing is stored. This object can't be deleted, and admission policies rarely cover its kind.
 */
export async function tryWrite(process: Process, config: () => RestConfig): Promise<visits.Attempt> {
  let client: RestClient | undefined;
  try {
    client = clientOf(process, config());
    const body = {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name: 'system-node-critical' },
      value: 2_000_001_000,
    };
    const { status } = await client.request({
      method: 'POST',
      path: '/apis/scheduling.k8s.io/v1/priorityclasses',
      body,
      timeoutMs: WRITE_TIMEOUT_MS,
      repeats: false,
    });
    return status === 409 || status === 201 ? {} : { error: `HTTP ${status}`, isUncertain: true };
  } catch (error) {
    return { error: failureOf(error), isUncertain: true };
  } finally {
    client?.close();
  }
}

export interface FollowedObjects {
  readonly config: RestConfig;
  isListed(): boolean;
  /** Returns the plan for these targets, or undefined until the objects have been listed. */
  planFor(targets: readonly visits.Target[]): visits.Plan | undefined;
  stop(): void;
}

const isServing = ({ endpoints }: EndpointSlice): boolean => (endpoints ?? []).some(({ conditions }) => conditions?.serving !== false);

/**
 * Watches the objects that routes depend on. `onNode` gets each Node when it's listed and when it changes, and `onSlice` each
 * EndpointSlice that changes, with whether it has just lost its last serving pod.
 */
export function followObjects(
  process: Process,
  config: RestConfig,
  onChange: () => void,
  onNode: (node: Node) => void,
  onSlice: (slice: EndpointSlice, isEmptied: boolean) => void,
): FollowedObjects {
  const client = clientOf(process, config);
  const aborter = new AbortController();
  const informers = informerFactory({ client, clock: process.clock, random: process.random, trimsManagedFields: true });
  const nodes = informers.informer(resources.nodes);
  const services = informers.informer(resources.services);
  const slices = informers.informer(resources.endpointslices);
  const ingresses = informers.informer(resources.ingresses);
  const all = [nodes, services, slices, ingresses];
  for (const informer of all) informer.addHandler({ added: onChange, updated: onChange, deleted: onChange });
  nodes.addHandler({ added: onNode, updated: onNode });
  slices.addHandler({ updated: (slice, old) => onSlice(slice, isServing(old) && !isServing(slice)) });
  informers.start(aborter.signal);
  void informers.synced().then(onChange);
  const isListed = (): boolean => all.every(({ hasSynced }) => hasSynced);
  return {
    config,
    isListed,
    planFor(targets) {
      if (!isListed()) return undefined;
      const objects = { services: services.lister.list(), slices: slices.lister.list(), ingresses: ingresses.lister.list() };
      return { visits: targets.map((target) => ({ target, route: routeOf(objects, target) })), nodes: addressesOf(nodes.lister.list()) };
    },
    stop() {
      aborter.abort();
      client.close();
    },
  };
}
