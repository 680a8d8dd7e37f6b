/** Chooses the pods that a scale-down deletes first, so that it disturbs as little as possible. */
import type { Pod } from '#api';
import { readySince } from './pod-control.ts';

/** Converts a timestamp to a sort key that is higher for older times. A missing time counts as the oldest. */
const seniority = (time: unknown): number => (typeof time === 'string' ? -Date.parse(time) : Infinity);

/** Returns a pod's sort keys, the most important first. Pods with lower values are deleted first. */
function deletionRankOf(pod: Pod, podsOnNode: ReadonlyMap<string, number>, usesCost: boolean): (number | string)[] {
  const { metadata, spec, status } = pod;
  const ready = readySince(pod);
  return [
    spec?.nodeName ? 1 : 0,
    ['Unknown', 'Running'].indexOf(status?.phase ?? ''),
    ready === false ? 0 : 1,
    (usesCost && Number(metadata.annotations?.['controller.kubernetes.io/pod-deletion-cost'])) || 0,
    -(podsOnNode.get(spec?.nodeName ?? '') ?? 0),
    seniority(ready),
    -Math.max(0, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount)),
    seniority(metadata.creationTimestamp),
    metadata.name,
  ];
}

interface DeletionOptions {
  /** The pods of all ReplicaSets with the same owner. A pod is deleted earlier if its node runs many of them. */
  readonly related?: readonly Pod[];
  /** Whether the pod-deletion-cost annotation counts. */
  readonly usesCost: boolean;
}

/** Sorts pods so that those to delete first come first. */
export function inDeletionOrder(pods: readonly Pod[], { related = [], usesCost }: DeletionOptions): Pod[] {
  const podsOnNode = new Map<string, number>();
  for (const { spec } of related) if (spec?.nodeName) podsOnNode.set(spec.nodeName, (podsOnNode.get(spec.nodeName) ?? 0) + 1);
  return pods
    .map((pod) => ({ pod, worth: deletionRankOf(pod, podsOnNode, usesCost) }))
    .sort((one, other) => {
      const at = one.worth.findIndex((value, index) => value !== other.worth[index]);
      return one.worth[at]! < other.worth[at]! ? -1 : 1;
    })
    .map(({ pod }) => pod);
}
