// The functions of CEL and those Kubernetes adds to it: strings, lists, quantities, times, URLs.
import { timeZoneNamed, tryParseDuration } from '#stdlib';
import { addQuantity, maybeParseQuantity, parseQuantity, quantityValue, subtractQuantity } from '../quantity.ts';
import { maybeParseTime } from '../time.ts';
import { networkFunctions, networkMethods } from './networks.ts';
import { Double } from './syntax.ts';
import { urlFunctions, urlMethods } from './urls.ts';
import {
  CelQuantity,
  CelError,
  compare,
  Duration,
  equals,
  isMap,
  listOf,
  numberOf,
  Optional,
  stringOf,
  textOf,
  Timestamp,
  typeOf,
} from './values.ts';
import { libraryFunctions, libraryMethods } from './libraries.ts';

/** A CEL function's implementation. For a method, the first argument is the receiver. */
export type CelFunction = (...values: unknown[]) => unknown;

const noOverload = (): CelError => new CelError('no such overload');

const conversionError = (type: string): CelError => new CelError(`type conversion error from 'string' to '${type}'`);
/** Returns `parsed`. If it's undefined because parsing failed, throws CEL's error for a failed conversion from string to `type`. */
function converted<T>(parsed: T | undefined, type: string): T {
  if (parsed === undefined) throw conversionError(type);
  return parsed;
}
function int(value: unknown): number {
  const number = numberOf(value);
  if (number === undefined) throw noOverload();
  return number;
}

function amount(value: unknown): CelQuantity {
  if (!(value instanceof CelQuantity)) throw noOverload();
  return value;
}

function toInt(value: unknown): number {
  if (value instanceof Timestamp) return Math.floor(value.ms / 1000);
  const number = typeof value === 'string' ? (/^[+-]?\d+$/.test(value) ? Number(value) : NaN) : Math.trunc(int(value));
  if (Number.isNaN(number)) throw conversionError('int');
  return number;
}

function toDouble(value: unknown): Double {
  if (typeof value !== 'string') return new Double(int(value));
  if (/^nan$/i.test(value)) return new Double(NaN);
  if (/^[+-]?inf(inity)?$/i.test(value)) return new Double(value.startsWith('-') ? -Infinity : Infinity);
  if (!/^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(value) || !Number.isFinite(Number(value))) throw conversionError('double');
  return new Double(Number(value));
}

function toBool(value: unknown): boolean {
  if (typeof value === 'boolean') return value;
  if (['true', 't', '1', 'True', 'TRUE', 'T'].includes(stringOf(value))) return true;
  if (['false', 'f', '0', 'False', 'FALSE', 'F'].includes(stringOf(value))) return false;
  throw conversionError('bool');
}

function size(value: unknown): number {
  if (typeof value === 'string') return [...value].length;
  if (Array.isArray(value)) return value.length;
  if (isMap(value)) return Object.keys(value).length;
  throw noOverload();
}

function minOrMax(values: unknown, sign: number): unknown {
  const items = listOf(values);
  if (items.length === 0) throw new CelError(`${sign < 0 ? 'min' : 'max'} called on empty list`);
  return items.reduce((found, item) => ((compare(item, found) ?? 0) * sign > 0 ? item : found));
}

function sum(values: unknown): unknown {
  const items = listOf(values);
  const total = items.reduce<number>((whole, item) => whole + int(item), 0);
  return items.some((item) => item instanceof Double) ? new Double(total) : total;
}

const dates: Readonly<Record<string, (date: Date) => number>> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDate: (date) => date.getUTCDate(),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDayOfWeek: (date) => date.getUTCDay(),
  getDayOfYear: (date) => Math.floor((date.getTime() - Date.UTC(date.getUTCFullYear(), 0)) / 86_400_000),
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
  getSeconds: (date) => date.getUTCSeconds(),
  getMilliseconds: (date) => date.getUTCMilliseconds(),
};
const durationUnits: Readonly<Record<string, number>> = { getHours: 3_600_000, getMinutes: 60_000, getSeconds: 1_000, getMilliseconds: 1 };

/** Returns a time zone's UTC offset at a given time. `name` is an IANA name or an offset such as `-03:30`. */
function zoneOffsetMs(name: string, utcMs: number): number {
  const [, sign, hours, minutes] = /^([+-]?)(\d+):(\d+)$/.exec(name) ?? [];
  if (hours) return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  const zone = timeZoneNamed(name);
  if (!zone) throw new CelError(`unknown time zone ${name}`);
  return zone(utcMs);
}

function timeFunctions(): Record<string, CelFunction> {
  const found: Record<string, CelFunction> = {};
  for (const [name, read] of Object.entries(dates))
    found[name] = (value, zone) => {
      const unit = durationUnits[name];
      if (value instanceof Duration && unit && zone === undefined) return Math.trunc(value.ms / unit);
      if (!(value instanceof Timestamp)) throw noOverload();
      return read(new Date(value.ms + (zone ? zoneOffsetMs(stringOf(zone), value.ms) : 0)));
    };
  return found;
}

/** Functions without a receiver, such as `size(x)`. */
export const globalFunctions: Readonly<Record<string, CelFunction>> = Object.freeze({
  size,
  ...networkFunctions,
  ...urlFunctions,
  ...libraryFunctions,
  'jsonpatch.escapeKey': (key: unknown) => stringOf(key).replaceAll('~', '~0').replaceAll('/', '~1'),
  type: typeOf,
  dyn: (value: unknown) => value,
  string: textOf,
  int: toInt,
  uint: toInt,
  double: toDouble,
  bool: toBool,
  duration: (value: unknown) =>
    value instanceof Duration ? value : new Duration(converted(tryParseDuration(stringOf(value)), 'google.protobuf.Duration')),
  timestamp: (value: unknown) =>
    value instanceof Timestamp ? value : new Timestamp(converted(maybeParseTime(stringOf(value)), 'google.protobuf.Timestamp')),
  quantity: (value: unknown) => new CelQuantity(parseQuantity(stringOf(value))),
  isQuantity: (value: unknown) => maybeParseQuantity(stringOf(value)) !== undefined,
  isTimestamp: (value: unknown) => maybeParseTime(stringOf(value)) !== undefined,
});

/** Functions that are called on a value: `x.startsWith('a')`. */
export const methods: Readonly<Record<string, CelFunction>> = Object.freeze({
  size,
  ...timeFunctions(),
  ...networkMethods,
  ...urlMethods,
  ...libraryMethods,
  contains: (text: unknown, part: unknown) => stringOf(text).includes(stringOf(part)),
  startsWith: (text: unknown, part: unknown) => stringOf(text).startsWith(stringOf(part)),
  endsWith: (text: unknown, part: unknown) => stringOf(text).endsWith(stringOf(part)),
  charAt: (text: unknown, index: unknown) => stringOf(text).charAt(int(index)),
  indexOf: (value: unknown, part: unknown, from: unknown = 0) =>
    typeof value === 'string' ? value.indexOf(stringOf(part), int(from)) : listOf(value).findIndex((item) => equals(item, part)),
  lastIndexOf: (value: unknown, part: unknown, from: unknown = Infinity) =>
    typeof value === 'string'
      ? value.lastIndexOf(stringOf(part), int(from))
      : listOf(value)
          .map((item) => equals(item, part))
          .lastIndexOf(true),
  lowerAscii: (text: unknown) => stringOf(text).replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  upperAscii: (text: unknown) => stringOf(text).replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  trim: (text: unknown) => stringOf(text).trim(),
  replace(text: unknown, old: unknown, fresh: unknown, limit: unknown = -1) {
    const parts = stringOf(text).split(stringOf(old));
    const count = int(limit) < 0 ? parts.length : int(limit);
    return parts.reduce((whole, part, index) => whole + (index <= count ? stringOf(fresh) : stringOf(old)) + part);
  },
  split(text: unknown, separator: unknown, limit: unknown = -1) {
    const parts = stringOf(text).split(stringOf(separator));
    const most = int(limit);
    if (most < 0 || parts.length <= most) return parts;
    return most === 0 ? [] : [...parts.slice(0, most - 1), parts.slice(most - 1).join(stringOf(separator))];
  },
  substring: (text: unknown, start: unknown, end?: unknown) =>
    [...stringOf(text)].slice(int(start), end === undefined ? undefined : int(end)).join(''),
  join: (values: unknown, separator: unknown = '') => listOf(values).map(stringOf).join(stringOf(separator)),
  reverse: (value: unknown) => (typeof value === 'string' ? [...value].reverse().join('') : [...listOf(value)].reverse()),
  isSorted: (values: unknown) => listOf(values).every((item, index, all) => index === 0 || (compare(all[index - 1], item) ?? 0) <= 0),
  sum,
  min: (values: unknown) => minOrMax(values, -1),
  max: (values: unknown) => minOrMax(values, 1),
  isGreaterThan: (a: unknown, b: unknown) => compare(amount(a), amount(b)) === 1,
  isLessThan: (a: unknown, b: unknown) => compare(amount(a), amount(b)) === -1,
  compareTo: (a: unknown, b: unknown) => compare(amount(a), amount(b)),
  asInteger: (value: unknown) => Math.trunc(quantityValue(amount(value).quantity)),
  isInteger: (value: unknown) => amount(value).quantity.nanos % 1_000_000_000n === 0n,
  asApproximateFloat: (value: unknown) => new Double(Number(amount(value).quantity.nanos) / 1e9),
  sign: (value: unknown) => Math.sign(Number(amount(value).quantity.nanos)),
  add: (a: unknown, b: unknown) =>
    new CelQuantity(addQuantity(amount(a).quantity, b instanceof CelQuantity ? b.quantity : parseQuantity(int(b)))),
  sub: (a: unknown, b: unknown) =>
    new CelQuantity(subtractQuantity(amount(a).quantity, b instanceof CelQuantity ? b.quantity : parseQuantity(int(b)))),
  hasValue: (value: unknown) => value instanceof Optional && value.isPresent,
  value(value: unknown) {
    if (value instanceof Optional && value.isPresent) return value.value;
    throw new CelError('optional.none() dereference');
  },
  orValue: (value: unknown, other: unknown) => (value instanceof Optional && value.isPresent ? value.value : other),
  or: (value: unknown, other: unknown) => (value instanceof Optional && value.isPresent ? value : other),
});
