/**
 * Plans in-place resizes (KEP-1287). The applied resources of a container or a pod are in a runtime annotation. If the spec differs, the change is
 * applied, rejected (Infeasible) or postponed until it fits (Deferred). Pure.
 */
import type { Container, Pod, PodStatus } from '#api';
import { formatQuantity } from '#apimachinery';
import type { Release } from '#releases';
import { initAndAppContainers, longRunningContainers, podRequest, podTotals, resourceAmount } from '#rules';
import { ANNOTATION_RESOURCES, type RuntimePod } from './cri-client.ts';
import type { NodeFacts } from './field-values.ts';
import { newest } from './pod-actions.ts';

type Resources = NonNullable<Container['resources']>;

/** The reason and message of the PodResizePending condition. */
export interface ResizeProblem {
  readonly reason: 'Infeasible' | 'Deferred';
  readonly message: string;
}

export interface ResizePlan {
  /** The pod with the resources that will be in effect after this sync. */
  readonly pod: Pod;
  readonly problem?: ResizeProblem;
  /** Whether the pod-level resources change. */
  readonly updatesPod?: boolean;
  /** Containers to resize without a restart. */
  readonly toUpdate: readonly Container[];
  /** The names of containers whose resizePolicy requires a restart. */
  readonly toRestart: readonly string[];
}

/** Serializes a container's or a pod's resources for ANNOTATION_RESOURCES. */
export const resourcesText = ({ resources }: Pick<Container, 'resources'>): string =>
  JSON.stringify({ limits: resources?.limits ?? {}, requests: resources?.requests ?? {} });

const isRunning = (runtime: RuntimePod | undefined, { name }: Container): boolean => newest(runtime, name)?.state === 'CONTAINER_RUNNING';

/** Returns a container's applied resources, or undefined if it lacks the annotation. */
export function appliedResources(runtime: RuntimePod | undefined, name: string): Resources | undefined {
  const text = newest(runtime, name)?.annotations[ANNOTATION_RESOURCES];
  return text === undefined ? undefined : (JSON.parse(text) as Resources);
}

/** Returns the pod-level resources of a pod's sandbox if the spec asks for others. */
function outdatedPodResources({ spec }: Pod, runtime: RuntimePod | undefined): Resources | undefined {
  const sandbox = runtime?.sandboxes[0];
  if (!spec?.resources || sandbox?.state !== 'SANDBOX_READY') return undefined;
  const text = sandbox.annotations[ANNOTATION_RESOURCES] ?? resourcesText({});
  return text === resourcesText(spec) ? undefined : (JSON.parse(text) as Resources);
}

/** Returns the pod with the resources that are in effect, which differ from its spec while a resize is pending. */
function asApplied(pod: Pod, runtime: RuntimePod | undefined): Pod {
  const asGiven = (container: Container): Container => {
    const resources = isRunning(runtime, container) && appliedResources(runtime, container.name);
    return resources ? { ...container, resources } : container;
  };
  const { containers, initContainers = [] } = pod.spec!;
  const resources = outdatedPodResources(pod, runtime);
  const spec = { ...pod.spec!, containers: containers.map(asGiven), initContainers: initContainers.map(asGiven) };
  return { ...pod, spec: resources ? { ...spec, resources } : spec };
}

/**
 * Returns the totals for a pod's status. Once the pod runs, they describe its cgroup, which has only CPU and memory, and a limit only if the
 * pod or each container has one.
 */
export function resourceStatusOf(
  pod: Pod,
  runtime: RuntimePod | undefined,
  phase: string,
): Pick<PodStatus, 'resources' | 'allocatedResources'> {
  const { spec } = asApplied(pod, runtime);
  const totals = (side: 'limits' | 'requests', isShown: (name: string) => boolean): Record<string, string> | undefined => {
    const amounts = Object.entries(podTotals(spec, side)).filter(([name]) => isShown(name));
    return amounts.length > 0 ? Object.fromEntries(amounts.map(([name, amount]) => [name, formatQuantity(amount)])) : undefined;
  };
  const isInCgroup = (name: string): boolean => name === 'cpu' || name === 'memory';
  const isLimited = (name: string): boolean =>
    spec!.resources?.limits?.[name] !== undefined ||
    initAndAppContainers(spec).every((each) => each.resources?.limits?.[name] !== undefined);
  const allocatedResources = totals('requests', () => true);
  const requests = phase === 'Running' ? totals('requests', isInCgroup) : allocatedResources;
  const limits = totals('limits', (name) => phase !== 'Running' || (isInCgroup(name) && isLimited(name)));
  return { ...(allocatedResources && { allocatedResources }), resources: { ...(limits && { limits }), ...(requests && { requests }) } };
}

function problemOf(pod: Pod, others: readonly Pod[], allocatable: NodeFacts['allocatable']): ResizeProblem | undefined {
  const room = { cpu: allocatable.cpuMillis, memory: allocatable.memoryBytes };
  for (const [resource, capacity] of Object.entries(room)) {
    const requested = podRequest(pod, resource);
    if (requested > capacity)
      return {
        reason: 'Infeasible',
        message: `Node didn't have enough capacity: ${resource}, requested: ${requested}, capacity: ${capacity}`,
      };
  }
  for (const [resource, capacity] of Object.entries(room)) {
    const requested = podRequest(pod, resource);
    const used = others.reduce((sum, other) => sum + podRequest(other, resource), 0);
    if (used + requested > capacity)
      return {
        reason: 'Deferred',
        message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
      };
  }
  return undefined;
}

/** Whether a change of these resources restarts the container. */
function needsRestart(container: Container, before: Resources): boolean {
  return (container.resizePolicy ?? []).some(({ resourceName, restartPolicy }) => {
    const changed = (kind: 'limits' | 'requests'): boolean =>
      resourceAmount(resourceName, before[kind]?.[resourceName]) !==
      resourceAmount(resourceName, container.resources?.[kind]?.[resourceName]);
    return restartPolicy === 'RestartContainer' && (changed('limits') || changed('requests'));
  });
}

/** Plans a pod's resize. `others` returns the node's other active pods. */
export function planResize(
  pod: Pod,
  runtime: RuntimePod | undefined,
  others: () => readonly Pod[],
  allocatable: NodeFacts['allocatable'],
  release: Release,
): ResizePlan {
  const resizable = (release.has('InPlacePodVerticalScalingInitContainers') ? initAndAppContainers : longRunningContainers)(pod.spec);
  const podBefore = release.has('InPlacePodLevelResourcesVerticalScaling') ? outdatedPodResources(pod, runtime) : undefined;
  // A change at pod level concerns every container, because one without a limit of its own has the pod's.
  const changed = resizable.flatMap((container) => {
    const given = isRunning(runtime, container) ? appliedResources(runtime, container.name) : undefined;
    return given && (podBefore || JSON.stringify(given) !== resourcesText(container)) ? [{ container, given }] : [];
  });
  if (changed.length === 0 && !podBefore) return { pod, toUpdate: [], toRestart: [] };
  const problem = problemOf(pod, others(), allocatable);
  if (problem) return { pod: asApplied(pod, runtime), problem, toUpdate: [], toRestart: [] };
  const inheriting = (own: Resources | undefined, ofPod: Resources | undefined): Resources =>
    podBefore ? { ...own, limits: { ...ofPod?.limits, ...own?.limits } } : { ...own };
  const restarting = changed
    .filter(({ container, given }) =>
      needsRestart({ ...container, resources: inheriting(container.resources, pod.spec?.resources) }, inheriting(given, podBefore)),
    )
    .map(({ container }) => container);
  return {
    pod,
    ...(podBefore && { updatesPod: true }),
    toUpdate: changed.map(({ container }) => container).filter((container) => !restarting.includes(container)),
    toRestart: restarting.map(({ name }) => name),
  };
}
