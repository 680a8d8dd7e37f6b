/**
 * The restart rule action RestartAllContainers. The kubelet removes all of a pod's containers from the runtime, so the pod starts again from
 * its first init container, with the same sandbox, address and volumes. Only the pod's status remembers the removed containers. Pure.
 */
import type { Container, ContainerStatus, Pod, PodCondition, PodStatus } from '#api';
import { initAndAppContainers, restartActionOf } from '#rules';
import type { RuntimePod } from './cri-client.ts';
import { newest } from './pod-actions.ts';

const RESTARTING_CONDITION = 'AllContainersRestarting';
const REMOVED = { message: 'The container is removed because RestartAllContainers in place', reason: 'RestartingAllContainers' };

export const canRestartAll = ({ spec }: Pod): boolean =>
  initAndAppContainers(spec).some(({ restartPolicyRules }) => restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'));

const wasRestarting = (previous: PodStatus | undefined): boolean =>
  previous?.conditions?.some(({ type, status }) => type === RESTARTING_CONDITION && status === 'True') ?? false;

/** Whether a container's latest exit matches a rule that restarts them all. */
export function asksToRestartAll(runtime: RuntimePod | undefined, container: Container): boolean {
  const status = newest(runtime, container.name);
  return status?.state === 'CONTAINER_EXITED' && restartActionOf(container, status.exitCode) === 'RestartAllContainers';
}

/** Whether the pod's containers are to be removed. Once that has begun, it goes on until none is left. */
export const isRestartingAll = (pod: Pod, runtime: RuntimePod | undefined, previous: PodStatus | undefined): boolean =>
  canRestartAll(pod) &&
  initAndAppContainers(pod.spec).some((container) =>
    wasRestarting(previous) ? newest(runtime, container.name) : asksToRestartAll(runtime, container),
  );

/** Whether a container's previous attempt was removed to restart them all. */
export const wasRemoved = (status: ContainerStatus | undefined): boolean => status?.lastState?.terminated?.reason === REMOVED.reason;

const statusIn = (previous: PodStatus | undefined, name: string): ContainerStatus | undefined =>
  [...(previous?.initContainerStatuses ?? []), ...(previous?.containerStatuses ?? [])].find((status) => status.name === name);

/** Returns the attempt number of a container that the runtime doesn't have. */
export function firstAttemptOf(previous: PodStatus | undefined, name: string): number {
  const status = statusIn(previous, name);
  return wasRemoved(status) ? status!.restartCount : 0;
}

/** Adds what the previous status knows about a container's removed attempts to the status that the runtime gives. */
export function withRemovedAttempts(status: ContainerStatus, previous: PodStatus | undefined): ContainerStatus {
  const before = statusIn(previous, status.name);
  if (!before) return status;
  if (!status.containerID && before.containerID && wasRestarting(previous)) {
    const lastState = { terminated: { exitCode: 137, ...REMOVED } };
    return { ...status, lastState, restartCount: before.restartCount + 1, state: { waiting: REMOVED } };
  }
  if (!wasRemoved(before) || status.lastState?.terminated) return status;
  return { ...status, lastState: before.lastState!, restartCount: Math.max(status.restartCount, before.restartCount) };
}

export function restartingConditionOf(isRestarting: boolean, phase: string): Pick<PodCondition, 'type' | 'status' | 'reason' | 'message'> {
  const type = RESTARTING_CONDITION;
  if (phase === 'Succeeded' || phase === 'Failed')
    return { type, status: 'False', reason: phase === 'Failed' ? 'PodFailed' : 'PodCompleted' };
  if (!isRestarting) return { type, status: 'False' };
  return { type, status: 'True', reason: 'RestartAllContainersStarted', message: 'container exited with restart policy rule' };
}
