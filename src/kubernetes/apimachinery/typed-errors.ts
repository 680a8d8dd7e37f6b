// Validates an applied configuration against its schema before server-side apply merges it, as structured-merge-diff does.
import { isObject } from '#stdlib';
import { goMapText } from './field-errors.ts';
import { untypedSchema, type FieldSchema } from './field-schema.ts';
import { formatPath } from './field-set.ts';
import { formatJson } from './json.ts';
import { elementOf } from './typed-values.ts';

const expected = (type: string, value: unknown): string => `expected ${type}, got &{${goMapText(value)}}`;

function goTypeOf(value: unknown): string {
  if (typeof value === 'object') return Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

function scalarError(value: unknown, scalar: string): string | undefined {
  if (scalar === 'boolean') return typeof value === 'boolean' ? undefined : expected('boolean', value);
  if (scalar === 'int32' || scalar === 'int64' || scalar === 'number')
    return typeof value === 'number' || typeof value === 'bigint' ? undefined : `expected numeric (int or float), got ${goTypeOf(value)}`;
  if (scalar !== 'string' && scalar !== 'bytes') return typeof value === 'object' ? expected('any scalar', value) : undefined;
  if (typeof value === 'string') return undefined;
  const shown = typeof value === 'object' ? `${goTypeOf(value)}{${formatJson(value).slice(1, -1)}}` : formatJson(value);
  return `expected string, got &value.valueUnstructured{Value:${shown}}`;
}

/** Returns why an item of a `set` or `map` list can't be identified, such as a missing key, or undefined if it can. */
function identityError(item: unknown, { listType, mapKeys, items }: FieldSchema): string | undefined {
  if (listType === 'set') {
    if (Array.isArray(item)) return 'not supported: associative list with lists as elements';
    if (item === null) return "associative list without keys has an element that's an explicit null";
    return isObject(item) && !items?.isAtomic ? "associative list without keys has an element that's a map type" : undefined;
  }
  if (item === null) return 'associative list with keys may not have a null element';
  if (!isObject(item)) return 'associative list with keys may not have non-map elements';
  const omitted = mapKeys
    .filter((key) => !items?.field(key)?.isPointer)
    .find((key) => item[key] === undefined && items?.field(key)?.defaultValue === undefined);
  return omitted && `associative list with keys has an element that omits key field "${omitted}" (and doesn't have default value)`;
}

function listErrors(list: readonly unknown[], schema: FieldSchema, path: string): string[] {
  const items = schema.items ?? untypedSchema;
  if (schema.listType === 'atomic') return list.flatMap((item, index) => typedErrors(item, items, `${path}[${index}]`));
  const errors: string[] = [];
  const seen = new Set<string>();
  for (const [index, item] of list.entries()) {
    const problem = identityError(item, schema);
    if (problem) return [...errors, `${path}: element ${index}: ${problem}`];
    const key = formatPath([elementOf(item, schema)]);
    if (seen.has(key)) errors.push(`${path}: duplicate entries for key ${key}`);
    seen.add(key);
    errors.push(...typedErrors(item, items, path + key));
  }
  return errors;
}

/** Validates an applied configuration. Each error has the form "path: message". */
export function typedErrors(value: unknown, schema: FieldSchema, path = ''): string[] {
  if (value === null || value === undefined || schema.type === 'any') return [];
  if (schema.type === 'list') return Array.isArray(value) ? listErrors(value, schema, path) : [`${path}: ${expected('list', value)}`];
  if (schema.type === 'scalar') {
    const error = scalarError(value, schema.scalar);
    return error ? [`${path}: ${error}`] : [];
  }
  if (!isObject(value)) return [`${path}: ${expected('map', value)}`];
  return Object.entries(value).flatMap(([name, item]) => {
    const field = schema.field(name) ?? (schema.type === 'map' ? untypedSchema : undefined);
    return field ? typedErrors(item, field, `${path}.${name}`) : [`${path}.${name}: field not declared in schema`];
  });
}
