/** One pass over the whole cluster: it opens ports, creates each Gateway's Service, and writes every status that has changed. */
import type { Service } from '#api';
import { formatTime, isAlreadyExists, isConflict, isNotFound, semanticEqual, type KubeObject } from '#apimachinery';
import { resources, type ReconcileResult, type Resource, type RestClient } from '#client';
import type { Clock } from '#host';
import { errorMessage } from '#stdlib';
import { CONTROLLER_NAME, GATEWAY_CLASSES, GATEWAYS, GROUP, GRPC_ROUTES, HTTP_ROUTES } from './api.ts';
import { KUBE_PROXY_DELAY_MS, type ExposureCheck } from './exposure.ts';
import type { OpenPorts } from './ports.ts';
import { addressesIn, isOwnService, planServices, serviceOf, type ServicePlan } from './services.ts';
import { classStatus, gatewayStatus, routeParents } from './status.ts';
import type { Store } from './store.ts';

export interface ReconcileContext {
  readonly client: RestClient;
  readonly clock: Clock;
  readonly store: Store;
  readonly openPorts: OpenPorts;
  readonly checkExposure: ExposureCheck;
  /** The controller's own namespace, which holds the Services. */
  readonly namespace: string;
  /** The name of the GatewayClass to create if no existing class selects this controller. */
  readonly className: string | undefined;
}

/** Whether a write failed because the informer cache is behind. No retry is needed, because the missed change triggers the next pass. */
const isStale = (error: unknown): boolean => isConflict(error) || isNotFound(error) || isAlreadyExists(error);

/**
 * Creates the default GatewayClass. It isn't in the manifest, because kubectl can't create a CRD and one of its objects in the same run.
 */
async function createClass({ client, store, className: name }: ReconcileContext): Promise<void> {
  if (!name || store.plan().classes.length > 0 || store.classes.lister.get(name)) return;
  const spec = { controllerName: CONTROLLER_NAME, description: "The lab's gateway add-on" };
  await client.create(GATEWAY_CLASSES, { apiVersion: `${GROUP}/v1`, kind: 'GatewayClass', metadata: { name }, spec });
}

async function writeService({ client, namespace }: ReconcileContext, plan: ServicePlan, old: Service | undefined): Promise<void> {
  let service = serviceOf(plan, namespace, old);
  if (!old) service = await client.create(resources.services, service);
  else if (!semanticEqual([old.metadata, old.spec], [service.metadata, service.spec]))
    service = await client.update(resources.services, service);
  if (addressesIn(service).join() === plan.addresses.join()) return;
  await client.updateStatus(resources.services, {
    ...service,
    status: { loadBalancer: { ingress: plan.addresses.map((ip) => ({ ip })) } },
  });
}

/** Reconciles the whole cluster once. If a write fails, it still tries the others, and then rejects with the first error. */
export async function reconcile(context: ReconcileContext): Promise<ReconcileResult> {
  const { client, clock, store, namespace } = context;
  const plan = store.plan();
  const existing = store.services.lister.inNamespace(namespace).filter(isOwnService);
  const services = planServices(plan.gateways.values(), existing);
  await context.openPorts(services);
  const now = formatTime(clock.wallMs());
  const errors: unknown[] = [];
  const attempt = (write: Promise<unknown>): Promise<unknown> =>
    write.catch((error: unknown) => (isStale(error) ? undefined : errors.push(error)));
  const writeStatus = async <T extends KubeObject & { status?: unknown }>(
    resource: Resource<T>,
    object: T,
    status: unknown,
  ): Promise<void> => {
    if (!semanticEqual(object.status, status)) await attempt(client.updateStatus(resource, { ...object, status }));
  };
  await attempt(createClass(context));
  const wanted = new Set([...services.values()].map(({ name }) => name));
  for (const { metadata } of existing)
    if (!wanted.has(metadata.name)) await attempt(client.delete(resources.services, metadata.name, namespace));
  for (const each of plan.classes)
    await writeStatus(GATEWAY_CLASSES, each.gatewayClass, { ...each.gatewayClass.status, ...classStatus(each, now) });
  for (const each of plan.routes) {
    const parents = routeParents(each, now);
    if (each.route.status ?? parents.length > 0)
      await writeStatus(each.kind === 'HTTPRoute' ? HTTP_ROUTES : GRPC_ROUTES, each.route, { parents });
  }
  let isSettling = false;
  for (const [key, each] of plan.gateways) {
    const service = services.get(key);
    const old = existing.find(({ metadata }) => metadata.name === service?.name);
    let exposure = service ? context.checkExposure(service, old) : { addresses: [], problem: undefined };
    isSettling ||= exposure.isSettling === true;
    const earlier = errors.length;
    if (service) await attempt(writeService(context, service, old));
    if (errors.length > earlier) exposure = { ...exposure, problem: { reason: 'NoResources', message: errorMessage(errors.at(-1)) } };
    await writeStatus(GATEWAYS, each.gateway, gatewayStatus(each, exposure, now));
  }
  if (errors.length > 0) throw errors[0];
  return isSettling ? { requeueAfterMs: KUBE_PROXY_DELAY_MS } : {};
}
