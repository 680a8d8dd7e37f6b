// The schema a CustomResourceDefinition gives its objects (apiextensions/v1 JSONSchemaProps): OpenAPI v3 with Kubernetes' extensions.
import { isObject } from '#stdlib';

/** The type of spec.versions[*].schema.openAPIV3Schema. */
export interface JsonSchema {
  readonly type?: string;
  readonly format?: string;
  readonly title?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly nullable?: boolean;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: boolean | JsonSchema;
  readonly items?: JsonSchema;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly exclusiveMinimum?: boolean;
  readonly exclusiveMaximum?: boolean;
  readonly multipleOf?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly uniqueItems?: boolean;
  readonly minProperties?: number;
  readonly maxProperties?: number;
  readonly allOf?: readonly JsonSchema[];
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly not?: JsonSchema;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-map-type'?: string;
  readonly 'x-kubernetes-validations'?: readonly ValidationRule[];
}

/** One rule of x-kubernetes-validations, in CEL. */
export interface ValidationRule {
  readonly rule: string;
  readonly message?: string;
  readonly messageExpression?: string;
  readonly reason?: string;
  readonly fieldPath?: string;
  readonly optionalOldSelf?: boolean;
}

/** Returns a property's schema, falling back to `additionalProperties`. */
export function propertyOf(schema: JsonSchema, name: string): JsonSchema | undefined {
  const own = schema.properties?.[name];
  if (own) return own;
  return typeof schema.additionalProperties === 'object' ? schema.additionalProperties : undefined;
}

/** Whether undeclared fields are kept instead of pruned. */
export function keepsUnknownFields(schema: JsonSchema): boolean {
  return schema['x-kubernetes-preserve-unknown-fields'] === true || schema.additionalProperties === true;
}

/** Returns the value at a simple path such as .spec.replicas. */
export function valueAt(object: object, path: string): unknown {
  let value: unknown = object;
  for (const name of path.split('.').filter(Boolean)) value = (value as Record<string, unknown> | undefined | null)?.[name];
  return value;
}

/** Whether a schema, or any schema inside it, passes a test. */
function someSchema(schema: JsonSchema, test: (each: JsonSchema) => boolean): boolean {
  if (test(schema)) return true;
  const { properties, additionalProperties, items, allOf, anyOf, oneOf, not } = schema;
  const children = [Object.values(properties ?? {}), additionalProperties, items, allOf, anyOf, oneOf, not].flat();
  return children.some((child) => isObject(child) && someSchema(child, test));
}

export const hasRules = (schema: JsonSchema): boolean => someSchema(schema, (each) => each['x-kubernetes-validations'] !== undefined);
/** Whether validating by a schema may need regular expressions. */
export const usesRegexps = (schema: JsonSchema): boolean => hasRules(schema) || someSchema(schema, ({ pattern }) => pattern !== undefined);
