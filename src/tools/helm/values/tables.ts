/** Helpers for the maps in a tree of values, which Helm calls tables. Keys come from users, so `__proto__` is an ordinary key. */
import { isObject } from '#stdlib';
import type { Values } from '../chart/chart.ts';

export const getKey = (table: Values, key: string): unknown => (Object.hasOwn(table, key) ? table[key] : undefined);

export function setKey(table: Values, key: string, value: unknown): void {
  if (key === '__proto__') Object.defineProperty(table, key, { value, enumerable: true, configurable: true, writable: true });
  else table[key] = value;
}

function mapLeaves(value: unknown, change: (leaf: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, change));
  if (!isObject(value)) return change(value);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapLeaves(item, change)]));
}

/** Returns a deep copy. A map that appears twice in the original becomes two separate maps. */
export const copyValues = (values: Values): Values => mapLeaves(values, (leaf) => leaf) as Values;

/** Returns a deep copy in which every number is a float64, as it is after Go has decoded JSON. */
export const withFloats = (value: unknown): unknown => mapLeaves(value, (leaf) => (typeof leaf === 'bigint' ? Number(leaf) : leaf));

/** Follows a list of keys. Returns the table at its end, or the first key that doesn't lead to a table. */
export function tableAt(values: Values, keys: readonly string[]): Values | string {
  let table = values;
  for (const key of keys) {
    const next = getKey(table, key);
    if (!isObject(next)) return key;
    table = next;
  }
  return table;
}

/** Formats a value as Go's `%v` does. */
export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(formatValue).join(' ')}]`;
  if (!isObject(value)) return String(value as string);
  const keys = Object.keys(value).sort();
  return `map[${keys.map((key) => `${key}:${formatValue(value[key])}`).join(' ')}]`;
}

export function goTypeName(value: unknown): string {
  if (value === null) return '<nil>';
  if (typeof value === 'object') return Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
  return { number: 'float64', bigint: 'int64', boolean: 'bool' }[typeof value as string] ?? 'string';
}

/** Merges `overrides` into `base`. Unlike in coalescing, null is an ordinary value. */
export function mergeInto(base: Values, overrides: Values): void {
  for (const [key, value] of Object.entries(overrides)) {
    const existing = getKey(base, key);
    if (isObject(existing) && isObject(value)) mergeInto(existing, value);
    else setKey(base, key, value);
  }
}
