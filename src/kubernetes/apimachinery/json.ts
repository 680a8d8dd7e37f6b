// Lossless JSON for API objects, in which 64-bit integers beyond 2^53 are bigints (see int64.ts). Always use `parseJson` and `formatJson`
// for objects. Without such numbers, they just call JSON.parse and JSON.stringify.
import { NESTING_MAX } from '#stdlib';
import { parseJsonStrict } from './strict.ts';

/**
 * Matches a run of 16 digits, which may lose precision as a JavaScript number, unless it's clearly inside a string, as in a hash. The
 * digits are spelled out because that lets the search skip ahead, which makes it several times faster than with a count.
 */
const LONG_NUMBER = /\d\d\d\d\d\d\d\d\d\d\d\d\d\d\d\d(?<!["/a-z\d]\d{16})/;

/** Parses JSON without losing 64-bit integers. Throws a SyntaxError with Go's message. */
export function parseJson(text: string): unknown {
  if (LONG_NUMBER.test(text)) return parseJsonStrict(text).value;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    // Parse again with the slow parser to get Go's error message.
    return parseJsonStrict(text).value;
  }
}

/** Throws a SyntaxError with Go's message if a value is nested too deeply for the recursive code that handles objects. */
export function checkNesting(value: unknown, depth = 0): void {
  if (typeof value !== 'object' || value === null) return;
  if (depth >= NESTING_MAX) throw new SyntaxError(`invalid character '${Array.isArray(value) ? '[' : '{'}' exceeded max depth`);
  if (Array.isArray(value)) for (const item of value) checkNesting(item, depth + 1);
  else for (const key in value) checkNesting((value as Record<string, unknown>)[key], depth + 1);
}

/** Like JSON.stringify, but supports bigints. `indent` is the number of spaces per level, or 0 for a single line. */
export function formatJson(value: unknown, indent = 0): string {
  try {
    // V8 has a faster serializer for calls with a single argument.
    return indent ? JSON.stringify(value, null, indent) : JSON.stringify(value);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    // JSON.stringify refuses bigints.
    return serialize(value, ' '.repeat(indent), '\n') ?? 'null';
  }
}

/** The key order for a value and its descendants. Keys that `fields` doesn't list follow in sorted order. */
export interface KeyOrder {
  readonly fields: readonly string[];
  below(key: string): KeyOrder;
}

export const fixedOrder = (fields: readonly string[]): KeyOrder => ({ fields, below: () => fixedOrder(fields) });
export const keysInOrder = (value: object, { fields }: KeyOrder): string[] => [...new Set([...fields, ...Object.keys(value).sort()])];

/** Writes JSON as Go does: with the keys of maps sorted, and with <, > and & escaped. */
export const formatSortedJson = (value: unknown, indent = 0, order = fixedOrder([])): string =>
  (serialize(value, ' '.repeat(indent), '\n', order) ?? 'null').replace(
    /[<>&\u2028\u2029]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** The slow serializer, for bigints and ordered keys. Returns undefined where JSON.stringify would. */
function serialize(value: unknown, indent: string, newline: string, order?: KeyOrder): string | undefined {
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) as string | undefined;
  const inner = newline + indent;
  const isList = Array.isArray(value);
  const parts = isList
    ? value.map((item) => serialize(item, indent, inner, order) ?? 'null')
    : (order ? keysInOrder(value, order) : Object.keys(value)).flatMap((key) => {
        const text = serialize((value as Record<string, unknown>)[key], indent, inner, order?.below(key));
        return text === undefined ? [] : [`${JSON.stringify(key)}:${indent && ' '}${text}`];
      });
  const [open, close] = isList ? '[]' : '{}';
  if (!parts.length || !indent) return `${open}${parts.join(',')}${close}`;
  return `${open}${inner}${parts.join(`,${inner}`)}${newline}${close}`;
}
