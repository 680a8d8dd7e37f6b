/** Sprig's functions for maps. `set`, `unset` and the merges change their first argument, and charts rely on that. */
import {
  fail,
  goFunction,
  isMap,
  isNil,
  isTrue,
  newMap,
  sortedEntries,
  treeGuard,
  typeName,
  typeOf,
  type GoFunction,
  type GoFunctions,
  type GoMap,
} from '#stdlib/template';
import { stringList } from '../data.ts';
import { withMustVariants } from './lists.ts';
import { toText } from './strings.ts';

function dict(...pairs: unknown[]): GoMap {
  const map = newMap();
  for (let at = 0; at < pairs.length; at += 2) map[toText(pairs[at])] = at + 1 < pairs.length ? pairs[at + 1] : '';
  return map;
}

/** Merges as the library mergo does. An empty value such as `false` or 0 counts as missing, and nested maps are shared, not copied. */
function mergeInto(target: GoMap, source: GoMap, overwrites: boolean, guard: (depth: number) => void, depth: number): void {
  if (target === source) return;
  for (const [key, value] of Object.entries(source)) {
    guard(depth);
    const old = target[key];
    if (isMap(value) && isMap(old) && !typeOf(old)?.isNil) {
      mergeInto(old, value, overwrites, guard, depth + 1);
      if (isTrue(old)) continue;
    }
    if (overwrites || (!isNil(value) && !isTrue(old))) target[key] = value;
  }
}

const merging = (overwrites: boolean): GoFunction =>
  goFunction(['map', '...map'], (first, ...sources) => {
    const target = typeOf(first)?.isNil && sources.some((source) => !typeOf(source)?.isNil) ? newMap() : first;
    for (const source of sources) mergeInto(target, source, overwrites, treeGuard(), 0);
    return target;
  });

const wrongType = (value: unknown, wanted: string): never =>
  fail(`interface conversion: interface {} is ${isNil(value) ? 'nil' : typeName(value)}, not ${wanted}`);

function dig(...args: unknown[]): unknown {
  if (args.length < 3) fail('dig needs at least three arguments');
  let value = args.at(-1);
  for (const key of args.slice(0, -2)) {
    if (typeName(value) !== 'map[string]interface {}') wrongType(value, 'map[string]interface {}');
    if (typeof key !== 'string') return wrongType(key, 'string');
    if (!Object.hasOwn(value as GoMap, key)) return args.at(-2);
    value = (value as GoMap)[key];
  }
  return value;
}

export const DICTIONARY_FUNCTIONS: GoFunctions = {
  dict: goFunction(['...any'], dict),
  get: goFunction(['map', 'string'], (map, key) => (Object.hasOwn(map, key) ? map[key] : '')),
  set: goFunction(['map', 'string', 'any'], (map, key, value) => {
    if (typeOf(map)?.isNil) fail('assignment to entry in nil map');
    map[key] = value;
    return map;
  }),
  unset: goFunction(['map', 'string'], (map, key) => {
    delete map[key];
    return map;
  }),
  hasKey: goFunction(['map', 'string'], (map, key) => Object.hasOwn(map, key)),
  pluck: goFunction(['string', '...map'], (key, ...maps) => maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key])),
  // Sort the keys to be deterministic. Go returns them in random order, so charts can't depend on any order.
  keys: goFunction(['...map'], (...maps) => stringList(maps.flatMap((map) => Object.keys(map).sort()))),
  values: goFunction(['map'], (map) => sortedEntries(map).map(([, value]) => value)),
  pick: goFunction(['map', '...string'], (map, ...keys) => newMap(Object.entries(map).filter(([key]) => keys.includes(key)))),
  omit: goFunction(['map', '...string'], (map, ...keys) => newMap(Object.entries(map).filter(([key]) => !keys.includes(key)))),
  dig: goFunction(['...any'], dig),
  ...withMustVariants({ merge: merging(false), mergeOverwrite: merging(true) }),
};
