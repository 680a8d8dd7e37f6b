/**
 * The syntax of Helm's `--set` and its siblings, such as `a.b[0].c=1,d={x,y}`.
 * Each assignment is split into a flat path and a value. The path is looked up in the values, and the value is stored at its end.
 */
import { parseJson } from '#apimachinery';
import { isObject, quoteGo } from '#stdlib';
import type { Values } from '../chart/chart.ts';
import { HelmError } from '../command.ts';
import { getKey, goTypeName, setKey, withFloats } from './tables.ts';

/** Helm's limits for a list index and for the dots in a key. */
const INDEX_MAX = 65_536;
const LEVELS_MAX = 30;

/**
 * How to read the text after `=`: `json` parses it, `literal` takes all of it as is, and a function converts the text up to the next comma.
 */
export type ValueSyntax = 'json' | 'literal' | ((text: string) => unknown);

/** Converts the text of a `--set` value. Only booleans, null and whole numbers without a leading zero aren't strings. */
export function typedValue(text: string): unknown {
  const lower = text.toLowerCase();
  if (lower === 'true' || lower === 'false') return lower === 'true';
  if (lower === 'null') return null;
  if (!/^(?:0|[-+]\d+|[1-9]\d*)$/.test(text)) return text;
  const number = BigInt(text);
  return BigInt.asIntN(64, number) === number ? number : text;
}

const unescape = (text: string): string => text.replace(/\\([^]?)/g, '$1');

// In these patterns, `\\.?` is an escaped character. The patterns also match malformed text, so that the parser can report Helm's error.
const SEGMENT = /\.((?:\\.?|[^\\.[=,])*)|\[((?:\\.?|[^\\\]])*)(\]?)((?:\\.?|[^\\.[=])*)/gsy;
/** A path segment for `--set-literal`, in which backslashes and commas aren't special. */
const LITERAL_SEGMENT = /\.([^.[=]*)|\[([^\]]*)(\]?)([^.[=]*)/gy;
/** A list in braces, or a single value. */
const VALUE = /^(?:\{((?:\\.?|[^\\}]+)*)(\}?)|((?:\\.?|[^\\,]+)*)),?/s;
const LIST_ITEM = /((?:\\.|[^\\,])*),/gsy;
/** Matches the strings, brackets and other words of JSON, which is enough to find where a value ends. */
const JSON_TOKEN = /\s*("(?:[^"\\]|\\.)*"|[^\s",[\]{}]+|[^])/gy;

/** A path segment: `.name` or `[digits]`. `stray` is any text between the closing bracket and the next segment. */
type Segment = { readonly name: string } | { readonly digits: string; readonly isClosed: boolean; readonly stray: string };
/** The map key or list index that a path segment refers to. A newly created map or list isn't attached to its parent until `attach`. */
type Place = { readonly table: Values; readonly name: string } | { readonly list: unknown[]; readonly index: number };

function refuse(message: string): never {
  throw new HelmError(message);
}

function splitPath(text: string, isLiteral: boolean): [path: Segment[], rest: string] {
  const decode = isLiteral ? String : unescape;
  const matches = [...`.${text}`.matchAll(isLiteral ? LITERAL_SEGMENT : SEGMENT)];
  const path = matches.map(([, name, digits = '', bracket, stray = '']) =>
    name === undefined ? { digits: decode(digits), isClosed: !!bracket, stray: decode(stray) } : { name: decode(name) },
  );
  return [path, text.slice(matches.reduce((length, [whole]) => length + whole.length, -1))];
}

function splitJson(text: string): [value: unknown, rest: string] {
  let [end, depth] = [0, 0];
  for (const [whole, token] of text.matchAll(JSON_TOKEN)) {
    if (token === ',' && depth === 0) break;
    end += whole.length;
    depth += Number(token === '[' || token === '{') - Number(token === ']' || token === '}');
    if (depth <= 0) break;
  }
  try {
    return [withFloats(parseJson(text.slice(0, end) || 'null')), text.slice(end).replace(/^\s*,?/, '')];
  } catch (error) {
    throw error instanceof SyntaxError ? new HelmError(error.message) : error;
  }
}

function splitValue(text: string, syntax: ValueSyntax): [value: unknown, rest: string] {
  if (syntax === 'json') return splitJson(text.trimStart());
  if (syntax === 'literal' || text === '') return [text, ''];
  const [whole, items, brace, single] = VALUE.exec(text)!;
  if (brace === '') refuse("list must terminate with '}'");
  const convert = (item = ''): unknown => syntax(unescape(item));
  return [brace ? [...`${items},`.matchAll(LIST_ITEM)].map(([, item]) => convert(item)) : convert(single), text.slice(whole.length)];
}

/**
 * Returns the map or list stored at `place`, or `empty` if nothing is stored there. In a list, null counts as nothing, and so does any
 * other non-map item when a map is wanted. Throws for any other type mismatch.
 */
function containerAt<T extends Values | unknown[]>(place: Place, empty: T): T {
  const found = 'table' in place ? getKey(place.table, place.name) : (place.list[place.index] ?? undefined);
  const [actual, wanted] = [found === null ? 'nil' : goTypeName(found), goTypeName(empty)];
  if (actual === wanted) return found as T;
  if (found === undefined || ('list' in place && isObject(empty))) return empty;
  return refuse(`unable to parse key: interface conversion: interface {} is ${actual}, not ${wanted}`);
}

function placeOf(segment: Segment, parent: Place | undefined, root: Values): Place {
  if ('name' in segment) return { table: parent ? containerAt<Values>(parent, {}) : root, name: segment.name };
  const { digits, isClosed } = segment;
  if (!isClosed) refuse('error parsing index: EOF');
  if (!/^[-+]?\d+$/.test(digits)) refuse(`error parsing index: strconv.Atoi: parsing ${quoteGo(digits)}: invalid syntax`);
  return { list: containerAt<unknown[]>(parent!, []), index: Number(digits) };
}

function lookUp(root: Values, path: readonly Segment[]): Place[] {
  const places: Place[] = [];
  let levels = 0;
  for (const segment of path) {
    const parent = places.at(-1);
    const place = placeOf(segment, parent, root);
    // Count the nesting levels. A name and its first index, as in `a[0]`, are one level.
    if (parent && ('table' in place || 'list' in parent) && ++levels > LEVELS_MAX)
      refuse(`value name nested level is greater than maximum supported nested level of ${LEVELS_MAX}`);
    if ('index' in place && place.index < 0) refuse(`negative ${place.index} index not allowed`);
    if ('stray' in segment && segment.stray) refuse(`unexpected data at end of array index: ['${[...segment.stray].join("' '")}']`);
    places.push(place);
  }
  return places;
}

const containerOf = (place: Place): unknown => ('table' in place ? place.table : place.list);

/** Stores a value. Helm discards it if the name is empty. */
function store(place: Place, value: unknown): void {
  if ('list' in place) {
    const { list, index } = place;
    if (index > INDEX_MAX) refuse(`index of ${index} is greater than maximum supported index of ${INDEX_MAX}`);
    while (list.length < index) list.push(null);
    list[index] = value;
  } else if (place.name) setKey(place.table, place.name, value);
}

/**
 * Stores each map or list along a path in its parent, innermost first. `endsInDot` is for a path such as `a.`, whose last, empty map is
 * dropped instead of being an error.
 */
function attach(places: readonly Place[], endsInDot: boolean): void {
  for (let at = places.length - 1; at > 0; at--) {
    const [parent, container] = [places[at - 1]!, containerOf(places[at]!)];
    if ('list' in parent || !isObject(container) || Object.keys(container).length > 0) store(parent, container);
    else if (!endsInDot || at < places.length - 1) refuse(`key map ${quoteGo(parent.name)} has no value`);
  }
}

/** Applies the assignments in `text` to `into`. Throws HelmError. */
export function applyAssignments(into: Values, text: string, syntax: ValueSyntax): void {
  while (text) {
    const [path, tail] = splitPath(text, syntax === 'literal');
    const places = lookUp(into, path);
    const target = places.at(-1)!;
    const [value, rest] = tail.startsWith('=') ? splitValue(tail.slice(1), syntax) : [];
    if (rest !== undefined) store(target, value);
    else if ('name' in target && (target.name || tail)) refuse(`key ${quoteGo(target.name)} has no value${tail && ' (cannot end with ,)'}`);
    attach(places, !tail && text.endsWith('.'));
    text = rest ?? '';
  }
}
