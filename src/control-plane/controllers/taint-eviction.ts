/** taint-eviction-controller: deletes pods that don't tolerate a NoExecute taint on their node, or whose tolerationSeconds have passed. */
import type { Pod, Taint } from '#api';
import { asDouble, isNotFound, objectKey } from '#apimachinery';
import { defineController, disruptionTarget, resources, watchObjects } from '#client';
import { NO_CHECKPOINT } from '#host';
import { toleratesTaint } from '#rules';
import type { ManagerController } from './manager/settings.ts';

/** Returns how long a pod tolerates these NoExecute taints, or undefined if it does so forever. */
export function tolerationMs(pod: Pod, taints: readonly Taint[]): number | undefined {
  let leastMs: number | undefined;
  for (const taint of taints) {
    // Only the first toleration that matches a taint counts, even if a later one is shorter.
    const first = pod.spec?.tolerations?.find((toleration) => toleratesTaint(toleration, taint));
    if (!first) return 0;
    const seconds = first.tolerationSeconds;
    if (seconds !== undefined && seconds !== null) leastMs = Math.min(leastMs ?? Infinity, Math.max(0, asDouble(seconds)) * 1000);
  }
  return leastMs;
}

/** The taint eviction controller. Its queue holds pod keys. */
export const taintEvictionController: ManagerController = defineController({
  name: 'taint-eviction-controller',
  account: 'node-controller',
  eventSource: 'taint-eviction-controller',
  workers: 8,
  build({ settings, client, informers, clock, events, telemetry, checkpoint = NO_CHECKPOINT }) {
    const nodes = informers.informer(resources.nodes);
    const pods = informers.informer(resources.pods);
    pods.addIndex('spec.nodeName', (pod) => [pod.spec?.nodeName ?? '']);
    const evictions = telemetry.metrics.counter(
      'taint_eviction_controller_pod_deletions_total',
      'Pods evicted because of a NoExecute taint.',
    );
    /** When each pod was first seen on a node with a NoExecute taint. */
    const since = checkpoint.map<{ uid: string | undefined; ms: number }>('since');
    const noExecuteTaintsOf = (pod: Pod | undefined) =>
      (nodes.lister.get(pod?.spec?.nodeName ?? '')?.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
    const evict = async (pod: Pod): Promise<void> => {
      const { name, namespace, uid } = pod.metadata;
      telemetry.log('info', `"Deleting pod" controller="taint-eviction-controller" pod="${objectKey(pod)}"`);
      events.event(pod, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${objectKey(pod)}`);
      const message = 'Taint manager: deleting due to NoExecute taint';
      const condition = disruptionTarget(settings.release, pod, 'DeletionByTaintManager', message, clock.wallMs());
      try {
        await client.patch(
          resources.pods,
          name,
          namespace,
          'strategic',
          { metadata: { uid }, status: { conditions: [condition] } },
          { subresource: 'status' },
        );
        await client.delete(resources.pods, name, namespace, uid ? { preconditions: { uid } } : {});
        evictions.add();
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    };
    return {
      watches: [
        watchObjects(pods, (pod) => (noExecuteTaintsOf(pod).length > 0 || since.has(objectKey(pod)) ? [objectKey(pod)] : [])),
        watchObjects(nodes, (node, old) =>
          JSON.stringify(node.spec?.taints) === JSON.stringify(old?.spec?.taints) && old
            ? []
            : pods.lister.byIndex('spec.nodeName', node.metadata.name).map(objectKey),
        ),
      ],
      async reconcile(key) {
        const pod = pods.lister.get(key);
        const allowedMs = pod && tolerationMs(pod, noExecuteTaintsOf(pod));
        const first = since.get(key);
        if (!pod || pod.metadata.deletionTimestamp || allowedMs === undefined) {
          since.delete(key);
          if (pod && first?.uid === pod.metadata.uid && first && !pod.metadata.deletionTimestamp)
            events.event(pod, 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`);
          return undefined;
        }
        const now = clock.monotonicMs();
        const start = first?.uid === pod.metadata.uid && first ? first.ms : now;
        since.set(key, { uid: pod.metadata.uid, ms: start });
        if (start + allowedMs > now) return { requeueAfterMs: start + allowedMs - now };
        await evict(pod);
        return undefined;
      },
    };
  },
});
