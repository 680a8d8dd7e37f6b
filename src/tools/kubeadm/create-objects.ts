/** Creates the API objects of kubeadm's phases. Each function is idempotent. */
import { kindOf } from '#api';
import { isAlreadyExists, StatusError } from '#apimachinery';
import type { Resource, RestClient } from '#client';
import type { ApiObject } from './api-objects.ts';
import type { Waiter } from './waiter.ts';

/** Creates objects in order, and skips those that exist. Returns the objects whose kind is unknown, for the caller to report. */
export async function applyInitObjects(client: RestClient, objects: readonly ApiObject[]): Promise<ApiObject[]> {
  const unknown: ApiObject[] = [];
  for (const object of objects) {
    const kind = kindOf(object.apiVersion, object.kind);
    if (!kind) {
      unknown.push(object);
      continue;
    }
    try {
      await client.create(kind as Resource, object);
    } catch (error) {
      if (!(error instanceof StatusError) || !isAlreadyExists(error)) throw error;
    }
  }
  return unknown;
}

/** Creates objects in order, and merge-patches those that exist. */
export async function createOrUpdate(client: RestClient, objects: readonly ApiObject[]): Promise<void> {
  for (const object of objects) {
    const kind = kindOf(object.apiVersion, object.kind) as Resource | undefined;
    if (!kind) throw new Error(`the API has no ${object.kind}`);
    try {
      await client.create(kind, object);
    } catch (error) {
      if (!(error instanceof StatusError) || !isAlreadyExists(error)) throw error;
      const { name, namespace } = object.metadata;
      await client.patch(kind, name, namespace, 'merge', object);
    }
  }
}

/** Like `createOrUpdate`, but retries each object after any error. Rejects with CommandError. */
export async function storeObjects(waiter: Waiter, client: RestClient, objects: readonly ApiObject[]): Promise<void> {
  for (const object of objects)
    await waiter.until({ limit: 'kubernetesAPICall', failure: `unable to create *v1.${object.kind}` }, () =>
      createOrUpdate(client, [object]),
    );
}
