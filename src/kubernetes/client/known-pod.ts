/**
 * Hides the pod fields that a component's release doesn't know. During an upgrade, the API server accepts fields that an older kubelet,
 * scheduler or controller doesn't act on.
 */
import type { Container, Pod } from '#api';
import { formatTime, type Condition } from '#apimachinery';
import type { Change, Release } from '#releases';
import { allContainers, isSidecar } from '#rules';

type Spec = NonNullable<Pod['spec']>;

/** Lists a pod's containers except sidecars (init containers with restartPolicy Always), whose `restartPolicy` every release knows. */
const withoutSidecars = ({ initContainers, containers }: Spec): Container[] => [
  ...(initContainers ?? []).filter((container) => !isSidecar(container)),
  ...containers,
];

interface GatedField {
  readonly gate: Change;
  readonly field: string;
  /** Lists the objects that can have the field. */
  holders(spec: Spec): readonly object[];
}

const GATED_FIELDS: readonly GatedField[] = [
  { gate: 'PodLevelResources', field: 'resources', holders: (spec) => [spec] },
  { gate: 'DynamicResourceAllocation', field: 'resourceClaims', holders: (spec) => [spec] },
  { gate: 'HostnameOverride', field: 'hostnameOverride', holders: (spec) => [spec] },
  { gate: 'ImageVolume', field: 'image', holders: ({ volumes }) => volumes ?? [] },
  { gate: 'ContainerRestartRules', field: 'restartPolicy', holders: withoutSidecars },
  { gate: 'ContainerRestartRules', field: 'restartPolicyRules', holders: allContainers },
  {
    gate: 'EnvFiles',
    field: 'fileKeyRef',
    holders: (spec) => allContainers(spec).flatMap(({ env }) => env?.flatMap(({ valueFrom }) => valueFrom ?? []) ?? []),
  },
];

/** Returns the pod without the fields whose gates are off in a component's release. Most pods have none, and aren't copied. */
export function podKnownTo(release: Release, pod: Pod): Pod {
  const unknown = GATED_FIELDS.filter(
    ({ gate, field, holders }) => pod.spec && !release.has(gate) && holders(pod.spec).some((holder) => Object.hasOwn(holder, field)),
  );
  if (unknown.length === 0) return pod;
  const spec = structuredClone(pod.spec!);
  for (const { field, holders } of unknown) for (const holder of holders(spec)) Reflect.deleteProperty(holder, field);
  return { ...pod, spec };
}

/** Returns the `observedGeneration` that a component adds to a pod's status or condition. A static pod has no generation. */
export const observedGenerationOf = (release: Release, { metadata: { generation } }: Pod): { observedGeneration?: number } =>
  generation && release.has('PodObservedGenerationTracking') ? { observedGeneration: generation } : {};

/** Returns the DisruptionTarget condition for a pod that is about to be deleted. If it's already true, it keeps its transition time. */
export function disruptionTarget(release: Release, pod: Pod, reason: string, message: string, nowMs: number): Condition {
  const old = pod.status?.conditions?.find(({ type, status }) => type === 'DisruptionTarget' && status === 'True');
  const lastTransitionTime = old?.lastTransitionTime ?? formatTime(nowMs);
  return { type: 'DisruptionTarget', ...observedGenerationOf(release, pod), status: 'True', reason, message, lastTransitionTime };
}

/**
 * The message of the LabLimitation Event for a pod with resource claims. The scheduler records it, or the kubelet does if the pod bypassed
 * the scheduler.
 */
export const NO_DEVICES_NOTICE = "A pod with resourceClaims can't start, because nothing allocates devices in this lab.";
