/** The cluster data that templates can read: `.Capabilities` and the `lookup` function. */
import { formatGroupVersionKind, isNotFound } from '#apimachinery';
import { apiVersionOfResource, pathOf, type Session } from '#kubectl';
import type { Values } from '../chart/chart.ts';
import { HelmError, type Invocation } from '../command.ts';
import { withContext } from '../errors.ts';

/** Requests the server's version, which is how Helm finds out whether the cluster is reachable. */
export async function checkReachable(session: Session): Promise<string> {
  const request = { method: 'GET', path: '/version' };
  const { gitVersion } = await withContext('kubernetes cluster unreachable', () => session.json<{ gitVersion: string }>(request));
  return gitVersion;
}

/** The cluster's version, and its API versions both as `apps/v1` and as `apps/v1/Deployment`. */
export async function clusterCapabilities({ session }: Invocation): Promise<{ kubeVersion: string; apiVersions: readonly string[] }> {
  const kubeVersion = await checkReachable(session);
  session.discovery.invalidate();
  const resources = await withContext('could not get apiVersions from Kubernetes', () => session.discovery.resources());
  const kinds = resources.map((resource) => `${apiVersionOfResource(resource)}/${resource.kind}`);
  return { kubeVersion, apiVersions: [...new Set([...(await session.discovery.groupVersions()), ...kinds])] };
}

/** Converts the whole numbers in an API object to bigints, because Go reads them as int64 and templates can tell those from floats. */
function withIntegers(value: unknown): unknown {
  if (Number.isInteger(value)) return BigInt(value as number);
  if (Array.isArray(value)) return value.map(withIntegers);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withIntegers(item)]));
}

/** Returns the `lookup` function. It gets one object, or a list if the name is empty. A missing object gives an empty map. */
export function clusterLookup(
  invocation: Invocation,
): (apiVersion: string, kind: string, namespace: string, name: string) => Promise<Values> {
  return async (apiVersion, kind, namespace, name) => {
    const { session } = invocation;
    if (!(await session.discovery.groupVersions()).includes(apiVersion)) {
      const what = formatGroupVersionKind(apiVersion, kind);
      throw new HelmError(`unable to get apiresource from unstructured: ${what}: the server could not find the requested resource`);
    }
    const api = (await session.discovery.resources()).find((one) => one.kind === kind && apiVersionOfResource(one) === apiVersion);
    if (!api || (name && !namespace && api.scope === 'Namespaced')) return {};
    try {
      const path = pathOf(api, namespace || undefined, name || undefined);
      const found = await session.json<{ items?: Values[] }>({ method: 'GET', path });
      return withIntegers(name ? found : { ...found, items: found.items?.map((item) => ({ apiVersion, kind, ...item })) ?? [] }) as Values;
    } catch (error) {
      if (isNotFound(error)) return {};
      throw error;
    }
  };
}
