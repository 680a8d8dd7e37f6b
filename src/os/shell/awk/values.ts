/** awk's values: numbers, strings, and text from input that counts as a number where it looks like one. */
import { formatWithoutEscapes } from '../printf.ts';

/** Text from a field or from `getline`. It compares as a number if it looks like one. */
export class InputText {
  readonly isNumber: boolean;
  /** With `allowsReturn`, a number followed by a carriage return still counts as a number, as in BusyBox but not in mawk. */
  constructor(
    readonly text: string,
    allowsReturn: boolean,
  ) {
    this.isNumber = /^[ \t]*[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?[ \t\r]*$/.test(text) && (allowsReturn || !text.includes('\r'));
  }
}

/** An unset variable is undefined, which acts as both 0 and "". */
export type Value = number | string | InputText | undefined;

export function numberOf(value: Value): number {
  if (typeof value === 'number') return value;
  const text = value instanceof InputText ? value.text : (value ?? '');
  return Number(/^\s*[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?/.exec(text)?.[0] ?? 0);
}

/**
 * Formats a number with 40 digits for printf, which parses it again. With fewer, 2.675 (stored as 2.67499…) would be rounded the wrong way.
 */
export const exactDigits = (value: number): string => (Object.is(value, -0) ? '-0' : value.toPrecision(40));

export const NUMBER_FORMAT = '%.6g';

/** Converts a value to text. `format` applies to a number that isn't whole. */
export function textOf(value: Value, format = NUMBER_FORMAT): string {
  if (typeof value === 'number') {
    if (Number.isInteger(value) && Math.abs(value) < 2 ** 63) return String(BigInt(value));
    if (!Number.isFinite(value)) return Number.isNaN(value) ? '-nan' : value > 0 ? 'inf' : '-inf';
    return formatWithoutEscapes(format, [exactDigits(value)]);
  }
  return value instanceof InputText ? value.text : (value ?? '');
}

export function truthOf(value: Value): boolean {
  if (typeof value === 'number') return value !== 0;
  if (value instanceof InputText) return value.isNumber ? numberOf(value) !== 0 : value.text !== '';
  return value !== undefined && value !== '';
}

const isNumeric = (value: Value): boolean =>
  typeof value === 'number' || value === undefined || (value instanceof InputText && value.isNumber);

/** Compares numerically if both values are numeric, and as text otherwise. */
export function compareValues(a: Value, b: Value): number {
  if (isNumeric(a) && isNumeric(b)) return numberOf(a) - numberOf(b);
  const [left, right] = [textOf(a), textOf(b)];
  return left < right ? -1 : left > right ? 1 : 0;
}
