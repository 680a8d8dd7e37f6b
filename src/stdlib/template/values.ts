/**
 * Go's values in JavaScript. A `bigint` is an `int`, a whole `number` is an `int64`, and a `GoFloat` or a `number` with a fraction is a
 * `float64`. An array is a `[]interface {}` and an object is a `map[string]interface {}`, unless `typed` gave it another type.
 * `null` is a nil inside a map or a list, and `undefined` is no value at all.
 */
import { NESTING_MAX } from '../nesting.ts';

/** A float64, which may be a whole number. */
export class GoFloat {
  constructor(readonly value: number) {}
}

export type GoMap = Record<string, unknown>;

/** A function or a method. `params` holds Go's type names, and `rest` is the type of any further arguments. It throws Go's message. */
export interface GoFunction {
  readonly params: readonly string[];
  readonly rest?: string;
  call(...values: unknown[]): unknown;
  /** A call's cost in steps, for a function that does much more than copy its argument. */
  steps?(result: unknown, values: readonly unknown[]): number;
}

export type GoFunctions = Readonly<Record<string, GoFunction>>;

/** A type other than the default for an array or an object. A struct, or a pointer to one, is an object with its fields in order. */
export interface GoType {
  readonly name: string;
  readonly kind?: 'struct' | 'ptr';
  readonly isNil?: boolean;
  /** The value that a map returns for a missing key. */
  readonly zero?: unknown;
  readonly methods?: GoFunctions;
  /** Applies this type to a copy of the map. It's needed if the type's methods must be bound to the copy. */
  readonly retype?: (copy: GoMap) => GoMap;
  /** The result of the type's `String` method. */
  readonly text?: string;
  /** The value that `encoding/json` writes instead of the fields. */
  readonly json?: unknown;
}

const TYPE = Symbol('Go type');
/** The limit on the values in one tree. A template can build a tree that contains itself, or one that doubles on each level. */
const TREE_SIZE_MAX = 2_000_000;
const CHARACTERS_PER_ITEM = 32;

/** Gives an array or an object its type, and returns it. */
export const typed = <Value extends object>(value: Value, type: GoType): Value =>
  Object.defineProperty(value, TYPE, { value: type, configurable: true });

export const typeOf = (value: unknown): GoType | undefined =>
  typeof value === 'object' && value !== null ? (value as { [TYPE]?: GoType })[TYPE] : undefined;

export const isNil = (value: unknown): value is null | undefined => value === undefined || value === null;

export const isWhole = (value: unknown): value is bigint | number => typeof value === 'bigint' || Number.isInteger(value);

export const floatOf = (value: unknown): number | undefined =>
  value instanceof GoFloat ? value.value : typeof value === 'number' && !Number.isInteger(value) ? value : undefined;

/** Returns the name of a value's `reflect.Kind`. */
export function kindOf(value: unknown): string {
  if (isNil(value)) return 'invalid';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'bigint') return 'int';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  if (value instanceof GoFloat) return 'float64';
  return Array.isArray(value) || value instanceof Uint8Array ? 'slice' : (typeOf(value)?.kind ?? 'map');
}

export const isMap = (value: unknown): value is GoMap => kindOf(value) === 'map';

/** Returns a value's type as `%T` prints it. */
export function typeName(value: unknown): string {
  const kind = kindOf(value);
  if (kind === 'invalid') return '<nil>';
  if (value instanceof Uint8Array) return '[]uint8';
  return typeOf(value)?.name ?? (kind === 'slice' ? '[]interface {}' : kind === 'map' ? 'map[string]interface {}' : kind);
}

/** Returns the items of a slice, or undefined for any other value. */
export const itemsOf = (value: unknown): readonly unknown[] | undefined =>
  Array.isArray(value) ? value : value instanceof Uint8Array ? [...value] : undefined;

export const sortedEntries = (map: object): [string, unknown][] => Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1));

/** Creates a map without a prototype, so that `__proto__` and `constructor` are ordinary keys. */
export function newMap(entries: Iterable<readonly [string, unknown]> = []): GoMap {
  const map = Object.create(null) as GoMap;
  for (const [key, value] of entries) map[key] = value;
  return map;
}

/** Whether `if` treats a value as true. Only false, nil, zero and an empty string, list or map are false. */
export function isTrue(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value);
  if (value instanceof GoFloat) return value.value !== 0;
  if (Array.isArray(value) || value instanceof Uint8Array) return value.length > 0;
  return typeOf(value)?.kind !== undefined || Object.keys(value).length > 0;
}

/** Returns a size and depth check for recursive code to call on each value. It throws once the tree is too large or too deep. */
export function treeGuard(): (depth: number, value?: unknown) => void {
  let size = 0;
  return (depth, value) => {
    size += 1 + (typeof value === 'string' ? value.length / CHARACTERS_PER_ITEM : 0);
    if (depth > NESTING_MAX) throw new Error(`the value contains itself or is nested more than ${NESTING_MAX} levels deep`);
    if (size > TREE_SIZE_MAX) throw new Error(`the value exceeds the lab's limit of ${TREE_SIZE_MAX} items`);
  };
}

/** Maps each Go parameter type to the JavaScript type that the function receives. An `int` arrives as a number. */
interface Received {
  string: string;
  int: number;
  uint32: number;
  float64: number;
  bool: boolean;
  map: GoMap;
  list: unknown[];
}
type Argument<Param> = Param extends keyof Received ? Received[Param] : unknown;
type Arguments<Params> = Params extends readonly [infer First, ...infer Others]
  ? First extends `...${infer Rest}`
    ? Argument<Rest>[]
    : [Argument<First>, ...Arguments<Others>]
  : [];

const FULL_NAMES: Readonly<Record<string, string>> = { map: 'map[string]interface {}', list: '[]interface {}' };

/**
 * Declares a template function, as in `goFunction(['string', '...int'], …)`. `map` is short for `map[string]interface {}`, and `list` for
 * `[]interface {}`. `any` is `interface {}`, and `value` is `reflect.Value`, which also distinguishes nil from no value.
 */
export function goFunction<const Params extends readonly string[]>(
  params: Params,
  call: (...values: Arguments<Params>) => unknown,
): GoFunction {
  const names = params.map((param) => param.replace('...', '')).map((name) => FULL_NAMES[name] ?? name);
  const run = call as GoFunction['call'];
  return params.at(-1)?.startsWith('...') ? { params: names.slice(0, -1), rest: names.at(-1)!, call: run } : { params: names, call: run };
}

export function fail(message: string): never {
  throw new Error(message);
}
