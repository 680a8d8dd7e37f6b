/**
 * service-lb-controller creates a cloud load balancer for each LoadBalancer Service. A finalizer ensures that it's deleted with the
 * Service.
 */
import type { Node, Service } from '#api';
import { deepEqual, isNotFound, objectKey } from '#apimachinery';
import { resources, watchObjects, type Controller, type ControllerContext } from '#client';
import { errorMessage } from '#stdlib';
import type { Balancer, Cloud } from './cloud-api.ts';
import { hasTaint, instanceNameOf } from './cloud-nodes.ts';

const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';
const KUBE_PROXY_HEALTH_PORT = 10_256;

/** Whether this controller should provide a load balancer. A Service with a loadBalancerClass belongs to another controller. */
const wantsBalancer = ({ spec, metadata }: Service): boolean =>
  spec?.type === 'LoadBalancer' && !spec.loadBalancerClass && !metadata.deletionTimestamp;
const hasFinalizer = ({ metadata }: Service): boolean => metadata.finalizers?.includes(FINALIZER) ?? false;
const balancerNameOf = ({ metadata }: Service): string => `a${metadata.uid!.replaceAll('-', '')}`.slice(0, 32);

/** Whether the node is a load balancer backend. Readiness isn't checked here, because the balancer's health checks cover it (KEP-3458). */
const isBalancedTo = (node: Node): boolean =>
  Boolean(node.spec?.providerID) &&
  !node.metadata.deletionTimestamp &&
  !('node.kubernetes.io/exclude-from-external-load-balancers' in (node.metadata.labels ?? {})) &&
  !hasTaint(node, 'ToBeDeletedByClusterAutoscaler');

function desiredBalancerOf(service: Service, nodes: readonly Node[]): Balancer {
  const spec = service.spec!;
  return {
    name: balancerNameOf(service),
    description: objectKey(service),
    address: spec.loadBalancerIP ?? '',
    listeners: (spec.ports ?? []).map(({ protocol, port, nodePort }) => ({
      protocol: protocol as 'TCP' | 'UDP',
      port,
      instancePort: nodePort ?? 0,
    })),
    instances: nodes.filter(isBalancedTo).map(instanceNameOf).sort(),
    healthPort: spec.healthCheckNodePort || KUBE_PROXY_HEALTH_PORT,
    sourceRanges: (spec.loadBalancerSourceRanges ?? []).map((range) => range.trim()),
    affinitySeconds: spec.sessionAffinity === 'ClientIP' ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 0) : 0,
  };
}

type Context = ControllerContext<Cloud>;

const patch = ({ client }: Context, { metadata }: Service, body: object) =>
  client.patch(resources.services, metadata.name, metadata.namespace, 'strategic', body, 'status' in body ? { subresource: 'status' } : {});

async function ensure(context: Context, service: Service, desired: Balancer, last: Balancer | undefined): Promise<void> {
  const { events, settings: cloud } = context;
  const isOnlyHosts = deepEqual({ ...last, instances: desired.instances }, desired);
  if (!isOnlyHosts) events.event(service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
  if (!hasFinalizer(service)) await patch(context, service, { metadata: { finalizers: [FINALIZER] } });
  if (desired.instances.length === 0)
    events.event(service, 'Warning', 'UnAvailableLoadBalancer', 'There are no available nodes for LoadBalancer');
  const ingress = [{ ip: (await cloud.put('load-balancers', desired)).address, ipMode: 'VIP' }];
  if (!deepEqual(service.status?.loadBalancer?.ingress, ingress)) await patch(context, service, { status: { loadBalancer: { ingress } } });
  if (isOnlyHosts) events.event(service, 'Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts');
  else events.event(service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
}

async function cleanUp(context: Context, service: Service): Promise<void> {
  const { events, settings: cloud } = context;
  const name = balancerNameOf(service);
  if ((await cloud.list('load-balancers')).some((each) => each.name === name)) {
    events.event(service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
    await cloud.delete('load-balancers', name);
    events.event(service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
  }
  await patch(context, service, { status: { loadBalancer: { ingress: null } } });
  await patch(context, service, { metadata: { '$deleteFromPrimitiveList/finalizers': [FINALIZER] } });
}

export const serviceController: Controller<Cloud> = {
  name: 'service-lb-controller',
  eventSource: 'service-controller',
  workers: 1,
  build(context) {
    const { informers, events, settings: cloud } = context;
    const services = informers.informer(resources.services);
    const nodes = informers.informer(resources.nodes);
    /** The last configuration that the cloud accepted, by Service key. */
    const applied = new Map<string, Balancer>();
    return {
      watches: [watchObjects(services), watchObjects(nodes, () => services.lister.list().filter(wantsBalancer).map(objectKey))],
      backOff: { baseDelayMs: 5_000, maxDelayMs: 300_000 },
      async reconcile(key) {
        const service = services.lister.get(key);
        const last = applied.get(key);
        // Delete a leftover load balancer. Its Service was deleted without cleanup, because the finalizer was removed.
        if (last && (!service || last.name !== balancerNameOf(service))) {
          await cloud.delete('load-balancers', last.name);
          applied.delete(key);
        }
        if (!service) return;
        const desired = wantsBalancer(service) ? desiredBalancerOf(service, nodes.lister.list()) : undefined;
        if (desired && deepEqual(desired, last)) return;
        // Clear the cache first, because a failure leaves the cloud's state unknown.
        applied.delete(key);
        try {
          if (desired) {
            await ensure(context, service, desired, last);
            applied.set(key, desired);
          } else if (last || (hasFinalizer(service) && !service.spec?.loadBalancerClass)) await cleanUp(context, service);
        } catch (error) {
          if (!desired && isNotFound(error)) return;
          const why = `failed to ${desired ? 'ensure' : 'delete'} load balancer: ${errorMessage(error)}`;
          events.event(service, 'Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${why}`);
          throw error;
        }
      },
    };
  },
};
