/** jq's functions that take arrays and objects apart and build new ones. */
import { isObject } from '#stdlib';
import { operands, pathsOf, results, run, step, type Builtin, type Item, type Scope } from './evaluate.ts';
import { changeAt, deletePaths, valueAt } from './paths.ts';
import type { Filter } from './syntax.ts';
import { isCollection, isTrue, JqError, shown, textOf, type Fields } from './values.ts';

export function keysOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value.map((_, at) => at);
  if (isObject(value)) return Object.keys(value);
  throw new JqError(`${shown(value)} has no keys`);
}

/** Yields an item's elements or values, like `.[]`, but without their paths. */
export const membersOf = (item: Item, { model }: Scope): Iterable<Item> => model.iterate(item.path ? { value: item.value } : item);

/** Yields every output of a filter for each of the items. */
function* outputsFor(items: Iterable<Item>, filter: Filter, scope: Scope): Generator<Item> {
  for (const item of items) yield* run(filter, item, scope);
}

function valuesOf(value: unknown, scope: Scope): unknown[] {
  const values = Array.from(membersOf({ value }, scope), (member) => member.value);
  step(scope, values.length);
  return values;
}

/** Maps each element or field to the first value that `replacements` yields for it, and drops it if there is none. */
function replaceMembers(collection: unknown, scope: Scope, replacements: (member: unknown) => Iterator<unknown>): unknown {
  const firsts = valuesOf(collection, scope).map((member) => replacements(member).next());
  const pairs = keysOf(collection).flatMap((key, at): [string, unknown][] =>
    firsts[at]!.done ? [] : [[key as string, firsts[at]!.value]],
  );
  return Array.isArray(collection) ? pairs.map(([, value]) => value) : Object.fromEntries(pairs);
}

const walk: Builtin = (item, [filter], scope) => {
  const visit = (value: unknown): Generator<unknown> => results(filter!, rebuilt(value), scope);
  const rebuilt = (value: unknown): unknown => {
    if (!isCollection(value)) return value;
    return Array.isArray(value) ? value.flatMap((element) => [...visit(element)]) : replaceMembers(value, scope, visit);
  };
  return run(filter!, isCollection(item.value) ? { value: rebuilt(item.value) } : item, scope);
};

function entriesOf(collection: unknown, scope: Scope): Fields[] {
  const keys = keysOf(collection);
  return valuesOf(collection, scope).map((value, at) => ({ key: keys[at], value }));
}

/** Reads the key and value of an entry for `from_entries`, which accepts several field names for each. */
function pairOf(entry: unknown): [string, unknown] {
  const field = (name: string): unknown => valueAt(entry, name);
  const key = field('key') ?? ['name', 'k', 'K', 'Name'].map(field).find(isTrue) ?? field('Key');
  const valueName = ['value', 'v'].find((name) => isObject(entry) && Object.hasOwn(entry, name));
  return [textOf(key), field(valueName ?? 'Value')];
}

const objectOf = (entries: readonly unknown[]): Item => ({ value: Object.fromEntries(entries.map(pairOf)) });

/** Implements `combinations`: every way to pick one element from each array. */
const combinations: Builtin = function* ({ value }, _, scope) {
  if (isObject(value) && keysOf(value).length > 0) throw new JqError('Cannot index object with number');
  const choices: unknown[][] = [];
  for (const element of valuesOf(value ?? [], scope)) {
    const members = valuesOf(element, scope);
    if (members.length === 0) return;
    choices.push(members);
  }
  const positions = choices.map(() => 0);
  for (;;) {
    step(scope, 1 + choices.length);
    yield { value: positions.map((position, at) => choices[at]![position]) };
    const turning = positions.findLastIndex((position, at) => position + 1 < choices[at]!.length);
    if (turning < 0) return;
    positions[turning]!++;
    positions.fill(0, turning + 1);
  }
};

export const COLLECTION_FUNCTIONS: Readonly<Record<string, Builtin>> = {
  'map/1': (item, [filter], scope) => [scope.model.array([...outputsFor(membersOf(item, scope), filter!, scope)], item)],
  'map_values/1': ({ value }, [filter], scope) => [{ value: replaceMembers(value, scope, (member) => results(filter!, member, scope)) }],
  'walk/1': walk,
  'to_entries/0': ({ value }, _, scope) => [{ value: entriesOf(value, scope) }],
  'from_entries/0': ({ value }, _, scope) => [objectOf(valuesOf(value, scope))],
  'with_entries/1': ({ value }, [filter], scope) => [
    objectOf(entriesOf(value, scope).flatMap((entry) => [...results(filter!, entry, scope)])),
  ],
  'combinations/0': combinations,
  'del/1': ({ value }, [filter], scope) => [{ value: deletePaths(value, [...pathsOf(filter!, value, scope)]) }],
  'pick/1'({ value }, [filter], scope) {
    let picked: unknown = null;
    for (const path of pathsOf(filter!, value, scope)) picked = changeAt(picked, path, () => path.reduce(valueAt, value));
    return [{ value: picked }];
  },
  'add/1'(item, [filter], scope) {
    let sum: Item = { value: null };
    for (const term of operands(filter!, item, scope)) sum = [...scope.model.operate('+', sum, term, scope)][0]!;
    return [sum];
  },
};
