/** Reads protobuf's wire format, and maps field numbers to the fields of Kubernetes types. */
import { badRequest, parseGroupVersion } from '#apimachinery';
import type { Release } from '#releases';
import { schemaNamed } from '../schema/compile.ts';
import type { SchemaNode } from '../schema/schema-node.ts';
import numbers from './field-numbers.json' with { type: 'json' };

/** Every body starts with "k8s" and a zero byte. */
export const MAGIC: readonly number[] = [0x6b, 0x38, 0x73, 0x00];

export interface WireField {
  readonly number: number;
  readonly value: bigint | Uint8Array;
}

export const WIRE = Object.freeze({ varint: 0, fixed64: 1, bytes: 2, fixed32: 5 });

const malformed = (what: string): Error => badRequest(`proto: ${what}`);

/** The fields of a message, in order. Throws badRequest. */
export function* wireFields(bytes: Uint8Array): Generator<WireField> {
  let at = 0;
  const varint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = bytes[at++];
      if (byte === undefined) throw malformed('unexpected EOF');
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw malformed('integer overflow');
  };
  const take = (length: number): Uint8Array => {
    if (length > bytes.length - at) throw malformed('unexpected EOF');
    at += length;
    return bytes.subarray(at - length, at);
  };
  while (at < bytes.length) {
    const key = Number(varint());
    const number = key >>> 3;
    const wire = key & 7;
    if (wire === WIRE.varint) yield { number, value: varint() };
    else if (wire === WIRE.bytes) yield { number, value: take(Number(varint())) };
    else if (wire === WIRE.fixed64) yield { number, value: take(8) };
    else if (wire === WIRE.fixed32) yield { number, value: take(4) };
    else throw malformed(`illegal wireType ${wire}`);
  }
}

/** A field number and its JSON name. With `isEmbedded`, `field` instead names an embedded type whose fields are inlined in JSON. */
export interface LayoutEntry {
  readonly number: number;
  readonly field: string;
  readonly isEmbedded: boolean;
}

/** Returns the field numbers for a type such as "core.v1.Container", or none for an unknown type. */
export function layoutOf(type: string): readonly LayoutEntry[] {
  const text = (numbers as Readonly<Record<string, string>>)[type] ?? '';
  return Array.from(text.matchAll(/(\d+)(\*?)(\S+)/g), ([, number, part, field]) => ({
    number: Number(number),
    field: field!,
    isEmbedded: part !== '',
  }));
}

/**
 * Looks up a kind's schema by its OpenAPI name, such as rbac.v1.Role. It falls back to meta/v1, because options and Status belong to every
 * group. Throws badRequest for an unknown kind.
 */
export function schemaOfKind(apiVersion: string, kind: string, release?: Release): SchemaNode {
  const { group, version } = parseGroupVersion(apiVersion);
  for (const name of [`${group === '' ? 'core' : group.split('.')[0]!}.${version}.${kind}`, `apis.meta.v1.${kind}`]) {
    if (layoutOf(name).length > 0) return schemaNamed(name, release);
  }
  throw badRequest(`no kind "${kind}" is registered for version "${apiVersion}" in scheme`);
}
