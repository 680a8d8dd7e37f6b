/**
 * Decodes Kubernetes' protobuf bodies (application/vnd.kubernetes.protobuf), which typed clients such as `kubectl create` send. A body is
 * four magic bytes and a runtime.Unknown that wraps the object. Decoding uses the schema and the field numbers in field-numbers.json.
 * scripts/api-release.mjs generates that file and describes its format.
 */
import { badRequest, parseJson, type Int64 } from '#apimachinery';
import { encodeBase64, int64Of } from '#stdlib';
import type { Release } from '#releases';
import type { SchemaNode } from '../schema/schema-node.ts';
import { layoutOf, MAGIC, schemaOfKind, wireFields, type WireField } from './wire.ts';

type WireValue = WireField['value'];

const asText = (value: WireValue): string => (typeof value === 'bigint' ? value.toString() : new TextDecoder().decode(value));
const asBytes = (value: WireValue): Uint8Array => (typeof value === 'bigint' ? new Uint8Array() : value);
const asInteger = (value: WireValue): number => (typeof value === 'bigint' ? Number(BigInt.asIntN(64, value)) : 0);
const asInt64 = (value: WireValue): Int64 => (typeof value === 'bigint' ? int64Of(BigInt.asIntN(64, value)) : 0);

function asDoubleBits(value: WireValue): number {
  const bytes = asBytes(value);
  return bytes.length === 8 ? new DataView(bytes.buffer, bytes.byteOffset, 8).getFloat64(0, true) : 0;
}

/** Returns one field of a message by its number, for wrappers such as Quantity or ExtraValue. */
const fieldOf = (bytes: Uint8Array, number: number): WireValue | undefined =>
  [...wireFields(bytes)].find((field) => field.number === number)?.value;

/** Decodes a timestamp's seconds and nanoseconds. Returns undefined for Go's zero time. */
function asTime(bytes: Uint8Array, isMicro: boolean): string | undefined {
  const seconds = fieldOf(bytes, 1);
  if (seconds === undefined) return undefined;
  const text = new Date(asInteger(seconds) * 1000).toISOString().slice(0, 19);
  const micros = Math.floor(asInteger(fieldOf(bytes, 2) ?? 0n) / 1000);
  return isMicro ? `${text}.${String(micros).padStart(6, '0')}Z` : `${text}Z`;
}

function scalar(value: WireValue, node: SchemaNode): unknown {
  switch (node.scalar) {
    case 'string':
      return asText(value);
    case 'boolean':
      return value !== 0n;
    case 'number':
      return asDoubleBits(value);
    case 'bytes':
      return encodeBase64(asBytes(value));
    case 'quantity':
      return asText(fieldOf(asBytes(value), 1) ?? new Uint8Array());
    case 'time':
    case 'micro-time':
      return asTime(asBytes(value), node.scalar === 'micro-time');
    case 'int-or-string': {
      const isText = asInteger(fieldOf(asBytes(value), 1) ?? 0n) === 1;
      return isText ? asText(fieldOf(asBytes(value), 3) ?? new Uint8Array()) : asInteger(fieldOf(asBytes(value), 2) ?? 0n);
    }
    default:
      return node.scalar === 'int32' ? Number(BigInt.asIntN(32, typeof value === 'bigint' ? value : 0n)) : asInt64(value);
  }
}

const isZero = (value: unknown): boolean => value === '' || value === 0 || value === false;

/** Decodes the union types JSONSchemaPropsOrBool, …OrArray and …OrStringArray. */
function schemaOr(bytes: Uint8Array, goType: string): unknown {
  const fields = [...wireFields(bytes)];
  const schema = fields.find(({ number }) => number === (goType.endsWith('OrBool') ? 2 : 1));
  if (schema) return struct(asBytes(schema.value), schemaOfKind('apiextensions.k8s.io/v1', 'JSONSchemaProps'));
  if (goType.endsWith('OrBool')) return fields.some(({ number, value }) => number === 1 && value !== 0n);
  if (goType.endsWith('OrStringArray')) return fields.map(({ value }) => asText(value));
  return fields.map(({ value }) => struct(asBytes(value), schemaOfKind('apiextensions.k8s.io/v1', 'JSONSchemaProps')));
}

function single(value: WireValue, node: SchemaNode): unknown {
  if (node.type === 'scalar') return scalar(value, node);
  if (node.type === 'struct') return struct(asBytes(value), node);
  // A list gets here only as a map's value, which protobuf wraps in a separate message (such as ExtraValue).
  if (node.type === 'list')
    return [...wireFields(asBytes(value))].map((field) => (node.items ? single(field.value, node.items) : undefined));
  if (node.goType.includes('JSONSchemaPropsOr')) return schemaOr(asBytes(value), node.goType);
  if (node.goType.endsWith('SubresourceStatus')) return {};
  // Anything else is JSON text in field 1 of a wrapper message (RawExtension, FieldsV1, JSON).
  const raw = fieldOf(asBytes(value), 1);
  return raw === undefined ? undefined : parseJson(asText(raw));
}

function fill(into: Record<string, unknown>, bytes: Uint8Array, node: SchemaNode, type: string): void {
  const layout = layoutOf(type);
  for (const { number, value } of wireFields(bytes)) {
    const entry = layout.find((each) => each.number === number);
    if (!entry) continue;
    const { field: name, isEmbedded } = entry;
    if (isEmbedded) fill(into, asBytes(value), node, name);
    const field = isEmbedded ? undefined : node.field(name);
    if (!field) continue;
    if (field.type === 'list' && field.items) {
      const list = (into[name] ??= []) as unknown[];
      list.push(single(value, field.items));
    } else if (field.type === 'map' && field.values) {
      const map = (into[name] ??= {}) as Record<string, unknown>;
      const entry = fieldOf(asBytes(value), 2);
      map[asText(fieldOf(asBytes(value), 1) ?? new Uint8Array())] = entry === undefined ? '' : single(entry, field.values);
    } else {
      const found = single(value, field);
      // Keep a zero value for a pointer field, because a pointer is encoded only if it was set.
      if (found !== undefined && (!isZero(found) || field.isRequired || field.isPointer || field.scalar === 'int-or-string'))
        into[name] = found;
    }
  }
}

function struct(bytes: Uint8Array, node: SchemaNode): Record<string, unknown> {
  const object: Record<string, unknown> = {};
  fill(object, bytes, node, node.structName);
  return object;
}

/** Decodes a protobuf body into its JSON form. Throws badRequest for malformed data or an unknown kind. */
export function decodeProtobuf(body: Uint8Array, release?: Release): Record<string, unknown> {
  if (MAGIC.some((byte, at) => body[at] !== byte))
    throw badRequest('provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]');
  const unknown = [...wireFields(body.subarray(MAGIC.length))];
  const part = (number: number): Uint8Array => asBytes(unknown.find((field) => field.number === number)?.value ?? 0n);
  const typeMeta = part(1);
  const apiVersion = asText(fieldOf(typeMeta, 1) ?? new Uint8Array());
  const kind = asText(fieldOf(typeMeta, 2) ?? new Uint8Array());
  return { kind, apiVersion, ...struct(part(2), schemaOfKind(apiVersion, kind, release)) };
}
