/** Creates, deletes and adopts pods for the workload controllers. */
import type { Pod, PodTemplateSpec } from '#api';
import {
  controllerOf,
  deepCopy,
  deepEqual,
  isNotFound,
  newControllerRef,
  objectKey,
  parseTime,
  type KubeObject,
  type Selector,
} from '#apimachinery';
import { resources, type EventRecorder, type Informer, type RestClient, type Watch } from '#client';
import { isPodTerminal } from '#rules';
import { errorMessage } from '#stdlib';
import type { Expectations } from './expectations.ts';

/** The most pods that a controller creates in one pass, whatever the spec asks for. */
export const BURST_REPLICAS = 500;

/** Builds a pod from a template, with `owner` as its controller. */
export function podFromTemplate(template: PodTemplateSpec, owner: KubeObject): Pod {
  const { labels, annotations, finalizers } = template.metadata ?? {};
  const prefix = `${owner.metadata.name}-`;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: '',
      generateName: prefix,
      namespace: owner.metadata.namespace ?? '',
      ...(labels && { labels: { ...(labels as Record<string, string>) } }),
      ...(annotations && { annotations: { ...(annotations as Record<string, string>) } }),
      ...(finalizers && { finalizers: [...finalizers] }),
      ownerReferences: [newControllerRef(owner)],
    },
    spec: deepCopy(template.spec!),
  };
}

export interface PodControl {
  readonly client: RestClient;
  readonly events: EventRecorder;
  readonly expectations: Expectations;
}

/** Creates a pod and records the outcome as an Event. Rejects on failure. */
async function createPod(control: PodControl, owner: KubeObject, pod: Pod): Promise<void> {
  try {
    const created = await control.client.create(resources.pods, pod, { isTrimmed: true });
    control.events.event(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${created.metadata.name}`);
  } catch (error) {
    control.expectations.created(objectKey(owner));
    control.events.event(owner, 'Warning', 'FailedCreate', `Error creating: ${errorMessage(error)}`);
    throw error;
  }
}

/** Deletes a pod and records the outcome as an Event. NotFound is ignored. */
async function deletePod(control: PodControl, owner: KubeObject, pod: Pod): Promise<void> {
  try {
    await control.client.delete(resources.pods, pod.metadata.name, pod.metadata.namespace);
    control.events.event(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`);
  } catch (error) {
    control.expectations.deleted(objectKey(owner), pod.metadata.name);
    if (isNotFound(error)) return;
    control.events.event(owner, 'Warning', 'FailedDelete', `Error deleting: ${errorMessage(error)}`);
    throw error;
  }
}

/**
 * The most pods that are created concurrently. More, together with the resulting bindings and token requests, would exceed the API server's
 * in-flight write limit, and each rejected request waits a second.
 */
const BATCH_MAX = 64;

/**
 * Calls `create` for each index below `count`, in concurrent waves of 1, 2, 4 and so on. A failure makes its wave the last,
 * so a template that the API server refuses costs one request. Resolves to the first error, or to undefined.
 */
export async function createInWaves(count: number, create: (index: number) => Promise<void>): Promise<unknown> {
  let wave: Promise<void>[] = [];
  for (let index = 0; index < count; index++) {
    const succeeded = index - wave.length;
    wave.push(create(index));
    // Keep filling the wave until it has one more request than all earlier waves together, or reaches BATCH_MAX.
    if (wave.length <= succeeded && wave.length < BATCH_MAX && index < count - 1) continue;
    for (const result of await Promise.allSettled(wave)) if (result.status === 'rejected') return result.reason;
    wave = [];
  }
  return undefined;
}

/** Sets expectations and creates the pods. Returns the first error, if any. */
export async function createPods(control: PodControl, owner: KubeObject, count: number, podOf: (index: number) => Pod): Promise<unknown> {
  const key = objectKey(owner);
  control.expectations.expectCreations(key, count);
  let tried = 0;
  const error = await createInWaves(count, (index) => {
    tried++;
    return createPod(control, owner, podOf(index));
  });
  // Lower the expectations for pods that were never attempted.
  for (; tried < count; tried++) control.expectations.created(key);
  return error;
}

/** Sets expectations and deletes the pods. Returns the first error, if any. */
export async function deletePods(control: PodControl, owner: KubeObject, pods: readonly Pod[]): Promise<unknown> {
  control.expectations.expectDeletions(
    objectKey(owner),
    pods.map(({ metadata }) => metadata.name),
  );
  const results = await Promise.allSettled(pods.map((pod) => deletePod(control, owner, pod)));
  const failed = results.find((result) => result.status === 'rejected');
  return failed?.status === 'rejected' ? failed.reason : undefined;
}

/** Adopts orphans that match the selector, and releases owned objects that no longer do. Returns the matching ones that `owner` controls. */
export async function claim<T extends KubeObject>(
  client: RestClient,
  informer: Pick<Informer<T>, 'resource'>,
  owner: KubeObject,
  selector: Selector,
  candidates: readonly T[],
): Promise<T[]> {
  const setOwners = ({ metadata: { name, namespace, uid } }: T, references: readonly unknown[]): Promise<T | undefined> =>
    client
      .patch<T>(informer.resource, name, namespace, 'merge', {
        metadata: { uid, ownerReferences: references.length > 0 ? references : null },
      })
      .catch((error: unknown) => {
        if (isNotFound(error)) return undefined;
        throw error;
      });
  const claimed: T[] = [];
  for (const object of candidates) {
    const controller = controllerOf(object);
    if (controller && controller.uid !== owner.metadata.uid) continue;
    const { labels, deletionTimestamp, ownerReferences = [] } = object.metadata;
    const isWanted = selector.matches(labels);
    let settled: T | undefined = object;
    if (isWanted !== Boolean(controller)) {
      const references = isWanted
        ? [...ownerReferences, newControllerRef(owner)]
        : ownerReferences.filter(({ uid }) => uid !== owner.metadata.uid);
      settled = deletionTimestamp || owner.metadata.deletionTimestamp ? undefined : await setOwners(object, references);
    }
    if (isWanted && settled) claimed.push(settled);
  }
  return claimed;
}

/**
 * Queues a pod's owner and updates its expectations whenever the pod changes. `orphanOwners` returns the owners that might adopt a pod
 * without a controller, and `isRelevantUpdate` filters updates.
 */
export function watchOwnedPods(
  informer: Informer<Pod>,
  ownerKind: string,
  expectations: Pick<Expectations, 'created' | 'deleted'> | undefined,
  orphanOwners: (pod: Pod) => Iterable<string>,
  isRelevantUpdate: (pod: Pod, old: Pod) => boolean = () => true,
): Watch {
  const ownerKey = (pod: Pod): string | undefined => {
    const reference = controllerOf(pod);
    return reference?.kind === ownerKind ? `${pod.metadata.namespace ?? ''}/${reference.name}` : undefined;
  };
  return {
    informer,
    connect(queue) {
      const deleted = (pod: Pod): void => {
        const key = ownerKey(pod);
        if (!key) return;
        expectations?.deleted(key, pod.metadata.name);
        queue.add(key);
      };
      informer.addHandler({
        added(pod) {
          if (pod.metadata.deletionTimestamp) return deleted(pod);
          const key = ownerKey(pod);
          if (key) {
            expectations?.created(key);
            queue.add(key);
          } else if (!controllerOf(pod)) for (const orphanKey of orphanOwners(pod)) queue.add(orphanKey);
        },
        updated(pod, old) {
          if (pod.metadata.deletionTimestamp && !old.metadata.deletionTimestamp) return deleted(pod);
          if (!isRelevantUpdate(pod, old)) return;
          const key = ownerKey(pod);
          const oldKey = ownerKey(old);
          if (oldKey && oldKey !== key) queue.add(oldKey);
          if (key) queue.add(key);
          else if (!controllerOf(pod)) for (const orphanKey of orphanOwners(pod)) queue.add(orphanKey);
        },
        deleted,
      });
    },
  };
}

/** Whether a pod is neither finished nor terminating. */
export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && !pod.metadata.deletionTimestamp;
}

const readyCondition = (pod: Pod) => pod.status?.conditions?.find(({ type }) => type === 'Ready');

/** Whether a pod update can affect its owner's replica counts. */
export const countsDifferently = (pod: Pod, old: Pod): boolean =>
  pod.metadata.uid !== old.metadata.uid ||
  isPodActive(pod) !== isPodActive(old) ||
  readySince(pod) !== readySince(old) ||
  !deepEqual(pod.metadata.labels, old.metadata.labels) ||
  !deepEqual(pod.metadata.ownerReferences, old.metadata.ownerReferences);

/** Returns when the pod became ready, or false if it isn't. */
export function readySince(pod: Pod): unknown {
  const ready = readyCondition(pod);
  return ready?.status === 'True' && ready.lastTransitionTime;
}

/**
 * Returns the milliseconds until a pod has been ready for `minReadySeconds`: 0 if it's already available, and undefined if it isn't ready.
 */
export function untilAvailableMs(pod: Pod, minReadySeconds: number, nowMs: number): number | undefined {
  const ready = readyCondition(pod);
  if (ready?.status !== 'True') return undefined;
  if (minReadySeconds === 0) return 0;
  const since = ready.lastTransitionTime as string | undefined;
  if (!since) return undefined;
  return Math.max(0, parseTime(since) + minReadySeconds * 1000 - nowMs);
}
