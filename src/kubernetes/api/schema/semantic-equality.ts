// Schema-aware equality, like apimachinery's equality.Semantic. Absent and empty collections are equal, as are different spellings of a
// quantity (1Gi, 1073741824) or a time. Only the schema shows whether "1" and "1.0" are quantities or strings.
import { compareQuantity, deepEqual, maybeParseQuantity, maybeParseTime, semanticEqual } from '#apimachinery';
import { isObject } from '#stdlib';
import { schemaNamed } from './compile.ts';
import type { SchemaNode } from './schema-node.ts';

function equalScalars(a: unknown, b: unknown, { scalar }: SchemaNode): boolean {
  if (scalar === 'quantity') {
    const [left, right] = [maybeParseQuantity(a), maybeParseQuantity(b)];
    return left !== undefined && right !== undefined && compareQuantity(left, right) === 0;
  }
  if (scalar !== 'time' && scalar !== 'micro-time') return false;
  const [left, right] = [maybeParseTime(a as string), maybeParseTime(b as string)];
  return left !== undefined && left === right;
}

/** Whether two values of a type are the same to Kubernetes. */
function equalByType(a: unknown, b: unknown, node: SchemaNode): boolean {
  // Fast path: equal values are nearly always spelled the same.
  if (deepEqual(a, b)) return true;
  // Treat an empty struct and an absent one as different if the field has no default, because it's then a pointer in Go.
  if (node.type === 'struct' && node.defaultValue === undefined && isObject(a) !== isObject(b)) return false;
  if (node.type === 'scalar') return semanticEqual(a, b) || equalScalars(a, b, node);
  const { items } = node;
  if (Array.isArray(a) && Array.isArray(b) && items)
    return a.length === b.length && a.every((item, index) => equalByType(item, b[index], items));
  if (node.type === 'list') return semanticEqual(a, b);
  if (node.type === 'any') return isObject(a) === isObject(b) && semanticEqual(a, b);
  const [left, right] = [isObject(a) ? a : {}, isObject(b) ? b : {}];
  return [...new Set([...Object.keys(left), ...Object.keys(right)])].every((name) => {
    const field = node.field(name);
    return field ? equalByType(left[name], right[name], field) : semanticEqual(left[name], right[name]);
  });
}

/** Compares two values semantically, as the named schema type, such as "core.v1.PodTemplateSpec". */
export function equalAs(type: string, a: unknown, b: unknown): boolean {
  return equalByType(a, b, schemaNamed(type));
}
