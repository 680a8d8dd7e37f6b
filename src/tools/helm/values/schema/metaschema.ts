/**
 * A JSON Schema that validates other schemas (a metaschema). It's shorter than the official metaschemas, and finds the usual mistakes, such
 * as `"type": "int"` or `"required": true`.
 */
import type { Values } from '../../chart/chart.ts';

const each = (keywords: string, schema: Values): Values => Object.fromEntries(keywords.split(' ').map((keyword) => [keyword, schema]));

/**
 * Returns the metaschema for a JSON Schema draft. From draft 2019 on, it's an `allOf` with one schema per keyword group, like the official
 * metaschemas, because that structure shows up in error messages.
 */
export function metaschemaOf(draft: number): Values {
  const self = { $ref: '#' };
  const list = { type: 'array', minItems: 1, items: self };
  const map = { type: 'object', additionalProperties: self };
  const typeName = { enum: ['array', 'boolean', 'integer', 'null', 'number', 'object', 'string'] };
  const core = { ...each('$ref $schema', { type: 'string' }), [draft < 2019 ? 'definitions' : '$defs']: map };
  const applicators = {
    ...each('additionalProperties', draft === 4 ? { anyOf: [{ type: 'boolean' }, self] } : self),
    ...each(draft < 7 ? 'not' : 'not if then else contains propertyNames', self),
    ...each('properties patternProperties', map),
    ...each('allOf anyOf oneOf', list),
    ...(draft < 2020 ? { items: { anyOf: [self, list] } } : { items: self, prefixItems: list }),
  };
  const validation = {
    type: { anyOf: [typeName, { type: 'array', items: typeName, minItems: 1, uniqueItems: true }] },
    enum: { type: 'array' },
    pattern: { type: 'string' },
    uniqueItems: { type: 'boolean' },
    multipleOf: { type: 'number', exclusiveMinimum: 0 },
    required: { type: 'array', items: { type: 'string' }, uniqueItems: true },
    ...each('minimum maximum', { type: 'number' }),
    ...each('exclusiveMinimum exclusiveMaximum', { type: draft === 4 ? 'boolean' : 'number' }),
    ...each('minLength maxLength minItems maxItems minProperties maxProperties', { type: 'integer', minimum: 0 }),
  };
  const annotations = each('title description', { type: 'string' });
  const type = draft === 4 ? 'object' : ['object', 'boolean'];
  if (draft < 2019) return { type, properties: { ...core, ...applicators, ...validation, ...annotations } };
  return { type, allOf: [core, applicators, validation, annotations].map((properties) => ({ properties })) };
}
