/** Sprig's functions for lists. None of them changes its argument, except that `sortAlpha` sorts a list of strings in place. */
import { fail, goFunction, isNil, isTrue, itemsOf, kindOf, treeGuard, typed, typeName, typeOf, type GoFunctions } from '#stdlib/template';
import { checkListLength, nilList, stringList } from '../data.ts';
import { toInteger } from './numbers.ts';
import { isDeepEqual } from './reflection.ts';
import { toText, toTexts } from './strings.ts';

/** Returns a list's items. For any other value it fails with `complaint`, in which `%s` is replaced by the value's kind. */
function items(list: unknown, complaint: string): readonly unknown[] {
  if (isNil(list)) fail('runtime error: invalid memory address or nil pointer dereference');
  return itemsOf(list) ?? fail(complaint.replace('%s', kindOf(list)));
}

const includes = (list: readonly unknown[], value: unknown, guard = treeGuard()): boolean =>
  typeof value === 'object' ? list.some((item) => isDeepEqual(item, value, guard)) : list.includes(value);

function unique(list: unknown): unknown[] {
  const [scalars, others, guard] = [new Set<unknown>(), [] as unknown[], treeGuard()];
  return items(list, 'Cannot find uniq on type %s').filter((item) => {
    if (typeof item !== 'object') return scalars.size < scalars.add(item).size;
    return !includes(others, item, guard) && others.push(item) > 0;
  });
}

function slice(list: unknown, ...bounds: unknown[]): unknown {
  const all = items(list, 'list should be type of slice or array but %s');
  if (all.length === 0) return null;
  const [from = 0, to = all.length] = bounds.map((bound) => Number(toInteger(bound)));
  if (from < 0 || to < from || to > all.length) fail('reflect.Value.Slice: slice index out of bounds');
  const type = typeOf(list);
  return type ? typed(all.slice(from, to), { name: type.name }) : all.slice(from, to);
}

function chunk(size: number, list: unknown): unknown {
  const all = items(list, 'Cannot chunk type %s');
  if (size < 1) fail('runtime error: makeslice: len out of range');
  const chunks = Array.from({ length: Math.ceil(all.length / size) }, (_, at) => all.slice(at * size, (at + 1) * size));
  return typed(chunks, { name: '[][]interface {}' });
}

function concat(...lists: unknown[]): unknown[] {
  const parts = lists.map((list) => items(list, 'Cannot concat type %s as list'));
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  checkListLength(length);
  return length === 0 ? nilList() : parts.flat();
}

function sortAlpha(list: unknown): string[] {
  if (typeName(list) === '[]string') return (list as string[]).sort();
  return stringList(itemsOf(list) ? toTexts(list).sort() : [toText(list)]);
}

const part = (list: readonly unknown[], from: number, to?: number): unknown[] => (list.length === 0 ? nilList() : list.slice(from, to));
const append = goFunction(['any', 'any'], (list, item) => [...items(list, 'Cannot push on type %s'), item]);
const list = goFunction(['...any'], (...values) => values);

/**
 * Adds the `must` variant of each function, such as `mustFirst` for `first`. It's an alias, because both fail a template in the same way.
 */
export const withMustVariants = (functions: GoFunctions): GoFunctions => ({
  ...functions,
  ...Object.fromEntries(Object.entries(functions).map(([name, one]) => [`must${name[0]!.toUpperCase()}${name.slice(1)}`, one])),
});

export const LIST_FUNCTIONS: GoFunctions = {
  list,
  tuple: list,
  concat: goFunction(['...any'], concat),
  sortAlpha: goFunction(['any'], sortAlpha),
  ...withMustVariants({
    append,
    push: append,
    prepend: goFunction(['any', 'any'], (all, item) => [item, ...items(all, 'Cannot prepend on type %s')]),
    first: goFunction(['any'], (all) => items(all, 'Cannot find first on type %s')[0]),
    last: goFunction(['any'], (all) => items(all, 'Cannot find last on type %s').at(-1)),
    rest: goFunction(['any'], (all) => part(items(all, 'Cannot find rest on type %s'), 1)),
    initial: goFunction(['any'], (all) => part(items(all, 'Cannot find initial on type %s'), 0, -1)),
    reverse: goFunction(['any'], (all) => items(all, 'Cannot find reverse on type %s').toReversed()),
    compact: goFunction(['any'], (all) => items(all, 'Cannot compact on type %s').filter(isTrue)),
    uniq: goFunction(['any'], unique),
    without: goFunction(['any', '...any'], (all, ...omitted) =>
      items(all, 'Cannot find without on type %s').filter((item) => !includes(omitted, item)),
    ),
    has: goFunction(['any', 'any'], (item, all) => !isNil(all) && includes(items(all, 'Cannot find has on type %s'), item)),
    slice: goFunction(['any', '...any'], slice),
    chunk: goFunction(['int', 'any'], chunk),
  }),
};
