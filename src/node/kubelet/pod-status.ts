/** Computes a pod's status from its spec and its runtime state (the kubelet's generateAPIPodStatus). Pure. */
import type { Container, ContainerState, ContainerStatus, Pod, PodCondition, PodStatus } from '#api';
import { formatTime, SIMULATED_CONDITION } from '#apimachinery';
import type { cri } from '#contracts';
import type { Release } from '#releases';
import { isSidecar, restartPolicyOf, restartsAfter } from '#rules';
import type { RuntimePod } from './cri-client.ts';
import type { Rejection } from './eviction/thresholds.ts';
import { attemptsOf, isFinished } from './pod-actions.ts';
import { appliedResources, resourceStatusOf, type ResizeProblem } from './resize.ts';
import { canRestartAll, isRestartingAll, restartingConditionOf, wasRemoved, withRemovedAttempts } from './restart-all.ts';
import { simulatedConditionOf } from './simulated-containers.ts';

export type PodPhase = NonNullable<PodStatus['phase']>;

/** Why a container is waiting, such as ImagePullBackOff. A container that's simply about to be created has none. */
export interface WaitingReason {
  readonly reason: string;
  readonly message: string;
}

export interface StatusInput {
  readonly release: Release;
  readonly pod: Pod;
  readonly runtime: RuntimePod | undefined;
  /** Why containers are waiting, by container name. */
  readonly waiting: ReadonlyMap<string, WaitingReason>;
  readonly isReady: (container: Container, status: cri.ContainerStatus) => boolean;
  readonly isStarted: (container: Container, status: cri.ContainerStatus) => boolean;
  readonly terminationMessage: (status: cri.ContainerStatus) => string;
  readonly observed: Pick<PodStatus, 'observedGeneration'>;
  readonly hostIp: string;
  readonly nowMs: number;
  /** Why a requested resize is pending. */
  readonly resize?: ResizeProblem | undefined;
  /** Why the kubelet itself has failed the pod. */
  readonly rejected?: Rejection | undefined;
  /** The last status, which supplies transition times and other values that carry over. */
  readonly previous: PodStatus | undefined;
}

function terminated(status: cri.ContainerStatus, message: string): ContainerState {
  const text = status.message || message;
  return {
    terminated: {
      containerID: `containerd://${status.id}`,
      exitCode: status.exitCode,
      finishedAt: formatTime(status.finishedAt),
      ...(text && { message: text }),
      reason: status.reason || (status.exitCode === 0 ? 'Completed' : 'Error'),
      startedAt: formatTime(status.startedAt),
    },
  };
}

function mountStatuses(container: Container): { volumeMounts?: ContainerStatus['volumeMounts'] } {
  if (!container.volumeMounts?.length) return {};
  return {
    volumeMounts: container.volumeMounts.map((mount) => ({
      mountPath: mount.mountPath,
      name: mount.name,
      ...(mount.readOnly && {
        readOnly: true,
        recursiveReadOnly: (mount.recursiveReadOnly ?? 'Disabled').replace('IfPossible', 'Enabled'),
      }),
    })),
  };
}

/** Drops empty `limits` and `requests`, to match how a spec looks. */
const withoutEmpty = (resources: Container['resources']): NonNullable<Container['resources']> =>
  Object.fromEntries(Object.entries(resources ?? {}).filter(([, list]) => Object.keys(list as object).length > 0));

function containerStatusOf(input: StatusInput, container: Container, isInit: boolean): ContainerStatus {
  const { pod, runtime, waiting } = input;
  const instances = attemptsOf(runtime, container.name);
  const latest = instances[0];
  const wait = waiting.get(container.name);
  const hasInits = (pod.spec?.initContainers?.length ?? 0) > 0;
  const defaultWaiting: ContainerState = { waiting: { reason: hasInits ? 'PodInitializing' : 'ContainerCreating' } };
  const stateOf = (status: cri.ContainerStatus): ContainerState => {
    if (status.state === 'CONTAINER_RUNNING') return { running: { startedAt: formatTime(status.startedAt) } };
    if (status.state === 'CONTAINER_EXITED') return terminated(status, input.terminationMessage(status));
    return { waiting: { reason: 'ContainerCreating' } };
  };
  const isTerminating = pod.metadata.deletionTimestamp !== undefined;
  let state = latest ? stateOf(latest) : defaultWaiting;
  let lastState: ContainerState =
    instances[1]?.state === 'CONTAINER_EXITED' ? terminated(instances[1], input.terminationMessage(instances[1])) : {};
  // A container that won't restart keeps its terminated state, even if it never ran (StartError).
  if (wait && latest?.state !== 'CONTAINER_RUNNING' && !isTerminating && !isFinished(pod, container, latest)) {
    if (latest?.state === 'CONTAINER_EXITED') lastState = state;
    state = { waiting: { ...(wait.message && { message: wait.message }), reason: wait.reason } };
  }
  const isRunning = latest?.state === 'CONTAINER_RUNNING';
  const hasSucceeded = latest?.state === 'CONTAINER_EXITED' && latest.exitCode === 0;
  const restartCount = latest?.metadata.attempt ?? 0;
  const given = (latest && appliedResources(runtime, container.name)) ?? container.resources;
  const requests = given?.requests && Object.keys(given.requests).length ? given.requests : given?.limits;
  const hasResources = latest !== undefined && requests !== undefined && Object.keys(requests).length > 0;
  return {
    ...(hasResources && { allocatedResources: requests }),
    ...(latest && { containerID: `containerd://${latest.id}` }),
    image: latest?.image ?? container.image ?? '',
    imageID: latest?.imageRef ?? '',
    lastState,
    name: container.name,
    // A regular init container is only ready once it has succeeded, not while it's running.
    ready: isInit && !isSidecar(container) ? hasSucceeded : isRunning && input.isReady(container, latest),
    ...(latest && { resources: withoutEmpty(given) }),
    restartCount,
    started: isRunning && input.isStarted(container, latest),
    state,
    ...(latest?.user && { user: { linux: { ...latest.user, supplementalGroups: [...latest.user.supplementalGroups] } } }),
    ...mountStatuses(container),
  };
}

/** Builds an ephemeral container's status, in which it counts neither as started nor as ready. */
const ephemeralStatusOf =
  (input: StatusInput) =>
  (container: Container): ContainerStatus => {
    const { started: _started, ...status } = containerStatusOf(input, container, false);
    return { ...status, ready: false };
  };

/** The statuses of a pod's containers, each list in the order of the spec. */
export interface ContainerStatuses {
  readonly inits: ContainerStatus[];
  readonly statuses: ContainerStatus[];
  readonly ephemerals: ContainerStatus[];
}

/** Computes the status of each container from the runtime's latest attempt. */
export function containerStatusesOf(input: StatusInput): ContainerStatuses {
  const { spec } = input.pod;
  const statusOf = (container: Container, isInit: boolean): ContainerStatus => {
    const status = containerStatusOf(input, container, isInit);
    return canRestartAll(input.pod) ? withRemovedAttempts(status, input.previous) : status;
  };
  return {
    inits: (spec?.initContainers ?? []).map((container) => statusOf(container, true)),
    statuses: (spec?.containers ?? []).map((container) => statusOf(container, false)),
    ephemerals: ((spec?.ephemeralContainers ?? []) as readonly Container[]).map(ephemeralStatusOf(input)),
  };
}

/** Whether a container that has exited will restart. Its status may show it as terminated, or as already waiting for the restart. */
const willRestart = (pod: Pod, container: Container, { state, lastState }: ContainerStatus): boolean =>
  restartsAfter(pod, container, (state?.terminated ?? lastState!.terminated!).exitCode) ||
  (!state?.terminated && restartPolicyOf(pod, container) !== 'Never');

/** The phase that a pod would have with only this app container. */
function phaseAlone(pod: Pod, container: Container, status: ContainerStatus): PodPhase {
  const { running, terminated: exit } = status.state ?? {};
  if (!running && !exit && !status.lastState?.terminated) return 'Pending';
  if (running || (!exit && wasRemoved(status)) || willRestart(pod, container, status)) return 'Running';
  return exit?.exitCode === 0 ? 'Succeeded' : 'Failed';
}

/** A pod is in the first of these phases that any of its app containers is in. */
const PHASE_PRECEDENCE: readonly PodPhase[] = ['Pending', 'Running', 'Failed', 'Succeeded'];

/**
 * Computes the pod's phase from its containers' states. A pod only finishes once its sidecars have exited, but their exit codes don't
 * count.
 */
export function suggestedPhase(pod: Pod, { inits, statuses }: ContainerStatuses): PodPhase {
  const hasInitFailed = pod.spec?.initContainers?.some((container, at) => {
    const exitCode = inits[at]?.state?.terminated?.exitCode ?? 0;
    return exitCode !== 0 && !isSidecar(container) && !restartsAfter(pod, container, exitCode);
  });
  const hasSidecars = inits.some(({ state }) => state?.running);
  if (hasInitFailed) return hasSidecars ? 'Pending' : 'Failed';
  const phases = statuses.map((status, at) => phaseAlone(pod, pod.spec!.containers[at]!, status));
  if (hasSidecars) phases.push('Running');
  return PHASE_PRECEDENCE.find((phase) => phases.includes(phase)) ?? 'Pending';
}

/** The phase of a deleted pod whose containers have stopped. Its restart policy no longer matters. */
export const finalPhase = ({ statuses }: ContainerStatuses): PodPhase =>
  statuses.every(({ state }) => state?.terminated?.exitCode === 0) ? 'Succeeded' : 'Failed';

const NOT_LOCATED: ContainerState = {
  terminated: {
    exitCode: 137,
    message: 'The container could not be located when the pod was terminated',
    reason: 'ContainerStatusUnknown',
  },
};

/** Computes the last container statuses of a deleted pod. If the pod was initialized, app containers that never ran count as failed. */
export function finalStatusesOf(input: StatusInput): ContainerStatuses {
  const all = containerStatusesOf(input);
  const isInitialized = all.inits.every(({ ready, containerID }, at) =>
    isSidecar(input.pod.spec!.initContainers![at]!) ? containerID : ready,
  );
  return {
    ...all,
    statuses: all.statuses.map((status) => (isInitialized && status.state?.waiting ? { ...status, state: NOT_LOCATED } : status)),
  };
}

const nameList = (names: readonly string[]): string => `[${names.join(' ')}]`;

type Draft = Pick<PodCondition, 'type' | 'status' | 'reason' | 'message'>;

function sandboxConditionOf({ runtime, release }: StatusInput): Draft {
  const type = 'PodReadyToStartContainers';
  if (runtime?.sandboxes.some(({ state }) => state === 'SANDBOX_READY')) return { type, status: 'True' };
  if (!release.has('explainsMissingSandbox')) return { type, status: 'False' };
  const message = runtime?.sandboxes.length ? 'pod sandbox is not ready' : 'no pod sandbox exists';
  return { type, status: 'False', reason: 'PodSandboxNotReady', message };
}

/** Whether the kubelet is removing the pod's containers to restart them all. */
export const restartsAll = ({ release, pod, runtime, previous }: Pick<StatusInput, 'release' | 'pod' | 'runtime' | 'previous'>): boolean =>
  release.has('RestartAllContainersOnContainerExits') && !pod.metadata.deletionTimestamp && isRestartingAll(pod, runtime, previous);

function conditionsOf(
  input: StatusInput,
  phase: string,
  inits: readonly ContainerStatus[],
  statuses: readonly ContainerStatus[],
  nowText: string,
): PodCondition[] {
  const { pod, previous, release } = input;
  const incomplete = inits.filter((status, at) => (isSidecar(pod.spec!.initContainers![at]!) ? !status.started : !status.ready));
  const unready = statuses.filter((status) => !status.ready);
  const sidecarUnready = inits.filter((status, at) => isSidecar(pod.spec!.initContainers![at]!) && !status.ready);
  const initialized: Draft =
    phase === 'Succeeded'
      ? { type: 'Initialized', status: 'True', reason: 'PodCompleted' }
      : incomplete.length && !statuses.some((status) => status.containerID || wasRemoved(status))
        ? {
            type: 'Initialized',
            status: 'False',
            reason: 'ContainersNotInitialized',
            message: `containers with incomplete status: ${nameList(incomplete.map((status) => status.name))}`,
          }
        : { type: 'Initialized', status: 'True' };
  const notReady = (): Draft | undefined => {
    if (phase === 'Succeeded') return { type: 'ContainersReady', status: 'False', reason: 'PodCompleted' };
    if (phase === 'Failed') return { type: 'ContainersReady', status: 'False', reason: 'PodFailed' };
    const names = [...sidecarUnready, ...unready].map((status) => status.name);
    return names.length
      ? {
          type: 'ContainersReady',
          status: 'False',
          reason: 'ContainersNotReady',
          message: `containers with unready status: ${nameList(names)}`,
        }
      : undefined;
  };
  const gates = (pod.spec?.readinessGates ?? []).flatMap(({ conditionType }) => {
    const found = pod.status?.conditions?.find(({ type }) => type === conditionType);
    if (!found) return [`corresponding condition of pod readiness gate "${conditionType}" does not exist.`];
    return found.status === 'True' ? [] : [`the status of pod readiness gate "${conditionType}" is not "True", but ${found.status}`];
  });
  const containersReady: Draft = notReady() ?? { type: 'ContainersReady', status: 'True' };
  let ready: Draft = { ...containersReady, type: 'Ready' };
  if (ready.status === 'True' && gates.length) {
    ready = {
      type: 'Ready',
      status: 'False',
      reason: 'ReadinessGatesNotReady',
      message: gates.join(', '),
    };
  }
  const drafts: Draft[] = [sandboxConditionOf(input), initialized, ready, containersReady, { type: 'PodScheduled', status: 'True' }];
  if (release.has('RestartAllContainersOnContainerExits') && canRestartAll(pod))
    drafts.push(restartingConditionOf(restartsAll(input), phase));
  return drafts.map((draft): PodCondition => {
    const before = previous?.conditions?.find((condition) => condition.type === draft.type);
    const lastTransitionTime = before?.status === draft.status && before.lastTransitionTime ? before.lastTransitionTime : nowText;
    const { type, status, reason, message } = draft;
    return {
      lastProbeTime: null as never,
      lastTransitionTime,
      ...(message && { message }),
      ...(reason && { reason }),
      status,
      type,
    };
  });
}

/** The conditions that the kubelet owns. All others are preserved as they are in the API. */
const OWN_CONDITIONS: readonly string[] = [
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
  'PodResizePending',
  SIMULATED_CONDITION,
];

/** Merges the kubelet's conditions into the API's (`known`). For a shared type such as DisruptionTarget, the kubelet's wins. */
export function mergedConditions(known: readonly PodCondition[] | undefined, own: readonly PodCondition[] | undefined): PodCondition[] {
  const isOwn = ({ type }: PodCondition): boolean =>
    OWN_CONDITIONS.includes(type) || (own ?? []).some((condition) => condition.type === type);
  return [...(own ?? []), ...(known ?? []).filter((condition) => !isOwn(condition))];
}

/** The DisruptionTarget condition for a pod that the kubelet evicts. */
function disruptionOf({ rejected, previous }: StatusInput, nowText: string): PodCondition[] {
  if (!rejected?.isDisruption) return [];
  const before = previous?.conditions?.find(({ type, reason }) => type === 'DisruptionTarget' && reason === 'TerminationByKubelet');
  return [
    before ?? {
      lastProbeTime: null as never,
      lastTransitionTime: nowText,
      message: rejected.message,
      reason: 'TerminationByKubelet',
      status: 'True',
      type: 'DisruptionTarget',
    },
  ];
}

/** The PodResizePending condition for a deferred or infeasible resize. */
function resizeConditionOf({ resize, previous }: StatusInput, nowText: string): PodCondition[] {
  if (!resize) return [];
  const before = previous?.conditions?.find(({ type }) => type === 'PodResizePending');
  const lastTransitionTime = before?.lastTransitionTime ?? nowText;
  return [{ lastProbeTime: null as never, lastTransitionTime, ...resize, status: 'True', type: 'PodResizePending' }];
}

/** Assembles the status of a pod in the given phase. */
export function podStatusOf(input: StatusInput, { inits, statuses, ephemerals }: ContainerStatuses, phase: PodPhase): PodStatus {
  const { pod, runtime, previous } = input;
  const nowText = formatTime(input.nowMs);
  const sandbox = runtime?.sandboxes.find((candidate) => candidate.state === 'SANDBOX_READY');
  const podIp = pod.spec?.hostNetwork ? (runtime ? input.hostIp : undefined) : sandbox?.ip || previous?.podIP;
  // Whether the pod was rejected before any container was created. After a kubelet restart, only the previous status's `reason` shows that.
  const rejectedOnly = (input.rejected ?? (phase === 'Failed' && previous?.reason)) && statuses.every((status) => !status.containerID);
  return {
    conditions: [
      ...disruptionOf(input, nowText),
      ...resizeConditionOf(input, nowText),
      ...conditionsOf(input, phase, inits, statuses, nowText),
      ...simulatedConditionOf(runtime, previous, nowText),
    ].map((condition) => Object.assign({}, condition, input.observed)),
    ...input.observed,
    ...(!rejectedOnly && { containerStatuses: statuses }),
    ...(ephemerals.length && { ephemeralContainerStatuses: ephemerals }),
    hostIP: input.hostIp,
    hostIPs: [{ ip: input.hostIp }],
    ...(inits.length && !rejectedOnly && { initContainerStatuses: inits }),
    ...(input.rejected ? { message: input.rejected.message } : previous?.message ? { message: previous.message } : {}),
    phase,
    ...(podIp && { podIP: podIp, podIPs: [{ ip: podIp }] }),
    ...(previous?.qosClass && { qosClass: previous.qosClass }),
    ...(input.rejected ? { reason: input.rejected.reason } : previous?.reason ? { reason: previous.reason } : {}),
    ...(input.release.has('InPlacePodLevelResourcesVerticalScaling') && !rejectedOnly && resourceStatusOf(pod, runtime, phase)),
    startTime: previous?.startTime ?? nowText,
  };
}
