/** Tracks nominated nodes, so that capacity freed by preemption isn't given to a less important pod (the framework's PodNominator). */
import type { Pod } from '#api';
import { objectKey } from '#apimachinery';

/** Identifies a pod by its UID if it has one, so that a recreated pod with the same name gets a different key. */
export const podKey = (pod: Pod): string => pod.metadata.uid ?? objectKey(pod);

/** Tracks which node each preempting pod is waiting for, according to pod statuses and the scheduler's own latest decisions. */
export interface Nominator {
  /** Records a pod's nominated node, which defaults to the one in its status. Without one, the nomination is cleared. */
  note(pod: Pod, nodeName?: string): void;
  forget(pod: Pod): void;
  podsFor(nodeName: string): readonly Pod[];
}

export function createNominator(): Nominator {
  const waiting = new Map<string, { readonly pod: Pod; readonly nodeName: string }>();
  return {
    note(pod, nodeName = pod.status?.nominatedNodeName) {
      if (nodeName && !pod.spec?.nodeName) waiting.set(podKey(pod), { pod, nodeName });
      else waiting.delete(podKey(pod));
    },
    forget: (pod) => void waiting.delete(podKey(pod)),
    podsFor: (name) => (waiting.size === 0 ? [] : [...waiting.values()].flatMap(({ pod, nodeName }) => (nodeName === name ? [pod] : []))),
  };
}
