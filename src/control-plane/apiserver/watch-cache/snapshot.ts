/** The current objects of one kind, indexed by key, namespace and (for pods) node. */
import type { ServerCosts } from '../costs/server-costs.ts';
import type { WatchScope } from './watchers.ts';
import type { StoredVersion } from './version.ts';

export interface Snapshot {
  get(key: string): StoredVersion | undefined;
  put(version: StoredVersion): StoredVersion | undefined;
  remove(key: string): StoredVersion | undefined;
  clear(): void;
  /** The objects a scope can contain, sorted by key. */
  list(scope: WatchScope): StoredVersion[];
  entries(): Iterable<readonly [key: string, version: StoredVersion]>;
  keys(): IterableIterator<string>;
  readonly size: number;
  readonly bytes: number;
}

type Index = Map<string, Map<string, StoredVersion>>;

function addToIndex(index: Index, name: string, version: StoredVersion): void {
  if (!name) return;
  const bucket = index.get(name);
  if (bucket) bucket.set(version.key, version);
  else index.set(name, new Map([[version.key, version]]));
}
function removeFromIndex(index: Index, name: string, key: string): void {
  const bucket = index.get(name);
  bucket?.delete(key);
  if (bucket?.size === 0) index.delete(name);
}
const byKey = (a: StoredVersion, b: StoredVersion): number => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);

export function createSnapshot(costs: ServerCosts): Snapshot {
  const all = new Map<string, StoredVersion>();
  const namespaces: Index = new Map();
  const nodes: Index = new Map();
  /** The cached list of all objects, sorted by key. Every change discards it. */
  let sorted: StoredVersion[] | undefined;
  let bytes = 0;
  /** Drops a key's version, but leaves the index entries that `next` overwrites. */
  const drop = (key: string, next?: StoredVersion): StoredVersion | undefined => {
    const old = all.get(key);
    if (!old) return undefined;
    bytes -= old.bytes;
    costs.cached(-1, old.bytes);
    if (old.namespace !== next?.namespace) removeFromIndex(namespaces, old.namespace, key);
    if (old.nodeName !== next?.nodeName) removeFromIndex(nodes, old.nodeName, key);
    return old;
  };
  return {
    get: (key) => all.get(key),
    put(version) {
      const old = drop(version.key, version);
      costs.cached(1, version.bytes);
      all.set(version.key, version);
      bytes += version.bytes;
      addToIndex(namespaces, version.namespace, version);
      addToIndex(nodes, version.nodeName, version);
      sorted = undefined;
      return old;
    },
    remove(key) {
      const old = drop(key);
      all.delete(key);
      sorted = undefined;
      return old;
    },
    clear() {
      for (const old of all.values()) costs.cached(-1, old.bytes);
      all.clear();
      bytes = 0;
      namespaces.clear();
      nodes.clear();
      sorted = undefined;
    },
    list({ namespace, nodeName }) {
      if (nodeName) {
        const found = [...(nodes.get(nodeName)?.values() ?? [])];
        return (namespace ? found.filter((version) => version.namespace === namespace) : found).sort(byKey);
      }
      if (namespace) return [...(namespaces.get(namespace)?.values() ?? [])].sort(byKey);
      return (sorted ??= [...all.values()].sort(byKey)).slice();
    },
    entries: () => all,
    keys: () => all.keys(),
    get bytes() {
      return bytes;
    },
    get size() {
      return all.size;
    },
  };
}
