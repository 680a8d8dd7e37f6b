/** Sprig's arithmetic and conversions. They accept any value, and treat one that isn't numeric as 0. */
import { fail, floatOf, GoFloat, goFunction, goText, isWhole, typed, type GoFunction, type GoFunctions } from '#stdlib/template';
import { checkListLength, int64 } from '../data.ts';

const INT64_MIN = -(2n ** 63n);
const INTEGER = /^([-+]?)(0x(?:_?[\da-f]){1,64}|0b(?:_?[01]){1,64}|0o(?:_?[0-7]){1,64}|0(?:_?[0-7]){0,64}|[1-9](?:_?\d){0,64})(?:\.0+)?$/i;
const FLOAT = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i;
/** The decimal places that a division keeps. */
const DIVISION_PLACES = 16;

const fits = (value: bigint): boolean => value === BigInt.asIntN(64, value);

/** Converts any value to an integer. A string is read as a Go literal, so `010` is octal and gives 8. */
export function toInteger(value: unknown): bigint {
  if (isWhole(value) || typeof value === 'boolean') return BigInt(value);
  const float = floatOf(value);
  if (float !== undefined) return Math.abs(float) < 2 ** 63 ? BigInt(Math.trunc(float)) : INT64_MIN;
  const [, sign, digits] = (typeof value === 'string' && INTEGER.exec(value)) || [];
  if (digits === undefined) return 0n;
  const result = BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return fits(result) ? result : 0n;
}

function toFloat(value: unknown): number {
  if (typeof value === 'string') return FLOAT.test(value) && Number.isFinite(Number(value)) ? Number(value) : 0;
  return isWhole(value) || typeof value === 'boolean' ? Number(value) : (floatOf(value) ?? 0);
}

/** Go's `strconv.Atoi` without its error. */
export function parseDecimal(text: string): bigint {
  const value = /^[-+]?\d{1,64}$/.test(text) ? BigInt(text) : 0n;
  return fits(value) ? value : value < 0n ? INT64_MIN : -INT64_MIN - 1n;
}

/** A decimal number, `digits` × 10^`exponent`. Sprig calculates in decimal, so that `addf 0.1 0.2` is exactly 0.3. */
type Decimal = readonly [digits: bigint, exponent: number];

function toDecimal(value: unknown): Decimal {
  const float = toFloat(value);
  if (!Number.isFinite(float)) fail(`Cannot create a Decimal from ${goText(value)}`);
  const [mantissa = '', exponent] = float.toExponential().split('e');
  const [whole = '', fraction = ''] = mantissa.split('.');
  return [BigInt(whole + fraction), Number(exponent) - fraction.length];
}

const shifted = (digits: bigint, places: number): bigint => digits * 10n ** BigInt(Math.max(places, 0));

const sum = ([a, x]: Decimal, [b, y]: Decimal): Decimal => [shifted(a, x - y) + shifted(b, y - x), Math.min(x, y)];

function quotient([a, x]: Decimal, [b, y]: Decimal): Decimal {
  if (b === 0n) fail('decimal division by 0');
  const places = x - y + DIVISION_PLACES;
  const doubled = (2n * shifted(a, places)) / shifted(b, -places);
  return [(doubled + (doubled < 0n ? -1n : 1n)) / 2n, -DIVISION_PLACES];
}

function calculate(values: readonly unknown[], operation: (a: Decimal, b: Decimal) => Decimal): GoFloat {
  const [digits, exponent] = values.map(toDecimal).reduce((a, b) => operation(a, b));
  return new GoFloat(Number(`${digits}e${exponent}`));
}

function round(value: unknown, places: number, threshold = 0.5): GoFloat {
  const scaled = toFloat(value) * 10 ** places;
  return new GoFloat((scaled % 1 >= threshold ? Math.ceil(scaled) : Math.floor(scaled)) / 10 ** places);
}

function steps(start: number, stop: number, step: number): bigint[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((stop - start) / step));
  checkListLength(length);
  return typed(
    Array.from({ length }, (_, at) => BigInt(start + at * step)),
    { name: '[]int' },
  );
}

function sequence(...bounds: number[]): string {
  if (bounds.length === 0 || bounds.length > 3) return '';
  const [start, end] = [bounds.length === 1 ? 1 : bounds[0]!, bounds.at(-1)!];
  const direction = end < start ? -1 : 1;
  return steps(start, end + direction, bounds.length === 3 ? bounds[1]! : direction).join(' ');
}

type Operation = (a: bigint, b: bigint) => bigint;
const fold = (values: readonly unknown[], operation: Operation): unknown => int64(values.map(toInteger).reduce((a, b) => operation(a, b)));
const ofTwo = (operation: Operation): GoFunction => goFunction(['any', 'any'], (...values) => fold(values, operation));
const ofMany = (operation: Operation): GoFunction => goFunction(['any', '...any'], (...values) => fold(values, operation));
const divisor = (value: bigint): bigint => value || fail('runtime error: integer divide by zero');
const max = ofMany((a, b) => (a > b ? a : b));

export const NUMBER_FUNCTIONS: GoFunctions = {
  int: goFunction(['any'], toInteger),
  int64: goFunction(['any'], (value) => int64(toInteger(value))),
  float64: goFunction(['any'], (value) => new GoFloat(toFloat(value))),
  atoi: goFunction(['string'], parseDecimal),
  toDecimal: goFunction(['any'], (value) =>
    /^[-+]?[0-7]+$/.test(goText(value)) ? int64(toInteger(goText(value).replace(/\d/, '0$&'))) : 0,
  ),
  add: goFunction(['...any'], (...values) => fold([0, ...values], (a, b) => a + b)),
  add1: goFunction(['any'], (value) => int64(toInteger(value) + 1n)),
  sub: ofTwo((a, b) => a - b),
  mul: ofMany((a, b) => a * b),
  div: ofTwo((a, b) => a / divisor(b)),
  mod: ofTwo((a, b) => a % divisor(b)),
  max,
  biggest: max,
  min: ofMany((a, b) => (a < b ? a : b)),
  addf: goFunction(['...any'], (...values) => calculate([0, ...values], sum)),
  add1f: goFunction(['any'], (value) => calculate([value, 1], sum)),
  subf: goFunction(['any', '...any'], (...values) => calculate(values, (a, [b, y]) => sum(a, [-b, y]))),
  mulf: goFunction(['any', '...any'], (...values) => calculate(values, ([a, x], [b, y]) => [a * b, x + y])),
  divf: goFunction(['any', '...any'], (...values) => calculate(values, quotient)),
  maxf: goFunction(['any', '...any'], (...values) => new GoFloat(Math.max(...values.map(toFloat)))),
  minf: goFunction(['any', '...any'], (...values) => new GoFloat(Math.min(...values.map(toFloat)))),
  ceil: goFunction(['any'], (value) => new GoFloat(Math.ceil(toFloat(value)))),
  floor: goFunction(['any'], (value) => new GoFloat(Math.floor(toFloat(value)))),
  round: goFunction(['any', 'int', '...float64'], (value, places, ...thresholds) => round(value, places, thresholds[0])),
  until: goFunction(['int'], (count) => steps(0, count, Math.sign(count))),
  untilStep: goFunction(['int', 'int', 'int'], steps),
  seq: goFunction(['...int'], sequence),
};
