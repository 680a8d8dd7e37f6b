// PodDisruptionBudget: how many pods of an application may be evicted at a time (registry/policy/poddisruptionbudget).
import {
  duplicate,
  invalid,
  isPathSegmentName,
  isQualifiedName,
  notSupported,
  path,
  required,
  validateLabelSelector,
  type Condition,
  type FieldError,
  type FieldPath,
  type LabelSelector,
} from '#apimachinery';
import { validateCountOrPercent, validateAtMost100Percent } from '../apps/rolling-update.ts';
import { defineKind } from '../define-kind.ts';
import { goSyntax } from '../go/syntax.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, integerColumn, nameColumn, textColumn } from '../tables.ts';
import type { PodDisruptionBudget } from '../types.ts';
import { validateCounters } from '../apps/status-validation.ts';
import { validateEnum, validateFormat } from '../field-rules.ts';

const evictionPolicies = ['AlwaysAllow', 'IfHealthyBudget'];
const emptyStatus = { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 };

function validate(object: PodDisruptionBudget): FieldError[] {
  const at = path('spec');
  const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy: policy } = object.spec ?? {};
  const errors: FieldError[] = [];
  if (minAvailable !== undefined && maxUnavailable !== undefined)
    errors.push(invalid(at, goSyntax('policy.PodDisruptionBudgetSpec', object.spec), 'minAvailable and maxUnavailable cannot be both set'));
  for (const [name, value] of Object.entries({ minAvailable, maxUnavailable }))
    errors.push(...validateCountOrPercent(value, at.child(name)), ...validateAtMost100Percent(value, at.child(name)));
  errors.push(...validateLabelSelector(selector as LabelSelector | undefined, at.child('selector')));
  if (policy !== undefined && !evictionPolicies.includes(policy))
    errors.push(notSupported(at.child('unhealthyPodEvictionPolicy'), policy, evictionPolicies));
  return errors;
}

const reasonFormat = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';

function isReason(text: string): string[] {
  if (new RegExp(`^${reasonFormat}$`).test(text)) return [];
  const rule =
    "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'";
  return [
    `${rule} (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '${reasonFormat}')`,
  ];
}

/** Checks conditions of the type that meta/v1 defines. */
export function validateConditions(conditions: readonly Condition[] | undefined, list: FieldPath): FieldError[] {
  const seen = new Set<string>();
  return (conditions ?? []).flatMap(({ type, status: value, observedGeneration = 0, lastTransitionTime, reason }, index) => {
    const at = list.index(index);
    const errors = seen.has(type) ? [duplicate(at.child('type'), type)] : [];
    seen.add(type);
    return [
      ...errors,
      ...validateFormat(at.child('type'), type, isQualifiedName),
      ...validateEnum(at.child('status'), value, ['False', 'True', 'Unknown']),
      ...(observedGeneration < 0
        ? [invalid(at.child('observedGeneration'), observedGeneration, 'must be greater than or equal to zero')]
        : []),
      ...(lastTransitionTime ? [] : [required(at.child('lastTransitionTime'), 'must be set')]),
      ...(reason ? validateFormat(at.child('reason'), reason, isReason) : [required(at.child('reason'), 'must be set')]),
    ];
  });
}

export const podDisruptionBudget = defineKind<PodDisruptionBudget>({
  group: 'policy',
  version: 'v1',
  kind: 'PodDisruptionBudget',
  plural: 'poddisruptionbudgets',
  shortNames: ['pdb'],
  schema: 'io.k8s.api.policy.v1.PodDisruptionBudget',
  storageVersionHash: 'EVWiDmWqyJw=',
  subresources: [
    statusSubresource<PodDisruptionBudget>('PodDisruptionBudget', (object) => [
      ...validateConditions(object.status?.conditions as Condition[], path('status', 'conditions')),
      ...validateCounters(object, Object.keys(emptyStatus)),
    ]),
  ],
  strategy: {
    tracksGeneration: true,
    allowUnconditionalUpdate: false,
    validateName: isPathSegmentName,
    prepareForCreate(object) {
      object.status = { ...emptyStatus };
    },
    prepareForUpdate: keepOldStatus,
    validate,
    validateUpdate: validate,
  },
  columns: [
    nameColumn(),
    textColumn('Min Available', 'The minimum number of available pods.', (object) => String(object.spec?.minAvailable ?? 'N/A')),
    textColumn('Max Unavailable', 'The maximum number of unavailable pods.', (object) => String(object.spec?.maxUnavailable ?? 'N/A')),
    integerColumn('Allowed Disruptions', 'The number of pods that can be evicted now.', (object) => object.status?.disruptionsAllowed ?? 0),
    ageColumn(),
  ],
});
