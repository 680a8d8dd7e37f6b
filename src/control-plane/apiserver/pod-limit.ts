/**
 * The lab's own admission rule: a cluster holds at most 6,000 pods, because all of them live in one browser tab. It is not a plugin,
 * so no flag turns it off. Each API server counts the pods in its watch cache, plus those it has admitted that aren't cached yet.
 */
import type { AdmissionAttributes } from './admission/chain.ts';
import type { WatchCache } from './watch-cache/cache.ts';

/** The most pods in a cluster, finished and terminating ones included. */
const PODS_MAX = 6_000;

export const POD_LIMIT_TEXT = `exceeded the lab's limit of ${PODS_MAX} pods per cluster: scale down or delete pods to make room`;

/** Settles a pod's reserved slot after the write. Pass the write's revision, or nothing to free the slot if the pod wasn't stored. */
export type SettlePodSlot = (revision?: number) => void;

export interface PodLimit {
  /** Reserves a slot for this storage key, or returns undefined if the cluster is full. */
  take(key: string): SettlePodSlot | undefined;
}

/**
 * Whether creating this object counts against the pod limit. Mirror pods don't, so that the control plane stays visible in a full cluster.
 */
export function needsPodSlot({ kind, object, user }: AdmissionAttributes): boolean {
  if (kind.group !== '' || kind.plural !== 'pods') return false;
  return !(object?.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined && user.groups.includes('system:nodes'));
}

/** Creates the pod limit, which counts the pods in a watch cache. */
export function createPodLimit(podCache: () => Pick<WatchCache, 'size' | 'revision' | 'get'>): PodLimit {
  /** Admitted pods that the cache may not hold yet. The revision is Infinity while the write is under way. */
  const admitted = new Set<{ readonly key: string; revision: number }>();
  return {
    take(key) {
      const cache = podCache();
      for (const pod of admitted) if (pod.revision <= cache.revision || cache.get(pod.key)) admitted.delete(pod);
      // Let a pod through if its name is taken: it adds no pod, and should fail with AlreadyExists instead.
      if (cache.size + admitted.size >= PODS_MAX && !cache.get(key)) return undefined;
      const pod = { key, revision: Infinity };
      admitted.add(pod);
      return (revision) => {
        if (revision === undefined) admitted.delete(pod);
        else pod.revision = revision;
      };
    },
  };
}
