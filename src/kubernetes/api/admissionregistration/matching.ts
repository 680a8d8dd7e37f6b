// Validates the rules, selectors and conditions with which webhooks, admission policies and bindings match requests.
import {
  CelError,
  compileCel,
  duplicate,
  goValue,
  invalid,
  isPathSegmentName,
  isQualifiedName,
  notSupported,
  required,
  tooMany,
  validateLabelSelector,
  type CelType,
  type CelTypes,
  type FieldError,
  type FieldPath,
  type LabelSelector,
} from '#apimachinery';
import type { Regexps } from '#stdlib';
import type { MutatingWebhook, ValidatingAdmissionPolicy } from '../types.ts';

type Rule = NonNullable<MutatingWebhook['rules']>[number];
export type MatchResources = NonNullable<NonNullable<ValidatingAdmissionPolicy['spec']>['matchConstraints']>;

const MATCH_CONDITIONS_MAX = 64;
/** CEL's dynamic type, used for a request's objects. All of its fields are dynamic too. */
const DYN: CelType = { name: 'dyn', field: () => DYN };

/** The variables that a CEL expression may use, and their types where known. */
export interface CelScope {
  readonly names: readonly string[];
  readonly types?: CelTypes;
  readonly regexps: Regexps;
}

/** Refuses a value that is set and isn't one of `supported`. */
export const validateOneOf = (at: FieldPath, value: string | null | undefined, supported: readonly string[]): FieldError[] =>
  typeof value !== 'string' || supported.includes(value) ? [] : [notSupported(at, value, supported)];

/** Returns the type of a policy's variable, or undefined if its expression doesn't compile. */
export function typeOfExpression(text: string, { names, types = {}, regexps }: CelScope): CelType | undefined {
  try {
    const name = compileCel(text, names, regexps).checkTypes({ object: DYN, oldObject: DYN, params: DYN, ...types });
    return name === DYN.name ? {} : { name };
  } catch (error) {
    if (error instanceof CelError) return undefined;
    throw error;
  }
}

/** Compiles an expression. Its result must have one of the types `results`, if any are given. A list's item type isn't checked. */
export function validateExpression(
  at: FieldPath,
  text: string,
  { names, types = {}, regexps }: CelScope,
  ...results: string[]
): FieldError[] {
  try {
    const program = compileCel(text, names, regexps);
    program.checkPatterns();
    const type = program.checkTypes({ object: DYN, oldObject: DYN, params: DYN, ...types });
    if (!type || results.length === 0 || results.some((result) => result.split('(')[0] === type)) return [];
    return [invalid(at, text, `must evaluate to ${results.length === 1 ? results[0] : `one of [${results.join(' ')}]`} but got ${type}`)];
  } catch (error) {
    if (error instanceof CelError) return [invalid(at, text, error.message)];
    throw error;
  }
}

/** Validates the `matchConditions` of a webhook or a policy. */
export function validateMatchConditions(conditions: MutatingWebhook['matchConditions'], at: FieldPath, scope: CelScope): FieldError[] {
  const all = conditions ?? [];
  const errors = all.length > MATCH_CONDITIONS_MAX ? [tooMany(at, all.length, MATCH_CONDITIONS_MAX)] : [];
  const seen = new Set<string>();
  for (const [index, { name, expression }] of all.entries()) {
    const [place, text] = [at.index(index), expression?.trim()];
    errors.push(...(text ? validateExpression(place.child('expression'), text, scope, 'bool') : [required(place.child('expression'))]));
    if (!name) errors.push(required(place.child('name')));
    else errors.push(...isQualifiedName(name).map((message) => invalid(place.child('name'), name, message)));
    if (name && seen.has(name)) errors.push(duplicate(place.child('name'), name));
    seen.add(name);
  }
  return errors;
}

function validateResources(resources: readonly string[], at: FieldPath): FieldError[] {
  if (resources.length === 0) return [required(at)];
  const errors: FieldError[] = [];
  const earlier = new Set<string>();
  for (const [index, name] of resources.entries()) {
    if (!name) errors.push(required(at.index(index)));
    const [, resource, subresource] = /^([^/]*)\/(.*)$/.exec(name ?? '') ?? [];
    if (resource === undefined) continue;
    for (const wildcard of [`${resource}/*`, `*/${subresource}`])
      if (earlier.has(wildcard)) errors.push(invalid(at.index(index), name, `if '${wildcard}' is present, must not specify ${name}`));
    earlier.add(name);
  }
  if (resources.length > 1 && resources.includes('*/*'))
    errors.push(invalid(at, resources, "if '*/*' is present, must not specify other resources"));
  // As in Kubernetes, only the last resource without a subresource is checked, so ['pods', '*'] passes while ['*', 'pods'] fails.
  const last = resources.filter((name) => name && !name.includes('/')).at(-1);
  if (resources.includes('*') && last !== '*')
    errors.push(invalid(at, resources, "if '*' is present, must not specify other resources without subresources"));
  return errors;
}

/** Validates a rule that names operations and resources. */
export function validateRule(rule: Rule, at: FieldPath): FieldError[] {
  const list = (field: 'operations' | 'apiGroups' | 'apiVersions', noun: string): FieldError[] => {
    const values = rule[field] ?? [];
    if (values.length === 0) return [required(at.child(field))];
    if (values.length === 1 || !values.includes('*')) return [];
    const shown =
      field === 'operations' ? goValue(`[]admissionregistration.OperationType{"${values.join('", "')}"}`, JSON.stringify(values)) : values;
    return [invalid(at.child(field), shown, `if '*' is present, must not specify other ${noun}`)];
  };
  return [
    ...list('operations', 'operations'),
    ...(rule.operations ?? []).flatMap((operation, index) =>
      validateOneOf(at.child('operations').index(index), operation, ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']),
    ),
    ...list('apiGroups', 'API groups'),
    ...list('apiVersions', 'API versions'),
    ...(rule.apiVersions ?? []).flatMap((version, index) => (version ? [] : [required(at.child('apiVersions').index(index))])),
    ...validateResources(rule.resources ?? [], at.child('resources')),
    ...validateOneOf(at.child('scope'), rule.scope, ['*', 'Cluster', 'Namespaced']),
  ];
}

export const validateSelectors = (match: MutatingWebhook | MatchResources, at: FieldPath): FieldError[] =>
  (['namespaceSelector', 'objectSelector'] as const).flatMap((field) =>
    validateLabelSelector(match[field] as LabelSelector, at.child(field)),
  );

/** Validates a policy's `matchConstraints` or a binding's `matchResources`. */
export function validateMatchResources(match: MatchResources, at: FieldPath): FieldError[] {
  const errors = [...validateOneOf(at.child('matchPolicy'), match.matchPolicy, ['Equivalent', 'Exact']), ...validateSelectors(match, at)];
  for (const field of ['resourceRules', 'excludeResourceRules'] as const)
    for (const [index, rule] of (match[field] ?? []).entries()) {
      const seen = new Set<string>();
      for (const [position, name] of (rule.resourceNames ?? []).entries()) {
        const place = at.child(field).index(index).child('resourceNames').index(position);
        errors.push(...isPathSegmentName(name).map((message) => invalid(place, name, message)));
        if (seen.has(name)) errors.push(duplicate(place, name));
        seen.add(name);
      }
      errors.push(...validateRule(rule, at.child(field).index(index)));
    }
  return errors;
}
