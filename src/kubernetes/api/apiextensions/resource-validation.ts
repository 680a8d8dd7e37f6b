// Validates a custom resource against its CRD's schema, CEL rules and scale subresource paths (registry/customresource).
import { fieldsOf, goMapText, invalid, required, type FieldError, type KubeObject } from '#apimachinery';
import { isObject } from '#stdlib';
import type { ValidationContext, OwnSchema, Validation } from '../kind.ts';
import { type JsonSchema, valueAt } from './json-schema.ts';
import { validateByRules } from './value-rules.ts';
import { validateBySchema, validateListTypes } from './value-validation.ts';

/** The constraints that one CRD version puts on its objects. */
interface ResourceRules {
  readonly schema: JsonSchema;
  readonly scale: OwnSchema['scale'];
  /** Whether the write goes to the status subresource. */
  readonly isStatus?: boolean;
}

const maxInt32 = 2 ** 31 - 1;

function wrongType(path: string, value: unknown, zero: unknown, wanted: string): FieldError {
  const types: Readonly<Record<string, string>> = {
    boolean: 'bool',
    number: Number.isInteger(value) ? 'int64' : 'float64',
    string: 'string',
  };
  const type = types[typeof value] ?? (value === null ? '<nil>' : Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}');
  return invalid(path, zero, `${path} accessor error: ${goMapText(value)} is of the type ${type}, expected ${wanted}`);
}

function validateReplicas(object: KubeObject, path: string): FieldError[] {
  const parent = valueAt(object, path.slice(0, path.lastIndexOf('.')));
  if (parent !== undefined && parent !== null && !isObject(parent)) return [wrongType(path, parent, 0, 'map[string]interface{}')];
  const value = valueAt(object, path);
  if (value === undefined) return [];
  if (typeof value !== 'bigint' && !Number.isInteger(value)) return [wrongType(path, value, 0, 'int64')];
  if (Number(value) < 0) return [invalid(path, value, 'should be a non-negative integer')];
  return Number(value) > maxInt32 ? [invalid(path, value, `should be less than or equal to ${maxInt32}`)] : [];
}

function validateScale(object: KubeObject, { scale, isStatus }: ResourceRules): FieldError[] {
  if (!scale) return [];
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } = scale;
  const errors = [...(isStatus ? [] : validateReplicas(object, specReplicasPath)), ...validateReplicas(object, statusReplicasPath)];
  const selector = labelSelectorPath && valueAt(object, labelSelectorPath);
  return selector === undefined || typeof selector === 'string'
    ? errors
    : [...errors, wrongType(labelSelectorPath!, selector, '', 'string')];
}

function validateFields(
  { schema, isStatus }: ResourceRules,
  object: KubeObject,
  { regexps, release }: ValidationContext,
  old?: KubeObject,
): FieldError[] {
  // Leave metadata out, because it has its own rules that a CRD's schema can't change.
  const { metadata, ...properties } = schema.properties ?? {};
  const [now, before] = [{ ...fieldsOf(object), metadata: {} }, old && { ...fieldsOf(old), metadata: {} }];
  if (!isStatus) return validateBySchema(now, { ...schema, properties }, regexps, before, release);
  const status = valueAt(now, 'status');
  if (status === undefined || !properties['status']) return [];
  return validateBySchema(status, properties['status'], regexps, before && valueAt(before, 'status'), release).map((error) => ({
    ...error,
    field: error.field === '<nil>' ? 'status' : `status.${error.field}`,
  }));
}

/** Returns the object as CEL rules see it, with only `name` and `generateName` in its metadata. */
function visibleToRules(object: KubeObject): object {
  const { name, generateName } = object.metadata;
  return { ...object, metadata: { ...(name && { name }), ...(generateName && { generateName }) } };
}

/** Validates a custom resource, or an update from `old`, except for its ObjectMeta. */
function validateResource(rules: ResourceRules, object: KubeObject, context: ValidationContext, old?: KubeObject): FieldError[] {
  const { schema } = rules;
  const now = visibleToRules(object);
  const errors = [...validateFields(rules, object, context, old), ...validateScale(object, rules), ...validateListTypes(now, schema)];
  // If the name is missing, pass that error to `validateByRules`, so that it skips the CEL rules.
  const known = object.metadata.name ? errors : [required('metadata.name')];
  return [...errors, ...validateByRules(now, schema, known, context, old && visibleToRules(old))];
}

export function customResourceValidation({ openApi, scale }: OwnSchema): Validation {
  const rules = { schema: openApi as JsonSchema, scale };
  return {
    validate: (object, context) => validateResource(rules, object, context),
    validateUpdate: (object, old, context) => validateResource(rules, object, context, old),
    validateStatus: (object, old, context) => validateResource({ ...rules, isStatus: true }, object, context, old),
  };
}
