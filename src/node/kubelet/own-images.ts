/**
 * Users can define their own image in a ConfigMap, and pull it from the registry lab.local. This file finds that ConfigMap. Each pull
 * searches all namespaces, because images aren't namespaced.
 */
import type { ConfigMap, OwnImage } from '#api';
import { resources, type RestClient } from '#client';

const tagOf = ({ data }: ConfigMap): string => data?.['tag'] ?? 'latest';

/** Returns the ConfigMap's data. Unless exactly one matches, it rejects with a message for the pod's events. */
export async function definitionOf(client: RestClient | undefined, { labelSelector, tag }: OwnImage): Promise<Record<string, string>> {
  if (!client) throw new Error('a kubelet without an API server cannot read its ConfigMap');
  const { items } = await client.list(resources.configmaps, { labelSelector });
  if (items.length === 0) throw new Error(`not found: no ConfigMap has the label ${labelSelector}`);
  const found = items.filter((item) => tagOf(item) === tag);
  if (found.length === 0)
    throw new Error(`not found: the ConfigMaps with the label ${labelSelector} have the tags ${items.map(tagOf).join(', ')}`);
  if (found.length > 1)
    throw new Error(`several ConfigMaps define it: ${found.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`).join(', ')}`);
  return { ...found[0]!.data };
}
