/** Formats JSON like kubectl: sorted keys, an indent of four spaces, and Go's escaping of <, > and &. */
import { formatSortedJson } from '#apimachinery';

/** Returns a deep copy in which every object's keys are sorted. */
export function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (typeof value !== 'object' || value === null) return value;
  const record = value as Record<string, unknown>;
  return Object.fromEntries(
    Object.keys(record)
      .sort()
      .filter((key) => record[key] !== undefined)
      .map((key) => [key, sortKeys(record[key])]),
  );
}

/** JSON with sorted keys, newline at the end. */
export function toJson(value: unknown, indent = 4): string {
  return `${formatSortedJson(value, indent)}\n`;
}
