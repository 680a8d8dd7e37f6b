// Validates tolerations, affinity and topology spread constraints (validation.ValidateTolerations, validateAffinity).
import {
  duplicate,
  forbiddenField,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isValidLabelValue,
  notSupported,
  required,
  validateLabelSelector,
  type FieldError,
  type FieldPath,
  type LabelSelector,
} from '#apimachinery';
import type { Release } from '#releases';
import type { Affinity, NodeSelector, NodeSelectorTerm, PodSpec, Toleration } from '../types.ts';
import { validateEnum, validateFormat } from '../field-rules.ts';

const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

function validateToleration(toleration: Toleration, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const { key = '', operator = '', value = '', effect = '', tolerationSeconds } = toleration;
  if (key) for (const message of isQualifiedName(key)) errors.push(invalid(at.child('key'), key, message));
  if (!key && operator !== 'Exists') {
    errors.push(
      invalid(at.child('operator'), operator, 'operator must be Exists when `key` is empty, which means "match all values and all keys"'),
    );
  }
  if (tolerationSeconds !== undefined && effect !== 'NoExecute')
    errors.push(invalid(at.child('effect'), effect, "effect must be 'NoExecute' when `tolerationSeconds` is set"));
  if (operator === 'Equal' || operator === '') {
    const problems = isValidLabelValue(value);
    if (problems.length) errors.push(invalid(at.child('operator'), value, problems.join(';')));
  } else if (operator === 'Exists') {
    if (value) errors.push(invalid(at.child('operator'), value, "value must be empty when `operator` is 'Exists'"));
  } else errors.push(notSupported(at.child('operator'), operator, ['Equal', 'Exists']));
  if (effect && !taintEffects.includes(effect)) errors.push(notSupported(at.child('effect'), effect, taintEffects));
  return errors;
}

export function validateTolerations(tolerations: readonly Toleration[], at: FieldPath): FieldError[] {
  return tolerations.flatMap((toleration, index) => validateToleration(toleration, at.index(index)));
}

function validateRequirement(requirement: { key: string; operator: string; values?: string[] }, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const { operator, values = [] } = requirement;
  if (operator === 'In' || operator === 'NotIn') {
    if (!values.length) errors.push(required(at.child('values'), "must be specified when `operator` is 'In' or 'NotIn'"));
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (values.length)
      errors.push(forbiddenField(at.child('values'), "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
  } else if (operator === 'Gt' || operator === 'Lt') {
    if (values.length !== 1) errors.push(required(at.child('values'), "must be specified single value when `operator` is 'Lt' or 'Gt'"));
  } else errors.push(invalid(at.child('operator'), operator, 'not a valid selector operator'));
  for (const message of isQualifiedName(requirement.key)) errors.push(invalid(at.child('key'), requirement.key, message));
  return errors;
}

function validateTerm(term: NodeSelectorTerm, at: FieldPath): FieldError[] {
  const errors = (term.matchExpressions ?? []).flatMap((requirement, index) =>
    validateRequirement(requirement, at.child('matchExpressions').index(index)),
  );
  (term.matchFields ?? []).forEach((requirement, index) => {
    const field = at.child('matchFields').index(index);
    if (requirement.operator !== 'In' && requirement.operator !== 'NotIn')
      errors.push(invalid(field.child('operator'), requirement.operator, 'not a valid selector operator'));
    else if (requirement.values?.length !== 1)
      errors.push(required(field.child('values'), "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"));
    if (requirement.key !== 'metadata.name') errors.push(invalid(field.child('key'), requirement.key, 'not a valid field selector key'));
    else
      requirement.values?.forEach((name, position) =>
        errors.push(...validateFormat(field.child('values').index(position), name, isDns1123Subdomain)),
      );
  });
  return errors;
}

function validateWeight(weight: number, at: FieldPath): FieldError[] {
  return weight >= 1 && weight <= 100 ? [] : [invalid(at.child('weight'), weight, 'must be in the range 1-100')];
}

/** Checks the required node affinity of a pod or a PersistentVolume. */
export function validateNodeSelector({ nodeSelectorTerms: terms }: NodeSelector, at: FieldPath): FieldError[] {
  const field = at.child('nodeSelectorTerms');
  if (!terms?.length) return [required(field, 'must have at least one node selector term')];
  return terms.flatMap((term, index) => [
    ...validateTerm(term, field.index(index)),
    // Values must be valid label values only in required terms, not in preferred ones.
    ...(term.matchExpressions ?? []).flatMap(({ values = [] }, position) =>
      values.flatMap((value, each) =>
        validateFormat(field.index(index).child('matchExpressions').index(position).child('values').index(each), value, isValidLabelValue),
      ),
    ),
  ]);
}

function validateNodeAffinity(affinity: NonNullable<Affinity['nodeAffinity']>, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const needed = affinity.requiredDuringSchedulingIgnoredDuringExecution;
  if (needed) errors.push(...validateNodeSelector(needed, at.child('requiredDuringSchedulingIgnoredDuringExecution')));
  (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).forEach((preferred, index) => {
    const field = at.child('preferredDuringSchedulingIgnoredDuringExecution').index(index);
    errors.push(...validateWeight(preferred.weight, field), ...validateTerm(preferred.preference, field.child('preference')));
  });
  return errors;
}

interface PodAffinityTerm {
  labelSelector?: LabelSelector;
  namespaceSelector?: LabelSelector;
  namespaces?: string[];
  matchLabelKeys?: string[];
  mismatchLabelKeys?: string[];
  topologyKey: string;
}
interface PodAffinityTerms {
  requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[];
  preferredDuringSchedulingIgnoredDuringExecution?: { weight: number; podAffinityTerm: PodAffinityTerm }[];
}

function validateLabelKeys(keys: readonly string[], selector: LabelSelector | undefined, at: FieldPath): FieldError[] {
  if (keys.length && !selector) return [forbiddenField(at, 'must not be specified when labelSelector is not set')];
  return keys.flatMap((key, index) => validateFormat(at.index(index), key, isQualifiedName));
}

const selectorKeys = (selector: LabelSelector | undefined): string[] => [
  ...Object.keys(selector?.matchLabels ?? {}),
  ...(selector?.matchExpressions ?? []).map(({ key }) => key),
];

function validatePodAffinityTerm(term: PodAffinityTerm, at: FieldPath): FieldError[] {
  const { labelSelector, namespaces = [], matchLabelKeys = [], mismatchLabelKeys = [], topologyKey } = term;
  const errors = [
    ...validateLabelSelector(labelSelector, at.child('labelSelector')),
    ...validateLabelSelector(term.namespaceSelector, at.child('namespaceSelector')),
    ...namespaces.flatMap((name) => validateFormat(at.child('namespace'), name, isDns1123Label)),
    ...validateLabelKeys(matchLabelKeys, labelSelector, at.child('matchLabelKeys')),
    ...validateLabelKeys(mismatchLabelKeys, labelSelector, at.child('mismatchLabelKeys')),
  ];
  matchLabelKeys.forEach((key, index) => {
    // Reject a key only if the selector has it more than once, because the API server itself adds one copy when it creates the pod.
    if (selectorKeys(labelSelector).filter((each) => each === key).length > 1)
      errors.push(invalid(at.index(index), key, 'exists in both matchLabelKeys and labelSelector'));
    if (mismatchLabelKeys.includes(key))
      errors.push(invalid(at.child('matchLabelKeys').index(index), key, 'exists in both matchLabelKeys and mismatchLabelKeys'));
  });
  if (!topologyKey) errors.push(required(at.child('topologyKey'), 'can not be empty'));
  return [...errors, ...validateFormat(at.child('topologyKey'), topologyKey, isQualifiedName)];
}

function validatePodAffinity(affinity: PodAffinityTerms, at: FieldPath): FieldError[] {
  const errors = (affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []).flatMap((item, index) =>
    validatePodAffinityTerm(item, at.child('requiredDuringSchedulingIgnoredDuringExecution').index(index)),
  );
  (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).forEach((preferred, index) => {
    const field = at.child('preferredDuringSchedulingIgnoredDuringExecution').index(index);
    errors.push(
      ...validateWeight(preferred.weight, field),
      ...validatePodAffinityTerm(preferred.podAffinityTerm, field.child('podAffinityTerm')),
    );
  });
  return errors;
}

export function validateAffinity(affinity: Affinity | undefined, at: FieldPath): FieldError[] {
  if (!affinity) return [];
  const errors: FieldError[] = [];
  if (affinity.nodeAffinity) errors.push(...validateNodeAffinity(affinity.nodeAffinity, at.child('nodeAffinity')));
  if (affinity.podAffinity) errors.push(...validatePodAffinity(affinity.podAffinity as PodAffinityTerms, at.child('podAffinity')));
  if (affinity.podAntiAffinity)
    errors.push(...validatePodAffinity(affinity.podAntiAffinity as PodAffinityTerms, at.child('podAntiAffinity')));
  return errors;
}

export function validateTopologySpread(
  constraints: NonNullable<PodSpec['topologySpreadConstraints']>,
  at: FieldPath,
  release: Release,
): FieldError[] {
  return constraints.flatMap((constraint, index) => {
    const field = at.index(index);
    const errors: FieldError[] = [];
    if (constraint.maxSkew <= 0) errors.push(invalid(field.child('maxSkew'), constraint.maxSkew, 'must be greater than zero'));
    if (!constraint.topologyKey) errors.push(required(field.child('topologyKey'), 'can not be empty'));
    const action = constraint.whenUnsatisfiable as string;
    if (action !== 'DoNotSchedule' && action !== 'ScheduleAnyway')
      errors.push(notSupported(field.child('whenUnsatisfiable'), action, ['DoNotSchedule', 'ScheduleAnyway']));
    const { topologyKey, minDomains, matchLabelKeys = [] } = constraint;
    if (constraints.slice(index + 1).some((other) => other.topologyKey === topologyKey && other.whenUnsatisfiable === action))
      errors.push(duplicate(field.child('{topologyKey, whenUnsatisfiable}'), `{${topologyKey}, ${action}}`));
    if (minDomains !== undefined && minDomains <= 0)
      errors.push(invalid(field.child('minDomains'), minDomains, 'must be greater than zero'));
    if (minDomains !== undefined && action !== 'DoNotSchedule')
      errors.push(
        invalid(field.child('minDomains'), minDomains, `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`),
      );
    for (const name of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const)
      errors.push(...validateEnum(field.child(name), constraint[name], ['Honor', 'Ignore']));
    const selector = constraint.labelSelector as LabelSelector | undefined;
    errors.push(...validateLabelKeys(matchLabelKeys, selector, field.child('matchLabelKeys')));
    matchLabelKeys.forEach((key, position) => {
      const isMerged = release.has('MatchLabelKeysInPodTopologySpreadSelectorMerge');
      if (selectorKeys(selector).filter((each) => each === key).length > (isMerged ? 1 : 0))
        errors.push(
          invalid(
            (isMerged ? field : field.child('matchLabelKeys')).index(position),
            key,
            'exists in both matchLabelKeys and labelSelector',
          ),
        );
    });
    return [...errors, ...validateLabelSelector(selector, field.child('labelSelector'))];
  });
}
