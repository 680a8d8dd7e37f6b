// Compiles and evaluates a CRD's CEL rules (x-kubernetes-validations), with the API server's error messages.
import {
  CelError,
  celFormatted,
  celOptional,
  compileCel,
  deepEqual,
  duplicate,
  estimateCelCost,
  forbiddenField,
  invalid,
  invalidWithoutValue,
  notSupported,
  required,
  type CelType,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { isObject, type Regexps } from '#stdlib';
import type { Release } from '#releases';
import { goSyntax } from '../go/syntax.ts';
import { propertyOf, type JsonSchema, type ValidationRule, hasRules } from './json-schema.ts';
import type { ValidationContext } from '../kind.ts';
import { budgetErrors, maxRunsOf, maxSizeOf } from './rule-budget.ts';

const NAMES = ['self', 'oldSelf'] as const;
const usesOldSelf = ({ rule, messageExpression = '' }: ValidationRule): boolean => /\boldSelf\b/.test(`${rule} ${messageExpression}`);

/** A value and its path. `old` is its value before an update, if the matching old value can be identified. */
interface Subject {
  readonly value: unknown;
  readonly old: unknown;
  readonly path: string;
  readonly regexps: Regexps;
  readonly release: Release;
}

function messageOf({ message, rule }: ValidationRule): string {
  return message || `failed rule: ${rule.trim()}`;
}

function errorOf(rule: ValidationRule, at: string, shown: unknown, message: string): FieldError {
  const field = `${at}${rule.fieldPath ?? ''}`.replace(/^\./, '') || '<nil>';
  if (rule.reason === 'FieldValueForbidden') return forbiddenField(field, message);
  if (rule.reason === 'FieldValueRequired') return required(field, message);
  if (rule.reason === 'FieldValueDuplicate')
    return typeof shown === 'object' ? { reason: rule.reason, field, message: 'Duplicate value' } : duplicate(field, shown);
  return typeof shown === 'object' ? invalidWithoutValue(field, message) : invalid(field, shown, message);
}

/** Converts a value for CEL rules. Strings with a date or duration format become timestamps and durations. */
function celValueOf(value: unknown, schema: JsonSchema | undefined): unknown {
  if (!schema) return value;
  if (typeof value === 'string') return celFormatted(value, schema.format);
  if (Array.isArray(value)) return value.map((item) => celValueOf(item, schema.items));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, celValueOf(item, propertyOf(schema, name))]));
}

/** Evaluates one rule against a value. */
function evaluateRule(rule: ValidationRule, { value, old, path, regexps, release }: Subject, schema: JsonSchema): FieldError[] {
  const { type = 'object' } = schema;
  const [self, oldSelf] = [value, old].map((each) => celValueOf(each, schema));
  const previous = rule.optionalOldSelf ? celOptional(oldSelf) : oldSelf;
  if (usesOldSelf(rule) && previous === undefined) return [];
  const evaluate = (expression: string): unknown =>
    compileCel(expression, NAMES, regexps).evaluate((name) => (name === 'self' ? self : previous));
  try {
    if (evaluate(rule.rule) === true) return [];
    const evaluatedMessage = rule.messageExpression ? evaluate(rule.messageExpression) : undefined;
    return [
      errorOf(
        rule,
        path,
        release.has('showsValueOfBrokenRule') ? value : type,
        typeof evaluatedMessage === 'string' && evaluatedMessage.trim() ? evaluatedMessage.trim() : messageOf(rule),
      ),
    ];
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    return [errorOf(rule, path, type, `${error.message} evaluating rule: ${messageOf(rule)}`)];
  }
}

/** Finds a list item's previous version, which is possible only in a list of type map. */
function oldItem(item: unknown, old: unknown, schema: JsonSchema): unknown {
  const { 'x-kubernetes-list-type': listType, 'x-kubernetes-list-map-keys': keys = [] } = schema;
  if (listType !== 'map' || !Array.isArray(old) || !isObject(item)) return undefined;
  return old.find((each) => isObject(each) && keys.every((key) => deepEqual(each[key], item[key])));
}

/** Evaluates the rules of a value and its descendants. Values that an update leaves unchanged are skipped. */
function evaluateRules(subject: Subject, schema: JsonSchema): FieldError[] {
  const { value, old, path } = subject;
  if (value === undefined || value === null || (old !== undefined && deepEqual(value, old))) return [];
  const errors = (schema['x-kubernetes-validations'] ?? []).flatMap((rule) => evaluateRule(rule, subject, schema));
  if (Array.isArray(value) && schema.items)
    for (const [index, item] of value.entries())
      errors.push(...evaluateRules({ ...subject, value: item, old: oldItem(item, old, schema), path: `${path}[${index}]` }, schema.items));
  if (!isObject(value)) return errors;
  for (const [name, item] of Object.entries(value)) {
    const property = propertyOf(schema, name);
    const before = isObject(old) ? old[name] : undefined;
    const at = schema.properties?.[name] ? `${path}${path && '.'}${name}` : `${path}[${name}]`;
    if (property) errors.push(...evaluateRules({ ...subject, value: item, old: before, path: at }, property));
  }
  return errors;
}
/** The schema errors that cause CEL rules to be skipped, because the rules could no longer rely on the object's structure. */
const blocking: readonly string[] = [
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
];

/** Evaluates all CEL rules for an object. `others` are the errors from the earlier schema validation. */
export function validateByRules(
  value: object,
  schema: JsonSchema,
  others: readonly FieldError[],
  { regexps, release }: ValidationContext,
  old?: object,
): FieldError[] {
  if (!hasRules(schema)) return [];
  if (others.some(({ reason }) => blocking.includes(reason)))
    return [
      invalid(
        '<nil>',
        null,
        'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
      ),
    ];
  return evaluateRules({ value, old, path: '', regexps: regexps!, release }, schema);
}

const CEL_TYPES: Readonly<Record<string, string>> = { boolean: 'bool', integer: 'int', number: 'double', array: 'list', object: 'map' };
const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];

/** Returns the CEL type of a schema's values. If `isResource` is set, the type also has `apiVersion`, `kind` and `metadata`. */
function celTypeOf(schema: JsonSchema, isResource = schema['x-kubernetes-embedded-resource'] === true): CelType {
  const { type = '', items, properties = {}, format } = schema;
  const name = schema['x-kubernetes-int-or-string'] ? undefined : type === 'string' && !format ? type : CEL_TYPES[type];
  if (type !== 'object' || schema.additionalProperties) {
    const [item, value] = [items, schema.additionalProperties].map((each) => (isObject(each) ? celTypeOf(each) : undefined));
    return { name, item, value, maxSize: maxSizeOf(schema) };
  }
  return {
    name,
    field(field) {
      if (isResource && ['apiVersion', 'kind', 'metadata'].includes(field)) return {};
      return Object.hasOwn(properties, field) ? celTypeOf(properties[field]!) : undefined;
    },
  };
}

/** Whether a path such as `.spec['a.b']` leads to a field of the schema. */
export function isFieldOf(schema: JsonSchema, fieldPath: string): boolean {
  const steps = [...fieldPath.matchAll(/\.([^.[\]]+)|\['((?:[^'\\]|\\.)*)'\]/gy)];
  if (steps.map(([step]) => step).join('') !== fieldPath) return false;
  let current: JsonSchema | undefined = schema;
  for (const [, plain, quoted = ''] of steps) current &&= propertyOf(current, plain ?? quoted.replace(/\\(.)/g, '$1'));
  return current !== undefined;
}

function compileErrors(rule: ValidationRule, self: CelType, at: FieldPath, regexps: Regexps, runs: number): FieldError[] {
  const check = (field: 'rule' | 'messageExpression', type: string, wrongType: string): FieldError[] => {
    const refusal = (message: string): FieldError[] => [invalid(at.child(field), goSyntax('apiextensions.ValidationRule', rule), message)];
    try {
      const program = compileCel(rule[field]!, NAMES, regexps);
      program.checkPatterns();
      const types = { self, oldSelf: rule.optionalOldSelf ? {} : self };
      if ((program.checkTypes(types) ?? type) !== type) return refusal(wrongType);
      return budgetErrors(at, field, estimateCelCost(program.tree(), types).cost * (field === 'rule' ? runs : 1));
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      return refusal(field === 'rule' ? error.message : `messageExpression ${error.message}`);
    }
  };
  const errors = check('rule', 'bool', 'cel expression must evaluate to a bool');
  if (errors.length === 0 && rule.messageExpression)
    errors.push(...check('messageExpression', 'string', 'messageExpression must evaluate to a string'));
  if (rule.optionalOldSelf !== undefined && rule.optionalOldSelf !== null && !/\boldSelf\b/.test(rule.rule))
    errors.push(invalid(at.child('optionalOldSelf'), rule.optionalOldSelf, 'may not be set if oldSelf is not used in rule'));
  return errors;
}

/** A schema nested in a CRD's schema, and its field path. */
export interface SchemaAt {
  readonly schema: JsonSchema;
  readonly at: FieldPath;
}

/** Validates a schema's CEL rules. `collections` are the enclosing lists and maps, outermost first. */
export function ruleErrors({ schema, at }: SchemaAt, collections: readonly SchemaAt[], regexps: Regexps, isRoot: boolean): FieldError[] {
  const listWithoutKeys = collections.find((each) => each.schema.items && each.schema['x-kubernetes-list-type'] !== 'map');
  const around = collections.map((each) => each.schema);
  return (schema['x-kubernetes-validations'] ?? []).flatMap((rule, index): FieldError[] => {
    const place = at.child('x-kubernetes-validations').index(index);
    const { message, reason, fieldPath } = rule;
    const errors: FieldError[] = [];
    if (!rule.rule?.trim()) errors.push(required(place.child('rule'), 'rule is not specified'));
    else if (message && !message.trim()) errors.push(invalid(place.child('message'), message, 'message must be non-empty if specified'));
    else if (message?.trim().includes('\n')) errors.push(invalid(place.child('message'), message, 'message must not contain line breaks'));
    if (typeof reason === 'string' && !REASONS.includes(reason)) errors.push(notSupported(place.child('reason'), reason, REASONS));
    if (fieldPath && !isFieldOf(schema, fieldPath))
      errors.push(invalid(place.child('fieldPath'), fieldPath, 'fieldPath must be a valid path'));
    if (errors.length > 0) return errors;
    errors.push(...compileErrors(rule, celTypeOf(schema, isRoot || undefined), place, regexps, maxRunsOf(schema, around)));
    if (listWithoutKeys && /\boldSelf\b/.test(rule.rule)) {
      const detail = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${String(listWithoutKeys.at)}`;
      errors.push(invalid(place.child('rule'), rule.rule, detail));
    }
    return errors;
  });
}
