/** Applies one mutation of a MutatingAdmissionPolicy: the JSON patch or the apply configuration that its expression returns. */
import { applyDefaults, DecodeError, decodeObject, fieldSchemaOf, type MutatingAdmissionPolicy } from '#api';
import {
  applyJsonPatch,
  CelError,
  celToJson,
  celTypeNameOf,
  celTypeOf,
  internalError,
  mergeTyped,
  StatusError,
  strictDecodingError,
  typedErrors,
  untypedSchema,
  type FieldSchema,
  type JsonPatchOperation,
} from '#apimachinery';
import type { Release } from '#releases';
import { errorMessage, isObject } from '#stdlib';
import type { AdmissionAttributes } from '../admission/chain.ts';

type Mutation = NonNullable<NonNullable<MutatingAdmissionPolicy['spec']>['mutations']>[number];

/** Lists the objects whose type isn't named after their place, as `Object.spec.containers` is. */
function misnamedTypes(value: unknown, expected: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => misnamedTypes(item, expected));
  if (!isObject(value)) return [];
  const name = celTypeNameOf(value);
  const inner = Object.entries(value).flatMap(([key, each]) => misnamedTypes(each, name ? `${expected}.${key}` : expected));
  if (!name || name === expected) return inner;
  return [`unexpected type name "${name}", expected "${expected}", which matches field name path from root Object type`, ...inner];
}

function checkTypeNames(value: unknown): void {
  const name = celTypeNameOf(value);
  const problems = name ? misnamedTypes(value, name) : [];
  if (problems.length > 0) throw new CelError(`type mismatch: ${problems.join('\n')}`);
}

/** Lists the paths of the values that a merge would replace as a whole. As in Kubernetes, it doesn't look at the values of a map. */
function atomicPaths(value: unknown, schema: FieldSchema | undefined, at: string): string[] {
  if (!schema || schema.type === 'scalar' || schema.type === 'any') return [];
  if (Array.isArray(value))
    return [
      ...(schema.listType === 'atomic' ? [at] : []),
      ...value.flatMap((item, index) => atomicPaths(item, schema.items, `${at}[${index}]`)),
    ];
  if (!isObject(value)) return [];
  const inner = Object.entries(value).flatMap(([name, each]) => atomicPaths(each, schema.fields.get(name), `${at}.${name}`));
  return schema.isAtomic ? [at, ...inner] : inner;
}

function merged(object: object, result: unknown, schema: FieldSchema): unknown {
  if (!celTypeNameOf(result)) throw new CelError(`unsupported return type from ApplyConfiguration expression: ${celTypeOf(result)}`);
  checkTypeNames(result);
  const { apiVersion: _apiVersion, kind: _kind, ...configuration } = celToJson(result) as Record<string, unknown>;
  const errors = typedErrors(configuration, schema);
  if (errors.length > 0) {
    const text = errors.length === 1 ? errors[0]! : `errors:\n${errors.map((error) => `  ${error}`).join('\n')}`;
    throw new CelError(`error applying patch: failed to convert patch object to typed object: ${text}`);
  }
  const atomics = atomicPaths(configuration, schema, '');
  if (atomics.length > 0)
    throw new CelError(
      `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomics.join(', ')}`,
    );
  return mergeTyped(object, configuration, schema);
}

function operationsOf(result: unknown): JsonPatchOperation[] {
  const mismatch = 'type mismatch: JSONPatchType.expression should evaluate to array';
  if (!Array.isArray(result)) throw new CelError(mismatch);
  return result.map((item: { value?: unknown }) => {
    if (celTypeNameOf(item) !== 'JSONPatch') throw new CelError(`${mismatch} of JSONPatch, got element of ${celTypeOf(item)}`);
    checkTypeNames(item.value);
    return { op: '', path: '', ...(celToJson(item) as object) } as unknown as JsonPatchOperation;
  });
}

/** Returns the document with the operation applied, or undefined if it doesn't apply. */
function maybePatched(document: unknown, operation: JsonPatchOperation): unknown {
  try {
    return applyJsonPatch(document, [operation]);
  } catch (error) {
    if (error instanceof StatusError) return undefined;
    throw error;
  }
}

function patchProblem(document: unknown, { op, path, from }: JsonPatchOperation): string {
  const missing = (what: string): string => `${op} operation does not apply: doc is missing ${what}: missing value`;
  if (op === 'add') return missing(`path: "${path}"`);
  if (op === 'move' || op === 'copy') return missing(`from path: ${from ?? ''}`);
  if (op !== 'replace' && op !== 'remove') return `Unexpected kind: ${op}`;
  if (op === 'replace') return missing(`path: ${path}`);
  if (maybePatched(document, { op: 'add', path, value: null }) === undefined) return missing(`path: "${path}"`);
  return `error in remove for path: '${path}': Unable to remove nonexistent key: ${path.split('/').at(-1)!}: missing value`;
}

function patched(object: object, result: unknown): unknown {
  let document: unknown = object;
  for (const operation of operationsOf(result)) {
    // Kubernetes' library also replaces a key that is missing, unlike the standard.
    const addsKey = operation.op === 'replace' && !/\/(-|\d+)$/.test(operation.path);
    const next = maybePatched(document, addsKey ? { ...operation, op: 'add' } : operation);
    // A failed test isn't an error. It cancels the whole patch.
    if (next === undefined && operation.op === 'test') return object;
    if (next === undefined) throw new CelError(`JSON Patch: ${patchProblem(document, operation)}`);
    document = next;
  }
  return document;
}

/** Decodes and defaults a mutation's result. A custom resource's unknown fields are pruned, and a built-in kind's are an error. */
function decoded({ kind, objectKind = kind }: AdmissionAttributes, body: unknown, release: Release): object {
  let result: ReturnType<typeof decodeObject>;
  try {
    result = decodeObject(objectKind, body, release);
  } catch (error) {
    throw internalError(error instanceof DecodeError ? error.detail : errorMessage(error));
  }
  if (result.unknownFields.length > 0 && !objectKind.ownSchema) throw internalError(strictDecodingError(result.unknownFields));
  return applyDefaults(objectKind, result.object, release);
}

/**
 * Changes the request's object in place. Throws CelError for a failure that the policy's `failurePolicy` decides about, and StatusError if
 * the result isn't an object of its kind.
 */
export function applyMutation(
  attributes: AdmissionAttributes,
  { applyConfiguration, jsonPatch }: Mutation,
  evaluate: (expression: string) => unknown,
  release: Release,
): void {
  const { kind, objectKind = kind, operation } = attributes;
  const object = attributes.object!;
  // The options of a connection have neither a schema nor defaults.
  const isConnection = operation === 'CONNECT';
  const result = evaluate((jsonPatch ?? applyConfiguration)!.expression!);
  const body = jsonPatch
    ? patched(object, result)
    : merged(object, result, isConnection ? untypedSchema : fieldSchemaOf(objectKind, release));
  if (body === object) return;
  const made = isConnection ? body : decoded(attributes, body, release);
  for (const key of Object.keys(object)) Reflect.deleteProperty(object, key);
  Object.assign(object, made);
}
