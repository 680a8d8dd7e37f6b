/**
 * The watch caches of one API server. Most start with the server, and `cachedOnDemand` kinds start on first use. A custom resource's cache
 * also starts on first use, and stops when its CRD is removed.
 */
import { hasSchema, kinds, type Kind } from '#api';
import { resourceNotServed } from '#apimachinery';
import type { etcd } from '#contracts';
import type { Checkpoint, Clock } from '#host';
import type { Release } from '#releases';
import type { ServerCosts } from '../costs/server-costs.ts';
import type { Etcd } from '../store/etcd.ts';
import { createWatchCache, type CacheLog, type WatchCache } from './cache.ts';
import { StoredVersion, type Version } from './version.ts';

export interface WatchCaches {
  /** Returns a kind's cache, and starts it if it's lazy. Throws 404 for a dropped kind. */
  of(kind: Kind): WatchCache;
  /** Decodes an etcd value, reusing the cached version if it's identical. It doesn't start a cache. */
  decode(kind: Kind, kv: etcd.KeyValue): Version;
  /** Stops the cache and ends the watches of a kind that's no longer served. */
  drop(kind: Kind): void;
  /** Starts every cache that is not filled on demand; settles when all of them are filled. */
  startAll(): Promise<void>;
  readonly unsynced: readonly string[];
  /** The caches that have been filled. */
  synced(): WatchCache[];
  /** The newest revision that any cache has seen. */
  readonly revision: number;
  stop(): void;
}

export function createWatchCaches(
  etcd: Etcd,
  clock: Clock,
  release: Release,
  costs: ServerCosts,
  log: CacheLog,
  checkpoint?: Checkpoint,
): WatchCaches {
  const caches = new Map<Kind, WatchCache>();
  const started = new Set<WatchCache>();
  const dropped = new WeakSet<Kind>();
  let isStarted = false;
  const start = (cache: WatchCache): Promise<void> => {
    started.add(cache);
    return cache.start();
  };
  const add = (kind: Kind): WatchCache => {
    const cache = createWatchCache(kind, etcd, clock, release, costs, log, checkpoint);
    caches.set(kind, cache);
    return cache;
  };
  for (const kind of kinds) if (kind.storagePrefix && hasSchema(kind.schema, release)) add(kind);
  return {
    of(kind) {
      if (dropped.has(kind)) throw resourceNotServed();
      const cache = caches.get(kind) ?? (kind.ownSchema && add(kind));
      if (!cache) throw new Error(`${kind.kind} is not a stored kind`);
      if (isStarted && !started.has(cache)) void start(cache);
      return cache;
    },
    synced: () => [...started].filter(({ isSynced, kind }) => isSynced && !dropped.has(kind)),
    decode(kind, { key, value, modRevision }) {
      const known = caches.get(kind)?.get(key);
      return known?.revision === modRevision && known.text === value
        ? known
        : new StoredVersion(kind, { key, value, modRevision }, false, release);
    },
    drop(kind) {
      dropped.add(kind);
      const cache = caches.get(kind);
      if (!cache) return;
      caches.delete(kind);
      started.delete(cache);
      cache.stop();
      for (const { bytes } of cache.list()) costs.cached(-1, bytes);
    },
    async startAll() {
      isStarted = true;
      await Promise.all([...caches.values()].filter(({ kind }) => !kind.cachedOnDemand).map(start));
    },
    get revision() {
      return Math.max(0, ...[...started].map(({ revision }) => revision));
    },
    get unsynced() {
      const plurals: string[] = [];
      for (const { isSynced, kind } of caches.values()) if (!isSynced && !kind.cachedOnDemand) plurals.push(kind.plural);
      return plurals;
    },
    stop() {
      for (const cache of caches.values()) cache.stop();
    },
  };
}
