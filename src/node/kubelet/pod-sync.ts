/**
 * Syncs one pod from its current runtime state to its spec, in the real kubelet's order. Each finished step sends an event to the pod's
 * state machine, and the next step runs only if the state has advanced.
 */
import type { Pod, PodStatus } from '#api';
import { maybeParseTime } from '#apimachinery';
import { NO_DEVICES_NOTICE } from '#client';
import { RpcError, type Span } from '#host';
import { initAndAppContainers } from '#rules';
import { affinityProblem, hasUncheckedAffinity } from './admission.ts';
import type { Rejection } from './eviction/thresholds.ts';
import { removeContainerLog } from './container-logs.ts';
import { createContainerStarter } from './container-start.ts';
import { sandboxConfigOf } from './container-config.ts';
import { cpuRequestOf, limitsOf, sharedResourcesOf } from './container-resources.ts';
import type { KubeletContext } from './context.ts';
import { ANNOTATION_RESOURCES, LABEL_CONTAINER_NAME, rpcText, type RuntimePod } from './cri-client.ts';
import type { NodeFacts } from './field-values.ts';
import { attemptsOf, newest, nextSandboxAttempt, planPod, type PodPlan } from './pod-actions.ts';
import { killContainer, killPod } from './pod-kill.ts';
import type { PodLifecycle } from './pod-lifecycle.ts';
import type { PodRecord } from './pod-record.ts';
import { restartsAll } from './pod-status.ts';
import { asksToRestartAll, firstAttemptOf } from './restart-all.ts';
import type { Probes } from './probes.ts';
import { planResize, resourcesText, type ResizePlan } from './resize.ts';
import { MountError, type Volumes } from './volumes/index.ts';
import { recordResize } from './resize-events.ts';
import { recordFailedStart, releaseDueRetries, RELIST_MS } from './start-retries.ts';
import { createImages } from './images.ts';
import { removeTerminationMessage } from './termination-message.ts';

export interface PodSyncOptions {
  readonly context: KubeletContext;
  readonly volumes: Volumes;
  readonly probes: Probes;
  /** The admission check for a new pod. Returns undefined to admit it. */
  readonly refusal: (pod: Pod) => Rejection | undefined;
  /** Returns the node's pods that haven't finished. */
  readonly activePods: () => readonly Pod[];
  /** Returns the runtime's message if the network isn't ready. */
  readonly networkProblem: () => string | undefined;
  readonly facts: (runtime: RuntimePod | undefined) => NodeFacts;
  /** Returns the status that this kubelet last published for a pod. */
  readonly statusOf: (pod: Pod) => PodStatus | undefined;
  /** Publishes the pod's current status in the middle of a sync. */
  readonly report: (record: PodRecord, runtime: RuntimePod | undefined) => void;
}

/**
 * Syncs a pod once. Resolves to the longest delay before the next sync in milliseconds, or undefined to wait for the periodic one. Rejects
 * with RpcError if the runtime is unreachable.
 */
export type PodSync = (record: PodRecord) => Promise<number | undefined>;

const NETWORK_RETRY_MS = 5_000;
/** The first delay of the volume manager's exponential back-off. */
const MOUNT_RETRY_MS = 500;
const MOUNT_RETRY_MAX_MS = 122_000;
const SANDBOX_RETRY_MS = 10_000;
/**
 * How long to wait before reporting the rejection of a pod that has an owner. Its controller replaces a rejected pod, often on the same
 * node. A real controller's API rate limit slows that loop. The lab's controllers have no rate limit by default, and would otherwise create
 * hundreds of pods per second.
 */
const REJECTION_DELAY_MS = 1_000;
/** How many exited instances of a container are kept, for its `lastState` and `logs --previous`. */
const DEAD_CONTAINERS_KEPT = 1;
const HOSTNAME_LENGTH_MAX = 64;

const DEADLINE_MESSAGE = 'Pod was active on the node longer than the specified deadline';

/** Returns the time until a pod's activeDeadlineSeconds have passed, or Infinity if it has no deadline. */
function deadlineLeftMs({ spec, status }: Pod, nowMs: number): number {
  if (spec?.activeDeadlineSeconds === undefined) return Infinity;
  return (maybeParseTime(status?.startTime) ?? nowMs) + spec.activeDeadlineSeconds * 1000 - nowMs;
}

const earlier = (a: number | undefined, b: number | undefined): number | undefined =>
  a === undefined ? b : b === undefined ? a : Math.min(a, b);

/** Removes a container's exited instances beyond DEAD_CONTAINERS_KEPT, and old sandboxes that have no containers left. */
async function removeDead(context: KubeletContext, { pod, waiting }: PodRecord, { steps }: PodPlan, runtime: RuntimePod): Promise<void> {
  const seen = new Map<string, number>();
  const kept = new Set<string>();
  for (const status of runtime.containers) {
    const name = status.labels[LABEL_CONTAINER_NAME] ?? '';
    // Don't count the newest exited instance while the status shows it as `state`, so that the one before it is kept for `lastState`.
    const isCurrent = status === newest(runtime, name) && !waiting.has(name) && steps.some(({ container }) => container.name === name);
    if (status.state !== 'CONTAINER_EXITED' || isCurrent) {
      kept.add(status.podSandboxId);
      continue;
    }
    const dead = (seen.get(name) ?? 0) + 1;
    seen.set(name, dead);
    if (dead > DEAD_CONTAINERS_KEPT) {
      await context.cri.removeContainer(status.id);
      removeContainerLog(context.process.files, pod, name, status.id, status.logPath);
      removeTerminationMessage(context.process.files, pod.metadata.uid ?? '', status);
    } else kept.add(status.podSandboxId);
  }
  for (const sandbox of runtime.sandboxes.slice(1))
    if (!kept.has(sandbox.id) && sandbox.state === 'SANDBOX_NOTREADY') await context.cri.removePodSandbox(sandbox.id);
}

/** Whether the sync will start a container or stop the sidecars. That takes time, so the caller reports the pod's status first. */
const hasSlowSteps = ({ sandbox, steps }: PodPlan, runtime: RuntimePod | undefined): boolean =>
  sandbox === 'keep'
    ? steps.some(({ starts, kill }) => starts && !kill)
    : sandbox === 'stop' && Boolean(runtime?.containers.some(({ state }) => state === 'CONTAINER_RUNNING'));

/**
 * Starts the tracing span for a sync that creates a sandbox. If that fails, the span isn't ended and so never recorded, because a request's
 * trace looks for the pulls and starts within the pod's first span.
 */
const beginSpan = ({ process }: KubeletContext, { metadata }: Pod): Span =>
  process.telemetry.span('syncPod', {
    'k8s.pod.name': metadata.name,
    'k8s.pod.uid': metadata.uid ?? '',
    'k8s.namespace.name': metadata.namespace ?? '',
  });

/**
 * Creates a sandbox and returns its ID. On failure, it records an event and returns undefined, but it throws if the runtime is unavailable.
 */
async function createSandbox({ cri, recorder, settings, process }: KubeletContext, pod: Pod, attempt: number): Promise<string | undefined> {
  // Refuse a pod with ResourceClaims, because the lab has no devices. It only gets here by setting nodeName, which bypasses the scheduler.
  if (pod.spec?.resourceClaims?.length) {
    recorder.event(pod, 'Warning', 'LabLimitation', NO_DEVICES_NOTICE);
    const message = 'Failed to prepare dynamic resources: nothing allocates devices in this lab';
    return void recorder.event(pod, 'Warning', 'FailedPrepareDynamicResources', message);
  }
  const path = settings.resolvConfPath;
  if (path && !process.files.stat(path)) {
    recorder.event(pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: open ${path}: no such file or directory`);
    return undefined;
  }
  const config = sandboxConfigOf(pod, attempt, settings, process.files);
  if (pod.spec?.setHostnameAsFQDN && config.hostname.length > HOSTNAME_LENGTH_MAX) {
    const reason = `FQDN ${config.hostname} is too long (${HOSTNAME_LENGTH_MAX} characters is the max, ${config.hostname.length} characters requested)`;
    const message = `Failed to create pod sandbox: failed to construct FQDN from pod hostname and cluster domain, ${reason}`;
    return void recorder.event(pod, 'Warning', 'FailedCreatePodSandBox', message);
  }
  try {
    return await cri.runPodSandbox(config);
  } catch (error) {
    if (!(error instanceof RpcError) || error.code === 'Unavailable') throw error;
    recorder.event(pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${rpcText(error)}`);
    return undefined;
  }
}

/**
 * Removes all of a pod's containers if a restart rule asks for that, and returns the runtime's pod afterwards. They get no grace period.
 * Those that asked go last, so that a kubelet that is interrupted finds them again.
 */
async function restartAllIfAsked(
  { context, report, statusOf }: PodSyncOptions,
  record: PodRecord,
  runtime: RuntimePod | undefined,
): Promise<RuntimePod | undefined> {
  const { pod } = record;
  const { cri, process, settings } = context;
  if (!runtime || !restartsAll({ release: settings.release, pod, runtime, previous: statusOf(pod) ?? pod.status })) return runtime;
  report(record, runtime);
  // There's no back-off, so a container that exits at once is slowed only by the time that a real kubelet takes to notice.
  await process.clock.sleep(RELIST_MS);
  const containers = initAndAppContainers(pod.spec)
    .toReversed()
    .toSorted((a, b) => Number(asksToRestartAll(runtime, a)) - Number(asksToRestartAll(runtime, b)));
  for (const { name } of containers)
    for (const status of attemptsOf(runtime, name).toReversed()) {
      if (status.state === 'CONTAINER_RUNNING')
        await killContainer(context, record, { status, message: 'killing', reason: '' }, 0, runtime.sandboxes[0]?.ip ?? '');
      await cri.removeContainer(status.id);
      removeContainerLog(process.files, pod, name, status.id, status.logPath);
      removeTerminationMessage(process.files, pod.metadata.uid ?? '', status);
    }
  record.waiting.clear();
  record.retries.clear();
  const emptied = await cri.pod(pod.metadata.uid!);
  report(record, emptied);
  return emptied;
}

export function createPodSync(options: PodSyncOptions): PodSync {
  const { context, volumes, probes } = options;
  const { cri, recorder, settings } = context;
  const { clock } = context.process;
  const starter = createContainerStarter(context, volumes);

  /** Starts the containers that the pod's state machine allows, and returns when to retry. The end of a back-off also triggers a sync. */
  const startAll = async (
    record: PodRecord,
    { steps }: PodPlan,
    sandboxId: string,
    runtime: RuntimePod | undefined,
  ): Promise<number | undefined> => {
    const podLifecycle = record.lifecycle;
    const failedPulls = new Map<string, string>();
    let retryMs: number | undefined;
    let hasRestarted = false;
    const start = async ({ container, kill }: PodPlan['steps'][number]): Promise<void> => {
      const lifecycle = podLifecycle.container(container.name)!;
      const { pod } = record;
      const retry = record.retries.get(container.name);
      if (retry) return void (retryMs = earlier(retryMs, Math.max(1, retry.dueMs - clock.monotonicMs())));
      const last = newest(runtime, container.name);
      const request = { pod, container, lifecycle, sandboxId, runtime, facts: options.facts(runtime), failedPulls };
      const firstAttempt = firstAttemptOf(options.statusOf(pod) ?? pod.status, container.name);
      const failure = await starter.start({ ...request, firstAttempt, hasFailedProbe: Boolean(kill?.reason) });
      hasRestarted ||= !kill && last?.podSandboxId === sandboxId && lifecycle.context.containerId !== last.id;
      if (!failure) return void record.waiting.delete(container.name);
      retryMs = earlier(retryMs, recordFailedStart(context, record, { container, failure, last, wasKilled: kill !== undefined }));
      if (!hasRestarted) options.report(record, await cri.pod(pod.metadata.uid!));
    };
    // Advances the pod's state machine past the sandbox and init steps. It runs before each start, because a status report can send the pod
    // back to `pending.sandbox`.
    const advance = (isInitialized: boolean): PodLifecycle => {
      if (podLifecycle.state === 'pending.sandbox') podLifecycle.send({ type: 'SANDBOX_READY' });
      if (isInitialized && podLifecycle.state === 'pending.initializing') podLifecycle.send({ type: 'INITIALIZED' });
      return podLifecycle;
    };
    const starting = steps.filter(({ starts }) => starts);
    for (const step of starting)
      if (step.role === 'app' ? advance(true).mayStartAppContainers : advance(false).mayStartInitContainers) await start(step);
    advance(starting.some(({ role }) => role === 'app'));
    // After a restart, wait for as long as a real kubelet takes to see the new container when it polls the runtime. Until then, the status
    // shows how the old one ended.
    if (hasRestarted) await clock.sleep(RELIST_MS);
    return retryMs;
  };

  const resumeHooks = async ({ pod, lifecycle, waiting }: PodRecord, runtime: RuntimePod | undefined): Promise<void> => {
    for (const container of initAndAppContainers(pod.spec)) {
      const status = container.lifecycle?.postStart && newest(runtime, container.name);
      if (status?.state !== 'CONTAINER_RUNNING') continue;
      const request = { pod, container, lifecycle: lifecycle.container(container.name)!, facts: options.facts(runtime) };
      const failure = await starter.resumeHook(request, status.id);
      if (failure) waiting.set(container.name, failure);
    }
  };

  /** Sets up a pod's volumes. Returns the retry delay in milliseconds, or undefined once all are set up. */
  const setUpVolumes = async (record: PodRecord, facts: NodeFacts): Promise<number | undefined> => {
    const now = clock.monotonicMs();
    const before = record.mountBackOff;
    if (before && now < before.untilMs) return before.untilMs - now;
    try {
      const isSetUp = await volumes.setUp(record.pod, facts);
      record.mountBackOff = undefined;
      // Waiting for a disk isn't an error, and its attachment triggers the next sync.
      return isSetUp ? undefined : settings.syncFrequencyMs;
    } catch (error) {
      if (!(error instanceof MountError)) throw error;
      recorder.event(record.pod, 'Warning', 'FailedMount', error.message);
      context.labLimits.checkError(record.pod, undefined, error.message);
      const delayMs = before ? Math.min(before.delayMs * 2, MOUNT_RETRY_MAX_MS) : MOUNT_RETRY_MS;
      record.mountBackOff = { delayMs, untilMs: now + delayMs };
      return delayMs;
    }
  };

  /** Applies an in-place resize to the running containers. */
  const resized = async (record: PodRecord, runtime: RuntimePod | undefined): Promise<ResizePlan> => {
    const others = (): Pod[] => options.activePods().filter(({ metadata }) => metadata.uid !== record.pod.metadata.uid);
    const plan = planResize(record.pod, runtime, others, options.facts(runtime).allocatable, settings.release);
    const before = record.resize;
    record.resize = plan.problem;
    if (plan.updatesPod)
      await cri.updatePodSandbox({
        podSandboxId: runtime!.sandboxes[0]!.id,
        ...sharedResourcesOf(plan.pod),
        annotations: { [ANNOTATION_RESOURCES]: resourcesText(plan.pod.spec!) },
      });
    for (const container of plan.toUpdate)
      await cri.updateContainer({
        containerId: newest(runtime, container.name)!.id,
        cpuRequestMillis: cpuRequestOf(container),
        ...limitsOf(plan.pod, container),
        annotations: { [ANNOTATION_RESOURCES]: resourcesText(container) },
      });
    recordResize(context, record.pod, plan, before);
    return plan;
  };

  /** Admits or rejects a pod. A pod that the runtime already has was admitted by a previous kubelet. */
  const admit = ({ pod, lifecycle }: PodRecord, runtime: RuntimePod | undefined, mismatch?: Rejection): void => {
    if (runtime && settings.release.has('kubeletRestartKeepsStatus')) probes.inherit(pod, runtime);
    const refusal = runtime ? undefined : (mismatch ?? options.refusal(pod));
    if (!refusal) return lifecycle.send({ type: 'ADMITTED' });
    recorder.event(pod, 'Warning', refusal.reason, refusal.message);
    lifecycle.fail({ ...refusal, message: `Pod was rejected: ${refusal.message}` });
  };
  const endAtDeadline = async (record: PodRecord, runtime: RuntimePod | undefined): Promise<undefined> => {
    const { pod } = record;
    recorder.event(pod, 'Normal', 'DeadlineExceeded', DEADLINE_MESSAGE);
    if (runtime) await killPod(context, record, runtime, pod.spec?.terminationGracePeriodSeconds ?? 30);
    record.lifecycle.fail({ reason: 'DeadlineExceeded', message: DEADLINE_MESSAGE });
    options.report(record, await cri.pod(pod.metadata.uid!));
  };

  /** Checks the node's network and sets up the pod's volumes. Returns the retry delay in milliseconds if either isn't ready. */
  const prepare = async (record: PodRecord, runtime: RuntimePod | undefined): Promise<number | undefined> => {
    const { pod, lifecycle } = record;
    const problem = pod.spec?.hostNetwork ? undefined : options.networkProblem();
    if (problem) {
      recorder.event(pod, 'Warning', 'NetworkNotReady', `network is not ready: ${problem}`);
      lifecycle.send({ type: 'NETWORK_NOT_READY' });
      return NETWORK_RETRY_MS;
    }
    if (lifecycle.state === 'pending.network') lifecycle.send({ type: 'NETWORK_READY' });
    const retryMs = await setUpVolumes(record, options.facts(runtime));
    if (retryMs === undefined && lifecycle.state === 'pending.mounting') lifecycle.send({ type: 'VOLUMES_READY' });
    return retryMs;
  };

  const killUnwanted = async (record: PodRecord, runtime: RuntimePod, plan: PodPlan): Promise<void> => {
    const { pod } = record;
    const graceSeconds = pod.spec?.terminationGracePeriodSeconds ?? 30;
    if (plan.sandbox !== 'keep') {
      if (plan.sandbox === 'replace')
        recorder.event(pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
      await killPod(context, record, runtime, graceSeconds);
      // Stop the dead sandboxes too, because a sandbox keeps its shim and IP address until it's stopped.
      for (const sandbox of runtime.sandboxes) await cri.stopPodSandbox(sandbox.id);
    } else {
      const podIp = podIpOf(pod, runtime);
      await Promise.all(plan.steps.flatMap(({ kill }) => (kill ? killContainer(context, record, kill, graceSeconds, podIp) : [])));
    }
  };
  const podIpOf = (pod: Pod, runtime: RuntimePod | undefined): string =>
    runtime?.sandboxes[0]?.ip || (pod.spec?.hostNetwork ? settings.nodeIp : '');

  return async (record) => {
    const { pod, lifecycle } = record;
    const uid = pod.metadata.uid!;
    const mismatch = lifecycle.state === 'pending.admitting' && hasUncheckedAffinity(pod) ? await affinityProblem(context, pod) : undefined;
    let runtime = await cri.pod(uid);
    lifecycle.observe(record.pod, runtime);
    if (lifecycle.state === 'pending.admitting') {
      admit(record, runtime, mismatch);
      if (!lifecycle.isActive && pod.metadata.ownerReferences?.length) await clock.sleep(REJECTION_DELAY_MS);
    }
    if (!lifecycle.isActive) return void options.report(record, runtime);
    const leftMs = deadlineLeftMs(pod, clock.wallMs());
    if (leftMs <= 0) return endAtDeadline(record, runtime);
    const prepareRetryMs = await prepare(record, runtime);
    if (prepareRetryMs !== undefined || !lifecycle.mayCreateSandbox) {
      options.report(record, runtime);
      return prepareRetryMs;
    }
    if (context.process.checkpoint.isResumed) await resumeHooks(record, runtime);
    runtime = await restartAllIfAsked(options, record, runtime);
    const resize = await resized(record, runtime);
    const plan = planPod(resize.pod, runtime, { probes, resized: resize.toRestart });
    const previous = runtime?.sandboxes[0];
    const hasKills = plan.steps.some(({ kill }) => kill);
    releaseDueRetries(record, clock.monotonicMs());
    if (hasSlowSteps(plan, runtime)) options.report(record, runtime);
    if (plan.sandbox === 'replace' && lifecycle.mayStartInitContainers) lifecycle.send({ type: 'SANDBOX_LOST' });
    if (previous && (plan.sandbox !== 'keep' || hasKills)) await killUnwanted(record, runtime!, plan);
    let sandboxId = plan.sandbox === 'keep' ? previous?.id : undefined;
    const span = plan.sandbox === 'replace' ? beginSpan(context, pod) : undefined;
    if (plan.sandbox === 'replace') {
      sandboxId = await createSandbox(context, pod, nextSandboxAttempt(runtime));
      if (!sandboxId) {
        options.report(record, await cri.pod(uid));
        return SANDBOX_RETRY_MS;
      }
      runtime = await cri.pod(uid);
      options.report(record, runtime);
      if (pod.spec?.volumes?.some(({ image }) => image)) await createImages(context).pullUnmounted(pod);
    }
    let retryMs: number | undefined = Number.isFinite(leftMs) ? leftMs : undefined;
    if (sandboxId) {
      if (hasKills) {
        runtime = await cri.pod(uid);
        lifecycle.observe(record.pod, runtime);
      }
      retryMs = earlier(retryMs, await startAll(record, plan, sandboxId, runtime));
    }
    runtime = await cri.pod(uid);
    for (const name of [...record.waiting.keys()]) if (newest(runtime, name)?.state === 'CONTAINER_RUNNING') record.waiting.delete(name);
    probes.update(pod, runtime, podIpOf(pod, runtime));
    options.report(record, runtime);
    if (runtime) await removeDead(context, record, plan, runtime);
    span?.end();
    return retryMs;
  };
}
