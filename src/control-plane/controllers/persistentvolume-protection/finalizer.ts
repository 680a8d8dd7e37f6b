/** Adds and removes the finalizers that protect storage objects while they're in use. */
import { isConflict, isNotFound, type KubeObject } from '#apimachinery';
import type { Resource, RestClient } from '#client';

export async function setFinalizer<T extends KubeObject>(
  client: RestClient,
  resource: Resource<T>,
  object: T,
  finalizer: string,
  isWanted: boolean,
): Promise<void> {
  const finalizers = object.metadata.finalizers ?? [];
  if (finalizers.includes(finalizer) === isWanted) return;
  const changed = isWanted ? [...finalizers, finalizer] : finalizers.filter((each) => each !== finalizer);
  try {
    await client.update(resource, { ...object, metadata: { ...object.metadata, finalizers: changed } });
  } catch (error) {
    // Ignore a conflict, because the watch will deliver the newer version and trigger another sync.
    if (!isConflict(error) && !isNotFound(error)) throw error;
  }
}
