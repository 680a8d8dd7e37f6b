/**
 * resourcequota-controller: counts each namespace's usage and writes it to the status of its quotas.
 *
 * Admission adds a new object's usage to the quota in the transaction that stores the object, and a recount must not undo that. The
 * informers may lack that object, so their count only shows whether the status looks wrong. If it does, the controller lists the objects
 * from the API server and writes that count. The write conflicts if admission has changed the quota in the meantime.
 */
import { addUsage, hasSchema, isInScope, kinds, usageOf, usageUnder, type ResourceQuota, type Usage } from '#api';
import { canonicalQuantity, deepEqual, formatQuantity, isConflict, isNotFound, objectKey, type KubeObject } from '#apimachinery';
import { defineController, resources, watchObjects, type Informer, type Watch } from '#client';
import type { ManagerContext, ManagerController } from './manager/settings.ts';

/** The default of --resource-quota-sync-period. */
const SYNC_MS = 300_000;
/** How often a quota is recounted while it counts a resource without an informer, whose deletions would otherwise go unnoticed. */
const POLL_MS = 10_000;
/**
 * The delay before a recount after admission has added usage or a write has conflicted, so that a burst of new objects causes few recounts.
 */
const SETTLE_MS = 1_000;
/** The resources that are counted through informers, which other controllers run anyway. */
const WATCHED_RESOURCES = [
  resources.pods,
  resources.services,
  resources.persistentvolumeclaims,
  resources.configmaps,
  resources.secrets,
  resources.serviceaccounts,
  resources.replicationcontrollers,
  resources.resourcequotas,
  resources.deployments,
  resources.replicasets,
  resources.statefulsets,
  resources.daemonsets,
  resources.jobs,
  resources.cronjobs,
] as const;

interface Counted {
  readonly group: string;
  readonly plural: string;
}
type ListObjects = (resource: Counted) => Promise<readonly KubeObject[]> | readonly KubeObject[];

/** Returns the resource whose objects count against an entry of `spec.hard`, such as `count/jobs.batch`. */
function resourceOf(name: string): Counted {
  const [, plural, group = ''] = /^count\/([^.]+)(?:\.(.+))?$/.exec(name) ?? [];
  if (plural) return { group, plural };
  if (name === 'requests.storage' || name.includes('.storageclass.storage.k8s.io/')) return { group: '', plural: 'persistentvolumeclaims' };
  if (name.endsWith('.deviceclass.resource.k8s.io/devices')) return resources.resourceclaims;
  const [first] = name.split('.');
  return { group: '', plural: WATCHED_RESOURCES.find((each) => each.group === '' && each.plural === first)?.plural ?? 'pods' };
}

/** Lists a namespace's objects from the API server, bypassing the informers. Returns an empty list if the resource isn't served. */
async function listStored(
  { client, settings }: ManagerContext,
  namespace: string,
  { group, plural }: Counted,
): Promise<readonly KubeObject[]> {
  const kind = kinds.find((each) => each.group === group && each.plural === plural && hasSchema(each.schema, settings.release));
  if (kind) return kind.scope === 'Namespaced' && kind.storagePrefix ? (await client.list(kind, { namespace })).items : [];
  if (!group) return [];
  const get = <T>(path: string): Promise<T | undefined> =>
    client.json<T>({ method: 'GET', path }).catch((error: unknown) => {
      if (!isNotFound(error)) throw error;
      return undefined;
    });
  const discovered = await get<{ versions: readonly { groupVersion: string }[] }>(`/apis/${group}`);
  for (const { groupVersion } of discovered?.versions ?? []) {
    const list = await get<{ items: readonly KubeObject[] }>(`/apis/${groupVersion}/namespaces/${namespace}/${plural}`);
    if (list) return list.items;
  }
  return [];
}

const hardOf = ({ spec }: ResourceQuota): Record<string, string> =>
  Object.fromEntries(Object.entries(spec?.hard ?? {}).map(([name, amount]) => [name, canonicalQuantity(amount)]));

async function statusOf(quota: ResourceQuota, list: ListObjects, nowMs: number): Promise<Record<'hard' | 'used', Record<string, string>>> {
  const hard = hardOf(quota);
  const counted = new Map(
    Object.keys(hard)
      .map(resourceOf)
      .map((each) => [`${each.group}/${each.plural}`, each]),
  );
  let usage: Usage = {};
  for (const { group, plural } of counted.values())
    for (const object of await list({ group, plural }))
      if (isInScope(quota, group, plural, object)) usage = addUsage(usage, usageOf(group, plural, object, nowMs));
  return {
    hard,
    used: Object.fromEntries(Object.entries(usageUnder(quota, usage)).map(([name, amount]) => [name, formatQuantity(amount)])),
  };
}

/** Recounts a namespace's quotas when an object is deleted or its usage changes. Admission has already charged new objects. */
const watchUsage = (informer: Informer<KubeObject>, { group, plural }: Counted, quotas: Informer<ResourceQuota>): Watch => ({
  informer,
  connect(queue) {
    const recount = (object: KubeObject, old?: KubeObject): void => {
      for (const quota of quotas.lister.inNamespace(object.metadata.namespace ?? '')) {
        const charge = (each: KubeObject): Usage =>
          usageUnder(quota, isInScope(quota, group, plural, each) ? usageOf(group, plural, each) : {});
        if (!old || !deepEqual(charge(object), charge(old))) queue.add(objectKey(quota));
      }
    };
    informer.addHandler({ deleted: (object) => recount(object), updated: recount });
  },
});

export const resourceQuotaController: ManagerController = defineController({
  name: 'resourcequota-controller',
  workers: 5,
  build(context) {
    const { client, clock, informers } = context;
    const quotas = informers.informer(resources.resourcequotas);
    const caches = WATCHED_RESOURCES.map((resource) => ({
      resource,
      informer: informers.informer(resource as typeof resources.pods) as Informer<KubeObject>,
    }));
    const informerOf = ({ group, plural }: Counted): Informer<KubeObject> | undefined =>
      caches.find(({ resource }) => resource.group === group && resource.plural === plural)?.informer;
    const isPolled = ({ status }: ResourceQuota): boolean =>
      Object.entries(status?.used ?? {}).some(([name, amount]) => amount !== '0' && !informerOf(resourceOf(name)));
    /** Whether a quota needs an immediate recount, because it's new or its limits changed. A change to only `status.used` can wait. */
    const isUrgent = (quota: ResourceQuota, old?: ResourceQuota): boolean =>
      !old || !deepEqual(quota.spec, old.spec) || !deepEqual(hardOf(quota), quota.status?.hard ?? {});

    return {
      watches: [
        watchObjects(quotas, (quota, old) => (isUrgent(quota, old) ? [objectKey(quota)] : [])),
        watchObjects(quotas, undefined, SETTLE_MS),
        ...caches.map(({ informer, resource }) => watchUsage(informer, resource, quotas)),
      ],
      async reconcile(key) {
        const quota = quotas.lister.get(key);
        if (!quota) return undefined;
        const { namespace = '' } = quota.metadata;
        const stored: ListObjects = (resource) => listStored(context, namespace, resource);
        const cached: ListObjects = (resource) => informerOf(resource)?.lister.inNamespace(namespace) ?? stored(resource);
        const current = { hard: quota.status?.hard ?? {}, used: quota.status?.used ?? {} };
        const nowMs = clock.wallMs();
        if (deepEqual(await statusOf(quota, cached, nowMs), current)) return { requeueAfterMs: isPolled(quota) ? POLL_MS : SYNC_MS };
        const status = await statusOf(quota, stored, nowMs);
        try {
          await client.updateStatus(resources.resourcequotas, { ...quota, status });
        } catch (error) {
          if (!isConflict(error) && !isNotFound(error)) throw error;
          return { requeueAfterMs: SETTLE_MS };
        }
        return { requeueAfterMs: isPolled({ ...quota, status }) ? POLL_MS : SYNC_MS };
      },
    };
  },
});
