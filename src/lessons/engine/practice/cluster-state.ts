/** Reads the state that a task is graded on, as plain JSON: objects, machines and etcd. */
import type { Lab } from '#lab';
import { withCrashLoops } from '../crash-loops.ts';
import { customPathOf, DEFINITIONS, ObjectLists, type ObservedObject } from '../object-lists.ts';
import { factsOf, type MachineFacts } from '../observer.ts';
import { RESOURCES } from '../resources.ts';
import { isInventoried, READ_IN_FULL, type Lists } from './damage.ts';

export interface ClusterState extends MachineFacts {
  readonly objects: Lists;
}

/** Maps each kind's name, as the inventory uses it, to its list path in the API. */
type Kinds = ReadonlyMap<string, string>;

interface DiscoveredGroup {
  readonly metadata: { readonly name?: string };
  readonly versions: readonly {
    readonly version: string;
    readonly resources?: readonly { readonly resource: string; readonly verbs: readonly string[] }[];
  }[];
}

const DISCOVERY = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
const METADATA_ONLY = 'application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadataList,application/json';

async function list<T = ObservedObject>(
  lab: Lab,
  path: string,
  signal: AbortSignal,
  accept = 'application/json',
): Promise<readonly T[] | undefined> {
  const headers = { accept, 'x-user-agent': 'tabernetes-lesson' };
  // Don't fail if the API server is down. That's a valid state to grade, so the list is just missing.
  const [listed] = await Promise.allSettled([
    lab.fetch(path, { signal, headers }).then((response) => response.json() as Promise<{ items?: T[] }>),
  ]);
  return listed.status === 'fulfilled' ? listed.value.items : undefined;
}

/** Reads the objects, machines and etcd. `signal` stops waiting for slow lists. A custom resource without a CRD gets an empty list. */
export async function readState(lab: Lab, plurals: readonly string[], signal: AbortSignal): Promise<ClusterState> {
  const hasCustom = plurals.some((plural) => !RESOURCES.has(plural));
  const definitions = hasCustom ? await list(lab, RESOURCES.get(DEFINITIONS)!, signal) : [];
  const lists = await Promise.all(
    plurals.map(async (plural) => {
      const path = RESOURCES.get(plural) ?? customPathOf(definitions ?? [], plural);
      const objects = path === undefined ? definitions && [] : await list(lab, path, signal);
      return objects ? [[plural, objects.map((object) => withCrashLoops(plural, object))] as const] : [];
    }),
  );
  return { ...factsOf(await lab.machines.list()), objects: Object.fromEntries(lists.flat()) };
}

/**
 * Asks the API server for the kinds that belong in an inventory. Core kinds and those in `RESOURCES` are named by their plural, which stored
 * inventories rely on. The others are named `plural.group`, as in kubectl, because two groups can have the same plural.
 */
export async function discoverKinds(lab: Lab, signal: AbortSignal): Promise<Kinds> {
  const documents = await Promise.all(['/apis', '/api'].map((path) => list<DiscoveredGroup>(lab, path, signal, DISCOVERY)));
  const kinds = new Map<string, string>();
  for (const { metadata, versions } of documents.flatMap((groups) => groups ?? [])) {
    const root = metadata.name ? `/apis/${metadata.name}/` : '/api/';
    for (const { version, resources = [] } of versions)
      for (const { resource, verbs } of resources) {
        const kind = !metadata.name || RESOURCES.get(resource)?.startsWith(root) ? resource : `${resource}.${metadata.name}`;
        // Keep the first version listed for a kind, which is its group's preferred version.
        if (isInventoried(kind, verbs) && !kinds.has(kind)) kinds.set(kind, `${root}${version}/${resource}`);
      }
  }
  return kinds;
}

/** Lists the objects of every kind that is checked for damage, or `only` of some kinds. */
export async function listKinds(lab: Lab, signal: AbortSignal, only?: ReadonlySet<string>): Promise<Lists> {
  const kinds = [...(await discoverKinds(lab, signal))].filter(([kind]) => only?.has(kind) ?? true);
  const lists = await Promise.all(
    kinds.map(async ([kind, path]) => {
      const objects = await list(lab, path, signal, READ_IN_FULL.includes(kind) ? undefined : METADATA_ONLY);
      return objects ? [[kind, objects] as const] : [];
    }),
  );
  return Object.fromEntries(lists.flat());
}

/** Watches these kinds and any that get defined during `work`, and returns the objects as they were last seen. */
export async function watchKinds(lab: Lab, kinds: Kinds, work: (lists: ObjectLists) => Promise<void>): Promise<Lists> {
  const names = (): string[] => [...kinds.keys(), ...lists.peek(DEFINITIONS).map(({ metadata }) => metadata.name)];
  const followAll = (): void => names().forEach((kind) => lists.follow(kind));
  const lists: ObjectLists = new ObjectLists(lab, followAll, kinds);
  const stop = lab.on('span', () => lists.retryDue());
  try {
    followAll();
    await work(lists);
    return Object.fromEntries(names().map((kind) => [kind, lists.peek(kind)]));
  } finally {
    stop();
    lists.close();
  }
}
