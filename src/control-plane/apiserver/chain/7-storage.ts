/**
 * Stage 7, storage. It writes the object to etcd with compare-and-swap, except in a dry run. After a conflict with another writer, an
 * update repeats stages 4 to 6. A deletion is retried too, but passes admission only once.
 */
import { storageKey, type Kind } from '#api';
import type { KubeObject } from '#apimachinery';
import type { Core } from '../core.ts';
import type { PrepareLinked, Stored, UpdateDecision } from '../store/object-store.ts';

/** Stores a new object, and allocates the IP and ports that a Service needs. Returns undefined if the name is taken. */
export async function storeNew(
  core: Core,
  kind: Kind,
  object: KubeObject,
  dryRun: boolean,
  linked?: PrepareLinked,
): Promise<KubeObject | undefined> {
  const key = storageKey(kind, object.metadata.name, object.metadata.namespace ?? '');
  const reservation = await core.services.reserve(kind, object, undefined, dryRun);
  try {
    if (dryRun) return (await core.store.get(kind, key)) ? undefined : object;
    const stored = await core.store.create(kind, key, object, linked);
    if (stored) reservation.keep();
    return stored;
  } finally {
    await reservation.settle();
  }
}

/**
 * Updates, removes or keeps a stored object as `decide` says, and returns the resulting object. Passing `cached` avoids the first read from
 * etcd.
 */
export async function storeDecision(
  core: Core,
  kind: Kind,
  key: string,
  decide: (current: Stored | undefined) => Promise<UpdateDecision>,
  { dryRun, cached }: { readonly dryRun: boolean; readonly cached?: Stored | undefined },
): Promise<KubeObject> {
  if (!dryRun) return core.store.update(kind, key, decide, cached ? { cached } : {});
  const current = await core.store.get(kind, key);
  const decision = await decide(current);
  if ('put' in decision) return decision.put;
  if (!current) throw new Error('cannot keep or delete an object that does not exist');
  return current.object;
}
