/** The runtime's container events (evented PLEG, KEP-3386), with a relist whenever the stream broke: after it nobody knows what was missed. */
import type { Pod } from '#api';
import { errorMessage } from '#stdlib';
import type { KubeletContext } from './context.ts';

const RETRY_MS = 1_000;
/**
 * A real kubelet notices an exit only at its next relist. `kubectl run --rm -it` deletes its pod in that time.
 * Without the delay, the shell would restart first, ignore SIGTERM and hold the pod's name for the whole grace period.
 */
const RELIST_MS = 1_000;

const restartsAfterSession = ({ spec }: Pod): boolean => spec?.restartPolicy === 'Always' && spec.containers.some(({ stdin }) => stdin);

/**
 * Wakes pods whose containers changed; undefined: all, because the change cannot be told.
 * `changed` hears the same, and of a stream that broke. Runs until the process ends.
 */
export function followRuntime(
  context: KubeletContext,
  pods: () => readonly Pod[],
  wake: (uid: string | undefined) => void,
  changed: typeof wake,
): void {
  const { cri, process } = context;
  const run = async (): Promise<never> => {
    for (;;) {
      try {
        const events = await cri.events();
        changed(undefined);
        wake(undefined);
        for (let event = await events.receive(); event; event = await events.receive()) {
          const { type, podUid } = event;
          changed(podUid);
          const stopped = type === 'CONTAINER_STOPPED_EVENT' && pods().find(({ metadata }) => metadata.uid === podUid);
          if (stopped && restartsAfterSession(stopped)) void process.clock.sleep(RELIST_MS).then(() => wake(podUid));
          else if (podUid) wake(podUid);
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
