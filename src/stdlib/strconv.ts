/** Go's strconv: reads booleans and numbers, with its error texts. */
import { quoteGo } from './quote.ts';

/** Text that is not a value of the type that was asked for. The message is strconv's. */
export class StrconvError extends Error {
  readonly reason: 'invalid syntax' | 'value out of range';

  constructor(operation: string, text: string, reason: StrconvError['reason']) {
    super(`strconv.${operation}: parsing ${quoteGo(text)}: ${reason}`);
    this.reason = reason;
  }
}

/** Reads a boolean as strconv.ParseBool does: 1, t, T, TRUE, true, True and their opposites. Throws StrconvError. */
export function parseGoBool(text: string): boolean {
  if (/^(1|t|T|TRUE|true|True)$/.test(text)) return true;
  if (/^(0|f|F|FALSE|false|False)$/.test(text)) return false;
  throw new StrconvError('ParseBool', text, 'invalid syntax');
}

const INTEGER = /^([-+]?)(0x(?:_?[\da-f])+|0b(?:_?[01])+|0o(?:_?[0-7])+|0(?:_?[0-7])*|[1-9](?:_?\d)*)$/i;
/** An upper bound on the digits of a 64-bit number in any base, without leading zeros. */
const MAX_DIGITS = 66;

/** Reads a whole number as strconv.ParseInt and ParseUint do with base 0: `0x1f`, `017` and `1_000` count. Throws StrconvError. */
export function parseGoInteger(text: string, bits: number, isSigned: boolean): number {
  const operation = isSigned ? 'ParseInt' : 'ParseUint';
  const [, sign, literal] = INTEGER.exec(text) ?? [];
  if (literal === undefined || (sign && !isSigned)) throw new StrconvError(operation, text, 'invalid syntax');
  const digits = literal
    .replaceAll('_', '')
    .replace(/^0(?=\d)/, '0o')
    .replace(/^(0[box])0+(?=.)/i, '$1');
  const value = digits.length > MAX_DIGITS ? undefined : BigInt(digits) * (sign === '-' ? -1n : 1n);
  if (value === undefined || value !== (isSigned ? BigInt.asIntN(bits, value) : BigInt.asUintN(bits, value)))
    throw new StrconvError(operation, text, 'value out of range');
  return Number(value);
}

/** Reads a whole number as strconv.ParseInt and ParseUint do with base 10 and 64 bits. Throws StrconvError. */
export function parseGoDecimal(text: string, isSigned: boolean): number {
  if (!(isSigned ? /^[-+]?\d+$/ : /^\d+$/).test(text)) throw new StrconvError(isSigned ? 'ParseInt' : 'ParseUint', text, 'invalid syntax');
  return parseGoInteger(text.replace(/\b0+(?=\d)/, ''), 64, isSigned);
}

/** Reads a decimal number, `Inf` or `NaN` as strconv.ParseFloat does; hexadecimal fractions are left out. Throws StrconvError. */
export function parseGoFloat(text: string, bits: 32 | 64): number {
  if (/^[-+]?inf(inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  if (/^nan$/i.test(text)) return NaN;
  if (!/^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(text)) throw new StrconvError('ParseFloat', text, 'invalid syntax');
  const value = Number(text);
  if (!Number.isFinite(bits === 32 ? Math.fround(value) : value)) throw new StrconvError('ParseFloat', text, 'value out of range');
  return value;
}
