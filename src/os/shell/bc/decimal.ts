/** bc's numbers: exact decimals, with POSIX's rules for how many digits of a result are kept. */

/** The value is `digits` divided by ten to the power of `scale`. */
export interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** A calculation failed. The message is bc's own. */
export class CalculationError extends Error {}

/** The most digits in a number, so that one operation can't block the machine. */
export const DIGITS_MAX = 10_000;

const tenTo = (exponent: number): bigint => 10n ** BigInt(exponent);
const digitsAt = ({ digits, scale }: Decimal, wanted: number): bigint =>
  wanted >= scale ? digits * tenTo(wanted - scale) : digits / tenTo(scale - wanted);
const truncated = (value: Decimal, scale: number): Decimal => ({ digits: digitsAt(value, scale), scale });
const lengthOf = ({ digits, scale }: Decimal): number => Math.max(String(digits).length, scale);

function checkLength(length: number): void {
  if (length > DIGITS_MAX) throw new CalculationError(`the lab's bc keeps at most ${DIGITS_MAX} digits`);
}

export const wholeDecimal = (value: number): Decimal => ({ digits: BigInt(value), scale: 0 });
export const wholePart = (value: Decimal): number => Number(digitsAt(value, 0));
export const negate = ({ digits, scale }: Decimal): Decimal => ({ digits: -digits, scale });

export function parseDecimal(text: string): Decimal {
  checkLength(text.length);
  const [whole = '', fraction = ''] = text.split('.');
  return { digits: BigInt(whole + fraction), scale: fraction.length };
}

/** Formats a number as bc does, without a zero before the decimal point. */
export function formatDecimal({ digits, scale }: Decimal): string {
  if (digits === 0n || scale === 0) return String(digits);
  const text = String(digits < 0n ? -digits : digits).padStart(scale, '0');
  return `${digits < 0n ? '-' : ''}${text.slice(0, -scale)}.${text.slice(-scale)}`;
}

export function add(left: Decimal, right: Decimal): Decimal {
  const scale = Math.max(left.scale, right.scale);
  return { digits: digitsAt(left, scale) + digitsAt(right, scale), scale };
}

export const subtract = (left: Decimal, right: Decimal): Decimal => add(left, negate(right));

export function multiply(left: Decimal, right: Decimal, scale: number): Decimal {
  const product = { digits: left.digits * right.digits, scale: left.scale + right.scale };
  const result = truncated(product, Math.min(product.scale, Math.max(scale, left.scale, right.scale)));
  checkLength(lengthOf(result));
  return result;
}

export function divide(left: Decimal, right: Decimal, scale: number): Decimal {
  if (right.digits === 0n) throw new CalculationError('Divide by zero');
  const result = { digits: digitsAt(left, scale + right.scale) / right.digits, scale };
  checkLength(lengthOf(result));
  return result;
}

export function remainder(left: Decimal, right: Decimal, scale: number): Decimal {
  if (right.digits === 0n) throw new CalculationError('Modulo by zero');
  return subtract(left, multiply(divide(left, right, scale), right, Infinity));
}

export function power(base: Decimal, exponent: Decimal, scale: number): Decimal {
  const count = Math.abs(wholePart(exponent));
  checkLength(count * Math.max(Math.log10(Math.abs(Number(base.digits)) + 1), base.scale, 0.1));
  const exact = { digits: base.digits ** BigInt(count), scale: base.scale * count };
  if (exponent.digits < 0n) return divide(wholeDecimal(1), exact, scale);
  return truncated(exact, Math.min(exact.scale, Math.max(scale, base.scale)));
}

export function squareRoot(value: Decimal, wantedScale: number): Decimal {
  if (value.digits < 0n) throw new CalculationError('Square root of a negative number');
  const scale = Math.max(wantedScale, value.scale);
  const square = digitsAt(value, 2 * scale);
  if (square === 0n) return wholeDecimal(0);
  // Newton's method. The first estimate is above the root, so the root is reached when the estimate stops decreasing.
  let root = tenTo(Math.ceil(String(square).length / 2));
  for (let next = (root + square / root) / 2n; next < root; next = (root + square / root) / 2n) root = next;
  return { digits: root, scale };
}
