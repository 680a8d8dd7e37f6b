/** Resolves the Service and CA bundle of a webhook or extension API server. */
import { kindByGroupKind, storageKey, type Pod, type Service } from '#api';
import { selectorFromMap, simulatedContainers } from '#apimachinery';
import type { Certificate } from '#host';
import { decodeBase64Url } from '#stdlib';
import type { Core } from '../core.ts';

export interface ServiceAddress {
  readonly address: string;
  readonly port: number;
}

/** Resolves a Service to an address and port. Throws the real resolver's error messages. */
export async function resolveService(
  core: Core,
  { name, namespace, port = 443 }: { name: string; namespace: string; port?: number },
): Promise<ServiceAddress> {
  const kind = kindByGroupKind('', 'Service')!;
  const cache = core.caches.of(kind);
  await cache.start();
  const { spec } = (cache.get(storageKey(kind, name, namespace))?.object ?? {}) as Partial<Service>;
  if (!spec) throw new Error(`service "${name}" not found`);
  if (spec.type === 'ExternalName') return { address: spec.externalName ?? '', port };
  if (spec.clusterIP === 'None') throw new Error('cannot route to service with ClusterIP "None"');
  if (!spec.ports?.some((each) => each.port === port)) throw new Error(`no service port ${port} found for service "${name}"`);
  return { address: spec.clusterIP ?? '', port };
}

/** Whether a Service selects a pod that runs a stand-in: the placeholder program for an image that the lab doesn't have. */
export async function selectsStandIn(core: Core, { name, namespace }: { name: string; namespace: string }): Promise<boolean> {
  const serviceKind = kindByGroupKind('', 'Service')!;
  const service = core.caches.of(serviceKind).get(storageKey(serviceKind, name, namespace))?.object as Service | undefined;
  if (!service?.spec?.selector) return false;
  const selector = selectorFromMap(service.spec.selector);
  const pods = core.caches.of(kindByGroupKind('', 'Pod')!);
  await pods.start();
  return pods
    .list({ namespace })
    .some(({ object }) => selector.matches(object.metadata.labels) && simulatedContainers((object as Pod).status?.conditions).size > 0);
}

/** Parses a caBundle, which can be empty. */
export function authoritiesOf(core: Core, bundle: string | Uint8Array | null | undefined): readonly Certificate[] {
  const bytes = typeof bundle === 'string' ? decodeBase64Url(bundle) : bundle;
  if (!bytes?.length) return [];
  const found = core.crypto.certificatesFromPem(new TextDecoder().decode(bytes));
  if (found.length === 0)
    throw new Error('could not get REST client: unable to load root certificates: unable to parse bytes as PEM block');
  return found;
}
