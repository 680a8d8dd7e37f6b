/** Tracks a StatefulSet's current and update revisions in ControllerRevisions. */
import type { ControllerRevision, PodTemplateSpec, StatefulSet } from '#api';
import { isControlledBy } from '#apimachinery';
import { resources, type Informer, type RestClient } from '#client';
import { planHistory, writeHistory } from '../workloads/revision-history.ts';
import { podTemplateHash } from '../workloads/pod-template-hash.ts';

/**
 * The label with a ControllerRevision's hash. A StatefulSet's pods use a different one, controller-revision-hash, which holds the
 * revision's name.
 */
const HASH = 'controller.kubernetes.io/hash';

/** The two revisions of a StatefulSet. A rollout moves its pods from `current` to `update`. */
export interface Revisions {
  readonly currentName: string;
  readonly current: PodTemplateSpec;
  readonly updateName: string;
  readonly update: PodTemplateSpec;
}

const templateOf = (revision: ControllerRevision): PodTemplateSpec => {
  const { $patch: _patch, ...template } = (revision.data as unknown as { spec: { template: PodTemplateSpec & { $patch?: string } } }).spec
    .template;
  return template;
};

/** Syncs the history and returns the current and update revisions. `inUse` names the revisions of existing pods. */
export async function keepRevisions(
  client: RestClient,
  informer: Informer<ControllerRevision>,
  set: StatefulSet,
  inUse: ReadonlySet<string>,
): Promise<Revisions> {
  const template = set.spec!.template as PodTemplateSpec;
  const hash = podTemplateHash(template, set.status?.collisionCount || undefined);
  const own = informer.lister.inNamespace(set.metadata.namespace ?? '').filter((revision) => isControlledBy(revision, set));
  const { name } = set.metadata;
  const kept = new Set([...inUse, set.status?.currentRevision ?? ''].map((each) => each.slice(name.length + 1)));
  await writeHistory(
    client,
    planHistory({ owner: set, template, limit: set.spec?.revisionHistoryLimit, hash, hashLabel: HASH }, own, kept),
  );
  const updateName = `${name}-${hash}`;
  const currentName = set.status?.currentRevision || updateName;
  const current = own.find(({ metadata }) => metadata.name === currentName);
  return {
    updateName,
    update: template,
    currentName: current ? currentName : updateName,
    current: current ? templateOf(current) : template,
  };
}

export const revisionResource = resources.controllerrevisions;
