// Converts a CRD's schema to a FieldSchema, which tells server-side apply how to merge its lists and maps.
import { untypedSchema, type FieldSchema, type ListType } from '#apimachinery';
import { schemaNamed } from '../schema/compile.ts';
import { keepsUnknownFields, type JsonSchema } from './json-schema.ts';

const scalarOf: Readonly<Record<string, string>> = { string: 'string', integer: 'int64', number: 'number', boolean: 'boolean' };

function base(schema: JsonSchema): FieldSchema {
  return { ...untypedSchema, defaultValue: schema.default };
}

function structOf(schema: JsonSchema, extra: readonly (readonly [string, FieldSchema])[] = []): FieldSchema {
  const fields = new Map<string, FieldSchema>(Object.entries(schema.properties ?? {}).map(([name, each]) => [name, fieldsOfSchema(each)]));
  for (const [name, field] of extra) fields.set(name, field);
  const others = typeof schema.additionalProperties === 'object' ? fieldsOfSchema(schema.additionalProperties) : undefined;
  const unknown = others ?? (keepsUnknownFields(schema) ? untypedSchema : undefined);
  return {
    ...base(schema),
    type: fields.size > 0 ? 'struct' : 'map',
    fields,
    field: (name) => fields.get(name) ?? unknown,
    isAtomic: schema['x-kubernetes-map-type'] === 'atomic',
  };
}

function fieldsOfSchema(schema: JsonSchema): FieldSchema {
  // Use a loose type for an int-or-string or a string with a format. Apply then lets a wrong value through, and validation rejects it.
  if (schema['x-kubernetes-int-or-string']) return base(schema);
  if (schema.type === 'string' && schema.format && schema.format !== 'byte') return { ...base(schema), type: 'scalar' };
  if (schema.type === 'array') {
    const listType = (schema['x-kubernetes-list-type'] ?? 'atomic') as ListType;
    const items = schema.items ? fieldsOfSchema(schema.items) : untypedSchema;
    return { ...base(schema), type: 'list', items, listType, mapKeys: schema['x-kubernetes-list-map-keys'] ?? [] };
  }
  const scalar = scalarOf[schema.type ?? ''];
  if (scalar) return { ...base(schema), type: 'scalar', scalar };
  if (schema.type === 'object') return schema['x-kubernetes-embedded-resource'] ? resourceFieldsOf(schema) : structOf(schema);
  return untypedSchema;
}

/** Adds apiVersion, kind and metadata to the schema's own fields. */
export function resourceFieldsOf(schema: JsonSchema): FieldSchema {
  const common = schemaNamed('io.k8s.api.core.v1.ConfigMap');
  const always = (['apiVersion', 'kind', 'metadata'] as const).map((name) => [name, common.field(name) ?? untypedSchema] as const);
  return structOf(schema, always);
}
