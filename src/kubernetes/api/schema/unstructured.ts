// Reproduces the type errors of apimachinery's unstructured converter, which turns the result of a strategic merge patch into a Go struct.
import type { SchemaNode } from './schema-node.ts';
import { checkBase64, errorMessage, isObject } from '#stdlib';
import { stringTypeOf } from './string-types.ts';

function goKind(value: unknown): string {
  if (Array.isArray(value)) return 'slice';
  if (isObject(value)) return 'map';
  if (typeof value === 'bigint') return 'int64';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Groups Go's scalar types. Types in the same group can be converted to each other. */
const groupOf: Readonly<Record<string, string>> = { bool: 'bool', int32: 'number', int64: 'number', float64: 'number' };

function scalarError(value: unknown, goType: string): string | undefined {
  const found = goKind(value);
  const [have, want] = [groupOf[found], groupOf[goType]];
  if (found === 'float64' && goType.startsWith('int')) return `cannot convert float64 to ${goType}`;
  return !want || have === want ? undefined : `unrecognized type: ${goType}`;
}

function textError(value: unknown, stringType: () => string): string | undefined {
  if (typeof value === 'string') return undefined;
  // Go's reflection could convert an integer to a string, so the converter has a separate error for that case.
  return goKind(value) === 'int64' ? `cannot convert int64 to ${stringType()}` : 'unrecognized type: string';
}

function bytesError(value: unknown): string | undefined {
  if (typeof value !== 'string') return Array.isArray(value) ? 'unrecognized type: uint8' : `cannot restore slice from ${goKind(value)}`;
  try {
    checkBase64(value);
    return undefined;
  } catch (error) {
    return `error decoding from json: ${errorMessage(error)}`;
  }
}

/** Returns the first type error, if any. */
export function conversionError(value: unknown, node: SchemaNode, stringType = (): string => 'string'): string | undefined {
  if (value === null || value === undefined) return undefined;
  switch (node.type) {
    case 'scalar':
      if (node.scalar === 'bytes') return bytesError(value);
      return node.scalar === 'string' ? textError(value, stringType) : scalarError(value, node.goType);
    case 'list': {
      if (!Array.isArray(value)) return `cannot restore slice from ${goKind(value)}`;
      return value.map((item) => (node.items ? conversionError(item, node.items, stringType) : undefined)).find(Boolean);
    }
    case 'map':
      if (!isObject(value)) return `cannot restore map from ${goKind(value)}`;
      return Object.values(value)
        .map((item) => (node.values ? conversionError(item, node.values) : undefined))
        .find(Boolean);
    case 'struct':
      if (!isObject(value)) return `cannot restore struct from: ${goKind(value)}`;
      return [...node.fields]
        .map(([name, field]) => conversionError(value[name], field, () => stringTypeOf(node.structName, name)))
        .find(Boolean);
    case 'any':
      return undefined;
  }
}
