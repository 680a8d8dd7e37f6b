/** Stores each template of a DaemonSet or StatefulSet in a ControllerRevision, for `kubectl rollout history` and `undo`. */
import type { ControllerRevision, PodTemplateSpec } from '#api';
import { addInt64, compareInt64, isAlreadyExists, isNotFound, type KubeObject, maxInt64, newControllerRef } from '#apimachinery';
import { resources, type RestClient } from '#client';

const DEFAULT_HISTORY_LIMIT = 10;

/** The writes that make the current template the newest revision, and prune old ones. */
export interface HistoryPlan {
  readonly create?: ControllerRevision;
  readonly renumber?: ControllerRevision;
  readonly remove: readonly ControllerRevision[];
}

/** A workload with its current template and that template's hash. */
export interface WorkloadRevision {
  readonly owner: KubeObject;
  readonly template: PodTemplateSpec;
  /** The workload's spec.revisionHistoryLimit. */
  readonly limit: number | undefined;
  readonly hash: string;
  /** The ControllerRevision label that holds the hash. */
  readonly hashLabel: string;
}

/** Plans the changes to a workload's ControllerRevisions. `inUse` has the hashes of existing pods, whose revisions are never pruned. */
export function planHistory(
  { owner, template, limit, hash, hashLabel }: WorkloadRevision,
  revisions: readonly ControllerRevision[],
  inUse: ReadonlySet<string>,
): HistoryPlan {
  const highest = maxInt64(0, ...revisions.map(({ revision }) => revision));
  // Cast to `number`, which the public type declares, although the field is an int64.
  const next = addInt64(highest, 1) as number;
  const current = revisions.find(({ metadata }) => metadata.labels?.[hashLabel] === hash);
  const old = revisions
    .filter((revision) => revision !== current && !inUse.has(revision.metadata.labels?.[hashLabel] ?? ''))
    .sort((a, b) => compareInt64(a.revision, b.revision));
  const remove = old.slice(0, Math.max(0, old.length - (limit ?? DEFAULT_HISTORY_LIMIT)));
  if (current) return current.revision < highest ? { renumber: { ...current, revision: next }, remove } : { remove };
  const { name, namespace = '' } = owner.metadata;
  const labels = { ...(template.metadata?.labels as Record<string, string> | undefined), [hashLabel]: hash };
  const create = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels,
      annotations: { ...owner.metadata.annotations },
      ownerReferences: [newControllerRef(owner)],
    },
    data: { spec: { template: { ...template, $patch: 'replace' } } },
    revision: next,
  } as ControllerRevision;
  return { create, remove };
}

export async function writeHistory(client: RestClient, plan: HistoryPlan): Promise<void> {
  try {
    if (plan.create) await client.create(resources.controllerrevisions, plan.create);
  } catch (error) {
    // AlreadyExists is fine: an earlier pass created the revision, and the cache doesn't show it yet.
    if (!isAlreadyExists(error)) throw error;
  }
  if (plan.renumber) await client.update(resources.controllerrevisions, plan.renumber);
  for (const { metadata } of plan.remove) {
    try {
      await client.delete(resources.controllerrevisions, metadata.name, metadata.namespace);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}
