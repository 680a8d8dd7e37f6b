/** jq's functions that select and test values. The selecting ones pass on the item itself, so it keeps its path or its YAML node. */
import { membersOf } from './collections.ts';
import { operands, recurse, run, step, type Builtin, type Item, type Scope } from './evaluate.ts';
import type { Filter } from './syntax.ts';
import { compare, isCollection, isTrue, JqError, typeOf } from './values.ts';

/** Yields each item once for every true output of the condition. */
export function* selected(items: Iterable<Item>, condition: Filter, scope: Scope): Generator<Item> {
  for (const item of items) for (const { value } of operands(condition, item, scope)) if (isTrue(value)) yield item;
}

const only =
  (test: (value: unknown) => boolean): Builtin =>
  (item) =>
    test(item.value) ? [item] : [];

/** Like `Array.some`, for an iterable. It stops at the first match, so the iterable can be endless. */
function some(items: Iterable<Item>, test: (item: Item) => boolean): boolean {
  for (const item of items) if (test(item)) return true;
  return false;
}

/**
 * Implements `any` (`sought` is true) and `all` (false). The last argument is the condition, and an optional first one generates the values
 * instead of `.[]`.
 */
const quantifier =
  (sought: boolean): Builtin =>
  (item, args, scope) => {
    const [source, condition = { type: 'identity' } as const] = [args.at(-2), args.at(-1)];
    const candidates = source ? operands(source, item, scope) : membersOf(item, scope);
    const isFound = some(candidates, (candidate) => some(run(condition, candidate, scope), ({ value }) => isTrue(value) === sought));
    return [{ value: isFound === sought }];
  };

const isAmong: Builtin = (item, args, scope) => {
  const candidates = args.length > 1 ? operands(args[0]!, item, scope) : [item];
  return [{ value: some(candidates, (a) => some(operands(args.at(-1)!, item, scope), (b) => compare(a.value, b.value) === 0)) }];
};

const pathsWhere = (test: (value: unknown) => boolean): Builtin =>
  function* ({ value }, [condition], scope) {
    const descendants = recurse({ value, path: [] }, scope);
    descendants.next(); // The root isn't listed.
    for (const found of condition ? selected(descendants, condition, scope) : descendants) {
      step(scope);
      if (test(found.value)) yield { value: found.path };
    }
  };

export const SELECTION_FUNCTIONS: Readonly<Record<string, Builtin>> = {
  'select/1': (item, [condition], scope) => selected([item], condition!, scope),
  ...Object.fromEntries(
    ['null', 'boolean', 'number', 'string', 'array', 'object'].map((type) => [`${type}s/0`, only((value) => typeOf(value) === type)]),
  ),
  'values/0': only((value) => typeOf(value) !== 'null'),
  'iterables/0': only(isCollection),
  'objects_or_arrays/0': only(isCollection),
  'scalars/0': only((value) => !isCollection(value)),
  'finites/0': only((value) => typeof value !== 'number' || Number.isFinite(value)),
  'first/0': (item, _, { model }) => model.index(item, { value: 0 }),
  'last/0': (item, _, { model }) => model.index(item, { value: -1 }),
  *'nth/1'(item, [positions], scope) {
    for (const position of operands(positions!, item, scope)) yield* scope.model.index(item, position);
  },
  'recurse/0': (item, _, scope) => recurse(item, scope),
  'paths/0': pathsWhere(() => true),
  'paths/1': pathsWhere(() => true),
  'leaf_paths/0': pathsWhere((value) => isTrue(value) && !isCollection(value)),
  'any/0': quantifier(true),
  'any/1': quantifier(true),
  'any/2': quantifier(true),
  'all/0': quantifier(false),
  'all/1': quantifier(false),
  'all/2': quantifier(false),
  'IN/1': isAmong,
  'IN/2': isAmong,
  *'isvalid/1'(item, [filter], scope) {
    const outputs = run(filter!, item, scope);
    try {
      while (!outputs.next().done) yield { value: true };
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      yield { value: false };
    }
  },
};
