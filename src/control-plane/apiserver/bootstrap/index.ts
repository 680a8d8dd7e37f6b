/**
 * kube-apiserver's post-start hooks, which create the default namespaces, roles and other objects. Failed hooks are retried.
 * Start with `startBootstrap` below. Most hooks write through ensure.ts.
 */
import { formatTime } from '#apimachinery';
import type { Stop } from '#host';
import { errorMessage } from '#stdlib';
import type { Core } from '../core.ts';
import { postStartHooks } from '../health/checks.ts';
import { registerApiServices } from '../aggregation/api-services.ts';
import { watchAvailability } from '../aggregation/availability.ts';
import { startDefinitionControllers } from '../apiextensions/definition-controllers.ts';
import { authenticationConfig } from './authentication-config.ts';
import { componentBindings, componentRoles, namespacedBindings, namespacedRoles } from './component-roles.ts';
import { controllerBindings, controllerRoles } from './controller-roles.ts';
import { ensureInBatches, ensureObject, ensureWithStatus } from './ensure.ts';
import { ensureFlowControl, UPKEEP_INTERVAL_MS } from '../flowcontrol/upkeep.ts';
import { createIdentityLease } from './identity-lease.ts';
import { createKubernetesService } from './kubernetes-service.ts';
import { inRelease } from './policy.ts';
import { repeat } from './repeat.ts';
import { startStatusLoop } from './status-loop.ts';
import { legacyTokenTracking, namespaceNamed, systemNamespaces, systemPriorityClasses } from './system-objects.ts';
import { userBindings, userRoles } from './user-roles.ts';
import { checkServiceCidrs, defaultServiceRange, serviceCidrKind } from '../allocation/service-cidrs.ts';
import { flowControlKinds, flowSchemaCheck } from '../flowcontrol/dangling.ts';

const RETRY_MS = 1_000;
/**
 * The deadline for creating the default roles and priority classes. As in Kubernetes, the API server exits if it misses the deadline,
 * which usually means that etcd has no quorum.
 */
const FATAL_AFTER_MS = 30_000;

export interface Bootstrap {
  /** Resolves when all hooks are done, and rejects if a required hook times out. */
  readonly ready: Promise<void>;
  /** Ends periodic work and withdraws this server from the `kubernetes` Service. */
  stop(): Promise<void>;
}

/** Retries each hook until it succeeds, then marks its health check as passing. */
function createHookRunner(core: Core): {
  run(name: string, work: () => Promise<void>, timeoutMessage?: string): Promise<void>;
  stop(): void;
} {
  const stops: Stop[] = [];
  let isStopped = false;
  return {
    /** If `timeoutMessage` is set, the hook fails with that message after `FATAL_AFTER_MS`. */
    run: (name, work, timeoutMessage) =>
      new Promise((resolve, reject) => {
        const onTimeout = (): void =>
          reject(new Error(`PostStartHook "${name}" failed: ${timeoutMessage}: timed out waiting for the condition`));
        const cancelTimeout = timeoutMessage === undefined ? () => undefined : core.clock.after(FATAL_AFTER_MS, onTimeout);
        stops.push(cancelTimeout);
        const attempt = (): void => {
          work().then(
            () => {
              cancelTimeout();
              core.health.hookDone(name);
              resolve();
            },
            (error: unknown) => {
              core.log('warning', `poststarthook/${name}: ${errorMessage(error)}`);
              if (!isStopped) stops.push(core.clock.after(RETRY_MS, attempt));
            },
          );
        };
        attempt();
      }),
    stop() {
      isStopped = true;
      for (const stop of stops) stop();
    },
  };
}

function ensureServiceRange(core: Core): Promise<void> {
  const range = defaultServiceRange(core.config.serviceClusterIpRange, formatTime(core.clock.wallMs()));
  return ensureWithStatus(core, range, 'kube-apiserver', 'kubernetes-service-cidr-controller');
}

const ensureTokenTracking = (core: Core): Promise<void> => ensureObject(core, legacyTokenTracking(core.clock.wallMs()));

/**
 * Starts the periodic work: restoring default objects, and updating the conditions of FlowSchemas and ServiceCIDRs. Both kinds are checked
 * in the same loop, so that an idle server wakes up less often.
 */
function startUpkeep(core: Core): Stop {
  const checkFlowSchemas = flowSchemaCheck(core);
  const check = (): Promise<unknown> => Promise.all([checkFlowSchemas(), checkServiceCidrs(core)]);
  const conditions = startStatusLoop(core, 'conditions of FlowSchemas and ServiceCIDRs', [...flowControlKinds, serviceCidrKind], check);
  const warn = (message: string): void => core.log('warning', `default objects: ${message}`);
  const stopDefaults = repeat(core.clock, UPKEEP_INTERVAL_MS, () => ensureFlowControl(core).then(() => ensureTokenTracking(core)), warn);
  return () => {
    conditions.stop();
    stopDefaults();
  };
}

/** The hooks that the lab implements. The others are reported as done immediately. */
const active: readonly string[] = Object.freeze([
  'start-system-namespaces-controller',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'start-cluster-authentication-info-controller',
  'start-kube-apiserver-identity-lease-controller',
  'bootstrap-controller',
  'crd-informer-synced',
  'priority-and-fairness-config-producer',
  'start-kubernetes-service-cidr-controller',
  'kube-apiserver-autoregistration',
]);

export function startBootstrap(core: Core): Bootstrap {
  const hooks = createHookRunner(core);
  const finished = core.checkpoint?.map<true>('hooks') ?? new Map<string, true>();
  const run: typeof hooks.run = (name, work, timeoutMessage) =>
    hooks.run(name, () => work().then(() => void finished.set(name, true)), timeoutMessage);
  /** Like `run`, but skips a hook that had already finished when the server was checkpointed. For hooks that only create objects. */
  const once: typeof run = (name, work, timeoutMessage) => (finished.has(name) ? Promise.resolve() : run(name, work, timeoutMessage));
  const kubernetesService = createKubernetesService(core);
  const identity = createIdentityLease(core);
  let definitions: { stop(): void } | undefined;
  let availability: { stop(): void } | undefined;
  const stopUpkeep = startUpkeep(core);
  const namespaces = once('start-system-namespaces-controller', () => ensureInBatches(core, systemNamespaces.map(namespaceNamed)));
  const afterNamespaces = (work: () => Promise<void>) => async (): Promise<void> => {
    await namespaces;
    await work();
  };
  const definitionsServed = run('crd-informer-synced', async () => {
    await core.served.start();
    definitions ??= startDefinitionControllers(core);
  });
  const done: Promise<void>[] = [
    namespaces,
    once(
      'rbac/bootstrap-roles',
      async () => {
        await ensureInBatches(core, inRelease(core.config.release, [...userRoles, ...componentRoles, ...controllerRoles]));
        await ensureInBatches(core, inRelease(core.config.release, [...userBindings, ...componentBindings, ...controllerBindings]));
        await namespaces;
        await ensureInBatches(core, inRelease(core.config.release, [...namespacedRoles, ...namespacedBindings]));
      },
      'unable to initialize roles',
    ),
    once(
      'scheduling/bootstrap-system-priority-classes',
      () => ensureInBatches(core, systemPriorityClasses),
      'unable to add default system priority classes',
    ),
    once(
      'start-cluster-authentication-info-controller',
      afterNamespaces(() => authenticationConfig(core).then(() => ensureTokenTracking(core))),
    ),
    run(
      'start-kube-apiserver-identity-lease-controller',
      afterNamespaces(() => identity.start()),
    ),
    run(
      'bootstrap-controller',
      afterNamespaces(() => kubernetesService.start()),
    ),
    definitionsServed,
    once('priority-and-fairness-config-producer', () => ensureFlowControl(core)),
    once('start-kubernetes-service-cidr-controller', () => ensureServiceRange(core)),
    run('kube-apiserver-autoregistration', async () => {
      await definitionsServed;
      await registerApiServices(core);
      availability ??= watchAvailability(core);
    }),
  ];
  for (const hook of postStartHooks) if (!active.includes(hook) || finished.has(hook)) core.health.hookDone(hook);
  return {
    ready: Promise.all(done).then(() => undefined),
    async stop() {
      hooks.stop();
      definitions?.stop();
      availability?.stop();
      stopUpkeep();
      identity.stop();
      await kubernetesService.stop();
    },
  };
}
