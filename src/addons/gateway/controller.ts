/**
 * The gateway add-on: a Gateway API 1.3 controller and its proxy in one process. It serves HTTPRoutes on HTTP and HTTPS listeners. Replicas
 * derive the same plan from the same objects, so they don't elect a leader.
 * Start with plan.ts for the controller, or respond.ts for the proxy.
 */
import { eventRecorder, informerFactory, klogTelemetry, startController, watchObjects, type ControllerBody } from '#client';
import type { Program } from '#host';
import { clientOf, serverProgram, listenAt, metricsHandler } from '../base/server.ts';
import { exposureCheck } from './exposure.ts';
import { portOpener } from './ports.ts';
import { reconcile, type ReconcileContext } from './reconcile.ts';
import { planServices, isOwnService } from './services.ts';
import { createStore } from './store.ts';

const NAME = 'gateway-controller';
const HEALTH_PORT = 8081;
/** The work queue's only key. Every change triggers the same reconciliation of the whole cluster. */
const KEY = 'gateways';
const DEBOUNCE_MS = 200;

function controllerBody(context: ReconcileContext): ControllerBody {
  const { store, namespace } = context;
  const watches = [
    ...store.inputs.map((informer) => watchObjects(informer, () => [KEY], DEBOUNCE_MS)),
    watchObjects(store.slices, ({ metadata }) => (metadata.namespace === namespace ? [KEY] : []), DEBOUNCE_MS),
  ];
  return {
    // Wait for the store's `synced()` instead of each informer's, because the GRPCRoute informer never syncs if its CRD is missing.
    watches: watches.map((watch) => ({ ...watch, informer: store })),
    reconcile: () => reconcile(context),
    backOff: { baseDelayMs: 500, maxDelayMs: 30_000 },
  };
}

export const gatewayController: Program = serverProgram({ string: 'create-gateway-class' }, async (process, flags) => {
  const { clock, random, crypto, files, checkpoint } = process;
  const namespace = process.env['POD_NAMESPACE'];
  if (!namespace) throw new Error('the environment variable POD_NAMESPACE is missing');
  const telemetry = klogTelemetry(process);
  const client = clientOf(process);
  const informers = informerFactory({ client, clock, random, telemetry, checkpoint, trimsManagedFields: true });
  const store = createStore(crypto, informers);
  const { signal } = new AbortController();
  informers.start(signal);
  await store.synced();
  const openPorts = portOpener(process, store);
  // Open the existing Gateways' ports first, so that after a restart they work before the pod reports ready.
  await openPorts(planServices(store.plan().gateways.values(), store.services.lister.inNamespace(namespace).filter(isOwnService)));
  const checkExposure = exposureCheck(clock, store.slices.lister);
  const context = { client, clock, store, openPorts, checkExposure, namespace, className: flags.get('create-gateway-class') };
  const events = eventRecorder({ client, clock, telemetry, checkpoint, component: NAME });
  startController(
    { name: NAME, workers: 1, build: () => controllerBody(context) },
    { client, informers, events, clock, random, crypto, files, telemetry, load: process.load, settings: undefined, signal },
  );
  await listenAt(
    process,
    `:${HEALTH_PORT}`,
    metricsHandler(() => telemetry.metrics.text()),
  );
});
