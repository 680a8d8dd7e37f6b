/** Lists what a mutating admission plugin has changed in an object, for display in the page's Access scene. */
import { deepEqual, formatJson } from '#apimachinery';

const VALUE_LENGTH_MAX = 120;
const isNested = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Lists the differences between two values, each as `field: value`. A removed field has the value `null`. */
export function changesBetween(before: unknown, after: unknown, path = ''): string[] {
  if (deepEqual(before, after)) return [];
  const old = before ?? (Array.isArray(after) ? [] : undefined);
  if (isNested(old) && isNested(after))
    return Object.keys({ ...old, ...after }).flatMap((key) =>
      changesBetween(old[key], after[key], Array.isArray(after) ? `${path}[${key}]` : `${path}.${key}`),
    );
  const value = formatJson(after ?? null);
  return [`${path.slice(1)}: ${value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX)}…` : value}`];
}
