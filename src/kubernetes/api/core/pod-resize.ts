// The resize subresource of pods, which changes the CPU and memory of a pod and its containers in place (validation.ValidatePodResize).
import { compareQuantity, forbiddenField, invalid, parseQuantity, path, type FieldError, type FieldPath } from '#apimachinery';
import type { Release } from '#releases';
import { isSidecar } from '#rules';
import type { SubresourceStrategy, ValidationContext } from '../kind.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import { keepOld, keepOldStatus } from '../status-subresource.ts';
import type { Container, Pod } from '../types.ts';
import { podQosClass } from './pod-qos.ts';
import { mirrorAnnotation } from './pod-annotations.ts';
import { validatePod } from './pod-validation.ts';
import { completePodResources, hasPodResources } from './pod-resources.ts';

const spec = path('spec');
const lists = ['containers', 'initContainers'] as const;

/** A container or a pod's spec. */
type Sized = Pick<Container, 'resources'>;

const refuseRemovals = (now: Sized, old: Sized, at: FieldPath, noun: string): FieldError[] =>
  (['requests', 'limits'] as const)
    .filter((side) => Object.keys(old.resources?.[side] ?? {}).some((name) => now.resources?.[side]?.[name] === undefined))
    .map((side) => forbiddenField(at.child(side), `${noun} ${side} cannot be removed`));

function validateContainer(container: Container, old: Container, at: FieldPath, release: Release): FieldError[] {
  const errors = refuseRemovals(container, old, at, 'resource');
  const restarts = container.resizePolicy?.some(
    ({ resourceName, restartPolicy }) => resourceName === 'memory' && restartPolicy === 'RestartContainer',
  );
  const [limit, oldLimit] = [container, old].map(({ resources }) => resources?.limits?.['memory']);
  if (restarts || limit === undefined || release.has('allowsLowerMemoryLimit')) return errors;
  if (oldLimit !== undefined && compareQuantity(parseQuantity(limit), parseQuantity(oldLimit)) >= 0) return errors;
  const change = oldLimit === undefined ? 'added' : 'decreased';
  return [
    ...errors,
    forbiddenField(at.child('limits').key('memory'), `memory limits cannot be ${change} unless resizePolicy is RestartContainer`),
  ];
}

/**
 * Strips CPU and memory from a container's resources, so that the rest can be checked for changes. As in Kubernetes, limits or requests are
 * ignored entirely if the old container had none.
 */
function withoutCpuAndMemory<T extends Sized>(container: T, old: T): T {
  const others = (side: 'limits' | 'requests'): Record<string, string | number> =>
    Object.fromEntries(
      Object.entries((old.resources?.[side] && container.resources?.[side]) ?? {}).filter(([name]) => name !== 'cpu' && name !== 'memory'),
    );
  return { ...container, resources: { limits: others('limits'), requests: others('requests') } };
}

function validatePodLevel(now: Sized, old: Sized): FieldError[] {
  const at = spec.child('resources');
  if (old.resources && !now.resources) return [forbiddenField(at, 'pod-level resources cannot be removed')];
  const errors = refuseRemovals(now, old, at, 'pod-level resource');
  if (!equalAs('core.v1.ResourceRequirements', withoutCpuAndMemory(now, old).resources, withoutCpuAndMemory(old, old).resources))
    errors.push(forbiddenField(spec, 'only cpu and memory resources are mutable at pod-level'));
  return errors;
}

function validateInitContainer(container: Container, at: FieldPath): FieldError[] {
  const restarts = !isSidecar(container) && container.resizePolicy?.some(({ restartPolicy }) => restartPolicy === 'RestartContainer');
  return restarts ? [forbiddenField(at, 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized')] : [];
}

function validateChange(container: Container, before: Container, isInit: boolean, at: FieldPath, release: Release): FieldError[] {
  const resizesInits = release.has('InPlacePodVerticalScalingInitContainers');
  const errors =
    isInit && !isSidecar(before) && !resizesInits
      ? [forbiddenField(spec, 'resources for non-sidecar init containers are immutable')]
      : validateContainer(container, before, at.child('resources'), release);
  if (!equalAs('core.v1.Container', withoutCpuAndMemory(container, before), withoutCpuAndMemory(before, before)))
    errors.push(
      isInit && resizesInits
        ? forbiddenField(at, 'only cpu and memory resources for init or sidecar containers are mutable')
        : forbiddenField(spec, 'only cpu and memory resources are mutable'),
    );
  return isInit && resizesInits ? [...errors, ...validateInitContainer(container, at)] : errors;
}

const POD_LEVEL_GATE_OFF =
  'resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled';

function validateUpdate(pod: Pod, old: Pod, { release }: ValidationContext): FieldError[] {
  if (hasPodResources(old.spec) && !release.has('InPlacePodLevelResourcesVerticalScaling'))
    return [
      forbiddenField('[]', release.has('rewordsResizeErrors') ? POD_LEVEL_GATE_OFF : 'pods with pod-level resources cannot be resized'),
    ];
  if (old.metadata.annotations?.[mirrorAnnotation] !== undefined) return [forbiddenField(path(''), 'static pods cannot be resized')];
  const errors = validatePod(pod, release);
  if (podQosClass(pod.spec) !== podQosClass(old.spec))
    errors.push(invalid(spec, pod.status?.qosClass ?? '', 'Pod QOS Class may not change as a result of resizing'));
  // Refuse the resize if a running container's status has no resources, because a kubelet that can resize always reports them.
  const running = old.status?.containerStatuses?.find(({ state }) => state?.running);
  if (running && !running.resources) errors.push(forbiddenField(spec, 'Pod running on node without support for resize'));
  if (hasPodResources(old.spec) || hasPodResources(pod.spec)) errors.push(...validatePodLevel(pod.spec!, old.spec!));
  for (const list of lists) {
    pod.spec?.[list]?.forEach((container, index) => {
      const before = old.spec?.[list]?.[index];
      if (!before || equalAs('core.v1.Container', container, before)) return;
      errors.push(...validateChange(container, before, list === 'initContainers', spec.child(list).index(index), release));
    });
  }
  return errors;
}

/** The strategy for pods/resize. It takes `resources` and `resizePolicy` from the request and ignores other changes. */
export const resizeStrategy: SubresourceStrategy<Pod> = {
  prepareForUpdate(pod, old, { release }) {
    const wanted = pod.spec;
    keepOld(pod, old, 'spec');
    keepOldStatus(pod, old);
    for (const list of lists) {
      for (const container of pod.spec?.[list] ?? []) {
        const given = wanted?.[list]?.find(({ name }) => name === container.name);
        if (!given) continue;
        container.resources = given.resources ?? {};
        if (given.resizePolicy) container.resizePolicy = given.resizePolicy;
        else delete container.resizePolicy;
      }
    }
    if (!pod.spec || !release.has('InPlacePodLevelResourcesVerticalScaling')) return;
    if (wanted?.resources) pod.spec.resources = wanted.resources;
    else delete pod.spec.resources;
    completePodResources(pod.spec, release);
  },
  validateUpdate,
};
