/** Pure functions for ReplicaSets and ReplicationControllers: they plan which pods to create and delete, and compute the status. */
import type { Pod, ReplicaSet, ReplicationController } from '#api';
import { formatTime, setCondition, type Condition } from '#apimachinery';
import { inDeletionOrder } from '../workloads/deletion-order.ts';
import { BURST_REPLICAS, untilAvailableMs } from '../workloads/pod-control.ts';

/** A ReplicaSet or a ReplicationController. They differ only in the format of their selectors. */
export type Replicated = ReplicaSet | ReplicationController;
type ReplicaStatus = NonNullable<ReplicaSet['status']>;

/**
 * Plans the pods to create or delete. `related` returns the pods of sibling ReplicaSets too, and is a callback because only a scale-down
 * needs it.
 */
export function planReplicas(
  owner: Replicated,
  active: readonly Pod[],
  related: () => readonly Pod[],
): { create: number; remove: readonly Pod[] } {
  const difference = active.length - (owner.spec?.replicas ?? 1);
  if (difference <= 0) return { create: Math.min(-difference, BURST_REPLICAS), remove: [] };
  return {
    create: 0,
    remove: inDeletionOrder(active, { related: related(), usesCost: true }).slice(0, Math.min(difference, BURST_REPLICAS)),
  };
}

/** Computes the owner's status from its pods. `failure` is the error of this reconcile, if there was one. */
export function replicaStatus(
  owner: Replicated,
  active: readonly Pod[],
  failure: { reason: string; message: string } | undefined,
  nowMs: number,
): ReplicaStatus {
  const templateLabels = Object.entries((owner.spec?.template?.metadata?.labels ?? {}) as Record<string, string>);
  const minReadySeconds = owner.spec?.minReadySeconds ?? 0;
  const waits = active.map((pod) => untilAvailableMs(pod, minReadySeconds, nowMs));
  const old = (owner.status?.conditions ?? []) as Condition[];
  const known = old.find(({ type }) => type === 'ReplicaFailure');
  // The message has a different generated pod name on each attempt, so only a new reason updates the condition.
  const conditions = !failure
    ? old.filter((condition) => condition !== known)
    : known?.status === 'True' && known.reason === failure.reason
      ? old
      : setCondition(old, { type: 'ReplicaFailure', status: 'True', ...failure }, formatTime(nowMs));
  const counts = {
    fullyLabeledReplicas: active.filter((pod) => templateLabels.every(([key, value]) => pod.metadata.labels?.[key] === value)).length,
    readyReplicas: waits.filter((wait) => wait !== undefined).length,
    availableReplicas: waits.filter((wait) => wait === 0).length,
  };
  return {
    replicas: active.length,
    ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0)),
    observedGeneration: owner.metadata.generation ?? 0,
    ...(conditions.length && { conditions }),
  } as ReplicaStatus;
}
