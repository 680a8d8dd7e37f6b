// Decodes a JSON body by its schema, as Go does when it unmarshals into a struct. A wrong type throws Go's error message, unknown fields
// are dropped and listed, and quantities become canonical. A null is the zero value. Empty optional fields are dropped.
import { canonicalMicroTime, canonicalQuantity, canonicalTime, unknownFieldText } from '#apimachinery';
import { checkBase64 } from '#stdlib';
import type { SchemaNode } from './schema-node.ts';
import { schemaNamed } from './compile.ts';
import { stringTypeOf } from './string-types.ts';

/** A value's location, as a step from its parent. It's formatted as a path only for errors and unknown fields. */
type ValueLocation = { readonly around: ValueLocation; readonly holder: SchemaNode; step: string | number } | undefined;

/** Path with indexes and keys: spec.containers[0].image. */
function pathOf(place: ValueLocation): string {
  if (!place) return '';
  const { around, step } = place;
  if (typeof step === 'number') return `${pathOf(around)}[${step}]`;
  return around ? `${pathOf(around)}.${step}` : step;
}

/** Names a field as Go's errors do: the enclosing struct and the path without indexes, as in Container.spec.containers.image. */
function goFieldOf(place: ValueLocation): string {
  let struct = '';
  let path = '';
  for (let at = place; at; at = at.around) {
    if (at.holder.type !== 'struct') continue;
    struct ||= at.holder.structName.split('.').pop() ?? '';
    path = `.${at.step}${path}`;
  }
  return struct + path;
}

class Decoder {
  readonly unknownFields: string[] = [];

  /** `isConverted` imitates Go's unstructured converter, which truncates an integer to 32 bits where the JSON parser rejects it. */
  constructor(private readonly isConverted: boolean) {}

  value(raw: unknown, node: SchemaNode, place: ValueLocation): unknown {
    if (raw === null || raw === undefined) return undefined;
    if (node.type === 'scalar') return scalar(this.isConverted && node.scalar === 'int32' ? toInt32(raw) : raw, node, place);
    if (node.type === 'any') return untyped(raw, node, place);
    if (typeof raw !== 'object' || Array.isArray(raw) !== (node.type === 'list')) throw wrongType(raw, node, place);
    if (Array.isArray(raw)) return this.list(raw, node, place);
    const fields = raw as Record<string, unknown>;
    return node.type === 'struct' ? this.struct(fields, node, place) : this.map(fields, node, place);
  }

  private list(raw: readonly unknown[], holder: SchemaNode, around: ValueLocation): unknown[] {
    const items = holder.items ?? holder;
    return raw.map((item, step) => this.value(item, items, { around, holder, step }) ?? zeroOf(items));
  }

  private struct(raw: Record<string, unknown>, holder: SchemaNode, around: ValueLocation): Record<string, unknown> {
    const { fields } = holder;
    const place = { around, holder, step: '' };
    const out: Record<string, unknown> = {};
    for (const name in raw) {
      place.step = name;
      const field = fields.get(name);
      if (!field) {
        this.unknownFields.push(unknownFieldText(pathOf(place)));
        continue;
      }
      const value = this.value(raw[name], field, place);
      if (value !== undefined && !isLeftOut(value, field)) out[name] = value;
    }
    return out;
  }

  private map(raw: Record<string, unknown>, holder: SchemaNode, around: ValueLocation): Record<string, unknown> {
    const values = holder.values ?? holder;
    const out: Record<string, unknown> = {};
    for (const step of Object.keys(raw).sort()) out[step] = this.value(raw[step], values, { around, holder, step }) ?? zeroOf(values);
    return out;
  }
}

const toInt32 = (raw: unknown): unknown => (Number.isInteger(raw) ? (raw as number) | 0 : raw);

/** Decodes `items` or `additionalProperties` in a CRD's schema. Go decodes these separately, and drops unknown fields without a warning. */
function nestedSchema(raw: unknown, { goType }: SchemaNode): unknown {
  const decode = (schema: unknown): unknown => decodeBySchema(schema ?? {}, schemaNamed('apiextensions.v1.JSONSchemaProps')).value;
  if (jsonTypeOf(raw) === 'object') return decode(raw);
  if (goType.endsWith('OrBool') && typeof raw !== 'boolean') throw new Error('boolean or JSON schema expected');
  return goType.endsWith('OrArray') && Array.isArray(raw) ? raw.map(decode) : raw;
}

/** Decodes a value that has no type in the published schema. Go still decodes some of these into specific types. */
function untyped(raw: unknown, node: SchemaNode, place: ValueLocation): unknown {
  if (node.goType.startsWith('v1.JSONSchemaPropsOr')) return nestedSchema(raw, node);
  if (node.goType !== 'v1.CustomResourceSubresourceStatus') return raw;
  if (jsonTypeOf(raw) !== 'object') throw wrongType(raw, node, place);
  return {};
}

/** Whether Go's omitempty would drop this value. */
function isLeftOut(value: unknown, node: SchemaNode): boolean {
  if (node.isRequired || node.isPointer) return false;
  if (node.type === 'list') return (value as unknown[]).length === 0;
  if (node.type === 'map') return Object.keys(value as object).length === 0;
  if (node.type === 'any') return false;
  // Keep a zero int-or-string: an optional one is either a pointer in Go, or has its zero replaced by a default.
  return (value === '' || value === 0 || value === false) && node.scalar !== 'int-or-string';
}

function zeroOf(node: SchemaNode): unknown {
  if (node.type === 'struct') return {};
  if (node.scalar === 'string' || node.scalar === 'bytes') return '';
  if (node.scalar === 'boolean') return false;
  if (node.scalar === 'quantity') return '0';
  return node.type === 'scalar' ? 0 : null;
}

function jsonTypeOf(raw: unknown): string {
  if (Array.isArray(raw)) return 'array';
  if (typeof raw === 'boolean') return 'bool';
  return typeof raw === 'bigint' ? 'number' : typeof raw;
}

/** Returns a value's Go type name. A string may have a named type, such as v1.ServiceType, depending on its field. */
function goTypeAt(place: ValueLocation, goType: string): string {
  const at = place?.holder.type === 'list' ? place.around : place;
  if (!/^(\[\])?string$/.test(goType) || at?.holder.type !== 'struct') return goType;
  return goType.replace('string', stringTypeOf(at.holder.structName, String(at.step)));
}

function wrongType(raw: unknown, { goType }: Pick<SchemaNode, 'goType'>, place: ValueLocation, found = jsonTypeOf(raw)): Error {
  const field = goFieldOf(place);
  return new Error(
    `json: cannot unmarshal ${found} into Go ${field ? `struct field ${field}` : 'value'} of type ${goTypeAt(place, goType)}`,
  );
}

/** The integer ranges. int64's upper bound is 2^63 - 1024, because that's the greatest double below 2^63. */
const bounds = { int32: [-(2 ** 31), 2 ** 31 - 1], int64: [-(2 ** 63), 2 ** 63 - 1024] } as const;

function scalar(raw: unknown, node: SchemaNode, place: ValueLocation): unknown {
  switch (node.scalar) {
    case 'string':
      if (typeof raw !== 'string') throw wrongType(raw, node, place);
      return raw;
    case 'boolean':
      if (typeof raw !== 'boolean') throw wrongType(raw, node, place);
      return raw;
    case 'number':
      if (typeof raw !== 'number' && typeof raw !== 'bigint') throw wrongType(raw, node, place);
      return Number(raw);
    case 'int32':
    case 'int64': {
      if (typeof raw === 'bigint' && node.scalar === 'int64') return raw;
      if (typeof raw !== 'number' && typeof raw !== 'bigint') throw wrongType(raw, node, place);
      const [min, max] = bounds[node.scalar];
      if (typeof raw === 'bigint' || !Number.isInteger(raw) || raw < min || raw > max) throw wrongType(raw, node, place, `number ${raw}`);
      return raw;
    }
    case 'bytes':
      if (typeof raw !== 'string') throw wrongType(raw, node, place);
      return checkBase64(raw);
    case 'quantity':
      return canonicalQuantity(typeof raw === 'string' ? raw.trim() : String(raw));
    case 'int-or-string':
      if (typeof raw === 'string') return raw;
      if (typeof raw === 'number' && Number.isInteger(raw) && raw >= bounds.int32[0] && raw <= bounds.int32[1]) return raw;
      throw wrongType(raw, { goType: 'int32' }, place, jsonTypeOf(raw) === 'number' ? `number ${String(raw)}` : undefined);
    case 'time':
    case 'micro-time':
      if (typeof raw !== 'string') throw wrongType(raw, { goType: 'string' }, place);
      return node.scalar === 'time' ? canonicalTime(raw) : canonicalMicroTime(raw);
    default:
      return raw;
  }
}

/** Decodes a body; the body is untouched. Throws an Error with Go's text for a value of the wrong type. */
export function decodeBySchema(body: unknown, node: SchemaNode, isConverted = false): { value: unknown; unknownFields: string[] } {
  const decoder = new Decoder(isConverted);
  const value = decoder.value(body, node, undefined);
  return { value, unknownFields: decoder.unknownFields };
}
