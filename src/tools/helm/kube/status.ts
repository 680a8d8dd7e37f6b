/**
 * Says how far an object is from its desired state, by the conventions of kstatus (kubernetes-sigs/cli-utils), which `--wait` uses.
 * Built-in kinds have rules of their own, and any other kind is judged by its conditions.
 */
import type { DaemonSet, Deployment, Job, PersistentVolumeClaim, Pod, ReplicaSet, StatefulSet } from '#api';
import type { KubeObject } from '#apimachinery';
import type { ApiResource } from '#kubectl';

export interface ObjectStatus {
  readonly state: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound' | 'Unknown';
  readonly message: string;
}

/** Judges an object that exists. */
export type StatusReader = (api: ApiResource, live: KubeObject, nowMs: number) => ObjectStatus;

interface Condition {
  readonly type?: string;
  readonly status?: string;
  readonly reason?: string;
  readonly message?: string;
}

/** How long a pod may be unschedulable before it counts as failed. */
const SCHEDULING_MS = 15_000;
/** The value of `progressDeadlineSeconds` that turns the deadline off. */
const NO_DEADLINE = 2 ** 31 - 1;

const current = (message: string): ObjectStatus => ({ state: 'Current', message });
const inProgress = (message = ''): ObjectStatus => ({ state: 'InProgress', message });
const failed = (message = ''): ObjectStatus => ({ state: 'Failed', message });

function conditionOf(object: object, type: string): Condition | undefined {
  // A custom resource may have anything under these names.
  const conditions = (object as { status?: { conditions?: unknown } }).status?.conditions;
  return Array.isArray(conditions) ? (conditions as (Condition | null)[]).find((one): one is Condition => one?.type === type) : undefined;
}

const holds = (object: object, type: string): boolean => conditionOf(object, type)?.status === 'True';

/** The complaint about a count that hasn't reached its goal. */
const below = (label: string, count: number | undefined, goal: number): string | false =>
  (count ?? 0) < goal && `${label}: ${count ?? 0}/${goal}`;
const surplus = (count: number | undefined, goal: number): string | false => (count ?? 0) > goal && `Pending termination: ${count! - goal}`;

/** In progress with the first complaint, or current if there's none. */
function unless(complaints: readonly (string | false)[], message: string): ObjectStatus {
  const complaint = complaints.find(Boolean);
  return complaint ? inProgress(complaint) : current(message);
}

function deploymentStatus(deployment: Deployment): ObjectStatus {
  const { replicas: goal = 1, progressDeadlineSeconds = NO_DEADLINE } = deployment.spec ?? {};
  const { replicas = 0, updatedReplicas = 0, availableReplicas, readyReplicas } = deployment.status ?? {};
  const progress = conditionOf(deployment, 'Progressing')?.reason;
  if (progress === 'ProgressDeadlineExceeded') return failed('Progress deadline exceeded');
  const complaints = [
    below('Replicas', replicas, goal),
    below('Updated', updatedReplicas, goal),
    surplus(replicas, goal),
    below('Available', availableReplicas, updatedReplicas),
    below('Ready', readyReplicas, goal),
    progress !== 'NewReplicaSetAvailable' && progressDeadlineSeconds !== NO_DEADLINE && 'ReplicaSet not Available',
    !holds(deployment, 'Available') && 'Deployment not Available',
  ];
  return unless(complaints, `Deployment is available. Replicas: ${replicas}`);
}

function replicaSetStatus(set: ReplicaSet): ObjectStatus {
  const goal = set.spec?.replicas ?? 1;
  const { replicas = 0, fullyLabeledReplicas, availableReplicas, readyReplicas } = set.status ?? {};
  const complaints = [
    holds(set, 'ReplicaFailure') && 'Replica Failure condition. Check Pods',
    below('Labelled', fullyLabeledReplicas, goal),
    below('Available', availableReplicas, goal),
    below('Ready', readyReplicas, goal),
    surplus(replicas, goal),
  ];
  return unless(complaints, `ReplicaSet is available. Replicas: ${replicas}`);
}

function statefulSetStatus({ spec, status }: StatefulSet): ObjectStatus {
  const { replicas: goal = 1, updateStrategy } = spec ?? {};
  const { replicas = 0, readyReplicas, updatedReplicas = 0, currentReplicas, currentRevision, updateRevision } = status ?? {};
  if (updateStrategy?.type === 'OnDelete') return current('StatefulSet is using the ondelete update strategy');
  const partition = updateStrategy?.rollingUpdate?.partition;
  const counts = [below('Replicas', replicas, goal), below('Ready', readyReplicas, goal), surplus(replicas, goal)];
  if (partition !== undefined)
    return unless(
      [...counts, below('updated', updatedReplicas, goal - partition)],
      `Partition rollout complete. updated: ${updatedReplicas}`,
    );
  const revisions = currentRevision !== updateRevision && 'Waiting for updated revision to match current';
  return unless(
    [...counts, below('current', currentReplicas, goal), revisions],
    `All replicas scheduled as expected. Replicas: ${replicas}`,
  );
}

function daemonSetStatus({ status }: DaemonSet): ObjectStatus {
  const goal = status?.desiredNumberScheduled ?? 0;
  const complaints = [
    status?.observedGeneration === undefined && 'DaemonSet status.observedGeneration not found',
    below('Current', status?.currentNumberScheduled, goal),
    below('Updated', status?.updatedNumberScheduled, goal),
    below('Available', status?.numberAvailable, goal),
    below('Ready', status?.numberReady, goal),
  ];
  return unless(complaints, `All replicas scheduled as expected. Replicas: ${goal}`);
}

const crashingContainers = ({ status }: Pod): string[] =>
  (status?.containerStatuses ?? []).filter(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff').map(({ name }) => name);

function podStatus(pod: Pod, nowMs: number): ObjectStatus {
  const phase = pod.status?.phase;
  if (phase === 'Succeeded') return current('Pod has completed successfully');
  if (phase === 'Failed') return current('Pod has completed, but not successfully');
  if (phase === 'Running') {
    if (holds(pod, 'Ready')) return current('Pod is Ready');
    const crashing = crashingContainers(pod);
    return crashing.length > 0
      ? failed(`Containers in CrashLoop state: ${crashing.join(',')}`)
      : inProgress('Pod is running but is not Ready');
  }
  if (conditionOf(pod, 'PodScheduled')?.reason !== 'Unschedulable') return inProgress('Pod is in the Pending phase');
  const ageMs = nowMs - Date.parse(pod.metadata.creationTimestamp!);
  return ageMs < SCHEDULING_MS ? inProgress('Pod has not been scheduled') : failed('Pod could not be scheduled');
}

/** The status of a Job that has ended, or undefined. */
function jobResult(job: Job): ObjectStatus | undefined {
  const goal = job.spec?.completions ?? job.spec?.parallelism ?? 1;
  if (holds(job, 'Failed')) return failed(`Job Failed. failed: ${job.status?.failed ?? 0}/${goal}`);
  return holds(job, 'Complete') ? current(`Job Completed. succeeded: ${job.status?.succeeded ?? 0}/${goal}`) : undefined;
}

function jobStatus(job: Job): ObjectStatus {
  const { startTime, succeeded = 0, active = 0, failed: failures = 0 } = job.status ?? {};
  const running = `Job in progress. success:${succeeded}, active: ${active}, failed: ${failures}`;
  return jobResult(job) ?? unless([!startTime && 'Job not started'], running);
}

function definitionStatus(definition: KubeObject): ObjectStatus {
  const [names, established] = [conditionOf(definition, 'NamesAccepted'), conditionOf(definition, 'Established')];
  const refusal = [names, established].find((one) => one?.status === 'False' && one.reason !== 'Installing');
  return refusal ? failed(refusal.message) : unless([established?.status !== 'True' && 'Install in progress'], 'CRD is established');
}

const alwaysReady = (): ObjectStatus => current('Resource is always ready');

/** The rules by group and kind. A LoadBalancer Service doesn't need its external address. */
const RULES: Readonly<Record<string, (live: never, nowMs: number) => ObjectStatus>> = {
  '/ConfigMap': alwaysReady,
  '/Secret': alwaysReady,
  '/Service': () => current('Service is ready'),
  '/Pod': podStatus,
  '/PersistentVolumeClaim': ({ status }: PersistentVolumeClaim) =>
    unless([status?.phase !== 'Bound' && `PVC is not Bound. phase: ${status?.phase ?? 'unknown'}`], 'PVC is Bound'),
  'apps/Deployment': deploymentStatus,
  'apps/ReplicaSet': replicaSetStatus,
  'apps/StatefulSet': statefulSetStatus,
  'apps/DaemonSet': daemonSetStatus,
  'batch/Job': jobStatus,
  'batch/CronJob': alwaysReady,
  'policy/PodDisruptionBudget': () => current('AllowedDisruptions has been computed.'),
  'apiextensions.k8s.io/CustomResourceDefinition': definitionStatus,
};

function readyConditionStatus(live: KubeObject): ObjectStatus {
  const ready = conditionOf(live, 'Ready');
  if (ready?.status === 'False' || ready?.status === 'Unknown') return inProgress(ready.message);
  return current(ready?.status === 'True' ? 'Resource is Ready' : 'Resource is current');
}

const keyOf = ({ group, kind }: ApiResource): string => `${group}/${kind}`;

/** The status for `--wait`, for which a Job only has to start. */
export const readStatus: StatusReader = (api, live, nowMs) => {
  const { deletionTimestamp, generation } = live.metadata;
  const observed = (live as { status?: { observedGeneration?: number } }).status?.observedGeneration;
  if (deletionTimestamp) return { state: 'Terminating', message: 'Resource scheduled for deletion' };
  if (generation !== undefined && observed !== undefined && observed !== generation)
    return inProgress(`${api.kind} generation is ${generation}, but latest observed generation is ${observed}`);
  if (holds(live, 'Stalled')) return failed(conditionOf(live, 'Stalled')?.message);
  if (holds(live, 'Reconciling')) return inProgress(conditionOf(live, 'Reconciling')?.message);
  return (RULES[keyOf(api)] ?? readyConditionStatus)(live as never, nowMs);
};

/** The status for `--wait-for-jobs`. */
export const readStatusWithJobs: StatusReader = (api, live, nowMs) =>
  keyOf(api) === 'batch/Job' ? (jobResult(live as Job) ?? inProgress('Job in progress')) : readStatus(api, live, nowMs);

/** The status of a hook's object. A Job or a pod has to succeed, and anything else only has to exist. */
export const readHookStatus: StatusReader = (api, live, nowMs) => {
  if (keyOf(api) === 'batch/Job') return readStatusWithJobs(api, live, nowMs);
  if (keyOf(api) !== '/Pod') return current('Resource is current');
  const phase = (live as Pod).status?.phase;
  if (phase === 'Failed') return failed(`pod ${live.metadata.name} failed`);
  return phase === 'Succeeded' ? current(`pod ${live.metadata.name} succeeded`) : inProgress('Pod in progress');
};

/** Whether a pod's crashes count against the object that selects it. A Deployment fails only at its progress deadline. */
export const failsWithItsPods = (api: ApiResource): boolean => ['apps/StatefulSet', 'apps/ReplicaSet'].includes(keyOf(api));

/** The status of such an object if some of its pods keep crashing, or undefined. */
export function crashStatus(pods: readonly Pod[]): ObjectStatus | undefined {
  const count = pods.filter(
    (pod) => !pod.metadata.deletionTimestamp && pod.status?.phase === 'Running' && crashingContainers(pod).length > 0,
  ).length;
  return count > 0 ? failed(`${count} pods have failed`) : undefined;
}
