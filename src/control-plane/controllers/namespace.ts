/**
 * namespace-controller: empties a terminating namespace, starting with its pods. It reports the remaining content in conditions, and
 * finalizes the namespace once it's empty.
 */
import type { Namespace } from '#api';
import { asDouble, deepEqual, formatTime, isConflict, isMethodNotSupported, isNotFound, type KubeObject } from '#apimachinery';
import { defineController, preferredResources, resourcePath, resources, watchObjects, type RestClient, type ServedResource } from '#client';
import { errorMessage } from '#stdlib';
import { namespaceConditions, type Remaining } from './namespace/conditions.ts';
import type { ManagerController } from './manager/settings.ts';

const FINALIZER = 'kubernetes';
/**
 * The delay before a namespace is emptied, so that all API servers see the deletion and start rejecting new objects
 * (namespaceDeletionGracePeriod).
 */
const DELETION_GRACE_MS = 5_000;
/** The estimated time for finalizers to finish (finalizerEstimateSeconds). The requeue delay is half the longest estimate plus a second. */
const FINALIZER_SECONDS = 15;

/** Deletes a resource's objects in the namespace, and returns those that remain. */
async function deleteAll(client: RestClient, resource: ServedResource, namespace: string): Promise<readonly KubeObject[]> {
  if (resource.verbs.includes('deletecollection')) {
    try {
      await client.deleteCollection(resource, { namespace, propagationPolicy: 'Background' });
    } catch (error) {
      if (!isMethodNotSupported(error) && !isNotFound(error)) throw error;
    }
  }
  const { items } = await client.list(resource, { namespace });
  if (resource.verbs.includes('deletecollection')) return items;
  for (const item of items) {
    try {
      await client.delete(resource, item.metadata.name, namespace, { propagationPolicy: 'Background' });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
  return (await client.list(resource, { namespace })).items;
}

async function deleteContent(client: RestClient, namespace: string): Promise<Remaining & { graceSeconds: number }> {
  const discovered = await preferredResources(client);
  const targets = discovered.resources.filter(
    ({ scope, verbs, group, plural }) =>
      scope === 'Namespaced' && verbs.includes('delete') && verbs.includes('list') && !(group === 'events.k8s.io' && plural === 'events'),
  );
  const byResource = new Map<string, number>();
  const byFinalizer = new Map<string, number>();
  const deletionFailures: string[] = [];
  let graceSeconds = 0;
  const empty = async (resource: ServedResource): Promise<void> => {
    try {
      const left = await deleteAll(client, resource, namespace);
      if (!left.length) return;
      byResource.set(`${resource.plural}.${resource.group}`, left.length);
      for (const object of left) {
        const finalizerSeconds = object.metadata.finalizers?.length ? FINALIZER_SECONDS : 0;
        graceSeconds = Math.max(graceSeconds, asDouble(object.metadata.deletionGracePeriodSeconds ?? 0), finalizerSeconds);
        for (const finalizer of object.metadata.finalizers ?? []) byFinalizer.set(finalizer, (byFinalizer.get(finalizer) ?? 0) + 1);
      }
    } catch (error) {
      deletionFailures.push(errorMessage(error));
    }
  };
  const isPods = (resource: ServedResource): boolean => resource.group === '' && resource.plural === 'pods';
  for (const resource of targets.filter(isPods)) await empty(resource);
  // Other objects are only deleted once the pods that might need them are gone (OrderedNamespaceDeletion).
  if (!byResource.size && !deletionFailures.length) await Promise.all(targets.filter((resource) => !isPods(resource)).map(empty));
  return { byResource, byFinalizer, deletionFailures, discoveryFailures: discovered.failures, graceSeconds };
}

async function finalize(client: RestClient, namespace: Namespace): Promise<void> {
  const finalizers = (namespace.spec?.finalizers ?? []).filter((finalizer) => finalizer !== FINALIZER);
  const path = resourcePath(resources.namespaces as never, undefined, namespace.metadata.name, 'finalize');
  await client.json({ method: 'PUT', path, body: { ...namespace, spec: { ...namespace.spec, finalizers } } });
}

export const namespaceController: ManagerController = defineController({
  name: 'namespace-controller',
  workers: 10,
  build({ client, informers, clock }) {
    const namespaces = informers.informer(resources.namespaces);
    return {
      watches: [watchObjects(namespaces, ({ metadata }) => (metadata.deletionTimestamp ? [metadata.name] : []), DELETION_GRACE_MS)],
      backOff: { baseDelayMs: 5_000, maxDelayMs: 60_000 },
      async reconcile(name) {
        const cached = namespaces.lister.get(name);
        if (!cached?.metadata.deletionTimestamp || !cached.spec?.finalizers?.includes(FINALIZER)) return undefined;
        try {
          let namespace = await client.get(resources.namespaces, name);
          if (namespace.metadata.uid !== cached.metadata.uid || !namespace.spec?.finalizers?.includes(FINALIZER)) return undefined;
          if (namespace.status?.phase !== 'Terminating')
            namespace = await client.updateStatus(resources.namespaces, {
              ...namespace,
              status: { ...namespace.status, phase: 'Terminating' },
            });
          const left = await deleteContent(client, name);
          const conditions = namespaceConditions(namespace.status?.conditions, left, formatTime(clock.wallMs()));
          if (!deepEqual(conditions, namespace.status?.conditions))
            namespace = await client.updateStatus(resources.namespaces, { ...namespace, status: { ...namespace.status, conditions } });
          if (left.deletionFailures.length || left.discoveryFailures.length)
            throw new Error([...left.deletionFailures, ...left.discoveryFailures].join(', '));
          if (left.byResource.size) return { requeueAfterMs: (Math.floor(left.graceSeconds / 2) + 1) * 1_000 };
          await finalize(client, namespace);
        } catch (error) {
          if (isNotFound(error)) return undefined;
          if (isConflict(error)) return { requeueAfterMs: 1_000 };
          throw error;
        }
        return undefined;
      },
    };
  },
});
