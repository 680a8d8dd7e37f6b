/** A node with its pods and their total resource requests (framework.NodeInfo). */
import type { Container, Node, Pod } from '#api';
import { milliValue, quantityValue } from '#apimachinery';

/** Amounts by resource name. CPU is in millicores, and other resources are in their base units. */
export type Resources = Record<string, number>;

/** A node with its pods and resource totals. Plugins must treat it as read-only. */
export interface NodeInfo {
  readonly name: string;
  readonly node: Node;
  readonly pods: readonly Pod[];
  /** The pods in `pods` that have affinity or anti-affinity to other pods. */
  readonly podsWithAffinity: readonly Pod[];
  readonly requested: Resources;
  /** Like `requested`, but a container without requests counts as 100m CPU and 200 MB. Only scoring uses it. */
  readonly nonZeroRequested: Resources;
  readonly allocatable: Resources;
}

const DEFAULT_MILLI_CPU = 100;
const DEFAULT_MEMORY_BYTES = 200 * 1024 * 1024;

const amountOf = (name: string, quantity: string | number): number => (name === 'cpu' ? milliValue(quantity) : quantityValue(quantity));

export function resourcesOf(list: Readonly<Record<string, unknown>> | undefined): Resources {
  const amounts: Resources = {};
  for (const [name, quantity] of Object.entries(list ?? {})) amounts[name] = amountOf(name, quantity as string);
  return amounts;
}

function addTo(sum: Resources, more: Resources): void {
  for (const name in more) sum[name] = (sum[name] ?? 0) + more[name]!;
}
function maxInto(sum: Resources, other: Resources): void {
  for (const [name, amount] of Object.entries(other)) sum[name] = Math.max(sum[name] ?? 0, amount);
}

function containerRequests(container: Container, nonZero: boolean): Resources {
  const requests = resourcesOf(container.resources?.requests as Record<string, string> | undefined);
  if (nonZero) {
    requests['cpu'] ??= DEFAULT_MILLI_CPU;
    requests['memory'] ??= DEFAULT_MEMORY_BYTES;
  }
  return requests;
}

/**
 * Computes a pod's resource requests: the sum over its containers and sidecars, or an init container's needs if they're higher. A pod-level
 * request replaces that amount, and the pod's overhead is added on top.
 */
export function podRequests(pod: Pod, nonZero = false): Resources {
  const sum: Resources = {};
  for (const container of pod.spec?.containers ?? []) addTo(sum, containerRequests(container as Container, nonZero));
  const sidecars: Resources = {};
  const initPeak: Resources = {};
  for (const container of pod.spec?.initContainers ?? []) {
    const requests = containerRequests(container as Container, nonZero);
    const needed: Resources = { ...sidecars };
    addTo(needed, requests);
    maxInto(initPeak, needed);
    if (container.restartPolicy === 'Always') addTo(sidecars, requests);
  }
  addTo(sum, sidecars);
  maxInto(sum, initPeak);
  Object.assign(sum, resourcesOf(pod.spec?.resources?.requests));
  addTo(sum, resourcesOf(pod.spec?.overhead as Record<string, string> | undefined));
  return sum;
}

export const hasPodAffinity = ({ spec }: Pod): boolean => Boolean(spec?.affinity?.podAffinity ?? spec?.affinity?.podAntiAffinity);

/** One pod's contribution to its node's totals. */
export interface PodSums {
  readonly requested: Resources;
  readonly nonZeroRequested: Resources;
}

export function podSums(pod: Pod): PodSums {
  return { requested: podRequests(pod), nonZeroRequested: podRequests(pod, true) };
}

/** Builds a node's NodeInfo. Pass `sumsOf` to reuse cached pod requests. */
export function nodeInfoOf(node: Node, pods: readonly Pod[], sumsOf: (pod: Pod) => PodSums = podSums): NodeInfo {
  const requested: Resources = {};
  const nonZeroRequested: Resources = {};
  for (const pod of pods) {
    const sums = sumsOf(pod);
    addTo(requested, sums.requested);
    addTo(nonZeroRequested, sums.nonZeroRequested);
  }
  return {
    name: node.metadata.name,
    node,
    pods,
    podsWithAffinity: pods.filter(hasPodAffinity),
    requested,
    nonZeroRequested,
    allocatable: resourcesOf(node.status?.allocatable as Record<string, string> | undefined),
  };
}
