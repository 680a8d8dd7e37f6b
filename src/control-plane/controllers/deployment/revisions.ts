/** Revisions of a deployment: its ReplicaSets, which of them is the new one, and the annotations that number them. */
import type { Deployment, PodTemplateSpec, ReplicaSet } from '#api';
import { addInt64, maxInt64, maybeParseInt64, newControllerRef, type Int64 } from '#apimachinery';
import { byAge, desiredOf, rolloutRange } from './plan.ts';
import { equalIgnoringHash, podTemplateHash } from '../workloads/pod-template-hash.ts';

export const REVISION = 'deployment.kubernetes.io/revision';
const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history';
export const DESIRED = 'deployment.kubernetes.io/desired-replicas';
const MAX = 'deployment.kubernetes.io/max-replicas';
/** The Deployment annotations that aren't copied to its ReplicaSets. */
const NOT_COPIED: ReadonlySet<string> = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  REVISION_HISTORY,
  DESIRED,
  MAX,
  'deprecated.deployment.rollback.to',
]);

/** Returns a ReplicaSet's revision number, or 0 if it has none. */
export const revisionOf = (replicaset: ReplicaSet): Int64 => maybeParseInt64(replicaset.metadata.annotations?.[REVISION]) ?? 0;

/** Returns the ReplicaSet with the Deployment's current template. If several match, the oldest wins. */
export function findNewReplicaSet(deployment: Deployment, replicasets: readonly ReplicaSet[]): ReplicaSet | undefined {
  return byAge(replicasets).find((replicaset) =>
    equalIgnoringHash(
      replicaset.spec?.template as PodTemplateSpec,
      deployment.spec!.template as PodTemplateSpec,
      deployment.status?.collisionCount,
    ),
  );
}

/** The revision the new ReplicaSet should have: one more than the highest of the old ones. */
export function nextRevision(old: readonly ReplicaSet[]): Int64 {
  return addInt64(maxInt64(0, ...old.map(revisionOf)), 1);
}

/**
 * Returns the new ReplicaSet's annotations: the Deployment's, plus the revision and its history. desired-replicas and max-replicas are left
 * alone, because `stageOf` and `planProportional` need their old values to handle a change of spec.replicas.
 */
export function newReplicaSetAnnotations(deployment: Deployment, current: ReplicaSet | undefined, revision: Int64): Record<string, string> {
  const annotations: Record<string, string> = { ...current?.metadata.annotations };
  for (const [name, value] of Object.entries(deployment.metadata.annotations ?? {})) if (!NOT_COPIED.has(name)) annotations[name] = value;
  const before = current ? revisionOf(current) : 0;
  if (before < revision) {
    if (before > 0) {
      const history = (annotations[REVISION_HISTORY] ?? '').split(',').filter(Boolean);
      annotations[REVISION_HISTORY] = [...history, String(before)].join(',');
    }
    annotations[REVISION] = String(revision);
  }
  return annotations;
}

/** The annotations that record the Deployment's size on a ReplicaSet. */
export function sizeAnnotations(deployment: Deployment): Record<string, string> {
  const desired = desiredOf(deployment);
  return { [DESIRED]: String(desired), [MAX]: String(rolloutRange(deployment).ceiling) };
}

/** Builds the ReplicaSet for a Deployment's current template. */
export function newReplicaSet(deployment: Deployment, replicas: number, revision: Int64): ReplicaSet {
  const template = structuredClone(deployment.spec!.template) as PodTemplateSpec;
  const hash = podTemplateHash(template, deployment.status?.collisionCount);
  const labels = { ...(template.metadata?.labels as Record<string, string> | undefined), 'pod-template-hash': hash };
  const { metadata, spec } = deployment;
  const selector = spec!.selector;
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${metadata.name}-${hash}`,
      namespace: metadata.namespace ?? '',
      labels,
      annotations: { ...newReplicaSetAnnotations(deployment, undefined, revision), ...sizeAnnotations(deployment) },
      ownerReferences: [newControllerRef(deployment)],
    },
    spec: {
      replicas,
      ...(spec?.minReadySeconds && { minReadySeconds: spec.minReadySeconds }),
      selector: { ...selector, matchLabels: { ...selector.matchLabels, 'pod-template-hash': hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  } as ReplicaSet;
}
