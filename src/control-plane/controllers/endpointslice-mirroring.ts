/** endpointslice-mirroring-controller: mirrors the user-managed Endpoints of a Service without a selector into EndpointSlices. */
import type { Endpoint, Endpoints, EndpointSlice, Service } from '#api';
import { deepEqual, isAlreadyExists, isConflict, isNotFound, newControllerRef, objectKey } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import type { ManagerController } from './manager/settings.ts';
import { LAST_CHANGE_TRIGGER_TIME } from './services/trigger-time.ts';

const SERVICE_NAME = 'kubernetes.io/service-name';
const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
const SKIP_MIRROR = 'endpointslice.kubernetes.io/skip-mirror';
const LEADER = 'control-plane.alpha.kubernetes.io/leader';
const CONTROLLER = 'endpointslicemirroring-controller.k8s.io';
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
/** The default of --mirroring-max-endpoints-per-subset. */
const MAX_ENDPOINTS = 1000;

type Subset = NonNullable<Endpoints['subsets']>[number];
type Address = NonNullable<Subset['addresses']>[number];

export function isMirrored({ metadata }: Endpoints, service: Service | undefined): boolean {
  const hasSelector = Object.keys(service?.spec?.selector ?? {}).length > 0;
  const isSkipped = metadata.labels?.[SKIP_MIRROR] === 'true' || metadata.annotations?.[LEADER] !== undefined;
  return service !== undefined && !hasSelector && !isSkipped && !metadata.deletionTimestamp;
}

const endpointOf =
  (ready: boolean) =>
  ({ ip, hostname, nodeName, targetRef }: Address): Endpoint =>
    ({
      addresses: [ip],
      conditions: { ready },
      ...(hostname && { hostname }),
      ...(nodeName && { nodeName }),
      ...(targetRef && { targetRef }),
    }) as Endpoint;

/** Returns the desired slices, reusing `existing` ones where possible. Slices to create have no name. */
export function mirroredSlices(endpoints: Endpoints, existing: readonly EndpointSlice[]): EndpointSlice[] {
  const { name, namespace = '', labels, annotations } = endpoints.metadata;
  const kept = Object.fromEntries(
    Object.entries(annotations ?? {}).filter(([key]) => key !== LAST_CHANGE_TRIGGER_TIME && key !== LAST_APPLIED),
  );
  const left = [...existing];
  const wanted = (endpoints.subsets ?? []).flatMap((subset) => {
    const all = [...(subset.addresses ?? []).map(endpointOf(true)), ...(subset.notReadyAddresses ?? []).map(endpointOf(false))];
    const ports = (subset.ports ?? []).map(({ name: portName = '', port, protocol = 'TCP', appProtocol }) => ({
      name: portName,
      port,
      protocol,
      ...(appProtocol && { appProtocol }),
    }));
    return (['IPv4', 'IPv6'] as const).flatMap((addressType) => {
      const own = all.filter(({ addresses }) => addresses[0]!.includes(':') === (addressType === 'IPv6')).slice(0, MAX_ENDPOINTS);
      return own.length ? [{ addressType, ports, endpoints: own }] : [];
    });
  });
  return wanted.map((content) => {
    const at = left.findIndex((slice) => slice.addressType === content.addressType && deepEqual(slice.ports ?? [], content.ports));
    const [current] = at < 0 ? [] : left.splice(at, 1);
    const { annotations: _old, ...metadata } = current?.metadata ?? {
      name: '',
      generateName: `${name}-`.slice(0, 58),
      namespace,
      ownerReferences: [newControllerRef(endpoints)],
    };
    return {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      ...current,
      metadata: {
        ...metadata,
        labels: { ...labels, [SERVICE_NAME]: name, [MANAGED_BY]: CONTROLLER },
        ...(Object.keys(kept).length && { annotations: kept }),
      },
      ...content,
    } as EndpointSlice;
  });
}

/** The mirroring controller. A queue key is the `namespace/name` that an Endpoints object and its Service share. */
export const endpointSliceMirroringController: ManagerController = defineController({
  name: 'endpointslice-mirroring-controller',
  account: 'endpointslicemirroring-controller',
  eventSource: 'endpoint-slice-mirroring-controller',
  workers: 5,
  build({ client, informers }) {
    const services = informers.informer(resources.services);
    const endpoints = informers.informer(resources.endpoints);
    const slices = informers.informer(resources.endpointslices);
    const isOwn = ({ metadata }: EndpointSlice): boolean => metadata.labels?.[MANAGED_BY] === CONTROLLER;
    const keyOf = ({ metadata }: EndpointSlice): string => `${metadata.namespace ?? ''}/${metadata.labels?.[SERVICE_NAME] ?? ''}`;
    return {
      watches: [watchObjects(services), watchObjects(endpoints), watchObjects(slices, (slice) => (isOwn(slice) ? [keyOf(slice)] : []))],
      async reconcile(key) {
        const source = endpoints.lister.get(key);
        const namespace = key.split('/')[0]!;
        const existing = slices.lister.inNamespace(namespace).filter((slice) => isOwn(slice) && keyOf(slice) === key);
        const wanted = source && isMirrored(source, services.lister.get(key)) ? mirroredSlices(source, existing) : [];
        const kept = new Set(wanted.map(({ metadata }) => metadata.name));
        try {
          for (const slice of wanted) {
            const current = slices.lister.get(objectKey(slice));
            if (!slice.metadata.name) await client.create(resources.endpointslices, slice);
            else if (!deepEqual(slice, current)) await client.update(resources.endpointslices, slice);
          }
          for (const { metadata } of existing)
            if (!kept.has(metadata.name)) await client.delete(resources.endpointslices, metadata.name, namespace);
        } catch (error) {
          // The cache is stale, so retry after the watch catches up.
          if (isConflict(error) || isNotFound(error) || isAlreadyExists(error)) return { requeueAfterMs: 20 };
          throw error;
        }
        return undefined;
      },
    };
  },
});
