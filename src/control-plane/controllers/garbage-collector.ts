/**
 * garbage-collector-controller: deletes objects whose owners are gone, and implements foreground deletion and orphaning. It watches every
 * deletable resource, and finds dependents through an index instead of a graph.
 */
import { isConflict, isNotFound, objectKey, type KubeObject, type OwnerReference } from '#apimachinery';
import {
  defineController,
  preferredResources,
  type Informer,
  type ReconcileResult,
  type RestClient,
  type Resource,
  type WorkQueue,
} from '#client';
import { FOREGROUND, isDeletingDependents, isOrphaning, ORPHAN, planCollection, type OwnerState } from './garbage-collector/plan.ts';
import type { ManagerContext, ManagerController } from './manager/settings.ts';

const OWNER_INDEX = 'ownerReferences.uid';
const RESYNC_MS = 30_000;

/** The requeue delay for an object whose owner isn't in the cache yet. */
const UNSEEN_OWNER_MS = 1_000;

interface Monitored {
  readonly resource: Resource<KubeObject>;
  readonly informer: Informer<KubeObject>;
}

const monitorKey = ({ group, plural }: { group: string; plural: string }): string => `${group}/${plural}`;

/** Manages the informers for all monitored resources, and looks up owners and dependents across them. */
function monitors(context: ManagerContext) {
  const monitored = new Map<string, Monitored>();
  /** The monitored resources by `group/kind`, for resolving owner references. */
  const byKind = new Map<string, Monitored>();
  const keyOf = (resource: Resource<KubeObject>, object: KubeObject): string => `${monitorKey(resource)} ${objectKey(object)}`;
  const dependentsOf = (uid: string): { resource: Resource<KubeObject>; object: KubeObject }[] =>
    [...monitored.values()].flatMap(({ resource, informer }) =>
      informer.lister.byIndex(OWNER_INDEX, uid).map((object) => ({ resource, object })),
    );
  const watch = (resource: Resource<KubeObject>, queue: WorkQueue, isNewKind: boolean): void => {
    // Recheck the objects whose owner is of the new kind, because that owner may have been deleted before discovery found the kind.
    if (isNewKind)
      for (const each of monitored.values())
        for (const object of each.informer.lister.list())
          if (object.metadata.ownerReferences?.some(({ kind }) => kind === resource.kind)) queue.add(keyOf(each.resource, object));
    const informer = context.informers.informer(resource);
    monitored.set(monitorKey(resource), { resource, informer });
    byKind.set(`${resource.group}/${resource.kind}`, { resource, informer });
    informer.addIndex(OWNER_INDEX, (object) => (object.metadata.ownerReferences ?? []).map(({ uid }) => uid));
    const addIfConcerned = (object: KubeObject): void => {
      // Queue the object if an owner is missing from the cache or in foreground deletion. If all owners are cached and live, there's
      // nothing to do yet: the handlers below queue the object when an owner is deleted.
      const isInDoubt = object.metadata.ownerReferences?.some((reference) => {
        const owner = ownerOf(reference, object.metadata.namespace)?.object;
        return !owner || isDeletingDependents(owner);
      });
      if (isInDoubt || isOrphaning(object) || isDeletingDependents(object)) queue.add(keyOf(resource, object));
    };
    informer.addHandler({
      added: addIfConcerned,
      updated(object, old) {
        addIfConcerned(object);
        if (isDeletingDependents(object) && !isDeletingDependents(old))
          for (const dependent of dependentsOf(object.metadata.uid ?? '')) queue.add(keyOf(dependent.resource, dependent.object));
      },
      deleted(object) {
        for (const dependent of dependentsOf(object.metadata.uid ?? '')) queue.add(keyOf(dependent.resource, dependent.object));
        // Queue the owners that are in foreground deletion, because they may have been waiting for this dependent.
        for (const owner of object.metadata.ownerReferences ?? []) {
          const found = ownerOf(owner, object.metadata.namespace);
          if (found?.object && isDeletingDependents(found.object)) queue.add(keyOf(found.monitor.resource, found.object));
        }
      },
    });
  };
  /** Stops monitoring a resource that is no longer served. */
  const unwatch = (resource: Resource<KubeObject>): void => {
    monitored.delete(monitorKey(resource));
    byKind.delete(`${resource.group}/${resource.kind}`);
    context.informers.forget(resource);
  };
  const ownerOf = (
    owner: OwnerReference,
    namespace: string | undefined,
  ): { monitor: Monitored; object: KubeObject | undefined } | undefined => {
    const slash = owner.apiVersion.indexOf('/');
    const group = slash < 0 ? '' : owner.apiVersion.slice(0, slash);
    const monitor = byKind.get(`${group}/${owner.kind}`);
    if (!monitor) return undefined;
    const key = monitor.resource.scope === 'Namespaced' ? `${namespace ?? ''}/${owner.name}` : owner.name;
    const object = monitor.informer.lister.get(key);
    return { monitor, object: object?.metadata.uid === owner.uid ? object : undefined };
  };
  return { monitored, keyOf, dependentsOf, watch, unwatch, ownerOf };
}

/** Makes the garbage collector's API calls. */
class Collector {
  constructor(
    private readonly client: RestClient,
    private readonly graph: ReturnType<typeof monitors>,
  ) {}

  private patchOwners(resource: Resource<KubeObject>, object: KubeObject, uids: readonly string[]): Promise<KubeObject> {
    const ownerReferences = (object.metadata.ownerReferences ?? []).filter(({ uid }) => !uids.includes(uid));
    return this.client.patch(resource, object.metadata.name, object.metadata.namespace, 'merge', {
      metadata: {
        uid: object.metadata.uid,
        resourceVersion: object.metadata.resourceVersion,
        ownerReferences: ownerReferences.length ? ownerReferences : null,
      },
    });
  }

  private removeFinalizer(resource: Resource<KubeObject>, object: KubeObject, finalizer: string): Promise<KubeObject> {
    const finalizers = (object.metadata.finalizers ?? []).filter((name) => name !== finalizer);
    return this.client.patch(resource, object.metadata.name, object.metadata.namespace, 'merge', {
      metadata: { resourceVersion: object.metadata.resourceVersion, finalizers: finalizers.length ? finalizers : null },
    });
  }

  /** Looks up an owner in the cache, then on the API server. `isUnseen` means that it exists but isn't cached yet. */
  private async stateOf(owner: OwnerReference, namespace: string | undefined): Promise<{ state: OwnerState; isUnseen?: boolean }> {
    const found = this.graph.ownerOf(owner, namespace);
    // An owner of an unmonitored kind is assumed to exist.
    if (!found) return { state: 'solid' };
    let object = found.object;
    if (!object) {
      try {
        object = await this.client.get(
          found.monitor.resource,
          owner.name,
          found.monitor.resource.scope === 'Namespaced' ? namespace : undefined,
        );
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    }
    if (object?.metadata.uid !== owner.uid) return { state: 'absent' };
    return { state: isDeletingDependents(object) ? 'waiting' : 'solid', isUnseen: !found.object };
  }

  private async orphanDependents(resource: Resource<KubeObject>, object: KubeObject): Promise<void> {
    for (const dependent of this.graph.dependentsOf(object.metadata.uid ?? '')) {
      await this.patchOwners(dependent.resource, dependent.object, [object.metadata.uid ?? '']).catch((error: unknown) => {
        if (!isNotFound(error)) throw error;
      });
    }
    await this.removeFinalizer(resource, object, ORPHAN);
  }

  private async finishForeground(resource: Resource<KubeObject>, object: KubeObject, queue: WorkQueue | undefined): Promise<void> {
    const dependents = this.graph.dependentsOf(object.metadata.uid ?? '');
    const blocking = dependents.filter((dependent) =>
      dependent.object.metadata.ownerReferences?.some(({ uid, blockOwnerDeletion }) => uid === object.metadata.uid && blockOwnerDeletion),
    );
    if (!blocking.length) await this.removeFinalizer(resource, object, FOREGROUND);
    else
      for (const dependent of blocking)
        if (!dependent.object.metadata.deletionTimestamp) queue?.add(this.graph.keyOf(dependent.resource, dependent.object));
  }

  /**
   * Handles an object's orphan or foregroundDeletion finalizer. Otherwise it deletes the object if its owners are gone, or removes stale
   * owner references. Returns true if the object must be requeued, because the deletion of an uncached owner could be missed.
   */
  async collect(resource: Resource<KubeObject>, object: KubeObject, queue: WorkQueue | undefined): Promise<boolean> {
    if (isOrphaning(object) || isDeletingDependents(object)) {
      await (isOrphaning(object) ? this.orphanDependents(resource, object) : this.finishForeground(resource, object, queue));
      return false;
    }
    const states = new Map<string, OwnerState>();
    let hasUnseen = false;
    for (const owner of object.metadata.ownerReferences ?? []) {
      const { state, isUnseen = false } = await this.stateOf(owner, object.metadata.namespace);
      states.set(owner.uid, state);
      hasUnseen ||= isUnseen;
    }
    const plan = planCollection(object, (owner) => states.get(owner.uid)!, this.graph.dependentsOf(object.metadata.uid ?? '').length > 0);
    if (plan.action === 'unlink') await this.patchOwners(resource, object, plan.uids);
    if (plan.action !== 'delete') return hasUnseen;
    // The UID precondition protects a new object with the same name.
    const preconditions = { ...(object.metadata.uid && { uid: object.metadata.uid }) };
    await this.client.delete(resource, object.metadata.name, object.metadata.namespace, {
      preconditions,
      propagationPolicy: plan.propagationPolicy,
    });
    return false;
  }
}

/** The garbage collector. Queue keys are `group/plural namespace/name`, and the special key `resources` refreshes discovery. */
export const garbageCollectorController: ManagerController = defineController({
  name: 'garbage-collector-controller',
  account: 'generic-garbage-collector',
  workers: 20,
  build(context) {
    const { client, clock, signal } = context;
    const graph = monitors(context);
    const collector = new Collector(client, graph);
    let queue: WorkQueue | undefined;
    const discover = async (): Promise<void> => {
      const { resources: served, failures } = await preferredResources(client);
      const hasDiscovered = graph.monitored.size > 0;
      const servedKeys = new Set(served.map(monitorKey));
      // Only stop monitoring missing resources if discovery was complete, because a group that didn't respond may still exist.
      if (failures.length === 0) for (const [key, { resource }] of graph.monitored) if (!servedKeys.has(key)) graph.unwatch(resource);
      for (const resource of served) {
        const isCollected =
          resource.verbs.includes('delete') &&
          resource.verbs.includes('list') &&
          resource.verbs.includes('watch') &&
          resource.plural !== 'events';
        if (isCollected && !graph.monitored.has(monitorKey(resource))) graph.watch(resource, queue!, hasDiscovered);
      }
    };
    return {
      watches: [],
      started(own) {
        queue = own;
        own.add('resources');
        const stop = clock.every(RESYNC_MS, () => own.add('resources'));
        signal.addEventListener('abort', stop, { once: true });
      },
      async reconcile(key): Promise<ReconcileResult | void> {
        if (key === 'resources') return discover();
        const [resourceKey = '', name = ''] = key.split(' ');
        const monitor = graph.monitored.get(resourceKey);
        const object = monitor?.informer.lister.get(name);
        if (!monitor || !object) return undefined;
        // Wait for all caches, since a missing owner may just not be listed yet.
        if ([...graph.monitored.values()].some(({ informer }) => !informer.hasSynced)) return { requeueAfterMs: 100 };
        try {
          if (await collector.collect(monitor.resource, object, queue)) return { requeueAfterMs: UNSEEN_OWNER_MS };
        } catch (error) {
          if (isNotFound(error)) return undefined;
          if (isConflict(error)) return { requeueAfterMs: 20 };
          throw error;
        }
        return undefined;
      },
    };
  },
});
