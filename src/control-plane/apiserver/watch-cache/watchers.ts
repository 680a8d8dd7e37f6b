/** Indexes watchers by scope (one object, node or namespace, or everything), so that a change isn't tested against every watcher. */
import type { Change } from './version.ts';

/** A watcher that falls this many changes behind is disconnected, as in the real watch cache. */
export const WATCHER_BACKLOG_MAX = 4096;

export interface WatchScope {
  readonly namespace?: string;
  readonly name?: string;
  /** Limits the scope to the pods on one node, for the field selector spec.nodeName=…. */
  readonly nodeName?: string;
}

export interface Watcher {
  readonly scope: WatchScope;
  /** Called for each change in the watcher's scope. It must not throw. */
  onChange(change: Change): void;
  /** Called when the cache has relisted or is shutting down. The watcher stays registered until it's removed. */
  onEnd(): void;
}

export interface WatcherIndex {
  add(watcher: Watcher): void;
  remove(watcher: Watcher): void;
  dispatch(change: Change): void;
  endAll(): void;
  readonly size: number;
  /** Whether every watcher, if there is any, follows one node's pods. Then a change is dispatched without decoding it. */
  readonly isByNodeOnly: boolean;
}

function bucketKey(scope: WatchScope): string {
  if (scope.name) return `name/${scope.namespace ?? ''}/${scope.name}`;
  if (scope.nodeName) return `node/${scope.nodeName}`;
  return scope.namespace ? `namespace/${scope.namespace}` : 'all';
}

export function createWatcherIndex(): WatcherIndex {
  const buckets = new Map<string, Set<Watcher>>();
  let size = 0;
  let byNode = 0;
  const notify = (key: string, change: Change): void => {
    const bucket = buckets.get(key);
    if (bucket) for (const watcher of bucket) watcher.onChange(change);
  };
  return {
    add(watcher) {
      const key = bucketKey(watcher.scope);
      const bucket = buckets.get(key) ?? new Set<Watcher>();
      buckets.set(key, bucket.add(watcher));
      size++;
      if (key.startsWith('node/')) byNode++;
    },
    remove(watcher) {
      const key = bucketKey(watcher.scope);
      const bucket = buckets.get(key);
      if (!bucket?.delete(watcher)) return;
      size--;
      if (key.startsWith('node/')) byNode--;
      if (bucket.size === 0) buckets.delete(key);
    },
    dispatch(change) {
      if (size > byNode) {
        const { metadata } = (change.after ?? change.before)!.trimmed;
        const namespace = metadata.namespace ?? '';
        notify('all', change);
        if (namespace) notify(`namespace/${namespace}`, change);
        notify(`name/${namespace}/${metadata.name}`, change);
        if (namespace) notify(`name//${metadata.name}`, change);
      }
      const nodeAfter = change.after?.nodeName;
      const nodeBefore = change.before?.nodeName;
      if (nodeAfter) notify(`node/${nodeAfter}`, change);
      if (nodeBefore && nodeBefore !== nodeAfter) notify(`node/${nodeBefore}`, change);
    },
    endAll() {
      for (const bucket of buckets.values()) for (const watcher of [...bucket]) watcher.onEnd();
    },
    get isByNodeOnly() {
      return size === byNode;
    },
    get size() {
      return size;
    },
  };
}
