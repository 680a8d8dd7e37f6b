/** The table of jq's functions. */
import { isObject } from '#stdlib';
import { formatDate } from '../date/format.ts';
import { COLLECTION_FUNCTIONS, keysOf } from './collections.ts';
import { operands, pathsOf, results, run, step, type Builtin, type Item, type Scope } from './evaluate.ts';
import { changeAt, deletePaths, valueAt, type Path } from './paths.ts';
import type { Filter } from './syntax.ts';
import { bounded, compare, format, isTrue, JqError, operate, shown, sortedKeys, textOf, typeOf, type Fields } from './values.ts';
import { regexFunctions } from './regex-functions.ts';
import { selected, SELECTION_FUNCTIONS } from './selection.ts';

/** How deep recurse, repeat, while and until may go. */
const RECURSION_MAX = 100_000;

/** Defines a builtin that depends only on its input value. */
const plain =
  (compute: (value: unknown) => unknown): Builtin =>
  ({ value }) => [{ value: compute(value) }];

/** Reports its input, or each result of its argument, and passes the input on. */
const debug: Builtin = function* (item, [message], scope) {
  for (const value of message ? results(message, item.value, scope) : [item.value]) scope.onDebug?.(value);
  yield item;
};

/** Defines a builtin that calls `compute` for each combination of its arguments' values. */
const withArgumentValues = (compute: (value: unknown, ...args: unknown[]) => unknown): Builtin =>
  function* ({ value }, args, scope) {
    const combine = function* (at: number, sofar: readonly unknown[]): Generator<Item> {
      const arg = args[at];
      if (!arg) yield { value: compute(value, ...sofar) };
      else for (const one of results(arg, value, scope)) yield* combine(at + 1, [...sofar, one]);
    };
    yield* combine(0, []);
  };

function lengthOf(value: unknown): number {
  if (value === null || value === undefined) return 0;
  if (typeof value === 'number') return Math.abs(value);
  if (typeof value === 'string') return [...value].length;
  if (typeof value === 'object') return Object.keys(value).length;
  throw new JqError(`${shown(value)} has no length`);
}

function listOf(value: unknown, what: string): unknown[] {
  if (!Array.isArray(value)) throw new JqError(`${shown(value)} cannot be ${what}, as it is not an array`);
  return value as unknown[];
}

function stringOf(value: unknown, what: string): string {
  if (typeof value !== 'string') throw new JqError(`${what} input must be a string`);
  return value;
}

function numberFrom(value: unknown): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'string' && value.trim() !== '' && Number.isFinite(Number(value))) return Number(value);
  throw new JqError(`${shown(value)} cannot be parsed as a number`);
}

function fromJson(value: unknown): unknown {
  try {
    return JSON.parse(stringOf(value, 'fromjson'));
  } catch (error) {
    if (error instanceof SyntaxError) throw new JqError(`${textOf(value)} (while parsing '${textOf(value)}')`);
    throw error;
  }
}

function absolute(item: Item): Item[] {
  const { value } = item;
  if (['null', 'boolean'].includes(typeOf(value))) throw new JqError(`${shown(value)} cannot be negated`);
  return [typeof value === 'number' && value < 0 ? { value: -value } : item];
}

const has = (value: unknown, key: unknown): boolean =>
  Array.isArray(value)
    ? typeof key === 'number' && key >= 0 && key < value.length
    : isObject(value) && Object.hasOwn(value, String(key as string));

function contains(a: unknown, b: unknown): boolean {
  if (typeof a === 'string' && typeof b === 'string') return a.includes(b);
  if (Array.isArray(a) && Array.isArray(b))
    return b.every((one) => a.some((other) => typeOf(one) === typeOf(other) && contains(other, one)));
  if (isObject(a) && isObject(b)) return Object.keys(b).every((key) => Object.hasOwn(a, key) && contains(a[key], b[key]));
  if (typeOf(a) !== typeOf(b)) throw new JqError(`${shown(a)} and ${shown(b)} cannot have their containment checked`);
  return compare(a, b) === 0;
}

function flatten(value: unknown, depth: number): unknown[] {
  return listOf(value, 'flattened').flatMap((item) => (Array.isArray(item) && depth > 0 ? flatten(item, depth - 1) : [item]));
}

function indices(value: unknown, of: unknown): unknown {
  if (value === null) return null;
  if (typeof value === 'string' && typeof of === 'string') {
    if (of === '') return [];
    const found: number[] = [];
    for (let at = value.indexOf(of); at >= 0; at = value.indexOf(of, at + 1)) found.push(at);
    return found;
  }
  if (Array.isArray(of)) return valueAt(value, of);
  return listOf(value, 'searched').flatMap((item, at) => (compare(item, of) === 0 ? [at] : []));
}

/** Pairs each array element with the filter's outputs for it, and sorts by those. */
function keyed(value: unknown, filter: Filter, scope: Scope, what: string): { item: unknown; key: unknown }[] {
  return listOf(value, what)
    .map((item) => ({ item, key: [...results(filter, item, scope)] as unknown }))
    .sort((a, b) => compare(a.key, b.key));
}

function groups(value: unknown, filter: Filter, scope: Scope): unknown[][] {
  const all: { key: unknown; items: unknown[] }[] = [];
  for (const { item, key } of keyed(value, filter, scope, 'grouped')) {
    const last = all.at(-1);
    if (last && compare(last.key, key) === 0) last.items.push(item);
    else all.push({ key, items: [item] });
  }
  return all.map(({ items }) => items);
}

/** Finds an array's least or greatest element. On a tie, `least` returns the first one and `greatest` the last. */
const extreme =
  (end: 'least' | 'greatest'): Builtin =>
  ({ value }, [filter], scope) => {
    let best: { readonly element: unknown; readonly key: unknown } | undefined;
    for (const element of listOf(value, 'sorted')) {
      const key = filter ? [...results(filter, element, scope)] : element;
      if (!best || (compare(key, best.key) < 0 ? 'least' : 'greatest') === end) best = { element, key };
    }
    return [{ value: best?.element ?? null }];
  };

function strftime(value: unknown, layout: unknown): string {
  const date = new Date(numberFrom(value) * 1000);
  if (Number.isNaN(date.getTime())) throw new JqError('error converting number of seconds since epoch to datetime');
  return formatDate(date.getTime(), stringOf(layout, 'strftime/1'));
}

const toDate = (value: unknown): string => strftime(value, '%Y-%m-%dT%H:%M:%SZ');

function fromDate(value: unknown): number {
  const text = stringOf(value, 'fromdate');
  const ms = Date.parse(text);
  if (Number.isNaN(ms)) throw new JqError(`date "${text}" does not match format "%Y-%m-%dT%H:%M:%SZ"`);
  return Math.floor(ms / 1000);
}

function* numbersBetween(start: number, end: number, stride: number, scope: Scope): Generator<Item> {
  for (let at = start; stride > 0 ? at < end : at > end; at += stride) {
    step(scope);
    yield { value: at };
  }
}

/** Implements `range(from; to; by)` for each combination of the arguments' values. */
const range: Builtin = function* ({ value }, [first, second, third], scope) {
  const steps = third ? results(third, value, scope) : [1];
  for (const by of steps)
    for (const to of results(second!, value, scope))
      for (const from of results(first!, value, scope)) yield* numbersBetween(numberFrom(from), numberFrom(to), numberFrom(by), scope);
};

const first: Builtin = function* (item, [filter], scope) {
  for (const one of run(filter!, item, scope)) {
    yield one;
    return;
  }
};

/** Implements `recurse(f)` depth first. It uses an explicit stack, because each iteration of `repeat`, `while` and `until` adds a level. */
function* descend(item: Item, next: (item: Item) => Iterator<Item>): Generator<Item> {
  const open: Iterator<Item>[] = [[item].values()];
  for (let innermost = open.at(-1); innermost; innermost = open.at(-1)) {
    const result = innermost.next();
    if (result.done) open.pop();
    else {
      yield result.value;
      if (open.push(next(result.value)) > RECURSION_MAX) throw new JqError(`stopped after ${RECURSION_MAX} levels of recursion`);
    }
  }
}

const repeat: Builtin = (item, [filter], scope) => descend(item, (from) => run(filter!, from, scope));

const repeatWhile: Builtin = function* (item, [condition, filter], scope) {
  const passing = (items: Iterable<Item>): Generator<Item> => selected(items, condition!, scope);
  for (const start of passing([item])) yield* descend(start, (from) => passing(run(filter!, from, scope)));
};

const until: Builtin = function* (item, [condition, update], scope) {
  const isDone = ({ value }: Item): boolean => isTrue(results(condition!, value, scope).next().value);
  for (const one of descend(item, (from) => (isDone(from) ? [].values() : run(update!, from, scope)))) if (isDone(one)) yield one;
};

const valueFunctions: readonly (readonly [string, (value: unknown) => unknown])[] = [
  ['length', lengthOf],
  ['utf8bytelength', (value) => new TextEncoder().encode(stringOf(value, 'utf8bytelength')).length],
  ['keys', (value) => keysOf(value).sort(compare)],
  ['keys_unsorted', keysOf],
  ['type', typeOf],
  ['not', (value) => !isTrue(value)],
  ['tostring', textOf],
  ['tonumber', numberFrom],
  ['tojson', (value) => JSON.stringify(bounded(value) ?? null)],
  ['fromjson', fromJson],
  ['add', (value) => (isObject(value) ? Object.values(value) : listOf(value, 'added')).reduce((sum, one) => operate('+', sum, one), null)],
  ['sort', (value) => [...listOf(value, 'sorted')].sort(compare)],
  ['unique', (value) => [...listOf(value, 'sorted')].sort(compare).filter((one, at, all) => at === 0 || compare(one, all[at - 1]) !== 0)],
  ['reverse', (value) => (typeof value === 'string' ? [...value].reverse().join('') : [...((value ?? []) as unknown[])].reverse())],
  ['flatten', (value) => flatten(bounded(value), Infinity)],
  [
    'transpose',
    (value) =>
      Array.from({ length: Math.max(0, ...(value as unknown[][]).map((row) => row.length)) }, (_, at) =>
        (value as unknown[][]).map((row) => row[at] ?? null),
      ),
  ],
  ['floor', (value) => Math.floor(numberFrom(value))],
  ['ceil', (value) => Math.ceil(numberFrom(value))],
  ['round', (value) => Math.round(numberFrom(value))],
  ['sqrt', (value) => Math.sqrt(numberFrom(value))],
  ['isnan', (value) => Number.isNaN(value)],
  ['isinfinite', (value) => value === Infinity || value === -Infinity],
  ['ascii_downcase', (value) => stringOf(value, 'ascii_downcase').replace(/[A-Z]/g, (char) => char.toLowerCase())],
  ['ascii_upcase', (value) => stringOf(value, 'ascii_upcase').replace(/[a-z]/g, (char) => char.toUpperCase())],
  ['trim', (value) => stringOf(value, 'trim').trim()],
  ['ltrim', (value) => stringOf(value, 'trim').trimStart()],
  ['rtrim', (value) => stringOf(value, 'trim').trimEnd()],
  ['explode', (value) => [...stringOf(value, 'explode')].map((char) => char.codePointAt(0))],
  ['implode', (value) => String.fromCodePoint(...(value as number[]))],
  ['ascii', (value) => String.fromCodePoint(value as number)],
  ['fromdate', fromDate],
  ['fromdateiso8601', fromDate],
  ['todate', toDate],
  ['todateiso8601', toDate],
];

const argumentFunctions: readonly (readonly [string, (value: unknown, ...args: never[]) => unknown])[] = [
  ['has/1', has],
  ['in/1', (key, collection: unknown) => has(collection, key)],
  ['inside/1', (part, whole: unknown) => contains(whole, part)],
  ['contains/1', contains],
  ['startswith/1', (value, text: unknown) => stringOf(value, 'startswith()').startsWith(stringOf(text, 'startswith()'))],
  ['endswith/1', (value, text: unknown) => stringOf(value, 'endswith()').endsWith(stringOf(text, 'endswith()'))],
  [
    'ltrimstr/1',
    (value, text: unknown) =>
      typeof value === 'string' && typeof text === 'string' && value.startsWith(text) ? value.slice(text.length) : value,
  ],
  [
    'rtrimstr/1',
    (value, text: unknown) =>
      typeof value === 'string' && typeof text === 'string' && text && value.endsWith(text) ? value.slice(0, -text.length) : value,
  ],
  ['split/1', (value, separator: unknown) => (value === '' ? [] : stringOf(value, 'split').split(stringOf(separator, 'split')))],
  [
    'join/1',
    (value, separator: unknown) =>
      listOf(value, 'joined')
        .map((item) => (item === null ? '' : textOf(item)))
        .join(stringOf(separator, 'join')),
  ],
  ['flatten/1', (value, depth: unknown) => flatten(bounded(value), numberFrom(depth))],
  ['indices/1', indices],
  ['index/1', (value, of: unknown) => valueAt(indices(value, of), 0)],
  ['rindex/1', (value, of: unknown) => valueAt(indices(value, of), -1)],
  [
    'getpath/1',
    (value, path: Path) => path.reduce<unknown>((of, key) => (of === null || of === undefined ? null : valueAt(of, key)), value),
  ],
  ['setpath/2', (value, path: Path, to: unknown) => changeAt(value, path, () => to)],
  ['delpaths/1', deletePaths as (value: unknown, paths: Path[]) => unknown],
  ['pow/2', (_, base: number, exponent: number) => base ** exponent],
  ['strftime/1', strftime],
  ['todate/1', strftime],
  ['splits/0', (value) => value],
];

/** jq's built-in functions, by name and number of arguments, such as `map/1`. */
export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  ...valueFunctions.map(([name, compute]): [string, Builtin] => [`${name}/0`, plain(compute)]),
  ...argumentFunctions.map(([name, compute]): [string, Builtin] => [
    name,
    withArgumentValues(compute as (value: unknown, ...args: unknown[]) => unknown),
  ]),
  ...regexFunctions(withArgumentValues),
  ...Object.entries(COLLECTION_FUNCTIONS),
  ...Object.entries(SELECTION_FUNCTIONS),
  ['debug/0', debug],
  ['debug/1', debug],
  ['ascii_only/0', (item) => [item]],
  ['abs/0', absolute],
  ['empty/0', () => []],
  [
    'error/0',
    ({ value }) => {
      throw new JqError(value);
    },
  ],
  [
    'error/1',
    (item, [messages], scope) => {
      const [message] = operands(messages!, item, scope);
      if (message) throw new JqError(message.value);
      return [];
    },
  ],
  ['path/1', ({ value }, [filter], scope) => [...pathsOf(filter!, value, scope)].map((path) => ({ value: path }))],
  ['sort_by/1', ({ value }, [filter], scope) => [{ value: keyed(value, filter!, scope, 'sorted').map(({ item }) => item) }]],
  ['group_by/1', ({ value }, [filter], scope) => [{ value: groups(value, filter!, scope) }]],
  ['unique_by/1', ({ value }, [filter], scope) => [{ value: groups(value, filter!, scope).map(([element]) => element) }]],
  ['min/0', extreme('least')],
  ['min_by/1', extreme('least')],
  ['max/0', extreme('greatest')],
  ['max_by/1', extreme('greatest')],
  ['recurse/1', repeat],
  ['repeat/1', repeat],
  ['while/2', repeatWhile],
  ['until/2', until],
  [
    'range/1',
    function* (item, [ends], scope) {
      for (const { value } of operands(ends!, item, scope)) yield* numbersBetween(0, numberFrom(value), 1, scope);
    },
  ],
  ['range/2', range],
  ['range/3', range],
  ['infinite/0', () => [{ value: Infinity }]],
  ['nan/0', () => [{ value: NaN }]],
  ['first/1', first],
  ['last/1', (item, [filter], scope) => [...run(filter!, item, scope)].slice(-1)],
  [
    'limit/2',
    function* (item, [count, filter], scope) {
      for (const limit of results(count!, item.value, scope)) {
        let left = numberFrom(limit);
        if (left <= 0) continue;
        for (const one of run(filter!, item, scope)) {
          yield one;
          if (--left <= 0) break;
        }
      }
    },
  ],
  ['isempty/1', (item, [filter], scope) => [{ value: run(filter!, item, scope).next().done === true }]],
  ['input/0', (_item, _args, { inputs }) => [{ value: inputs.next() }]],
  [
    'inputs/0',
    function* (_item, _args, { inputs }) {
      while (!inputs.isEmpty) yield { value: inputs.next() };
    },
  ],
  ['env/0', (_item, _args, { variables }) => [{ value: variables.get('ENV')?.value }]],
  ['now/0', (_item, _args, { variables }) => [{ value: variables.get('__now')?.value }]],
  ['format/1', withArgumentValues((value, name) => format(textOf(name), value))],
  ['tosorted/0', plain((value) => sortedKeys(value) as Fields)],
]);
