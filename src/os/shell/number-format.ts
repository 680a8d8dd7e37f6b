/**
 * Parses and formats numbers as C's printf does. It computes with exact fractions, because bash uses long doubles, which are more precise
 * than JavaScript's numbers.
 */

/** The parts of a conversion such as `%-8.2f`, without its width. */
export interface NumberFormat {
  readonly flags: string;
  readonly precision: number | undefined;
  readonly letter: string;
}

type Fraction = readonly [numerator: bigint, denominator: bigint];

export const INTEGER_PREFIX = /^\s*([-+]?)(0x[\da-f]+|0[0-7]*|\d+)/i;
export const FLOAT_PREFIX = /^\s*([-+]?)(0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|inf(?:inity)?|nan)/i;
/** The most digits that are computed exactly. Any further ones are printed as zeros. */
const DIGITS_MAX = 1_100;

const signOf = (isNegative: boolean, flags: string): string =>
  isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';

export function formatInteger(value: bigint, { flags, precision, letter }: NumberFormat): string {
  const isSigned = 'di'.includes(letter);
  const size = !isSigned ? BigInt.asUintN(64, value) : value < 0n ? -value : value;
  const base = letter === 'o' ? 8 : 'xX'.includes(letter) ? 16 : 10;
  let digits = (size === 0n ? '' : size.toString(base)).padStart(precision ?? 1, '0');
  if (flags.includes('#') && base === 8) digits = digits.replace(/^0?/, '0');
  if (flags.includes('#') && base === 16 && size !== 0n) digits = `0x${digits}`;
  return isSigned ? signOf(value < 0n, flags) + digits : letter === 'X' ? digits.toUpperCase() : digits;
}

const scale = ([top, bottom]: Fraction, base: bigint, exponent: number): Fraction =>
  exponent < 0 ? [top, bottom * base ** BigInt(-exponent)] : [top * base ** BigInt(exponent), bottom];

/** Rounds a fraction to the nearest integer, and a tie to the even one. */
function round([top, bottom]: Fraction): bigint {
  const whole = top / bottom;
  return 2n * (top % bottom) + (whole % 2n) > bottom ? whole + 1n : whole;
}

/** Returns the exponent of the leading digit: 0 for the ones, 1 for the tens, and so on. */
function magnitudeOf(value: Fraction, base: number): number {
  if (value[0] === 0n) return 0;
  const guess = value[0].toString(base).length - value[1].toString(base).length;
  const [top, bottom] = scale(value, BigInt(base), -guess);
  return top < bottom ? guess - 1 : guess;
}

/** Returns the nearest number that has `bits` binary digits. */
function nearestFloat(text: string, bits: number): Fraction {
  if (Number(text) === 0) return [0n, 1n];
  const short = text.length > DIGITS_MAX ? String(Number(text)) : text;
  const [, whole = short, decimals = '', exponent = '0'] = /^(\d*)\.?(\d*)(?:e(.*))?$/i.exec(short) ?? [];
  const exact = scale([BigInt(whole + decimals), 1n], 10n, Number(exponent) - decimals.length);
  const shift = bits - 1 - magnitudeOf(exact, 2);
  return scale([round(scale(exact, 2n, shift)), 1n], 2n, -shift);
}

function fixedPoint(value: Fraction, decimals: number): string {
  const exact = Math.min(decimals, DIGITS_MAX);
  const digits = String(round(scale(value, 10n, exact))).padStart(exact + 1, '0');
  return `${digits.slice(0, digits.length - exact)}.${digits.slice(digits.length - exact).padEnd(decimals, '0')}`;
}

function formatFinite(value: Fraction, { flags, precision = 6, letter }: NumberFormat): string {
  const style = letter.toLowerCase();
  const trim = (text: string): string =>
    flags.includes('#') ? text : (style === 'g' ? text.slice(0, DIGITS_MAX).replace(/0+$/, '') : text).replace(/\.$/, '');
  if (style === 'f') return trim(fixedPoint(value, precision));
  const decimals = style === 'g' ? Math.max(precision - 1, 0) : precision;
  let exponent = magnitudeOf(value, 10);
  const mantissa = (): string => fixedPoint(scale(value, 10n, -exponent), decimals);
  if (mantissa().startsWith('10')) exponent++;
  if (style === 'g' && exponent >= -4 && exponent <= decimals) return trim(fixedPoint(value, decimals - exponent));
  return `${trim(mantissa())}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

/** Formats the number that `text` starts with. `bits` is 53 for C's double, and 64 for its long double. */
export function formatFloat(text: string, format: NumberFormat, bits: number): string {
  const [, sign, size = '0'] = FLOAT_PREFIX.exec(text) ?? [];
  const digits = Number.isFinite(Number(size)) ? formatFinite(nearestFloat(size, bits), format) : /^n/i.test(size) ? 'nan' : 'inf';
  return signOf(sign === '-', format.flags) + ('EFG'.includes(format.letter) ? digits.toUpperCase() : digits);
}
