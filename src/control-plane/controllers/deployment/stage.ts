/** Decides which stage a Deployment is in, and what that means for its ReplicaSets. Pure. */
import type { Deployment, ReplicaSet } from '#api';
import { byAge, desiredOf, isRolling, newReplicas, planOldReplicas, planProportional, sizeOf, type Scaling } from './plan.ts';
import { DESIRED, revisionOf } from './revisions.ts';

/**
 * - `deleting`: the ReplicaSets are left to the garbage collector.
 * - `held`: the Deployment is paused or was just scaled, so the rollout waits and only the number of replicas is enforced.
 * - `draining`: the Recreate strategy is waiting for the old pods to be gone.
 * - `advancing`: the rollout is replacing old pods with pods of the current template, or has finished.
 */
export type Stage = 'deleting' | 'held' | 'draining' | 'advancing';

/** A Deployment's stage and ReplicaSets. `current` is the ReplicaSet with the Deployment's current template, and `old` are all others. */
export interface Rollout {
  readonly stage: Stage;
  readonly current: ReplicaSet | undefined;
  readonly old: readonly ReplicaSet[];
}

/** Returns all ReplicaSets of a rollout, starting with the current one. */
export const replicaSetsOf = ({ current, old }: Rollout): readonly ReplicaSet[] => (current ? [current, ...old] : old);

/** Whether a ReplicaSet asks for any pods. */
export const hasReplicas = (replicaset: ReplicaSet): boolean => sizeOf(replicaset) > 0;

/**
 * Returns the Deployment's stage. `isOldInUse` says whether old pods remain. It's a callback because it scans pods, and only Recreate needs
 * it.
 */
export function stageOf(deployment: Deployment, owned: readonly ReplicaSet[], isOldInUse: () => boolean): Stage {
  if (deployment.metadata.deletionTimestamp) return 'deleting';
  const desired = desiredOf(deployment);
  const sizedFor = owned.filter(hasReplicas).map(({ metadata }) => Number(metadata.annotations?.[DESIRED] ?? desired));
  if (deployment.spec?.paused || sizedFor.some((replicas) => replicas !== desired)) return 'held';
  return !isRolling(deployment) && isOldInUse() ? 'draining' : 'advancing';
}

const emptied = (replicasets: readonly ReplicaSet[]): Scaling[] =>
  replicasets.filter(hasReplicas).map((replicaset) => ({ replicaset, replicas: 0 }));

/** Returns the ReplicaSet sizes to write in this pass, in the order in which to write them. */
export function nextSizes(deployment: Deployment, rollout: Rollout): Scaling[] {
  const { stage, current, old } = rollout;
  const all = replicaSetsOf(rollout);
  const desired = desiredOf(deployment);
  switch (stage) {
    case 'deleting':
      return [];
    case 'draining':
      return emptied(old);
    case 'advancing': {
      // `current` is defined, because in this stage the caller has already found or created it.
      const replicaset = current!;
      const replicas = newReplicas(deployment, all, sizeOf(replicaset));
      const needsRoom = isRolling(deployment) && replicas === sizeOf(replicaset);
      return needsRoom ? planOldReplicas(deployment, replicaset, old) : [{ replicaset, replicas }];
    }
    case 'held': {
      const inUse = byAge(all.filter(hasReplicas));
      if (inUse.length > 1) {
        const isCurrentEnough = current && sizeOf(current) === desired && (current.status?.availableReplicas ?? 0) === desired;
        if (isCurrentEnough) return emptied(byAge(old));
        return isRolling(deployment) ? planProportional(deployment, inUse) : [];
      }
      const replicaset = inUse[0] ?? current ?? byAge(old).at(-1);
      return replicaset ? [{ replicaset, replicas: desired }] : [];
    }
  }
}

const isIdle = ({ metadata, spec, status }: ReplicaSet): boolean =>
  !spec?.replicas && !status?.replicas && (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0);

/** The idle ReplicaSets beyond `revisionHistoryLimit`, lowest revision first. */
export function expiredRevisions(deployment: Deployment, old: readonly ReplicaSet[]): ReplicaSet[] {
  const limit = deployment.spec?.revisionHistoryLimit ?? Infinity;
  return old
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .sort((a, b) => Number(BigInt(revisionOf(a)) - BigInt(revisionOf(b))))
    .filter((replicaset, at, history) => history.length - at > limit && isIdle(replicaset));
}
