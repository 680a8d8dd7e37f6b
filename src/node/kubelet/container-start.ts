/**
 * Starts one container, like kuberuntime's startContainer: image, configuration, create, start and postStart. The container's state machine
 * decides whether it may start now. Each failure becomes an event and a waiting reason.
 */
import type { Container, Pod } from '#api';
import type { EventSubject } from '#client';
import { RpcError } from '#host';
import { errorMessage, formatDuration } from '#stdlib';
import { containerConfigOf } from './container-config.ts';
import type { ContainerLifecycle } from './container-lifecycle.ts';
import { podLogDirectory } from './container-logs.ts';
import { containerSubject } from './container-subject.ts';
import { formatPod, type KubeletContext } from './context.ts';
import { rpcText, type RuntimePod } from './cri-client.ts';
import type { NodeFacts } from './field-values.ts';
import { runHook } from './handlers.ts';
import { createImages, ImageError, type ImageRequest } from './images.ts';
import { attemptsOf } from './pod-actions.ts';
import type { WaitingReason } from './pod-status.ts';
import { simulationNotice } from './simulated-containers.ts';
import type { Volumes } from './volumes/index.ts';

/** The input for starting one container during a pod sync. */
export interface StartRequest {
  readonly pod: Pod;
  readonly container: Container;
  readonly lifecycle: ContainerLifecycle;
  readonly sandboxId: string;
  readonly runtime: RuntimePod | undefined;
  readonly facts: NodeFacts;
  readonly failedPulls: ImageRequest['failedPulls'];
  /** Whether the kubelet has just stopped the container because a probe failed. */
  readonly hasFailedProbe: boolean;
  /** The attempt number if the runtime has no earlier attempt. Default 0. */
  readonly firstAttempt?: number;
}

/** Starts containers. Both methods resolve with the reason why the container is still waiting, or with undefined if it's running. */
export interface ContainerStarter {
  start(request: StartRequest): Promise<WaitingReason | undefined>;
  /** Continues a container's postStart hook if a snapshot has interrupted it. */
  resumeHook(request: HookRequest, containerId: string): Promise<WaitingReason | undefined>;
}

type HookRequest = Pick<StartRequest, 'pod' | 'container' | 'lifecycle' | 'facts'>;

const POST_START_TIMEOUT_SECONDS = 300;

export function createContainerStarter(context: KubeletContext, volumes: Volumes): ContainerStarter {
  const { cri, recorder, process } = context;
  const omitsName = context.settings.release.has('containerEventsWithoutName');
  const images = createImages(context);
  /** When each running postStart hook began, by container ID. */
  const inHook = process.checkpoint.map<number>('post-start');
  const failed = (subject: EventSubject, reason: string, message: string): WaitingReason => {
    recorder.event(subject, 'Warning', 'Failed', `Error: ${message}`);
    return { reason, message };
  };
  const creationFailed = (subject: EventSubject, error: unknown): WaitingReason => {
    if (error instanceof ImageError) {
      if (error.reason !== 'ErrImagePull') recorder.event(subject, 'Warning', 'Failed', `Error: ${error.reason}`);
      return { reason: error.reason, message: error.message };
    }
    if (error instanceof RpcError) return failed(subject, 'CreateContainerError', rpcText(error, true));
    return failed(subject, 'CreateContainerConfigError', errorMessage(error));
  };
  const crashLoopBackOff = ({ pod, container, lifecycle }: StartRequest, subject: EventSubject): WaitingReason => {
    recorder.event(subject, 'Warning', 'BackOff', `Back-off restarting failed container ${container.name} in pod ${formatPod(pod)}`);
    const delay = formatDuration(lifecycle.context.restartDelayMs);
    return { reason: 'CrashLoopBackOff', message: `back-off ${delay} restarting failed container=${container.name} pod=${formatPod(pod)}` };
  };
  const runPostStart = async (request: HookRequest, containerId: string): Promise<WaitingReason | undefined> => {
    const { pod, container, lifecycle, facts } = request;
    if (!container.lifecycle?.postStart) return undefined;
    const hook = { name: 'postStart', sinceMs: inHook.get(containerId) ?? process.clock.monotonicMs() } as const;
    inHook.set(containerId, hook.sinceMs);
    const running = runHook(context, hook, pod, container, containerId, facts.podIps[0] ?? '', POST_START_TIMEOUT_SECONDS);
    const outcome = await running.finally(() => inHook.delete(containerId));
    if (outcome.ok) return undefined;
    const subject = containerSubject(pod, container);
    recorder.event(subject, 'Warning', 'FailedPostStartHook', 'PostStartHook failed');
    recorder.event(subject, 'Normal', 'Killing', 'FailedPostStartHook');
    await lifecycle.whileStopping('FailedPostStartHook', () =>
      cri.stopContainer(containerId, pod.spec?.terminationGracePeriodSeconds ?? 30),
    );
    return { reason: 'PostStartHookError', message: outcome.output };
  };
  const start: ContainerStarter['start'] = async (request) => {
    const { pod, container, lifecycle, failedPulls } = request;
    const subject = containerSubject(pod, container);
    const [last, previous] = attemptsOf(request.runtime, container.name);
    lifecycle.useImage(container.image ?? '');
    if (last) lifecycle.requestRestart(last, request.hasFailedProbe ? (previous?.finishedAt ?? -Infinity) : last.finishedAt);
    if (lifecycle.state === 'back-off') return crashLoopBackOff(request, subject);
    if (lifecycle.state !== 'waiting' && lifecycle.state !== 'pull-back-off') return undefined;
    const attempt = last ? last.metadata.attempt + 1 : (request.firstAttempt ?? 0);
    let containerId: string;
    try {
      const image = await images.ensure({ pod, container, subject, lifecycle, failedPulls });
      if (!lifecycle.mayCreate) return undefined;
      const config = await containerConfigOf(pod, container, attempt, image, context, volumes, request.facts);
      containerId = await cri.createContainer(request.sandboxId, config);
      const notice = last ? undefined : simulationNotice(config);
      if (notice) recorder.event(subject, 'Normal', 'SimulatedImage', notice);
      if (!last) context.labLimits.checkFields(pod, container);
    } catch (error) {
      const waiting = creationFailed(subject, error);
      context.labLimits.checkError(pod, container.name, waiting.message);
      lifecycle.send({ type: 'CREATE_FAILED', detail: { reason: waiting.reason } });
      return waiting;
    }
    lifecycle.send({ type: 'CREATED', containerId });
    recorder.event(subject, 'Normal', 'Created', omitsName ? 'Container created' : `Created container: ${container.name}`);
    try {
      await cri.startContainer(containerId);
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      return failed(subject, 'RunContainerError', rpcText(error, true));
    }
    lifecycle.send({ type: 'STARTED', containerId, detail: { restartCount: attempt } });
    recorder.event(subject, 'Normal', 'Started', omitsName ? 'Container started' : `Started container ${container.name}`);
    linkLog(pod, container.name, containerId, attempt);
    return runPostStart(request, containerId);
  };
  /** Links a container's log into /var/log/containers, where log collectors look for it. */
  const linkLog = (pod: Pod, name: string, containerId: string, attempt: number): void => {
    const { files } = process;
    const { namespace } = pod.metadata;
    const link = `/var/log/containers/${pod.metadata.name}_${namespace}_${name}-${containerId}.log`;
    files.makeDirectory('/var/log/containers', { recursive: true });
    if (!files.stat(link, { follow: false })) files.symlink(`${podLogDirectory(pod)}/${name}/${attempt}.log`, link);
  };
  return { start, resumeHook: async (request, containerId) => (inHook.has(containerId) ? runPostStart(request, containerId) : undefined) };
}
