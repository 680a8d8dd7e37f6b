// Prunes unknown fields from a custom resource and fills in its defaults (apiextensions-apiserver's schema/pruning and schema/defaulting).
// Pruning leaves apiVersion, kind and metadata alone.
import { deepCopy, unknownFieldText } from '#apimachinery';
import { isObject } from '#stdlib';
import { keepsUnknownFields, propertyOf, type JsonSchema } from './json-schema.ts';

const resourceFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

interface Pruning {
  readonly keepsNulls: boolean;
  readonly unknownFields: string[];
}

function pruneAt(value: unknown, schema: JsonSchema, isResource: boolean, path: string, pruning: Pruning): unknown {
  if (Array.isArray(value)) {
    const { items } = schema;
    return items ? value.map((item, index) => pruneAt(item, items, isEmbedded(items), `${path}[${index}]`, pruning)) : value;
  }
  if (!isObject(value)) return value;
  const kept: Record<string, unknown> = {};
  for (const [name, item] of Object.entries(value)) {
    const at = path ? `${path}.${name}` : name;
    const known = propertyOf(schema, name);
    if (isResource && resourceFields.has(name)) kept[name] = item;
    else if (known && item === null && !pruning.keepsNulls && !known.nullable && known.default === undefined) continue;
    else if (known) kept[name] = pruneAt(item, known, isEmbedded(known), at, pruning);
    else if (keepsUnknownFields(schema)) kept[name] = item;
    else pruning.unknownFields.push(unknownFieldText(at));
  }
  return kept;
}

const isEmbedded = (schema: JsonSchema): boolean => schema['x-kubernetes-embedded-resource'] === true;

/** Returns a copy without unknown fields and disallowed nulls, and a message for each unknown field. */
export function pruneBySchema(
  value: Record<string, unknown>,
  schema: JsonSchema,
  keepsNulls = false,
): { value: Record<string, unknown>; unknownFields: string[] } {
  const unknownFields: string[] = [];
  return { value: pruneAt(value, schema, true, '', { keepsNulls, unknownFields }) as Record<string, unknown>, unknownFields };
}

/** Applies the schema's defaults recursively, in place. A null counts as absent unless the schema is nullable. */
export function fillSchemaDefaults(value: unknown, schema: JsonSchema): void {
  if (Array.isArray(value)) {
    const { items } = schema;
    if (!items) return;
    for (const index of value.keys()) {
      if (value[index] === null && !items.nullable && items.default !== undefined) value[index] = deepCopy(items.default);
      fillSchemaDefaults(value[index], items);
    }
    return;
  }
  if (!isObject(value)) return;
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const isRefusedNull = value[name] === null && property.nullable !== true;
    if (property.default !== undefined && (value[name] === undefined || isRefusedNull)) value[name] = deepCopy(property.default);
    fillSchemaDefaults(value[name], property);
  }
  const { additionalProperties: others } = schema;
  if (typeof others !== 'object') return;
  for (const name of Object.keys(value)) {
    if (schema.properties?.[name]) continue;
    if (value[name] === null && !others.nullable && others.default !== undefined) value[name] = deepCopy(others.default);
    fillSchemaDefaults(value[name], others);
  }
}
