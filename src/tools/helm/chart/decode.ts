/** Reads YAML into Go's types as sigs.k8s.io/yaml does: field names ignore case, scalars become strings, and the errors are encoding/json's. */
import { isObject } from '#stdlib';
import { textOf } from '#stdlib/template';
import { readYaml, YamlError } from '#stdlib/yaml';
import { HelmError } from '../command.ts';
import { wrapErrors } from '../errors.ts';
import { mergeInto, withFloats } from '../values/tables.ts';
import type { Values } from './chart.ts';

/** Describes a Go type to decode into. For an anonymous struct, `name` is the text of the struct's definition. */
export type GoType =
  | 'string'
  | 'bool'
  | 'interface {}'
  | { readonly name: string; readonly items: GoType }
  | { readonly name: string; readonly entries: GoType }
  | { readonly name: string; readonly fields: Readonly<Record<string, GoType>> };

export const STRING_LIST: GoType = { name: '[]string', items: 'string' };
export const STRING_MAP: GoType = { name: 'map[string]string', entries: 'string' };

/** Where a value is, for error messages: its innermost Go struct and its field path. */
interface FieldLocation {
  readonly struct: string;
  readonly path: readonly string[];
  /** Whether a field that the struct doesn't have is an error. */
  readonly isStrict: boolean;
}

function mismatch(value: unknown, type: GoType, { struct, path }: FieldLocation): HelmError {
  const kinds: Readonly<Record<string, string>> = { boolean: 'bool', bigint: 'number' };
  const found = Array.isArray(value) ? 'array' : (kinds[typeof value] ?? typeof value);
  const target = path.length > 0 ? `struct field ${struct}.${path.join('.')}` : 'value';
  const name = typeof type === 'string' ? type : type.name;
  return new HelmError(`error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${found} into Go ${target} of type ${name}`);
}

function decodeFields(table: Values, name: string, fields: Readonly<Record<string, GoType>>, { path, isStrict }: FieldLocation): Values {
  const struct = name.startsWith('struct') ? '' : name.slice(name.indexOf('.') + 1);
  const keys = Object.keys(table).sort();
  const stray = keys.find((key) => isStrict && !Object.keys(fields).some((field) => field.toLowerCase() === key.toLowerCase()));
  if (stray !== undefined) throw new HelmError(`error unmarshaling JSON: while decoding JSON: json: unknown field "${stray}"`);
  const decoded: Values = {};
  for (const [field, type] of Object.entries(fields)) {
    const key = keys.findLast((each) => each.toLowerCase() === field.toLowerCase());
    const value = key === undefined ? null : decode(table[key], type, { struct, path: [...path, field], isStrict });
    if (value !== null) decoded[field] = value;
  }
  return decoded;
}

function decode(value: unknown, type: GoType, location: FieldLocation): unknown {
  if (type === 'interface {}') return withFloats(value);
  if (value === null) return type === 'string' ? '' : null;
  if (type === 'string') {
    if (typeof value !== 'object') return String(value as string);
  } else if (type === 'bool') {
    if (typeof value === 'boolean') return value;
  } else if ('items' in type) {
    if (Array.isArray(value)) return value.map((item) => decode(item, type.items, location));
  } else if (isObject(value)) {
    if ('fields' in type) return decodeFields(value, type.name, type.fields, location);
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, decode(item, type.entries, location)]));
  }
  throw mismatch(value, type, location);
}

/** Reads the first document of a text into a struct or a map. An empty document gives null. Throws HelmError. */
export function decodeYaml(content: string | Uint8Array, type: GoType, isStrict = false): Values | null {
  let value: unknown;
  try {
    value = readYaml(typeof content === 'string' ? content : decodeText(content));
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new HelmError(`error converting YAML to JSON: ${error.message}`);
  }
  return decode(value, type, { struct: '', path: [], isStrict }) as Values | null;
}

/**
 * Decodes a file as Go's YAML reader does. A byte order mark selects UTF-16, which PowerShell's `>` writes. Invalid UTF-8 is preserved, so
 * that the YAML parser can reject it.
 */
export function decodeText(bytes: Uint8Array): string {
  const mark = ((bytes[0] ?? 0) << 8) | (bytes[1] ?? 0);
  if (mark === 0xfffe || mark === 0xfeff) return new TextDecoder(mark === 0xfffe ? 'utf-16le' : 'utf-16be').decode(bytes);
  return textOf(bytes).replace(/^\ufeff/, '');
}

/** Reads the first document of a values file. `name` is the Go type that an error mentions. Throws HelmError. */
export const decodeValues = (content: string | Uint8Array, name = 'map[string]interface {}'): Values =>
  decodeYaml(content, { name, entries: 'interface {}' }) ?? {};

/** Splits a YAML stream. A `---` on the first line stays in its document, so that line numbers in errors count it. */
export const splitDocuments = (text: string): string[] => text.split(/(?<=\n)---[ \t]*(?:#.*)?\r?(?:\n|$)/);

/** Reads a values file, in which later documents override earlier ones. Throws HelmError. */
export function loadValues(content: Uint8Array): Values {
  const values: Values = {};
  for (const document of splitDocuments(decodeText(content))) {
    const overrides = wrapErrors('cannot unmarshal yaml document', () => decodeValues(document));
    mergeInto(values, overrides);
  }
  return values;
}
