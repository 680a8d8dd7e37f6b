// Validates pod updates (validation.ValidatePodUpdate). Only a few fields are mutable, such as images, tolerations and the deadline.
import { deepCopy, deepEqual, forbiddenField, invalid, path, required, type FieldError } from '#apimachinery';
import { equalAs } from '../schema/semantic-equality.ts';
import type { Container, Pod, PodSpec, Toleration } from '../types.ts';
import { podSpecDifference } from './pod-difference.ts';
import { validatePod } from './pod-validation.ts';
import { goSyntax } from '../go/syntax.ts';
import { validateAnnotationChange } from './pod-annotations.ts';
import type { ValidationContext } from '../kind.ts';

const spec = path('spec');
const maxInt32 = 2_147_483_647;
const updatable =
  '`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)';

function checkImages(containers: readonly Container[], old: readonly Container[], name: 'containers' | 'initContainers'): FieldError[] {
  if (containers.length !== old.length) return [forbiddenField(spec.child(name), 'pod updates may not add or remove containers')];
  return containers.flatMap((container, index) => {
    if (container.image === old[index]?.image) return [];
    const at = spec.child(name).index(index).child('image');
    if (!container.image) return [required(at)];
    return container.image.trim() === container.image ? [] : [invalid(at, container.image, 'must not have leading or trailing whitespace')];
  });
}

function checkDeadline(now: number | undefined, before: number | undefined): FieldError[] {
  if (now === undefined)
    return before === undefined
      ? []
      : [invalid(spec.child('activeDeadlineSeconds'), null, 'must not update from a positive integer to nil value')];
  if (now < 0 || now > maxInt32) return [invalid(spec.child('activeDeadlineSeconds'), now, `must be between 0 and ${maxInt32}, inclusive`)];
  if (before !== undefined && now > before)
    return [invalid(spec.child('activeDeadlineSeconds'), now, 'must be less than or equal to previous value')];
  return [];
}

const sameToleration = (a: Toleration, b: Toleration): boolean => deepEqual({ ...a, tolerationSeconds: 0 }, { ...b, tolerationSeconds: 0 });

function checkTolerations(now: readonly Toleration[], before: readonly Toleration[]): FieldError[] {
  const keepsAll = before.every((old) => now.some((toleration) => sameToleration(toleration, old)));
  return keepsAll
    ? []
    : [forbiddenField(spec.child('tolerations'), 'existing toleration can not be modified except its tolerationSeconds')];
}

function checkGates({ schedulingGates = [] }: PodSpec, before: PodSpec): FieldError[] {
  return schedulingGates.flatMap(({ name }, index) => {
    if (before.schedulingGates?.some((gate) => gate.name === name)) return [];
    return [
      forbiddenField(
        spec.child('schedulingGates').index(index).child('name'),
        `only deletion is allowed, but found new scheduling gate '${name}'`,
      ),
    ];
  });
}

const startsWith = (list: readonly unknown[] = [], head: readonly unknown[] = []): boolean => deepEqual(list.slice(0, head.length), head);

/** Checks that an update to a pod with a scheduling gate only narrows the set of nodes that it can run on. */
function checkNarrowing(now: PodSpec, before: PodSpec): FieldError[] {
  const errors: FieldError[] = [];
  if (Object.entries(before.nodeSelector ?? {}).some(([key, value]) => now.nodeSelector?.[key] !== value)) {
    const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
    errors.push(invalid(spec.child('nodeSelector'), goSyntax('m', now.nodeSelector), detail));
  }
  const [terms = [], oldTerms = []] = [now, before].map(
    ({ affinity }) => affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms,
  );
  const at = spec.child('affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms');
  if (oldTerms.length && oldTerms.length !== terms.length)
    return [
      ...errors,
      invalid(at, goSyntax('[]NodeSelectorTerm', terms), 'no additions/deletions to non-empty NodeSelectorTerms list are allowed'),
    ];
  oldTerms.forEach(({ matchExpressions, matchFields }, index) => {
    const term = terms[index];
    if (!startsWith(term?.matchExpressions, matchExpressions) || !startsWith(term?.matchFields, matchFields))
      errors.push(invalid(at.index(index), goSyntax('NodeSelectorTerm', term), 'only additions are allowed (no mutations or deletions)'));
  });
  return errors;
}

const withImagesOf = (old: readonly Container[] | undefined, containers: readonly Container[] | undefined): object[] | undefined =>
  containers?.map((container, at) => ({ ...container, image: old?.[at]?.image ?? container.image }));

/** Returns the old `nodeSelector`, and the new `affinity` with its node affinity reset to the old one. */
function earlierPlacement(now: PodSpec, before: PodSpec): object {
  const affinity = { ...now.affinity, nodeAffinity: before.affinity?.nodeAffinity };
  return { nodeSelector: before.nodeSelector, affinity: before.affinity || !deepEqual(affinity, {}) ? affinity : undefined };
}

/** Returns the new spec with its mutable fields reset to their old values. Any remaining difference from `before` is a forbidden change. */
function withoutAllowedChanges(now: PodSpec, before: PodSpec): PodSpec {
  const { tolerations, schedulingGates, activeDeadlineSeconds, terminationGracePeriodSeconds = 0 } = before;
  // `deepCopy` drops the fields that end up undefined.
  return deepCopy({
    ...now,
    tolerations,
    schedulingGates,
    activeDeadlineSeconds,
    containers: withImagesOf(before.containers, now.containers),
    initContainers: withImagesOf(before.initContainers, now.initContainers),
    ...(schedulingGates?.length && earlierPlacement(now, before)),
    ...(terminationGracePeriodSeconds < 0 && now.terminationGracePeriodSeconds === 1 && { terminationGracePeriodSeconds }),
  }) as PodSpec;
}

/** Validates an update through the main resource, as opposed to a subresource. */
export function validatePodUpdate(pod: Pod, old: Pod, { release }: ValidationContext): FieldError[] {
  const now = pod.spec ?? { containers: [] };
  const before = old.spec ?? { containers: [] };
  const errors = [...validatePod(pod, release), ...validateAnnotationChange(pod, old)];
  // As in Kubernetes, stop validating early if containers were added or removed, or if the deadline is out of range.
  for (const name of ['containers', 'initContainers'] as const) {
    errors.push(...checkImages(now[name] ?? [], before[name] ?? [], name));
    if ((now[name]?.length ?? 0) !== (before[name]?.length ?? 0)) return errors;
  }
  const deadlineErrors = checkDeadline(now.activeDeadlineSeconds, before.activeDeadlineSeconds);
  errors.push(...deadlineErrors);
  if (deadlineErrors.length && now.activeDeadlineSeconds !== undefined) return errors;
  errors.push(...checkTolerations(now.tolerations ?? [], before.tolerations ?? []), ...checkGates(now, before));
  if (before.schedulingGates?.length) errors.push(...checkNarrowing(now, before));
  const remaining = withoutAllowedChanges(now, before);
  if (!equalAs('core.v1.PodSpec', remaining, before)) {
    errors.push(
      forbiddenField(spec, `pod updates may not change fields other than ${updatable}\n${podSpecDifference(before, remaining, release)}`),
    );
  }
  return errors;
}

/** Checks that an update only adds ephemeral containers, and doesn't change or remove any. */
export function validateEphemeralContainersUpdate(pod: Pod, old: Pod, { release }: ValidationContext): FieldError[] {
  const now = pod.spec?.ephemeralContainers ?? [];
  const at = spec.child('ephemeralContainers');
  const errors: FieldError[] = [];
  for (const before of old.spec?.ephemeralContainers ?? []) {
    const found = now.find((container) => container.name === before.name);
    if (!found) errors.push(forbiddenField(at, `existing ephemeral containers ${JSON.stringify(before.name)} may not be removed\n`));
    else if (!equalAs('core.v1.EphemeralContainer', found, before))
      errors.push(forbiddenField(at, `existing ephemeral containers ${JSON.stringify(before.name)} may not be changed\n`));
  }
  return [...validatePod(pod, release), ...errors];
}
