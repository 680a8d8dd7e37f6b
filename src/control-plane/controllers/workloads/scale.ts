/** Finds and reads the scale subresource of any workload kind. */
import { kindByGroupKind } from '#api';
import { isNotFound } from '#apimachinery';
import { preferredResources, type RestClient } from '#client';

export interface ScaleTarget {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly name: string;
}

export interface Scale {
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly resourceVersion?: string };
  readonly spec: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number; readonly selector?: string };
}

/**
 * Returns the path of a workload's scale subresource, or undefined if its kind isn't served. Custom kinds are looked up through discovery.
 */
export async function scalePath(client: RestClient, target: ScaleTarget, namespace: string): Promise<string | undefined> {
  const { apiVersion = 'v1', kind, name } = target;
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0]! : '';
  const known =
    kindByGroupKind(group, kind) ??
    (await preferredResources(client)).resources.find((resource) => resource.group === group && resource.kind === kind);
  if (!known) return undefined;
  const root = group === '' ? `/api/${known.version}` : `/apis/${group}/${known.version}`;
  return `${root}/namespaces/${namespace}/${known.plural}/${name}/scale`;
}

/** Fetches a Scale, or returns undefined if it doesn't exist. */
export async function readScale(client: RestClient, path: string): Promise<Scale | undefined> {
  try {
    return await client.json<Scale>({ method: 'GET', path });
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}
