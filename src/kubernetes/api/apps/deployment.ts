// Deployment: replicated pods, rolled out by ReplicaSets (registry/apps/deployment).
import {
  forbiddenField,
  invalid,
  notSupported,
  path,
  required,
  type FieldError,
  type IntOrString,
  type LabelSelector,
} from '#apimachinery';
import { defaultPodSpec } from '../core/pod-defaults.ts';
import { defineKind } from '../define-kind.ts';
import { goSyntax } from '../go/syntax.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Deployment } from '../types.ts';
import { countOrPercent, invalidCount, validateCountOrPercent, validateAtMost100Percent } from './rolling-update.ts';
import {
  notNegative,
  scaleSubresource,
  validateNotNegative,
  validateSelectorAndTemplate,
  validateSelectorUnchanged,
  workloadColumns,
  type Workload,
} from './workload.ts';
import { replicaStatusValidation } from './status-validation.ts';
import type { ValidationContext } from '../kind.ts';

const spec = path('spec');

function setDefaults(object: Deployment): void {
  const target = object.spec;
  if (!target) return;
  target.replicas ??= 1;
  const strategy = (target.strategy ??= {});
  strategy.type ||= 'RollingUpdate';
  if (strategy.type === 'RollingUpdate') {
    strategy.rollingUpdate ??= {};
    strategy.rollingUpdate.maxUnavailable ??= '25%';
    strategy.rollingUpdate.maxSurge ??= '25%';
  }
  target.revisionHistoryLimit ??= 10;
  target.progressDeadlineSeconds ??= 600;
  if (target.template?.spec) defaultPodSpec(target.template.spec);
}

function validateRollingUpdate({
  maxUnavailable = 0,
  maxSurge = 0,
}: {
  maxUnavailable?: IntOrString;
  maxSurge?: IntOrString;
}): FieldError[] {
  const at = spec.child('strategy', 'rollingUpdate');
  const errors = [
    ...validateCountOrPercent(maxUnavailable, at.child('maxUnavailable')),
    ...validateCountOrPercent(maxSurge, at.child('maxSurge')),
  ];
  if (countOrPercent(maxUnavailable) === 0 && countOrPercent(maxSurge) === 0)
    errors.push(invalidCount(at.child('maxUnavailable'), maxUnavailable, 'may not be 0 when `maxSurge` is 0'));
  return [...errors, ...validateAtMost100Percent(maxUnavailable, at.child('maxUnavailable'))];
}

function validateStrategy(object: Deployment): FieldError[] {
  const at = spec.child('strategy');
  const strategy = object.spec?.strategy ?? {};
  const { type, rollingUpdate } = strategy;
  if (type === 'Recreate')
    return rollingUpdate ? [forbiddenField(at.child('rollingUpdate'), "may not be specified when strategy `type` is 'Recreate'")] : [];
  if (type !== 'RollingUpdate') return [notSupported(at, goSyntax('apps.DeploymentStrategy', strategy), ['Recreate', 'RollingUpdate'])];
  if (!rollingUpdate) return [required(at.child('rollingUpdate'), 'this should be defaulted and never be nil')];
  return validateRollingUpdate(rollingUpdate);
}

function validate(object: Deployment, { release }: ValidationContext): FieldError[] {
  const { replicas, minReadySeconds, revisionHistoryLimit, progressDeadlineSeconds } = object.spec ?? {};
  const errors = validateNotNegative(replicas, spec.child('replicas'));
  errors.push(...validateSelectorAndTemplate(object as Workload, release), ...validateStrategy(object));
  errors.push(
    ...validateNotNegative(minReadySeconds, spec.child('minReadySeconds')),
    ...validateNotNegative(revisionHistoryLimit, spec.child('revisionHistoryLimit')),
  );
  if (progressDeadlineSeconds !== undefined) {
    if (progressDeadlineSeconds < 0) errors.push(invalid(spec.child('progressDeadlineSeconds'), progressDeadlineSeconds, notNegative));
    if (progressDeadlineSeconds <= (minReadySeconds ?? 0))
      errors.push(invalid(spec.child('progressDeadlineSeconds'), progressDeadlineSeconds, 'must be greater than minReadySeconds'));
  }
  return errors;
}

export const deployment = defineKind<Deployment>({
  group: 'apps',
  version: 'v1',
  kind: 'Deployment',
  plural: 'deployments',
  shortNames: ['deploy'],
  categories: ['all'],
  schema: 'io.k8s.api.apps.v1.Deployment',
  storageVersionHash: '8aSe+NMegvE=',
  subresources: [
    scaleSubresource<Deployment & { spec?: { selector?: LabelSelector } }>(),
    statusSubresource<Deployment>('Deployment', replicaStatusValidation(['updatedReplicas', 'readyReplicas', 'availableReplicas']), [
      'labels',
    ]),
  ],
  strategy: {
    tracksGeneration: true,
    countsAnnotations: true,
    setDefaults,
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    validate,
    validateUpdate: (object, old, context) => [
      ...validate(object, context),
      ...validateSelectorUnchanged(object as Workload, old as Workload),
    ],
  },
  columns: [
    nameColumn(),
    textColumn(
      'Ready',
      'Ready replicas out of the desired number.',
      (object) => `${object.status?.readyReplicas ?? 0}/${object.spec?.replicas ?? 0}`,
    ),
    textColumn('Up-to-date', 'Pods that use the current template.', (object) => object.status?.updatedReplicas ?? 0),
    textColumn('Available', 'Pods that have been ready for at least minReadySeconds.', (object) => object.status?.availableReplicas ?? 0),
    ageColumn(),
    ...workloadColumns<Deployment & Workload>(),
  ],
});
