/** Converts between Helm's values (see `Values`) and the values of a Go template, and holds the Go types that several functions return. */
import { encodeBase64 } from '#stdlib';
import { fail, GoFloat, isWhole, newMap, treeGuard, typed, typeOf, type GoMap } from '#stdlib/template';

/** The most items that a function may put into a list. */
const LIST_LENGTH_MAX = 1_000_000;

export function checkListLength(length: number): void {
  if (length > LIST_LENGTH_MAX) fail(`the list exceeds the lab's limit of ${LIST_LENGTH_MAX} items`);
}

/** Converts to Go's int64, wrapping around on overflow. A value beyond 2^53 stays a bigint, and templates report its type as `int`. */
export function int64(value: bigint): number | bigint {
  const wrapped = BigInt.asIntN(64, value);
  return Number.isSafeInteger(Number(wrapped)) ? Number(wrapped) : wrapped;
}

export const stringList = (items: readonly string[]): string[] => typed([...items], { name: '[]string' });

/** Creates a Go `map[string]string`, which is nil if `entries` is undefined. */
export const stringMap = (entries: Iterable<readonly [string, string]> | undefined): GoMap =>
  typed(newMap(entries), { name: 'map[string]string', zero: '', isNil: entries === undefined });

/** Creates a nil Go slice. It's empty, but JSON and YAML write it as `null`. */
export const nilList = (name = '[]interface {}'): unknown[] => typed([], { name, isNil: true });

/**
 * Deep-copies data into template values, because a template may change them. `source` decides which numbers become int64 instead of
 * float64: the bigints in `values`, none in parsed `text`, and all whole numbers in a Kubernetes `object`.
 */
export function fromData(data: unknown, source: 'values' | 'text' | 'object'): unknown {
  if (typeof data === 'number') return source === 'object' ? data : new GoFloat(data);
  if (typeof data === 'bigint') return source === 'text' ? new GoFloat(Number(data)) : int64(data);
  if (typeof data !== 'object' || data === null) return data ?? null;
  if (Array.isArray(data)) return data.map((item) => fromData(item, source));
  return newMap(Object.entries(data).map(([key, item]) => [key, fromData(item, source)]));
}

/**
 * Converts a template value to the form that Go's `encoding/json` would write, such as base64 for bytes. It doesn't convert nested values.
 */
export function jsonView(value: unknown): unknown {
  if (value instanceof GoFloat)
    return Number.isFinite(value.value) ? value.value : fail(`json: unsupported value: ${nonFinite(value.value)}`);
  if (value instanceof Uint8Array) return encodeBase64(value);
  const type = typeOf(value);
  const view = type?.isNil ? null : (type?.json ?? value ?? null);
  return typeof view === 'string' ? view.replace(/\p{Cs}/gu, '\ufffd') : view;
}

const nonFinite = (value: number): string => (Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf');

/** Converts a template's value to JSON data, in which every integer is a bigint. */
export function toData(value: unknown, guard = treeGuard(), depth = 0): unknown {
  guard(depth, value);
  if (isWhole(value)) return BigInt(value);
  const view = jsonView(value);
  if (typeof view !== 'object' || view === null) return view;
  if (Array.isArray(view)) return view.map((item) => toData(item, guard, depth + 1));
  return newMap(Object.entries(view).map(([key, item]) => [key, toData(item, guard, depth + 1)]));
}
