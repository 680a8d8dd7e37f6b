/** Pure functions that compute how far a Deployment's new ReplicaSet may grow, and how far the old ReplicaSets must shrink. */
import type { Deployment, ReplicaSet } from '#api';
import { scaledValue, type IntOrString } from '#apimachinery';

export interface Scaling {
  readonly replicaset: ReplicaSet;
  readonly replicas: number;
}

export const sizeOf = (replicaset: ReplicaSet): number => replicaset.spec?.replicas ?? 0;
export const totalSize = (replicasets: readonly ReplicaSet[]): number =>
  replicasets.reduce((sum, replicaset) => sum + sizeOf(replicaset), 0);
const available = (replicaset: ReplicaSet): number => replicaset.status?.availableReplicas ?? 0;
export const desiredOf = (deployment: Deployment): number => deployment.spec?.replicas ?? 1;
export const isRolling = (deployment: Deployment): boolean => deployment.spec?.strategy?.type !== 'Recreate';

/** The range that a rollout stays in: at least `floor` available pods, and at most `ceiling` pods in all. */
export function rolloutRange(deployment: Deployment): { floor: number; ceiling: number } {
  const desired = desiredOf(deployment);
  if (!isRolling(deployment)) return { floor: desired, ceiling: desired };
  const { maxSurge, maxUnavailable } = deployment.spec?.strategy?.rollingUpdate ?? {};
  const floor = desired - scaledValue((maxUnavailable ?? '25%') as IntOrString, desired, false);
  const ceiling = desired + scaledValue((maxSurge ?? '25%') as IntOrString, desired, true);
  // If rounding makes floor and ceiling equal, allow one unavailable pod. Otherwise no pod could ever be replaced.
  return { floor: floor === ceiling ? floor - 1 : Math.max(0, floor), ceiling };
}

/** Returns the new ReplicaSet's next size: as close to spec.replicas as maxSurge allows. */
export function newReplicas(deployment: Deployment, all: readonly ReplicaSet[], current: number): number {
  const room = isRolling(deployment) ? Math.max(0, rolloutRange(deployment).ceiling - totalSize(all)) : Infinity;
  return Math.min(desiredOf(deployment), current + room);
}

const oldestFirst = (a: ReplicaSet, b: ReplicaSet): number => {
  const [left, right] = [a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? ''];
  return left === right ? (a.metadata.name < b.metadata.name ? -1 : 1) : left < right ? -1 : 1;
};

/** Sorts ReplicaSets by age, oldest first. */
export function byAge(replicasets: readonly ReplicaSet[]): ReplicaSet[] {
  return [...replicasets].sort(oldestFirst);
}

/**
 * Divides a limited supply among `claims`, first come, first served. For example, a supply of 5 and the claims [3, 4, 1] give [3, 2, 0].
 */
function ration(supply: number, claims: readonly number[]): number[] {
  return claims.map((claim) => {
    const granted = Math.min(claim, supply);
    supply -= granted;
    return granted;
  });
}

/**
 * Returns the old ReplicaSets that shrink in a rolling update. Only as many old pods stay as are needed, besides the available new pods, to
 * reach the minimum availability. Available old pods are kept first, and then those of younger ReplicaSets.
 */
export function planOldReplicas(deployment: Deployment, newest: ReplicaSet, old: readonly ReplicaSet[]): Scaling[] {
  const places = Math.max(0, rolloutRange(deployment).floor - available(newest));
  const sets = byAge(old.filter(sizeOf)).reverse();
  // Cap the available count at the size, because right after a scale-down the status still counts pods that are being deleted.
  const serving = sets.map((replicaset) => Math.min(available(replicaset), sizeOf(replicaset)));
  const kept = ration(places, [...serving, ...sets.map((replicaset, at) => sizeOf(replicaset) - serving[at]!)]);
  return sets
    .map((replicaset, at) => ({ replicaset, replicas: kept[at]! + kept[sets.length + at]! }))
    .filter(({ replicaset, replicas }) => replicas < sizeOf(replicaset))
    .reverse();
}

const MAX_REPLICAS_ANNOTATION = 'deployment.kubernetes.io/max-replicas';

/** Shares a change of spec.replicas during a rollout among the active ReplicaSets in proportion to their sizes. */
export function planProportional(deployment: Deployment, active: readonly ReplicaSet[]): Scaling[] {
  const [from, to] = [totalSize(active), desiredOf(deployment) && rolloutRange(deployment).ceiling];
  const direction = Math.sign(to - from);
  // Scale each ReplicaSet by the new maximum pod count divided by the previous maximum, which its max-replicas annotation records.
  const idealSize = (replicaset: ReplicaSet): number =>
    Math.round((sizeOf(replicaset) * to) / (Number(replicaset.metadata.annotations?.[MAX_REPLICAS_ANNOTATION]) || from || 1));
  const sets = (direction > 0 ? byAge(active).reverse() : byAge(active)).sort((a, b) => sizeOf(b) - sizeOf(a));
  const distances = sets.map((replicaset) => direction * (idealSize(replicaset) - sizeOf(replicaset)));
  const sizes = ration(Math.abs(to - from), distances).map((distance, at) => sizeOf(sets[at]!) + direction * distance);
  // The largest ReplicaSet gets the remaining replicas, so that the sizes add up to the total despite rounding.
  const remainder = sizes.slice(1).reduce((left, size) => left - size, to);
  return sets.map((replicaset, at) => ({ replicaset, replicas: at === 0 ? Math.max(0, remainder) : sizes[at]! }));
}
