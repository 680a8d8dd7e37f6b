/**
 * Follows the runtime's stream of container events, like the kubelet's evented Pod Lifecycle Event Generator (KEP-3386). When the stream
 * breaks, events may be lost, so all pods are synced again.
 */
import type { Pod } from '#api';
import { errorMessage } from '#stdlib';
import type { KubeletContext } from './context.ts';
import type { PodWorkers } from './pod-workers.ts';
import { RELIST_MS } from './start-retries.ts';

const RETRY_MS = 1_000;

/**
 * Whether a pod has an interactive container that restarts when it exits. The lab delays handling such an exit, because a real kubelet only
 * notices it at its next poll. That gives `kubectl run --rm -it` time to delete the pod. Otherwise the shell would restart first, ignore
 * SIGTERM and block the pod's name for the whole grace period.
 */
const restartsAfterSession = ({ spec }: Pod): boolean => spec?.restartPolicy === 'Always' && spec.containers.some(({ stdin }) => stdin);

/**
 * Triggers a sync of each pod whose containers change, until the process ends. It also calls `changed` with that pod's UID, or with
 * undefined when the stream opens or breaks, because then any pod may have changed.
 */
export function followRuntime(
  context: KubeletContext,
  pods: () => readonly Pod[],
  workers: PodWorkers,
  changed: (uid: string | undefined) => void,
): void {
  const { cri, process } = context;
  const run = async (): Promise<never> => {
    for (;;) {
      try {
        const events = await cri.events();
        changed(undefined);
        workers.wakeAll();
        for (let event = await events.receive(); event; event = await events.receive()) {
          const { type, podUid } = event;
          changed(podUid);
          if (!podUid) continue;
          const stopped = type === 'CONTAINER_STOPPED_EVENT' && pods().find(({ metadata }) => metadata.uid === podUid);
          if (stopped && restartsAfterSession(stopped)) void process.clock.sleep(RELIST_MS).then(() => workers.wake(podUid));
          else if (type === 'CONTAINER_CREATED_EVENT' || type === 'CONTAINER_STARTED_EVENT') workers.noteStart(podUid);
          else workers.wake(podUid);
        }
      } catch (error) {
        process.telemetry.log('warning', `Evented PLEG: failed to get container events: ${errorMessage(error)}`);
      }
      changed(undefined);
      await process.clock.sleep(RETRY_MS);
    }
  };
  void run();
}
