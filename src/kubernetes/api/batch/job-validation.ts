// Validates Jobs and the job templates in CronJobs (pkg/apis/batch/validation).
import {
  immutableFieldMessage,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  notSupported,
  path,
  required,
  selectorFromLabelSelector,
  semanticEqual,
  tooLong,
  validateLabelSelector,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import type { Release } from '#releases';
import { validateNotNegative, validateTemplate } from '../apps/workload.ts';
import { goPodTemplate } from '../core/pod-difference.ts';
import { goSyntax } from '../go/syntax.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import type { Job } from '../types.ts';
import { validatePodFailurePolicy } from './pod-failure-policy.ts';
import { validateSuccessPolicy } from './success-policy.ts';
import { validateFormat } from '../field-rules.ts';
import type { ValidationContext, Validation } from '../kind.ts';
import { validateJobStatus } from './job-status-validation.ts';
import { uidLabel, generatedLabels } from './job-labels.ts';

type JobSpec = NonNullable<Job['spec']>;

const spec = path('spec');
/** The limit on an Indexed Job's parallelism and maxFailedIndexes, which keeps its status small. */
const maxIndexed = 100_000;
/** Above this many completions, a Job with backoffLimitPerIndex has lower limits. */
const manyCompletions = 100_000;
const maxManagedBy = 63;
const maxWithManyCompletions = 10_000;

function validateIndexed({ completions, parallelism, backoffLimitPerIndex, maxFailedIndexes }: JobSpec, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const atMost = (name: string, value: number | undefined, most: number, when = ''): void => {
    if (value !== undefined && value > most) errors.push(invalid(at.child(name), value, `must be less than or equal to ${most}${when}`));
  };
  if (completions === undefined) errors.push(required(at.child('completions'), 'when completion mode is Indexed'));
  atMost('parallelism', parallelism, maxIndexed, ' when completion mode is Indexed');
  if (completions !== undefined && maxFailedIndexes !== undefined && maxFailedIndexes > completions)
    errors.push(invalid(at.child('maxFailedIndexes'), maxFailedIndexes, 'must be less than or equal to completions'));
  atMost('maxFailedIndexes', maxFailedIndexes, maxIndexed);
  if (completions === undefined || completions <= manyCompletions || backoffLimitPerIndex === undefined) return errors;
  if (maxFailedIndexes === undefined)
    errors.push(required(at.child('maxFailedIndexes'), `must be specified when completions is above ${manyCompletions}`));
  const when = ` when completions are above ${manyCompletions} and used with backoff limit per index`;
  atMost('parallelism', parallelism, maxWithManyCompletions, when);
  atMost('maxFailedIndexes', maxFailedIndexes, maxWithManyCompletions, when);
  return errors;
}

function validateMode(target: JobSpec, at: FieldPath): FieldError[] {
  const { completionMode, backoffLimitPerIndex, maxFailedIndexes } = target;
  if (completionMode === 'Indexed') return validateIndexed(target, at);
  if (completionMode !== undefined && completionMode !== 'NonIndexed')
    return [notSupported(at.child('completionMode'), completionMode, ['NonIndexed', 'Indexed'])];
  return Object.entries({ backoffLimitPerIndex, maxFailedIndexes }).flatMap(([name, value]) =>
    value === undefined ? [] : [invalid(at.child(name), value, 'requires indexed completion mode')],
  );
}

function validatePolicies(target: JobSpec, at: FieldPath): FieldError[] {
  const { podFailurePolicy, successPolicy, podReplacementPolicy, completionMode } = target;
  const errors = podFailurePolicy ? validatePodFailurePolicy(target, at.child('podFailurePolicy')) : [];
  if (successPolicy && completionMode !== 'Indexed')
    errors.push(invalid(at.child('successPolicy'), goSyntax('batch.SuccessPolicy', successPolicy), 'requires indexed completion mode'));
  else if (successPolicy) errors.push(...validateSuccessPolicy(target, at.child('successPolicy')));
  const replacements = podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'];
  if (podReplacementPolicy !== undefined && !replacements.includes(podReplacementPolicy))
    errors.push(notSupported(at.child('podReplacementPolicy'), podReplacementPolicy, replacements));
  return errors;
}

function validateRestartPolicy({ template, podFailurePolicy }: JobSpec, at: FieldPath): FieldError[] {
  const policy = template.spec?.restartPolicy ?? '';
  if (policy === 'Always' || policy === '') return [required(at, 'valid values: "OnFailure", "Never"')];
  if (policy !== 'OnFailure' && policy !== 'Never') return [notSupported(at, policy, ['OnFailure', 'Never'])];
  if (!podFailurePolicy || policy === 'Never') return [];
  return [invalid(at, policy, 'only "Never" is supported when podFailurePolicy is specified')];
}

function validateManagedBy(managedBy: string | undefined, at: FieldPath): FieldError[] {
  if (managedBy === undefined) return [];
  if (!managedBy) return [required(at)];
  const [, domain] = /^([^/]+)\/./.exec(managedBy) ?? [];
  const errors = domain
    ? validateFormat(at, domain, isDns1123Subdomain)
    : [invalid(at, managedBy, 'must be a domain-prefixed path (such as "acme.io/foo")')];
  return managedBy.length > maxManagedBy ? [...errors, tooLong(at, maxManagedBy)] : errors;
}

/** Validates everything except the selector, which a CronJob's template doesn't have. */
export function validateJobTemplate(target: JobSpec, at: FieldPath, release: Release): FieldError[] {
  const { parallelism, completions, activeDeadlineSeconds, backoffLimit, ttlSecondsAfterFinished, backoffLimitPerIndex, maxFailedIndexes } =
    target;
  const counts = { parallelism, completions, activeDeadlineSeconds, backoffLimit, ttlSecondsAfterFinished, backoffLimitPerIndex };
  const errors = Object.entries(counts).flatMap(([name, value]) => validateNotNegative(value, at.child(name)));
  errors.push(...validateNotNegative(maxFailedIndexes, at.child('maxFailedIndexes')));
  if (maxFailedIndexes !== undefined && backoffLimitPerIndex === undefined)
    errors.push(required(at.child('backoffLimitPerIndex'), 'when maxFailedIndexes is specified'));
  return [
    ...errors,
    ...validateManagedBy(target.managedBy, at.child('managedBy')),
    ...validateMode(target, at),
    ...validatePolicies(target, at),
    ...validateTemplate(target.template, at.child('template'), release),
    ...validateRestartPolicy(target, at.child('template', 'spec', 'restartPolicy')),
  ];
}

function validateSpec(target: JobSpec, release: Release): FieldError[] {
  const errors = validateJobTemplate(target, spec, release);
  const { selector, template } = target;
  if (!selector) errors.push(required(spec.child('selector')));
  const labels = template.metadata?.labels as Record<string, string> | undefined;
  const wrong = validateLabelSelector(selector, spec.child('selector'));
  if (!wrong.length && (!selector || !selectorFromLabelSelector(selector).matches(labels ?? {})))
    wrong.push(invalid(spec.child('template', 'metadata', 'labels'), goSyntax('m', labels), '`selector` does not match template `labels`'));
  return [...errors, ...wrong];
}

/** Refuses the selector and labels of another Job, as in a manifest that was copied from `kubectl get -o yaml`. */
function validateGeneratedSelector(object: Job): FieldError[] {
  const { manualSelector, selector, template } = object.spec ?? {};
  if (manualSelector || !selector) return [];
  const labels = template?.metadata?.labels as Record<string, string> | undefined;
  const expected = generatedLabels(object);
  const errors = ['controller-uid', 'job-name', uidLabel, 'batch.kubernetes.io/job-name'].flatMap((key) => {
    const [field, detail] = [spec.child('template', 'metadata', 'labels').key(key), `must be '${expected[key]}'`];
    if (labels?.[key] === undefined) return [required(field, detail)];
    return labels[key] === expected[key] ? [] : [invalid(field, goSyntax('m', labels), detail)];
  });
  if (!validateLabelSelector(selector, spec).length && !selectorFromLabelSelector(selector).matches(expected))
    errors.push(invalid(spec.child('selector'), goSyntax('*v1.LabelSelector', selector), '`selector` not auto-generated'));
  return errors;
}

function validateJob(object: Job, { release }: ValidationContext): FieldError[] {
  const target = object.spec ?? { template: {} };
  const errors = [...validateGeneratedSelector(object), ...validateSpec(target, release)];
  if (target.completionMode === 'Indexed' && target.completions) {
    const { name } = object.metadata;
    const longest = `${name}-${target.completions - 1}`;
    if (isDns1123Label(longest).length)
      errors.push(invalid(path('metadata', 'name'), name, `will not able to create pod with invalid DNS label: ${longest}`));
  }
  return errors;
}

/** Rejects a change to `completions`, unless an Indexed Job changes it together with `parallelism`. */
function validateCompletions(target: JobSpec, old: JobSpec): FieldError[] {
  if (target.completions === old.completions) return [];
  const field = spec.child('completions');
  if (target.completionMode !== 'Indexed') return [invalid(field, target.completions, immutableFieldMessage)];
  return target.completions === undefined || target.completions === target.parallelism
    ? []
    : [invalid(field, target.completions, 'can only be modified in tandem with spec.parallelism')];
}

/** Copies the new scheduling fields onto the old template, so that the immutability check lets a suspended Job change them. */
function withSchedulingOf(old: JobSpec['template'], target: JobSpec['template']): JobSpec['template'] {
  const { nodeSelector, tolerations, schedulingGates, affinity } = target.spec ?? {};
  const { podAffinity, podAntiAffinity } = old.spec?.affinity ?? {};
  const kept =
    affinity || podAffinity || podAntiAffinity ? { podAffinity, podAntiAffinity, nodeAffinity: affinity?.nodeAffinity } : undefined;
  const metadata = { ...old.metadata, annotations: target.metadata?.annotations, labels: target.metadata?.labels };
  return {
    ...old,
    metadata,
    spec: { ...old.spec, nodeSelector, tolerations, schedulingGates, affinity: kept },
  } as JobSpec['template'];
}

/** Returns the old template, with only the changes that a suspended Job allows applied to it. */
function allowedWhileSuspended(
  old: JobSpec['template'],
  target: JobSpec['template'],
  { status }: Job,
  release: Release,
): JobSpec['template'] {
  const allowed = withSchedulingOf(old, target);
  if (!release.has('MutablePodResourcesForSuspendedJobs')) return status?.startTime ? old : allowed;
  const hasStopped = status?.conditions?.some((each) => each.type === 'Suspended' && each.status === 'True');
  if (status?.active || (status?.startTime && !hasStopped)) return old;
  const resized = (list: 'containers' | 'initContainers') =>
    old.spec?.[list]?.map((container, at) => ({ ...container, resources: target.spec?.[list]?.[at]?.resources }));
  return { ...allowed, spec: { ...allowed.spec, containers: resized('containers') ?? [], initContainers: resized('initContainers') } };
}

const immutable = [
  ['completionMode', '*s'],
  ['podFailurePolicy', '*batch.PodFailurePolicy'],
  ['backoffLimitPerIndex', '*i32'],
  ['managedBy', '*s'],
  ['successPolicy', '*batch.SuccessPolicy'],
] as const;

function validateJobUpdate(object: Job, old: Job, context: ValidationContext): FieldError[] {
  const [target, before] = [object.spec, old.spec];
  if (!target || !before) return validateJob(object, context);
  const errors = [...validateJob(object, context), ...validateCompletions(target, before)];
  if (!semanticEqual(target.selector, before.selector))
    errors.push(invalid(spec.child('selector'), goSyntax('*v1.LabelSelector', target.selector), immutableFieldMessage));
  const template = before.suspend ? allowedWhileSuspended(before.template, target.template, old, context.release) : before.template;
  if (!equalAs('core.v1.PodTemplateSpec', target.template, template))
    errors.push(invalid(spec.child('template'), goPodTemplate(target.template), immutableFieldMessage));
  for (const [name, type] of immutable) {
    if (!semanticEqual(target[name], before[name]))
      errors.push(invalid(spec.child(name), goSyntax(type, target[name]), immutableFieldMessage));
  }
  return errors;
}

export const jobValidation: Validation<Job> = {
  validate: validateJob,
  validateUpdate: validateJobUpdate,
  validateStatus: validateJobStatus,
};
