/** Computes a container's CPU and memory settings for the runtime: limits, request and OOM score adjustment. */
import { podQosClass, type Container, type Pod, type PodSpec } from '#api';
import { milliValue, quantityValue } from '#apimachinery';
import type { cri } from '#contracts';
import { containerTotals, sidecarsOf } from '#rules';

const OOM_SCORE_ADJ = { guaranteed: -997, burstableMin: 3, burstableMax: 999, bestEffort: 1000 } as const;

/** Returns a container's limits, which default to those of its pod. Without a container, it returns the pod's. */
export function limitsOf({ spec }: Pod, container?: Container): cri.Limits {
  const { cpu = 0, memory = 0 } = { ...spec?.resources?.limits, ...container?.resources?.limits };
  return { cpuLimitMillis: milliValue(cpu), memoryLimitBytes: quantityValue(memory) };
}

/** Returns the pod-level resources, which the pod's cgroup enforces. */
export const sharedResourcesOf = (pod: Pod): Pick<cri.PodSandboxConfig, 'sharedLimits' | 'sharedCpuRequestMillis'> => ({
  ...(pod.spec?.resources?.limits && { sharedLimits: limitsOf(pod) }),
  ...(pod.spec?.resources?.requests && { sharedCpuRequestMillis: milliValue(pod.spec.resources.requests['cpu'] ?? 0) }),
});

const requestOf = ({ resources }: Container, name: string): string | number =>
  resources?.requests?.[name] ?? resources?.limits?.[name] ?? 0;

export const cpuRequestOf = (container: Container): number => milliValue(requestOf(container, 'cpu'));

const memoryRequestOf = (container: Container): number => quantityValue(requestOf(container, 'memory'));

/**
 * The memory request that counts for the OOM score. A sidecar gets at least the smallest app container's request. The rest of a pod-level
 * request is split evenly among all containers.
 */
function protectedBytes(spec: PodSpec, container: Container): number {
  const { containers, initContainers = [], resources } = spec;
  const isSidecar = sidecarsOf(spec).some(({ name }) => name === container.name);
  const ownBytes = Math.max(memoryRequestOf(container), isSidecar ? Math.min(...containers.map(memoryRequestOf)) : 0);
  const ofPod = resources?.requests?.['memory'];
  const spareBytes = ofPod ? quantityValue(ofPod) - quantityValue(containerTotals(spec, 'requests')['memory'] ?? 0) : 0;
  return ownBytes + spareBytes / (containers.length + initContainers.length);
}

/**
 * Computes a container's oom_score_adj from its pod's QoS class. The more of the machine's memory a Burstable container requests, the later
 * it's killed.
 */
export function oomScoreAdjOf({ spec }: Pod, container: Container, machineBytes: number): number {
  const { guaranteed, burstableMin, burstableMax, bestEffort } = OOM_SCORE_ADJ;
  const qosClass = podQosClass(spec);
  if (qosClass === 'Guaranteed' || spec?.priorityClassName === 'system-node-critical') return guaranteed;
  if (qosClass === 'BestEffort') return bestEffort;
  const thousandths = Math.floor((1000 * protectedBytes(spec!, container)) / machineBytes);
  return Math.min(burstableMax, Math.max(burstableMin, bestEffort - thousandths));
}
