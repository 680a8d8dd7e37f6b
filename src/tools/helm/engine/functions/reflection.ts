/** Sprig's functions that work on any value: defaults, types, comparison and copying. */
import {
  GoFloat,
  goFunction,
  isMap,
  isNil,
  isTrue,
  kindOf,
  newMap,
  treeGuard,
  typed,
  typeName,
  typeOf,
  fail,
  type GoFunction,
  type GoFunctions,
  type GoMap,
} from '#stdlib/template';

/** Go's `reflect.DeepEqual`. Types must match, so the literal 1 in a template (an int) differs from a 1 in a values file (a float64). */
export function isDeepEqual(a: unknown, b: unknown, guard = treeGuard(), depth = 0): boolean {
  guard(depth);
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (typeName(a) !== typeName(b) || typeOf(a)?.isNil !== typeOf(b)?.isNil || typeOf(a)?.text !== typeOf(b)?.text) return false;
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && isDeepEqual((a as GoMap)[key], (b as GoMap)[key], guard, depth + 1))
  );
}

function copy(value: unknown, guard: (depth: number) => void, depth: number): unknown {
  guard(depth);
  if (typeof value !== 'object' || value === null || value instanceof GoFloat || value instanceof Uint8Array) return value;
  const result = Array.isArray(value)
    ? value.map((item) => copy(item, guard, depth + 1))
    : newMap(Object.entries(value).map(([key, item]) => [key, copy(item, guard, depth + 1)]));
  const type = typeOf(value);
  return type?.retype?.(result as GoMap) ?? (type ? typed(result, type) : result);
}

const sizeOf = (value: unknown): number =>
  isMap(value) || Array.isArray(value) ? Object.values(value).reduce<number>((sum, item) => sum + sizeOf(item), 1) : 1;

const deepCopy: GoFunction = {
  ...goFunction(['any'], (value) =>
    isNil(value) ? fail('reflect: call of reflect.Value.Type on zero Value') : copy(value, treeGuard(), 0),
  ),
  steps: sizeOf,
};

export const REFLECTION_FUNCTIONS: GoFunctions = {
  default: goFunction(['any', '...any'], (fallback, ...given) => (isTrue(given[0]) ? given[0] : fallback)),
  empty: goFunction(['any'], (value) => !isTrue(value)),
  coalesce: goFunction(['...any'], (...values) => values.find(isTrue)),
  all: goFunction(['...any'], (...values) => values.every(isTrue)),
  any: goFunction(['...any'], (...values) => values.some(isTrue)),
  ternary: goFunction(['any', 'any', 'bool'], (yes, no, condition) => (condition ? yes : no)),
  typeOf: goFunction(['any'], typeName),
  typeIs: goFunction(['string', 'any'], (name, value) => typeName(value) === name),
  typeIsLike: goFunction(['string', 'any'], (name, value) => [name, `*${name}`].includes(typeName(value))),
  kindOf: goFunction(['any'], kindOf),
  kindIs: goFunction(['string', 'any'], (name, value) => kindOf(value) === name),
  deepEqual: goFunction(['any', 'any'], (a, b) => isDeepEqual(a, b)),
  deepCopy,
  mustDeepCopy: deepCopy,
};
