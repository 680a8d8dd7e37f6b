/** Creates default objects that are missing from the cache. It's not an error if another API server creates them first. */
import { applyDefaults, beforeCreate, kindOf, storageKey } from '#api';
import { applyConfiguration, deepCopy, fieldsOf, invalidObject, isAlreadyExists, type KubeObject } from '#apimachinery';
import type { Core } from '../core.ts';
import { createObject } from '../registry/create.ts';
import { deleteObject } from '../registry/delete.ts';
import { updateObject } from '../registry/update.ts';
import { fieldWriteOf, loopbackContext, recordManagedFields, schemaOf } from '../registry/write-context.ts';
import { bindsOtherRole, completedPolicy } from './reconcile.ts';

/** Creates the object if it's missing, or reconciles an existing default role or binding. Throws StatusError. */
export async function ensureObject(core: Core, object: KubeObject): Promise<void> {
  const kind = kindOf(object.apiVersion, object.kind);
  if (!kind) throw new Error(`${object.apiVersion} ${object.kind} is not registered`);
  const { name, namespace = '' } = object.metadata;
  const cache = core.caches.of(kind);
  await cache.start();
  const stored = cache.get(storageKey(kind, name, namespace))?.object;
  if (stored && bindsOtherRole(stored, object)) {
    const options = { dryRun: false, preconditions: { uid: stored.metadata.uid } };
    await deleteObject(core, kind, namespace, name, options, loopbackContext(core));
  } else if (stored) {
    const make = (current: KubeObject = stored): KubeObject => completedPolicy(current, object) ?? deepCopy(current);
    if (completedPolicy(stored, object)) await updateObject(core, { kind, namespace, name, make }, loopbackContext(core));
    return;
  }
  try {
    await createObject(core, kind, namespace, applyDefaults(kind, deepCopy(object), core.config.release), loopbackContext(core));
  } catch (error) {
    if (!isAlreadyExists(error)) throw error;
  }
}

/** Creates a missing object together with its status, so that no second write is needed for the status. Throws StatusError. */
export async function ensureWithStatus(core: Core, object: KubeObject, manager: string, statusManager?: string): Promise<void> {
  const kind = kindOf(object.apiVersion, object.kind);
  if (!kind) throw new Error(`${object.apiVersion} ${object.kind} is not registered`);
  const key = storageKey(kind, object.metadata.name, object.metadata.namespace);
  const cache = core.caches.of(kind);
  await cache.start();
  if (cache.get(key)) return;
  const context = { ...loopbackContext(core), manager };
  const { status, ...wanted } = deepCopy(fieldsOf(object));
  const created = applyDefaults(kind, wanted as unknown as KubeObject, core.config.release);
  recordManagedFields(kind, undefined, created, fieldWriteOf(kind, undefined, context));
  const errors = beforeCreate(kind, created, core.strategyContext());
  if (errors.length > 0) throw invalidObject(kind, created.metadata.name, errors);
  const withStatus = { ...created, status } as KubeObject;
  if (statusManager) {
    const subresource = kind.subresources.find(({ name }) => name === 'status');
    const write = { ...fieldWriteOf(kind, subresource, context), manager: statusManager, force: true };
    // Drop empty strings, so that the status manager doesn't own the fields that it leaves empty.
    const reported: unknown = JSON.parse(JSON.stringify(status, (_, value: unknown) => (value === '' ? undefined : value)));
    const applied = { kind: object.kind, apiVersion: object.apiVersion, metadata: { name: object.metadata.name }, status: reported };
    withStatus.metadata = applyConfiguration(created, applied, schemaOf(kind), write).metadata;
  }
  // If the key exists, another server has already written the same object.
  await core.store.create(kind, key, withStatus);
}

/** The number of batches in `ensureInBatches`: one for each API server of a typical highly available cluster. */
const BATCHES = 3;

/**
 * Creates all missing objects, in batches that etcd can write together. Each server begins with a different batch, so servers that start
 * together split the work.
 */
export async function ensureInBatches(core: Core, objects: readonly KubeObject[], ensure = ensureObject): Promise<void> {
  const first = Number(core.config.advertiseAddress.split('.').at(-1)) || 0;
  for (let turn = first; turn < first + BATCHES; turn++) {
    const batch = objects.filter((_, at) => at % BATCHES === turn % BATCHES);
    // Another server may be writing this batch. One object goes first, and by the time etcd answers, the cache has that server's writes.
    if (turn > first && batch.length > 0) await ensure(core, batch.shift()!);
    await Promise.all(batch.map((object) => ensure(core, object)));
  }
}
