/** Helpers for parsed JSON and YAML. */

/** Whether a value is an object in JSON's sense: not null, an array or a primitive. It doesn't check the prototype. */
export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Copies JSON data without its null and undefined fields and items, which Go's decoders treat as missing. */
export function withoutNulls<Value>(value: Value): Value {
  const isPresent = (inner: unknown): boolean => inner !== null && inner !== undefined;
  if (Array.isArray(value)) return value.filter(isPresent).map(withoutNulls) as Value;
  if (!isObject(value)) return value;
  const fields = Object.entries(value).filter(([, inner]) => isPresent(inner));
  return Object.fromEntries(fields.map(([name, inner]) => [name, withoutNulls(inner)])) as Value;
}

/** Returns a copy of an object without a field that its type no longer has, or that is optional. */
export const without = <T extends object>(object: T, field: string): T =>
  Object.fromEntries(Object.entries(object).filter(([name]) => name !== field)) as T;
