/**
 * Shared informers: one reflector and one cache per collection and process, any number of handlers (client-go's
 * SharedIndexInformer and SharedInformerFactory).
 */
import { objectKey, type KubeObject } from '#apimachinery';
import type { Clock, Random, Telemetry, Checkpoint } from '#host';
import { runReflector } from './reflector.ts';
import type { Resource } from './resource.ts';
import type { RestClient } from './rest-client.ts';
import { signalTree, type SignalTree } from './signals.ts';
import { createStore, type IndexFunction, type Lister } from './store.ts';

/** Called after the cache is updated. A handler must not throw or block, and usually just queues a key. */
export interface InformerHandler<T extends KubeObject> {
  /** `inInitialList` is true for objects from the first list. */
  added?(object: T, inInitialList: boolean): void;
  updated?(object: T, old: T): void;
  /** Receives the last known state, which can be stale if the deletion happened while the watch was down. */
  deleted?(object: T): void;
}

/** A cache of a collection, which a list and a watch keep up to date. */
export interface Informer<T extends KubeObject> {
  readonly resource: Resource<T>;
  readonly lister: Lister<T>;
  readonly hasSynced: boolean;
  /** Resolves when `hasSynced` is true. It never resolves if the informer is stopped first. */
  synced(): Promise<void>;
  /** The handler first gets an `added` call for each object that is already cached. */
  addHandler(handler: InformerHandler<T>): void;
  /** Adds an index to the cache, unless one with this name exists. */
  addIndex(name: string, indexOf: IndexFunction<T>): void;
}

export interface InformerScope {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

export interface InformerOptions extends InformerScope {
  readonly client: RestClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly telemetry?: Telemetry;
  /** The interval at which `updated` is called for every object. By default, there is no resync. */
  readonly resyncMs?: number;
  /** Drops managedFields from cached objects, as the controller manager and scheduler do. Updates that omit them leave them unchanged. */
  readonly trimsManagedFields?: boolean;
  /** Preserves the cache across a snapshot, for components that keep working from it while the API server is unavailable. */
  readonly checkpoint?: Checkpoint | undefined;
}

interface RunnableInformer<T extends KubeObject> extends Informer<T> {
  run(signal: AbortSignal): void;
}

/** Creates an unshared informer. Use `informerFactory` if several consumers watch the same collection. */
export function createInformer<T extends KubeObject>(resource: Resource<T>, options: InformerOptions): RunnableInformer<T> {
  const store = createStore<T>();
  const handlers: InformerHandler<T>[] = [];
  let synced = false;
  let waiting: (() => void)[] = [];
  if (options.checkpoint) {
    const checkpoint = options.checkpoint.within(
      `${resource.plural}.${resource.group}/${options.namespace ?? ''}/${options.fieldSelector ?? ''}`,
    );
    synced = checkpoint.keep('synced', () => synced) ?? false;
    for (const object of checkpoint.keepEach('objects', () => store.list().map((each) => [objectKey(each), each] as const)).values())
      store.put(object);
  }
  const changed = (type: 'ADDED' | 'MODIFIED' | 'DELETED', object: T): void => {
    if (type === 'DELETED') {
      store.remove(objectKey(object));
      for (const handler of handlers) handler.deleted?.(object);
      return;
    }
    if (options.trimsManagedFields && object.metadata.managedFields) {
      const { managedFields, ...metadata } = object.metadata;
      object.metadata = metadata;
    }
    const old = store.put(object);
    for (const handler of handlers) {
      if (old) handler.updated?.(object, old);
      else handler.added?.(object, !synced);
    }
  };
  const replace = (objects: readonly T[]): void => {
    const listed = new Set(objects.map(objectKey));
    for (const key of store.keys()) if (!listed.has(key)) changed('DELETED', store.get(key)!);
    for (const object of objects) {
      // Don't notify handlers about objects that didn't change while the watch was down.
      const old = store.get(objectKey(object));
      if (!old || old.metadata.resourceVersion !== object.metadata.resourceVersion) changed('ADDED', object);
    }
    synced = true;
    const resolved = waiting;
    waiting = [];
    for (const resolve of resolved) resolve();
  };
  return {
    resource,
    lister: store,
    get hasSynced() {
      return synced;
    },
    synced: () => (synced ? Promise.resolve() : new Promise((resolve) => waiting.push(resolve))),
    addIndex: (name, indexOf) => store.addIndex(name, indexOf),
    addHandler(handler) {
      handlers.push(handler);
      for (const object of store.list()) handler.added?.(object, true);
    },
    run(signal) {
      void runReflector({ ...options, resource }, { replace, changed }, signal);
      if (!options.resyncMs) return;
      const stop = options.clock.every(options.resyncMs, () => {
        for (const object of store.list()) for (const handler of handlers) handler.updated?.(object, object);
      });
      signal.addEventListener('abort', stop, { once: true });
    },
  };
}

export interface InformerFactory {
  /** Returns the collection's informer, creating it on first use. After `start`, a new informer runs immediately. */
  informer<T extends KubeObject>(resource: Resource<T>, scope?: InformerScope): Informer<T>;
  /** Runs all informers, including those that are created later, until the signal aborts. */
  start(signal: AbortSignal): void;
  /** Stops the informer for a resource that is no longer served. */
  forget(resource: Resource<KubeObject>): void;
  /** Resolves when all informers created so far have synced. */
  synced(): Promise<void>;
}

export function informerFactory(options: Omit<InformerOptions, keyof InformerScope>): InformerFactory {
  const informers = new Map<string, RunnableInformer<KubeObject>>();
  const stopByKey = new Map<string, () => void>();
  let running: SignalTree | undefined;
  const keyOf = ({ group, version, plural }: Resource<KubeObject>, scope: InformerScope = {}): string =>
    [group, version, plural, scope.namespace, scope.labelSelector, scope.fieldSelector].join('|');
  const run = (key: string, informer: RunnableInformer<KubeObject>, tree: SignalTree): void => {
    const { signal, abort, release } = tree.fork();
    stopByKey.set(key, () => {
      abort();
      release();
    });
    informer.run(signal);
  };
  return {
    informer<T extends KubeObject>(resource: Resource<T>, scope: InformerScope = {}) {
      const key = keyOf(resource as Resource<KubeObject>, scope);
      let informer = informers.get(key) as RunnableInformer<T> | undefined;
      if (!informer) {
        informer = createInformer(resource, { ...options, ...scope });
        informers.set(key, informer as unknown as RunnableInformer<KubeObject>);
        if (running) run(key, informer as unknown as RunnableInformer<KubeObject>, running);
      }
      return informer;
    },
    forget(resource) {
      const key = keyOf(resource);
      stopByKey.get(key)?.();
      stopByKey.delete(key);
      informers.delete(key);
    },
    start(signal) {
      if (running) return;
      running = signalTree(signal);
      for (const [key, informer] of informers) run(key, informer, running);
    },
    async synced() {
      await Promise.all([...informers.values()].map((informer) => informer.synced()));
    },
  };
}
