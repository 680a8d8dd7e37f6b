/** A node with its pods and their total resource requests (framework.NodeInfo). */
import type { Container, Node, Pod } from '#api';
import type { Quantity } from '#apimachinery';
import { podTotals, resourceAmount } from '#rules';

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

const DEFAULT_REQUESTS = { cpu: '100m', memory: '200Mi' } as const;

export function resourcesOf(list: Readonly<Record<string, Quantity | string | number>> | undefined): Resources {
  const amounts: Resources = {};
  for (const [name, quantity] of Object.entries(list ?? {})) amounts[name] = resourceAmount(name, quantity);
  return amounts;
}

function addTo(sum: Resources, more: Resources): void {
  for (const name in more) sum[name] = (sum[name] ?? 0) + more[name]!;
}

/** Returns the fields of a container that count toward its pod's requests, with the default requests filled in. */
function withDefaultRequests({ name, restartPolicy, resources }: Container): Container {
  return { name, restartPolicy, resources: { requests: { ...DEFAULT_REQUESTS, ...resources?.requests } } };
}

/** Returns a pod's total requests. With `nonZero`, a container that doesn't request CPU or memory counts with the default. */
export function podRequests({ spec }: Pod, nonZero = false): Resources {
  if (!spec || !nonZero) return resourcesOf(podTotals(spec, 'requests'));
  const containers = (spec.containers ?? []).map(withDefaultRequests);
  const initContainers = spec.initContainers?.map(withDefaultRequests);
  return resourcesOf(podTotals({ containers, initContainers, resources: spec.resources, overhead: spec.overhead }, 'requests'));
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

/** Returns a node's NodeInfo with one more pod. */
export function withPod(info: NodeInfo, pod: Pod, sums: PodSums): NodeInfo {
  const requested = { ...info.requested };
  const nonZeroRequested = { ...info.nonZeroRequested };
  addTo(requested, sums.requested);
  addTo(nonZeroRequested, sums.nonZeroRequested);
  const podsWithAffinity = hasPodAffinity(pod) ? [...info.podsWithAffinity, pod] : info.podsWithAffinity;
  return { ...info, pods: [...info.pods, pod], podsWithAffinity, requested, nonZeroRequested };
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
