// Validates a value against an OpenAPI schema, with kube-openapi's error messages. Values that an update leaves unchanged are skipped
// (ratcheting), so that a stricter schema doesn't block updates to existing objects.
import {
  deepEqual,
  duplicate,
  formatBadValue,
  goValue,
  invalid,
  marshalJson,
  notSupported,
  required,
  tooLong,
  tooMany,
  typeInvalid,
  type FieldError,
  type Int64,
} from '#apimachinery';
import type { Release } from '#releases';
import { isObject, PatternError, type Regexps } from '#stdlib';
import { propertyOf, type JsonSchema } from './json-schema.ts';
import { hasFormat } from './value-formats.ts';

/** A value and its path. `old` is its value before an update. */
interface Subject {
  readonly value: unknown;
  readonly old: unknown;
  readonly path: string;
  /** Undefined only if the schema has no pattern. */
  readonly regexps: Regexps | undefined;
  /** Decides which formats are checked. Without it, only those that every release checks. */
  readonly release: Release | undefined;
}

const typeOf = (value: unknown): string => {
  if (value === null || value === undefined) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'bigint') return 'integer';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
};

/** Returns the field name for an error. At the root, that's `<nil>`. */
const fieldOf = (path: string): string => path || '<nil>';
/** Formats a path as kube-openapi's messages do. */
const inBody = (path: string): string => `${path} in body`;
const shown = (value: unknown): unknown => (typeof value === 'object' && value !== null ? goValue(JSON.stringify(value)) : value);

function typeErrors({ value, path }: Subject, schema: JsonSchema): FieldError[] {
  const found = typeOf(value);
  if (value === null && schema.nullable) return [];
  if (schema['x-kubernetes-int-or-string']) {
    if (found === 'integer' || found === 'string') return [];
    return [typeInvalid(fieldOf(path), found, `${inBody(path)} must be of type integer,string: ${formatBadValue(found)}`)];
  }
  const { type } = schema;
  if (!type || type === found || (type === 'number' && found === 'integer')) return [];
  return [typeInvalid(fieldOf(path), found, `${inBody(path)} must be of type ${type}: ${formatBadValue(found)}`)];
}

function patternErrors(value: string, path: string, pattern: string, regexps: Regexps): FieldError[] {
  const mismatch = (detail: string): FieldError[] => [invalid(fieldOf(path), value, `${inBody(path)} should match '${pattern}${detail}'`)];
  try {
    return regexps.compile(pattern, { dialect: 'go', acceptsPerl: true }).test(value) ? [] : mismatch('');
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return mismatch(`, but ${error.kind === 'steps' ? 'the' : 'pattern is invalid:'} ${error.message}`);
  }
}

function textErrors(value: string, { path, regexps }: Subject, schema: JsonSchema): FieldError[] {
  const at = fieldOf(path);
  const length = [...value].length;
  if (schema.maxLength !== undefined && length > schema.maxLength) return [tooLong(at, schema.maxLength)];
  if (schema.minLength !== undefined && length < schema.minLength)
    return [invalid(at, value, `${inBody(path)} should be at least ${schema.minLength} chars long`)];
  return schema.pattern === undefined ? [] : patternErrors(value, path, schema.pattern, regexps!);
}

function formatErrors(value: string, { path, release }: Subject, { format }: JsonSchema): FieldError[] {
  if (!format || hasFormat(value, format, release)) return [];
  return [typeInvalid(fieldOf(path), value, `${inBody(path)} must be of type ${format}: ${formatBadValue(value)}`)];
}

const isMultiple = (value: Int64, of: number): boolean =>
  typeof value === 'bigint' && Number.isInteger(of) ? value % BigInt(of) === 0n : Number.isInteger(Number(value) / of);

function fitsFormat(value: Int64, { type, format }: JsonSchema): boolean {
  if (type === 'number') return format !== 'float' || Number.isFinite(Math.fround(Number(value)));
  const bound = type === 'integer' && (format === 'int32' ? 2 ** 31 : format === 'int64' && 2 ** 63);
  return !bound || (value >= -bound && value < bound);
}

/** Checks that the value, and the schema's own bounds, fit the schema's format. If a bound doesn't fit, every value is rejected. */
function rangeErrors(value: Int64, path: string, schema: JsonSchema): FieldError[] {
  const { type, format, multipleOf, minimum, maximum } = schema;
  return Object.entries({ Checked: value, MultipleOf: multipleOf, 'Minimum boundary': minimum, 'Maximum boundary': maximum })
    .filter(([, number]) => number !== undefined && !fitsFormat(number, schema))
    .map(([name]) => invalid('<nil>', '', `${name} value must be of type ${type} with format ${format} in ${path}`));
}

function numberErrors(value: Int64, { path, release }: Subject, schema: JsonSchema): FieldError[] {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = schema;
  const wrong = (detail: string): FieldError => invalid(fieldOf(path), value, `${inBody(path)} should be ${detail}`);
  const errors = release?.has('checksNumberFormats') ? rangeErrors(value, path, schema) : [];
  if (multipleOf !== undefined && !isMultiple(value, multipleOf)) errors.push(wrong(`a multiple of ${multipleOf}`));
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum))
    errors.push(wrong(exclusiveMaximum ? `less than ${maximum}` : `less than or equal to ${maximum}`));
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum))
    errors.push(wrong(exclusiveMinimum ? `greater than ${minimum}` : `greater than or equal to ${minimum}`));
  return errors;
}

/** Finds an item's previous version by its keys, in a list of type map. */
function oldElement(old: unknown, item: unknown, schema: JsonSchema): unknown {
  if (!Array.isArray(old) || schema['x-kubernetes-list-type'] !== 'map' || !isObject(item)) return undefined;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  return old.find((each) => isObject(each) && keys.every((key) => each[key] === item[key]));
}

function listErrors(value: readonly unknown[], subject: Subject, schema: JsonSchema): FieldError[] {
  const { path, old } = subject;
  const { items, minItems, maxItems } = schema;
  const errors: FieldError[] = [];
  if (items)
    value.forEach((item, index) =>
      errors.push(...check({ ...subject, value: item, old: oldElement(old, item, schema), path: `${path}[${index}]` }, items)),
    );
  if (minItems !== undefined && value.length < minItems)
    errors.push(invalid(fieldOf(path), value.length, `${inBody(path)} should have at least ${minItems} items`));
  if (maxItems !== undefined && value.length > maxItems) errors.push(tooMany(fieldOf(path), value.length, maxItems));
  return errors;
}

function objectErrors(value: Record<string, unknown>, subject: Subject, schema: JsonSchema): FieldError[] {
  const { path } = subject;
  const { minProperties, maxProperties } = schema;
  const count = Object.keys(value).length;
  if (minProperties !== undefined && count < minProperties)
    return [invalid(fieldOf(path), count, `${inBody(path)} should have at least ${minProperties} properties`)];
  if (maxProperties !== undefined && count > maxProperties) return [tooMany(fieldOf(path), count, maxProperties)];
  const old = isObject(subject.old) ? subject.old : {};
  const below = (name: string): string => (path ? `${path}.${name}` : name);
  const errors: FieldError[] = [];
  for (const name of Object.keys(value).sort()) {
    const property = propertyOf(schema, name);
    if (property) errors.push(...check({ ...subject, value: value[name], old: old[name], path: below(name) }, property));
  }
  for (const name of schema.required ?? [])
    if (value[name] === undefined && schema.properties?.[name]?.default === undefined) errors.push(required(below(name)));
  return errors;
}

/** Checks allOf, anyOf, oneOf and not. kube-openapi reports these errors without a field path. */
function compositeErrors(subject: Subject, { allOf, anyOf, oneOf, not }: JsonSchema): FieldError[] {
  const { path } = subject;
  const errors: FieldError[] = [];
  const failures = (schemas: readonly JsonSchema[]): FieldError[][] =>
    schemas.map((schema) => check({ ...subject, old: undefined }, schema));
  const mustError = (text: string): FieldError => invalid('<nil>', '', `"${path}" must ${text}`);
  // If no alternative matches, also report the errors of the one with the fewest.
  const best = (all: readonly FieldError[][]): FieldError[] => [...all].sort((a, b) => a.length - b.length)[0] ?? [];
  if (anyOf?.length) {
    const all = failures(anyOf);
    if (all.every((each) => each.length > 0)) errors.push(mustError('validate at least one schema (anyOf)'), ...best(all));
  }
  if (oneOf?.length) {
    const all = failures(oneOf);
    const matchCount = all.filter((each) => each.length === 0).length;
    if (matchCount === 0) errors.push(mustError('validate one and only one schema (oneOf). Found none valid'), ...best(all));
    else if (matchCount > 1) errors.push(mustError(`validate one and only one schema (oneOf). Found ${matchCount} valid alternatives`));
  }
  if (allOf?.length) {
    const all = failures(allOf);
    const failed = all.flat();
    const hint = all.every((each) => each.length > 0) ? '. None validated' : '';
    if (failed.length > 0) errors.push(...failed, mustError(`validate all the schemas (allOf)${hint}`));
  }
  if (not && check({ ...subject, old: undefined }, not).length === 0) errors.push(mustError('not validate the schema (not)'));
  return errors;
}

function enumErrors({ value, path }: Subject, schema: JsonSchema): FieldError[] {
  if (!schema.enum?.length || schema.enum.some((each) => deepEqual(each, value))) return [];
  const allowed = schema.enum.map((each) => (typeof each === 'string' ? each : JSON.stringify(each)));
  return [notSupported(fieldOf(path), shown(value), allowed)];
}

function check(subject: Subject, schema: JsonSchema): FieldError[] {
  const { value, old } = subject;
  if (old !== undefined && deepEqual(value, old)) return [];
  if (value === null && schema.nullable) return [];
  const wrongType = typeErrors(subject, schema);
  if (wrongType.length > 0) return [...wrongType, ...enumErrors(subject, schema)];
  const errors = compositeErrors(subject, schema);
  if (typeof value === 'string') errors.push(...textErrors(value, subject, schema), ...formatErrors(value, subject, schema));
  if (typeof value === 'number' || typeof value === 'bigint') errors.push(...numberErrors(value, subject, schema));
  if (Array.isArray(value)) errors.push(...listErrors(value, subject, schema));
  errors.push(...enumErrors(subject, schema));
  if (isObject(value)) errors.push(...objectErrors(value, subject, schema));
  return errors;
}

/** Validates a value against a schema. `old` is its value before an update, so that unchanged parts can be skipped. */
export function validateBySchema(
  value: unknown,
  schema: JsonSchema,
  regexps: Regexps | undefined,
  old?: unknown,
  release?: Release,
): FieldError[] {
  return check({ value, old, path: '', regexps, release }, schema);
}

function duplicatesAt(value: unknown, schema: JsonSchema, path: string): FieldError[] {
  if (Array.isArray(value)) {
    const { items = {}, 'x-kubernetes-list-type': listType, 'x-kubernetes-list-map-keys': keys = [] } = schema;
    const stray = listType === 'map' ? value.findIndex((item) => item !== null && !isObject(item)) : -1;
    if (stray >= 0) return [invalid(`${path}[${stray}]`, shown(value[stray]), 'must be an object for an array of list-type map')];
    const seen = new Set<string>();
    const errors: FieldError[] = [];
    value.forEach((item, index) => {
      const at = `${path}[${index}]`;
      if (listType === 'set' || listType === 'map') {
        const identity =
          listType === 'set' ? item : Object.fromEntries([...keys].sort().map((key) => [key, isObject(item) ? item[key] : null]));
        const text = JSON.stringify(identity);
        if (seen.has(text)) errors.push(duplicate(at, listType === 'set' ? shown(item) : goMap(identity as Record<string, unknown>)));
        seen.add(text);
      }
      errors.push(...duplicatesAt(item, items, at));
    });
    return errors;
  }
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([name, item]) => {
    const property = propertyOf(schema, name);
    return property ? duplicatesAt(item, property, path ? `${path}.${name}` : name) : [];
  });
}

const goMap = (value: Record<string, unknown>): unknown =>
  goValue(
    `map[string]interface {}{${Object.entries(value)
      .map(([key, each]) => `"${key}":${formatBadValue(each)}`)
      .join(', ')}}`,
    marshalJson(value),
  );

/** Reports duplicates in lists of type set or map. */
export function validateListTypes(value: unknown, schema: JsonSchema): FieldError[] {
  return duplicatesAt(value, schema, '');
}
