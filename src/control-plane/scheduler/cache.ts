/**
 * The scheduler's cache of nodes and their pods. It includes "assumed" pods, which were just scheduled but aren't confirmed by the watch
 * yet, so that the next decision accounts for them.
 */
import type { Node, Pod } from '#api';
import { objectKey } from '#apimachinery';
import { isPodTerminal } from '#rules';
import { podKey } from './nominator.ts';
import { nodeInfoOf, podSums, withPod, type NodeInfo, type PodSums } from './node-info.ts';

/** The cache's interface. Informer handlers and the scheduling cycle both write to it. */
export interface SchedulerCache {
  setNode(node: Node): void;
  removeNode(name: string): void;
  /** Adds or updates an assigned pod from the watch, replacing any assumed copy. */
  setPod(pod: Pod): void;
  removePod(pod: Pod): void;
  /** Adds a pod to a node before it's bound. Throws if the pod is already cached. */
  assume(pod: Pod, nodeName: string): void;
  /** Removes an assumed pod after a failed binding. */
  forget(pod: Pod): void;
  isAssumed(pod: Pod): boolean;
  /** All nodes that exist, sorted by name. */
  nodes(): readonly NodeInfo[];
}

/** Caches parsed requests, which is safe because pod objects are immutable. */
function cachedSums(): (pod: Pod) => PodSums {
  const sums = new WeakMap<Pod, PodSums>();
  return (pod) => {
    const known = sums.get(pod) ?? podSums(pod);
    sums.set(pod, known);
    return known;
  };
}

export function schedulerCache(): SchedulerCache {
  const nodes = new Map<string, Node>();
  const podsByNode = new Map<string, Map<string, Pod>>();
  const nodeOfPod = new Map<string, string>();
  const assumed = new Set<string>();
  const sumsOf = cachedSums();
  /** Each node's NodeInfo, by name. An entry is built on first use, and dropped when the node or its pods change. */
  const infos = new Map<string, NodeInfo>();
  let sorted: readonly NodeInfo[] | undefined;

  const touch = (name: string): void => {
    infos.delete(name);
    sorted = undefined;
  };
  const remove = (key: string): void => {
    const nodeName = nodeOfPod.get(key);
    if (nodeName === undefined) return;
    nodeOfPod.delete(key);
    podsByNode.get(nodeName)?.delete(key);
    touch(nodeName);
  };
  const put = (pod: Pod, nodeName: string): void => {
    const key = podKey(pod);
    remove(key);
    nodeOfPod.set(key, nodeName);
    const pods = podsByNode.get(nodeName) ?? new Map<string, Pod>();
    podsByNode.set(nodeName, pods);
    pods.set(key, pod);
    touch(nodeName);
  };
  return {
    setNode(node) {
      nodes.set(node.metadata.name, node);
      touch(node.metadata.name);
    },
    removeNode(name) {
      nodes.delete(name);
      touch(name);
    },
    setPod(pod) {
      assumed.delete(podKey(pod));
      if (isPodTerminal(pod)) remove(podKey(pod));
      else put(pod, pod.spec?.nodeName ?? '');
    },
    removePod(pod) {
      assumed.delete(podKey(pod));
      remove(podKey(pod));
    },
    assume(pod, nodeName) {
      const key = podKey(pod);
      if (nodeOfPod.has(key)) throw new Error(`pod ${pod.metadata.uid ?? ''}(${objectKey(pod)}) is in the cache, so can't be assumed`);
      assumed.add(key);
      const info = infos.get(nodeName);
      put(pod, nodeName);
      // The next cycle follows at once, so don't make it sum all of the node's pods again.
      if (info) infos.set(nodeName, withPod(info, pod, sumsOf(pod)));
    },
    forget(pod) {
      if (assumed.delete(podKey(pod))) remove(podKey(pod));
    },
    isAssumed: (pod) => assumed.has(podKey(pod)),
    nodes() {
      sorted ??= [...nodes.keys()].sort().map((name) => {
        const info = infos.get(name) ?? nodeInfoOf(nodes.get(name)!, [...(podsByNode.get(name)?.values() ?? [])], sumsOf);
        infos.set(name, info);
        return info;
      });
      return sorted;
    },
  };
}
