/** The controller's caches of the cluster, and the plan that it derives from them. */
import type { EndpointSlice, Secret, Service } from '#api';
import type { KubeObject } from '#apimachinery';
import { resources, type Informer, type InformerFactory } from '#client';
import type { Crypto, Identity } from '#host';
import { errorMessage } from '#stdlib';
import { identityIn } from '../proxy/backends.ts';
import { GATEWAY_CLASSES, GATEWAYS, GRPC_ROUTES, HTTP_ROUTES, REFERENCE_GRANTS, type GatewayClass } from './api.ts';
import { planCluster, type Plan } from './plan.ts';

export interface Store {
  readonly classes: Informer<GatewayClass>;
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  /** The informers that the plan depends on. */
  readonly inputs: readonly Informer<KubeObject>[];
  /** Resolves when the plan is complete. It doesn't wait for GRPCRoutes, because the standard CRDs of v1.0 don't include them. */
  synced(): Promise<void>;
  plan(): Plan;
}

function certificateReader(crypto: Crypto, secrets: Informer<Secret>): (key: string) => Identity | string {
  const read = new WeakMap<Secret, Identity>();
  return (key) => {
    const secret = secrets.lister.get(key);
    if (!secret) return `The Secret ${key} doesn't exist, or its type isn't kubernetes.io/tls.`;
    try {
      if (!read.has(secret)) read.set(secret, identityIn(crypto, secret));
      return read.get(secret)!;
    } catch (error) {
      return `The Secret ${key} doesn't hold a valid certificate and key: ${errorMessage(error)}.`;
    }
  };
}

/** Creates the store and registers its informers. The caller starts them. */
export function createStore(crypto: Crypto, informers: InformerFactory): Store {
  const classes = informers.informer(GATEWAY_CLASSES);
  const gateways = informers.informer(GATEWAYS);
  const httpRoutes = informers.informer(HTTP_ROUTES);
  const grpcRoutes = informers.informer(GRPC_ROUTES);
  const grants = informers.informer(REFERENCE_GRANTS);
  const services = informers.informer(resources.services);
  const slices = informers.informer(resources.endpointslices);
  const namespaces = informers.informer(resources.namespaces);
  const secrets = informers.informer(resources.secrets, { fieldSelector: 'type=kubernetes.io/tls' });
  const certificate = certificateReader(crypto, secrets);
  const required = [classes, gateways, httpRoutes, grants, services, namespaces, secrets];
  const inputs = [...required, grpcRoutes] as readonly Informer<KubeObject>[];
  let plan: Plan | undefined;
  const forget = (): void => (plan = undefined);
  for (const informer of inputs) informer.addHandler({ added: forget, updated: forget, deleted: forget });
  return {
    classes,
    services,
    slices,
    inputs,
    async synced() {
      await Promise.all([...required, slices].map((informer) => informer.synced()));
    },
    plan: () =>
      (plan ??= planCluster({
        classes: classes.lister.list(),
        gateways: gateways.lister.list(),
        httpRoutes: httpRoutes.lister.list(),
        grpcRoutes: grpcRoutes.lister.list(),
        grants: grants.lister.list(),
        service: (key) => services.lister.get(key),
        certificate,
        namespaceLabels: (name) => namespaces.lister.get(name)?.metadata.labels,
      })),
  };
}
