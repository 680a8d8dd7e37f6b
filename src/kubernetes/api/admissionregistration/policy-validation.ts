// The validation of a ValidatingAdmissionPolicy and of its binding (apis/admissionregistration/validation).
import {
  duplicate,
  forbiddenField,
  goValue,
  invalid,
  isDns1035Label,
  isDns1123Subdomain,
  isPathSegmentName,
  isQualifiedName,
  path,
  required,
  validateLabelSelector,
  type CelType,
  type FieldError,
  type FieldPath,
  type LabelSelector,
} from '#apimachinery';
import type { ValidationContext, Validation } from '../kind.ts';
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from '../types.ts';
import {
  typeOfExpression,
  validateExpression,
  validateMatchConditions,
  validateMatchResources,
  validateOneOf,
  type CelScope,
} from './matching.ts';

type Spec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type BindingSpec = NonNullable<ValidatingAdmissionPolicyBinding['spec']>;

const spec = path('spec');
const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];

function validateParamKind({ apiVersion, kind }: NonNullable<Spec['paramKind']>, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const check = (field: string, value: string, messages: readonly string[], prefix = ''): void => {
    if (messages.length > 0) errors.push(invalid(at.child(field), value, prefix + messages.join(',')));
  };
  const parts = (apiVersion ?? '').split('/');
  const [group = '', version = ''] = parts.length === 1 ? ['', ...parts] : parts;
  if (!apiVersion) errors.push(required(at.child('apiVersion')));
  else if (parts.length > 2) check('apiVersion', apiVersion, [`unexpected GroupVersion string: ${apiVersion}`]);
  else {
    if (group) check('apiVersion', group, isDns1123Subdomain(group));
    check('apiVersion', version || apiVersion, version ? isDns1035Label(version) : ['version must be specified']);
  }
  if (!kind) errors.push(required(at.child('kind')));
  else check('kind', kind, isDns1035Label(kind.toLowerCase()), 'may have mixed case, but should otherwise match: ');
  return errors;
}

/** Validates a policy's variables. Each one's type is added to `declared`, so that later expressions can use it through `scope`. */
function validateVariables(wanted: SharedSpec, scope: CelScope, declared: Map<string, CelType>): FieldError[] {
  return (wanted.variables ?? []).flatMap(({ name, expression }, index) => {
    const at = spec.child('variables').index(index);
    const errors: FieldError[] = [];
    if (!name?.trim()) errors.push(required(at.child('name'), 'name is not specified'));
    else if (!/^[_a-zA-Z]\w*$/.test(name)) errors.push(invalid(at.child('name'), name, 'name is not a valid CEL identifier'));
    if (!expression?.trim()) return [...errors, required(at.child('expression'), 'expression is not specified')];
    errors.push(...validateExpression(at.child('expression'), expression, scope));
    declared.set(name, typeOfExpression(expression, scope) ?? {});
    return errors;
  });
}

function validateValidations({ validations }: Spec, scope: CelScope): FieldError[] {
  const messageScope = { ...scope, names: scope.names.filter((name) => name !== 'authorizer') };
  return (validations ?? []).flatMap(({ expression, message, messageExpression, reason }, index) => {
    const at = spec.child('validations').index(index);
    const errors = expression?.trim()
      ? validateExpression(at.child('expression'), expression, scope, 'bool')
      : [required(at.child('expression'), 'expression is not specified')];
    if (messageExpression?.trim())
      errors.push(...validateExpression(at.child('messageExpression'), messageExpression, messageScope, 'string'));
    else if (messageExpression) errors.push(invalid(at.child('messageExpression'), messageExpression, 'must be non-empty if specified'));
    if (message && !message.trim()) errors.push(invalid(at.child('message'), message, 'message must be non-empty if specified'));
    else if (message?.trim().includes('\n')) errors.push(invalid(at.child('message'), message, 'message must not contain line breaks'));
    return [...errors, ...validateOneOf(at.child('reason'), reason, REASONS)];
  });
}

function validateAuditAnnotations({ auditAnnotations }: Spec, policyName: string | undefined, scope: CelScope): FieldError[] {
  const seen = new Set<string>();
  return (auditAnnotations ?? []).flatMap(({ key = '', valueExpression }, index) => {
    const at = spec.child('auditAnnotations').index(index);
    const [full, text] = [`${policyName}/${key}`, valueExpression?.trim()];
    const errors = policyName
      ? isQualifiedName(full).map((message) => invalid(at.child('key'), full, message))
      : [invalid(at.child('key'), key, 'requires metadata.name be non-empty')];
    if (text) errors.push(...validateExpression(at.child('valueExpression'), text, scope, 'string', 'null_type'));
    else errors.push(required(at.child('valueExpression'), 'valueExpression is not specified'));
    if (seen.has(key)) errors.push(duplicate(at.child('key'), key));
    seen.add(key);
    return errors;
  });
}

type SharedSpec = Pick<Spec, 'paramKind' | 'matchConstraints' | 'matchConditions' | 'variables'> & { failurePolicy?: string };

/**
 * Validates the fields that validating and mutating policies share, and returns the scope of the policy's other expressions. `ruleErrors`
 * are the caller's own errors about `matchConstraints`.
 */
export function validateSharedSpec(
  wanted: SharedSpec,
  { regexps }: ValidationContext,
  ruleErrors: readonly FieldError[] = [],
): { errors: FieldError[]; scope: CelScope } {
  const { paramKind, matchConstraints } = wanted;
  const scope = {
    names: ['object', 'oldObject', 'request', 'namespaceObject', 'authorizer', ...(paramKind ? ['params'] : [])],
    regexps: regexps!,
  };
  const errors = validateOneOf(spec.child('failurePolicy'), wanted.failurePolicy, ['Fail', 'Ignore']);
  if (paramKind) errors.push(...validateParamKind(paramKind, spec.child('paramKind')));
  if (!matchConstraints) errors.push(required(spec.child('matchConstraints')));
  else {
    errors.push(...validateMatchResources(matchConstraints, spec.child('matchConstraints')));
    if (!matchConstraints.resourceRules?.length) errors.push(required(spec.child('matchConstraints', 'resourceRules')));
  }
  const declared = new Map<string, CelType>();
  const whole = wanted.variables
    ? { ...scope, names: [...scope.names, 'variables'], types: { variables: { field: (name: string) => declared.get(name) } } }
    : scope;
  errors.push(
    ...ruleErrors,
    ...validateMatchConditions(wanted.matchConditions, spec.child('matchConditions'), scope),
    ...validateVariables(wanted, whole, declared),
  );
  return { errors, scope: whole };
}

function validatePolicy({ metadata, spec: given }: ValidatingAdmissionPolicy, context: ValidationContext): FieldError[] {
  const wanted = given ?? {};
  const { errors, scope: whole } = validateSharedSpec(wanted, context);
  if (!wanted.validations?.length && !wanted.auditAnnotations?.length)
    for (const field of ['validations', 'auditAnnotations'])
      errors.push(required(spec.child(field), 'validations or auditAnnotations must contain at least one item'));

  return [...errors, ...validateValidations(wanted, whole), ...validateAuditAnnotations(wanted, metadata.name, whole)];
}

function validateParamRef(
  { name, selector, parameterNotFoundAction: action }: NonNullable<BindingSpec['paramRef']>,
  at: FieldPath,
): FieldError[] {
  const errors = name ? isPathSegmentName(name).map((message) => invalid(at.child('name'), name, message)) : [];
  if (name && selector) errors.push(forbiddenField(at.child('name'), 'name and selector are mutually exclusive'));
  errors.push(...validateLabelSelector(selector as LabelSelector | undefined, at.child('selector')));
  if (name && selector) errors.push(forbiddenField(at.child('selector'), 'name and selector are mutually exclusive'));
  if (!name && !selector) errors.push(required(at, 'one of name or selector must be specified'));
  const field = at.child('parameterNotFoundAction');
  return [...errors, ...(action ? validateOneOf(field, action, ['Deny', 'Allow']) : [required(field)])];
}

function validateActions(actions: readonly string[], at: FieldPath): FieldError[] {
  if (actions.length === 0) return [required(at, 'at least one validation action is required')];
  const errors = actions.flatMap((action, index) => [
    ...validateOneOf(at.index(index), action, ['Audit', 'Deny', 'Warn']),
    ...(actions.indexOf(action) < index ? [duplicate(at.index(index), action)] : []),
  ]);
  if (!actions.includes('Deny') || !actions.includes('Warn')) return errors;
  const message =
    'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';
  return [
    ...errors,
    invalid(at, goValue(`[]admissionregistration.ValidationAction{"${actions.join('", "')}"}`, JSON.stringify(actions)), message),
  ];
}

/** Validates the fields that the bindings of validating and mutating policies share. */
export function validateSharedBinding({ policyName, paramRef, matchResources }: Omit<BindingSpec, 'validationActions'> = {}): FieldError[] {
  const at = spec.child('policyName');
  return [
    ...(policyName ? isDns1123Subdomain(policyName).map((message) => invalid(at, policyName, message)) : [required(at)]),
    ...(paramRef ? validateParamRef(paramRef, spec.child('paramRef')) : []),
    ...(matchResources ? validateMatchResources(matchResources, spec.child('matchResources')) : []),
  ];
}

const validatePolicyBinding = ({ spec: wanted }: ValidatingAdmissionPolicyBinding): FieldError[] => [
  ...validateSharedBinding(wanted),
  ...validateActions(wanted?.validationActions ?? [], spec.child('validationActions')),
];

export const policyValidation: Validation<ValidatingAdmissionPolicy> = {
  validate: validatePolicy,
  validateUpdate: (object, _old, context) => validatePolicy(object, context),
};

export const policyBindingValidation: Validation<ValidatingAdmissionPolicyBinding> = {
  validate: validatePolicyBinding,
  validateUpdate: validatePolicyBinding,
};
