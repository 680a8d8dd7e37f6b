// Validates ResourceQuotas.
import { immutableFieldMessage, invalid, path, required, semanticEqual, type FieldError, type FieldPath } from '#apimachinery';
import { goSyntax } from '../go/syntax.ts';
import type { ResourceQuota } from '../types.ts';
import { validateAmount, validateQuotaResourceName } from './resource-names.ts';
import type { Validation } from '../kind.ts';

const spec = path('spec');
const scopes: readonly string[] = [
  'Terminating',
  'NotTerminating',
  'BestEffort',
  'NotBestEffort',
  'PriorityClass',
  'CrossNamespacePodAffinity',
  'VolumeAttributesClass',
];
const computeNames: readonly string[] = ['cpu', 'memory', 'limits.cpu', 'limits.memory', 'requests.cpu', 'requests.memory'];
/** Mutually exclusive scopes. */
const opposites: readonly (readonly [string, string])[] = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
];

type Spec = NonNullable<ResourceQuota['spec']>;

/** Whether a resource can be limited in this scope. Domain-qualified names always pass. */
function isAllowedInScope(scope: string, name: string): boolean {
  if (!scopes.includes(scope) || validateQuotaResourceName(name, spec).length || name.includes('/')) return true;
  if (scope === 'VolumeAttributesClass') return name === 'persistentvolumeclaims' || name === 'requests.storage';
  return name === 'pods' || (scope !== 'BestEffort' && computeNames.includes(name));
}

/** Validates `spec.scopes`. Errors are reported against the whole list, not an item. */
function validateScopes({ scopes: given = [], hard = {} }: Spec): FieldError[] {
  const wrong = (detail: string): FieldError => invalid(spec.child('scopes'), goSyntax('[]s!ResourceQuotaScope', given), detail);
  const names = Object.keys(hard).sort();
  return [
    ...given.flatMap((scope) => [
      ...(scopes.includes(scope) ? [] : [wrong('unsupported scope')]),
      ...names.filter((name) => !isAllowedInScope(scope, name)).map(() => wrong('unsupported scope applied to resource')),
    ]),
    ...opposites.filter((pair) => pair.every((scope) => (given as string[]).includes(scope))).map(() => wrong('conflicting scopes')),
  ];
}

function validateScopeSelector({ scopeSelector, hard = {} }: Spec): FieldError[] {
  const at = spec.child('scopeSelector', 'matchExpressions');
  return (scopeSelector?.matchExpressions ?? []).flatMap(({ scopeName, operator, values = [] }) => {
    const errors = scopes.includes(scopeName) ? [] : [invalid(at.child('scopeName'), scopeName, 'unsupported scope')];
    if (Object.keys(hard).some((name) => !isAllowedInScope(scopeName, name)))
      errors.push(invalid(at, scopeSelector, 'unsupported scope applied to resource'));
    if (scopes.includes(scopeName) && !scopeName.endsWith('Class') && operator !== 'Exists') {
      const detail =
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
      errors.push(invalid(at.child('operator'), operator, detail));
    }
    if (operator === 'In' || operator === 'NotIn') {
      if (!values.length)
        errors.push(required(at.child('values'), "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"));
    } else if (operator !== 'Exists' && operator !== 'DoesNotExist')
      errors.push(invalid(at.child('operator'), operator, 'not a valid selector operator'));
    else if (values.length)
      errors.push(invalid(at.child('values'), values, "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"));
    return errors;
  });
}

function validateAmounts(amounts: Spec['hard'], at: FieldPath): FieldError[] {
  return Object.entries(amounts ?? {}).flatMap(([name, amount]) => [
    ...validateQuotaResourceName(name, at.key(name)),
    ...validateAmount(name, amount, at.key(name)),
  ]);
}

function validate({ spec: given = {} }: ResourceQuota): FieldError[] {
  return [...validateAmounts(given.hard, spec.child('hard')), ...validateScopes(given), ...validateScopeSelector(given)];
}

function validateStatus({ status }: ResourceQuota): FieldError[] {
  return [...validateAmounts(status?.hard, path('status', 'hard')), ...validateAmounts(status?.used, path('status', 'used'))];
}

export const resourceQuotaValidation: Validation<ResourceQuota> = {
  validate,
  validateUpdate(object, old) {
    const errors = validate(object);
    if (!semanticEqual([...new Set(object.spec?.scopes)].sort(), [...new Set(old.spec?.scopes)].sort()))
      errors.push(invalid(spec.child('scopes'), goSyntax('[]s!ResourceQuotaScope', object.spec?.scopes), immutableFieldMessage));
    return errors;
  },
  validateStatus,
};
