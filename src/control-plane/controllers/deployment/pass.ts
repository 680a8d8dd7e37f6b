/**
 * Makes the API writes of one reconcile pass over a Deployment. The steps are the same in every stage and strategy, and `stage.ts` and
 * `status.ts` compute the values to write.
 */
import type { Deployment, ReplicaSet } from '#api';
import { controllerOf, deepEqual, isAlreadyExists, isNotFound } from '#apimachinery';
import { resources } from '#client';
import { errorMessage } from '#stdlib';
import type { ManagerContext } from '../manager/settings.ts';
import { newReplicas, sizeOf } from './plan.ts';
import { findNewReplicaSet, newReplicaSet, newReplicaSetAnnotations, nextRevision, REVISION, sizeAnnotations } from './revisions.ts';
import { expiredRevisions, hasReplicas, nextSizes, stageOf } from './stage.ts';
import {
  conditionFor,
  isComplete,
  pauseCondition,
  progressOf,
  statusOf,
  withConditionUpdate,
  type DeploymentStatus,
  type ConditionUpdate,
} from './status.ts';

type Annotations = Readonly<Record<string, string>>;

function annotated<T extends Deployment | ReplicaSet>(object: T, added: Annotations): T {
  return { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...added } } };
}

/** One reconcile pass. It tracks the latest version of the Deployment, because each write needs the resourceVersion of the one before. */
export class DeploymentPass {
  readonly #context: ManagerContext;
  #deployment: Deployment;

  constructor(context: ManagerContext, deployment: Deployment) {
    this.#context = context;
    this.#deployment = deployment;
  }

  /** Runs the pass, and rejects at the first write that fails. */
  async run(owned: readonly ReplicaSet[], havePods: (replicasets: readonly ReplicaSet[]) => boolean): Promise<void> {
    let current = findNewReplicaSet(this.#deployment, owned);
    const old = owned.filter((replicaset) => replicaset !== current);
    const stage = stageOf(this.#deployment, owned, () => old.some(hasReplicas) || havePods(old));
    if (stage !== 'deleting') {
      await this.#reportProgress(pauseCondition(this.#deployment));
      if (current) current = await this.#refreshCurrent(current, old);
      else if (stage === 'advancing') {
        current = await this.#createCurrent(old);
        // The ReplicaSet's name is taken. Raise collisionCount, which is part of the name's hash, so that the next pass tries another name.
        if (!current) return this.#amendStatus({ collisionCount: (this.#deployment.status?.collisionCount ?? 0) + 1 });
      }
    }
    const deployment = this.#deployment;
    const rollout = { stage, current, old };
    for (const { replicaset, replicas } of nextSizes(deployment, rollout)) {
      await this.#amendReplicaSet(replicaset, sizeAnnotations(deployment), 'replicas', replicas);
      this.#recordScaling(replicaset, sizeOf(replicaset), replicas);
    }
    if (stage === 'advancing' && isComplete(deployment, deployment.status ?? {}))
      for (const replicaset of expiredRevisions(deployment, old)) await this.#delete(replicaset);
    const { settings, clock } = this.#context;
    await this.#save({ ...deployment, status: statusOf(deployment, rollout, settings.release, clock.wallMs()) });
  }

  async #refreshCurrent(stored: ReplicaSet, old: readonly ReplicaSet[]): Promise<ReplicaSet> {
    const annotations = newReplicaSetAnnotations(this.#deployment, stored, nextRevision(old));
    const current = await this.#amendReplicaSet(stored, annotations, 'minReadySeconds', this.#deployment.spec?.minReadySeconds ?? 0);
    await this.#copyRevision(current);
    if (!progressOf(this.#deployment))
      await this.#reportProgress(conditionFor('FoundNewReplicaSet', `Found new replica set "${current.metadata.name}"`));
    return current;
  }

  /** Creates the ReplicaSet for the current template. Resolves to undefined if an unrelated ReplicaSet already has its name. */
  async #createCurrent(old: readonly ReplicaSet[]): Promise<ReplicaSet | undefined> {
    const { client } = this.#context;
    const deployment = this.#deployment;
    const draft = newReplicaSet(deployment, newReplicas(deployment, old, 0), nextRevision(old));
    const { name, namespace } = draft.metadata;
    const current = await client.create(resources.replicasets, draft).catch(async (error: unknown) => {
      if (!isAlreadyExists(error)) return this.#failCreation(name, error);
      // Check whether an earlier pass created this ReplicaSet, which the cache may not show yet.
      const existing = await client.get(resources.replicasets, name, namespace);
      return controllerOf(existing)?.uid === deployment.metadata.uid ? findNewReplicaSet(deployment, [existing]) : undefined;
    });
    if (!current) return undefined;
    this.#recordScaling(current, 0, sizeOf(draft));
    await this.#copyRevision(current);
    await this.#reportProgress(conditionFor('NewReplicaSetCreated', `Created new replica set "${name}"`));
    return current;
  }

  async #failCreation(name: string, error: unknown): Promise<never> {
    const failure = conditionFor('ReplicaSetCreateError', `Failed to create new replica set "${name}": ${errorMessage(error)}`);
    // Record the Event first, because the status may be refused for the same reason.
    this.#context.events.event(this.#deployment, 'Warning', failure.reason, failure.message);
    await this.#report(failure);
    throw error;
  }

  async #amendReplicaSet(
    stored: ReplicaSet,
    annotations: Annotations,
    field: 'replicas' | 'minReadySeconds',
    value: number,
  ): Promise<ReplicaSet> {
    const next = annotated(stored, annotations);
    if ((stored.spec?.[field] ?? 0) === value && deepEqual(next, stored)) return stored;
    return this.#context.client.update(resources.replicasets, { ...next, spec: { ...stored.spec!, [field]: value } });
  }

  async #delete({ metadata }: ReplicaSet): Promise<void> {
    try {
      await this.#context.client.delete(resources.replicasets, metadata.name, metadata.namespace);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }

  #recordScaling({ metadata }: ReplicaSet, from: number, to: number): void {
    if (from === to) return;
    const message = `Scaled ${to > from ? 'up' : 'down'} replica set ${metadata.name} from ${from} to ${to}`;
    this.#context.events.event(this.#deployment, 'Normal', 'ScalingReplicaSet', message);
  }

  async #copyRevision(current: ReplicaSet): Promise<void> {
    const revision = current.metadata.annotations?.[REVISION];
    if (revision !== undefined) await this.#save(annotated(this.#deployment, { [REVISION]: revision }));
  }

  /** Updates the Progressing condition, but only if the Deployment has progressDeadlineSeconds. */
  async #reportProgress(found: ConditionUpdate | undefined): Promise<void> {
    if (found && this.#deployment.spec?.progressDeadlineSeconds !== undefined) await this.#report(found);
  }

  #report(found: ConditionUpdate): Promise<void> {
    return this.#amendStatus({
      conditions: withConditionUpdate(this.#deployment.status?.conditions ?? [], found, this.#context.clock.wallMs()),
    });
  }

  #amendStatus(fields: DeploymentStatus): Promise<void> {
    return this.#save({ ...this.#deployment, status: { ...this.#deployment.status, ...fields } });
  }

  /**
   * Writes the Deployment if it has changed. It uses the status subresource, which also stores annotations without raising the generation.
   */
  async #save(next: Deployment): Promise<void> {
    if (!deepEqual(next, this.#deployment)) this.#deployment = await this.#context.client.updateStatus(resources.deployments, next);
  }
}
