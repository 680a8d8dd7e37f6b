/**
 * pod-garbage-collector-controller: deletes pods whose node no longer exists, terminating pods that were never scheduled or whose node is
 * out of service, and the oldest finished pods once there are more than --terminated-pod-gc-threshold.
 */
import type { Pod } from '#api';
import { isNotFound, objectKey } from '#apimachinery';
import { defineController, disruptionTarget, resources, watchObjects } from '#client';
import { isNodeReady, isOutOfService, isPodTerminal } from '#rules';
import type { ManagerController } from './manager/settings.ts';

const PERIOD_MS = 20_000;
/** How long a node must be missing before its pods are deleted. */
const QUARANTINE_MS = 40_000;

/** A pod to delete. An unfinished pod is marked Failed first, with a DisruptionTarget condition if there's a `message`. */
export interface Removal {
  readonly pod: Pod;
  readonly message?: string;
}

/**
 * Returns the pods to delete. `missingNodes` are the nodes that have been missing for at least QUARANTINE_MS, and `offNodes` those that are
 * out of service and not ready.
 */
export function planRemovals(
  pods: readonly Pod[],
  missingNodes: ReadonlySet<string>,
  offNodes: ReadonlySet<string>,
  threshold: number,
): Removal[] {
  const removals: Removal[] = [];
  const ended = pods.filter(isPodTerminal);
  if (threshold > 0 && ended.length > threshold) {
    const oldest = [...ended].sort((a, b) => ((a.metadata.creationTimestamp ?? '') < (b.metadata.creationTimestamp ?? '') ? -1 : 1));
    for (const pod of oldest.slice(0, ended.length - threshold)) removals.push({ pod });
  }
  for (const pod of pods) {
    const nodeName = pod.spec?.nodeName;
    if (nodeName && missingNodes.has(nodeName)) removals.push({ pod, message: 'PodGC: node no longer exists' });
    else if ((!nodeName || offNodes.has(nodeName)) && pod.metadata.deletionTimestamp) removals.push({ pod });
  }
  return removals;
}

export const podGarbageCollector: ManagerController = defineController({
  name: 'pod-garbage-collector-controller',
  account: 'pod-garbage-collector',
  workers: 1,
  build({ client, informers, clock, settings, signal }) {
    const nodes = informers.informer(resources.nodes);
    const pods = informers.informer(resources.pods);
    const missingSince = new Map<string, number>();
    const missingNodes = (): Set<string> => {
      const now = clock.monotonicMs();
      const named = new Set(pods.lister.list().flatMap((pod) => pod.spec?.nodeName ?? []));
      for (const name of [...missingSince.keys()]) if (!named.has(name) || nodes.lister.get(name)) missingSince.delete(name);
      for (const name of named) if (!nodes.lister.get(name) && !missingSince.has(name)) missingSince.set(name, now);
      return new Set([...missingSince].filter(([, ms]) => now - ms >= QUARANTINE_MS).map(([name]) => name));
    };
    const remove = async ({ pod, message }: Removal): Promise<void> => {
      const { name, namespace, uid } = pod.metadata;
      try {
        if (!isPodTerminal(pod)) {
          const condition = message && disruptionTarget(settings.release, pod, 'DeletionByPodGC', message, clock.wallMs());
          await client.patch(
            resources.pods,
            name,
            namespace,
            'strategic',
            { status: { phase: 'Failed', ...(condition && { conditions: [condition] }) } },
            { subresource: 'status' },
          );
        }
        await client.delete(resources.pods, name, namespace, { gracePeriodSeconds: 0, ...(uid && { preconditions: { uid } }) });
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    };
    return {
      watches: [watchObjects(nodes, () => []), watchObjects(pods, () => [])],
      started(queue) {
        queue.add('gc');
        const stop = clock.every(PERIOD_MS, () => queue.add('gc'));
        signal.addEventListener('abort', stop, { once: true });
      },
      async reconcile() {
        const missing = missingNodes();
        // The cache may be stale, so confirm with the API server that each node is gone.
        for (const name of [...missing]) {
          const exists = await client.get(resources.nodes, name).then(
            () => true,
            (error: unknown) => {
              if (isNotFound(error)) return false;
              throw error;
            },
          );
          if (exists) missing.delete(name);
        }
        const off = nodes.lister.list().filter((node) => isOutOfService(node) && !isNodeReady(node));
        const removals = planRemovals(
          pods.lister.list(),
          missing,
          new Set(off.map(({ metadata }) => metadata.name)),
          settings.terminatedPodThreshold,
        );
        const seen = new Set<string>();
        for (const removal of removals) {
          if (seen.has(objectKey(removal.pod))) continue;
          seen.add(objectKey(removal.pod));
          await remove(removal);
        }
      },
    };
  },
});
