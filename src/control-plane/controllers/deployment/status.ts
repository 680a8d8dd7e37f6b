/** Computes a Deployment's replica counts and conditions from its ReplicaSets. Pure. */
import type { Deployment, ReplicaSet } from '#api';
import { findCondition, formatTime, maybeParseTime, setCondition } from '#apimachinery';
import type { Release } from '#releases';
import { desiredOf, rolloutRange, totalSize } from './plan.ts';
import { replicaSetsOf, type Rollout } from './stage.ts';

export type DeploymentStatus = NonNullable<Deployment['status']>;
type Conditions = NonNullable<DeploymentStatus['conditions']>;

/** A condition without its timestamps. */
export type ConditionUpdate = Readonly<Record<'type' | 'status' | 'reason' | 'message', string>>;

/** With this `progressDeadlineSeconds`, a rollout never times out. */
const NO_DEADLINE = 2 ** 31 - 1;

/** The condition type and status that go with each reason. */
const REASONS = {
  MinimumReplicasAvailable: ['Available', 'True'],
  MinimumReplicasUnavailable: ['Available', 'False'],
  DeploymentPaused: ['Progressing', 'Unknown'],
  DeploymentResumed: ['Progressing', 'Unknown'],
  FoundNewReplicaSet: ['Progressing', 'True'],
  NewReplicaSetCreated: ['Progressing', 'True'],
  ReplicaSetUpdated: ['Progressing', 'True'],
  NewReplicaSetAvailable: ['Progressing', 'True'],
  ReplicaSetCreateError: ['Progressing', 'False'],
  ProgressDeadlineExceeded: ['Progressing', 'False'],
} as const;

/** Builds a condition from a reason and a message, looking up its type and status. */
export function conditionFor(reason: keyof typeof REASONS, message: string): ConditionUpdate {
  const [type, status] = REASONS[reason];
  return { type, status, reason, message };
}

/**
 * Sets a condition, unless one with the same type, status and reason exists. ReplicaSetUpdated is always written, because the progress
 * deadline counts from its latest time.
 */
export function withConditionUpdate(conditions: Conditions, found: ConditionUpdate, nowMs: number): Conditions {
  const isAdvance = found.reason === 'ReplicaSetUpdated';
  const isKnown = conditions.some(({ type, status, reason }) => type === found.type && status === found.status && reason === found.reason);
  if (isKnown && !isAdvance) return conditions;
  const now = formatTime(nowMs);
  const updated = setCondition(conditions, { ...found, lastUpdateTime: now }, now);
  // When the rollout has progressed, move Progressing to the end, where `kubectl describe` lists it.
  return isAdvance ? updated.sort((a, b) => Number(a.type === found.type) - Number(b.type === found.type)) : updated;
}

/** The stored Progressing condition. */
export const progressOf = ({ status }: Deployment): Conditions[number] | undefined => findCondition(status?.conditions, 'Progressing');

/** Whether the status is up to date and counts exactly the desired replicas, all updated and available. */
export const isComplete = (deployment: Deployment, status: DeploymentStatus): boolean =>
  (status.observedGeneration ?? 0) >= (deployment.metadata.generation ?? 0) &&
  [status.replicas, status.updatedReplicas, status.availableReplicas].every((count = 0) => count === desiredOf(deployment));

/** Returns the time until an unfinished rollout exceeds its progress deadline, or undefined if it has none or already has. */
export function untilDeadlineMs(deployment: Deployment, nowMs: number): number | undefined {
  const deadline = deployment.spec?.progressDeadlineSeconds ?? NO_DEADLINE;
  if (deadline === NO_DEADLINE || isComplete(deployment, deployment.status ?? {})) return undefined;
  const leftMs = (maybeParseTime(progressOf(deployment)?.lastUpdateTime) ?? nowMs) + deadline * 1000 - nowMs;
  return leftMs < 0 ? undefined : leftMs;
}

/** Returns the Progressing condition for a pause or resume, if any. A pause doesn't overwrite ProgressDeadlineExceeded. */
export function pauseCondition(deployment: Deployment): ConditionUpdate | undefined {
  const reason = progressOf(deployment)?.reason;
  if (deployment.spec?.paused)
    return reason === 'ProgressDeadlineExceeded' ? undefined : conditionFor('DeploymentPaused', 'Deployment is paused');
  return reason === 'DeploymentPaused' ? conditionFor('DeploymentResumed', 'Deployment is resumed') : undefined;
}

/** Returns the counts that measure a rollout's progress. It has progressed if any of them rises. */
function measuresOf({ replicas = 0, updatedReplicas = 0, readyReplicas = 0, availableReplicas = 0 }: DeploymentStatus): number[] {
  return [updatedReplicas, readyReplicas, availableReplicas, updatedReplicas - replicas];
}

function progressCondition(
  deployment: Deployment,
  { stage, current }: Rollout,
  counts: DeploymentStatus,
  nowMs: number,
): ConditionUpdate | undefined {
  const deadline = deployment.spec?.progressDeadlineSeconds;
  if (deadline === undefined || stage === 'held' || stage === 'deleting') return undefined;
  const { reason, lastUpdateTime } = progressOf(deployment) ?? {};
  const hadFinished = reason === 'NewReplicaSetAvailable';
  // Leave the condition alone after a finished rollout, even if pods fail or recover later.
  if (hadFinished && counts.replicas === counts.updatedReplicas) return undefined;
  const subject = current ? `ReplicaSet "${current.metadata.name}"` : `Deployment "${deployment.metadata.name}"`;
  if (isComplete(deployment, counts)) return conditionFor('NewReplicaSetAvailable', `${subject} has successfully progressed.`);
  const before = measuresOf(deployment.status ?? {});
  if (measuresOf(counts).some((measure, at) => measure > before[at]!))
    return conditionFor('ReplicaSetUpdated', `${subject} is progressing.`);
  const stalledMs = nowMs - (maybeParseTime(lastUpdateTime) ?? nowMs);
  const isOverdue = !hadFinished && deadline !== NO_DEADLINE && stalledMs > deadline * 1000;
  return isOverdue ? conditionFor('ProgressDeadlineExceeded', `${subject} has timed out progressing.`) : undefined;
}

function failureCondition(all: readonly ReplicaSet[]): ConditionUpdate | undefined {
  const failure = findCondition(
    all.flatMap(({ status }) => status?.conditions ?? []),
    'ReplicaFailure',
  );
  return failure && { type: failure.type, status: failure.status, reason: failure.reason ?? '', message: failure.message ?? '' };
}

function countsOf(deployment: Deployment, rollout: Rollout, release: Release): DeploymentStatus {
  const all = replicaSetsOf(rollout);
  const sum = (field: 'replicas' | 'readyReplicas' | 'availableReplicas' | 'terminatingReplicas'): number =>
    all.reduce((total, { status }) => total + (status?.[field] ?? 0), 0);
  const counts = {
    replicas: sum('replicas'),
    updatedReplicas: rollout.current?.status?.replicas ?? 0,
    readyReplicas: sum('readyReplicas'),
    availableReplicas: sum('availableReplicas'),
    unavailableReplicas: totalSize(all) - sum('availableReplicas'),
    collisionCount: deployment.status?.collisionCount ?? 0,
  };
  // Report terminatingReplicas only if every ReplicaSet does. A status that an older release wrote lacks that count.
  const knowsTerminating =
    release.has('DeploymentReplicaSetTerminatingReplicas') &&
    all.every(({ status }) => !status?.observedGeneration || status.terminatingReplicas !== undefined);
  return {
    observedGeneration: deployment.metadata.generation ?? 0,
    ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0)),
    ...(knowsTerminating && { terminatingReplicas: sum('terminatingReplicas') }),
  };
}

/** The status that should replace the stored one. */
export function statusOf(deployment: Deployment, rollout: Rollout, release: Release, nowMs: number): DeploymentStatus {
  const counts = countsOf(deployment, rollout, release);
  const availability =
    (counts.availableReplicas ?? 0) >= rolloutRange(deployment).floor
      ? conditionFor('MinimumReplicasAvailable', 'Deployment has minimum availability.')
      : conditionFor('MinimumReplicasUnavailable', 'Deployment does not have minimum availability.');
  const failure = failureCondition(replicaSetsOf(rollout));
  let conditions = (deployment.status?.conditions ?? []).filter(({ type }) => failure || type !== 'ReplicaFailure');
  for (const found of [availability, progressCondition(deployment, rollout, counts, nowMs), failure])
    if (found) conditions = withConditionUpdate(conditions, found, nowMs);
  return { ...counts, conditions };
}
