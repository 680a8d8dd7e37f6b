/** The orders that sort offers. All of them take binary strings, so plain text compares by its bytes, as in the C locale. */

/** A sort key. Ranks are compared item by item, and a missing item counts as 0. */
export type Rank = readonly (string | number | bigint)[];

export const compareValues = <Value>(a: Value, b: Value): number => (a < b ? -1 : a > b ? 1 : 0);

export function compareRanks(a: Rank, b: Rank): number {
  for (let at = 0; at < a.length || at < b.length; at++) {
    const order = compareValues(a[at] ?? 0, b[at] ?? 0);
    if (order !== 0) return order;
  }
  return 0;
}

export const foldCase = (text: string): string => text.replace(/[a-z]+/g, (letters) => letters.toUpperCase());

const DECIMAL = /^[ \t\n]*(-?)(\d*)(?:\.(\d*))?(.?)/;
/** The most digits that a double holds exactly. Longer numbers, such as times in nanoseconds, need a BigInt. */
const EXACT_DIGITS_MAX = 15;
const wholeOf = (digits: string): number | bigint => (digits.length > EXACT_DIGITS_MAX ? BigInt(digits) : Number(digits));

export function numericRank(text: string): Rank {
  const [, sign = '', whole = '', fraction = ''] = DECIMAL.exec(text)!;
  return [wholeOf(`${sign}0${whole}`), Number(`${sign}0.${fraction}`)];
}

/** The sort key for `sort -h`. The unit is compared before the number, so 2000K sorts before 1M. */
export function humanRank(text: string): Rank {
  const [number, sign, , , unit] = DECIMAL.exec(text)!;
  const power = unit && /[1-9]/.test(number) ? 'KMGTPEZY'.indexOf(unit === 'k' ? 'K' : unit) + 1 : 0;
  return [sign ? -power : power, ...numericRank(text)];
}

/** Reads the number at the start of a text as C's `strtod` does, or returns NaN. */
export function leadingFloat(text: string): number {
  const [, sign, digits = 'NaN'] = /^[\t-\r ]*([-+]?)(0x[\da-f]+|inf|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)/i.exec(text) ?? [];
  return Number(digits.replace(/inf/i, 'Infinity')) * (sign === '-' ? -1 : 1);
}

export function floatRank(text: string): Rank {
  const value = leadingFloat(text);
  return Number.isNaN(value) ? [0] : [1, value];
}

const MONTHS = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];

export const monthRank = (text: string): Rank => [MONTHS.indexOf(foldCase(text.replace(/^[ \t\n]+/, '').slice(0, 3)))];

/**
 * Splits a version into comparable parts. Runs of digits compare as numbers. In the text between them, `~` sorts first, then the end of the
 * text, then letters, then punctuation.
 */
function versionParts(text: string): Rank {
  const weightOf = (byte: string): number => (byte === '~' ? -1 : byte.charCodeAt(0) + (/[A-Za-z]/.test(byte) ? 0 : 256));
  return [...text.matchAll(/(\D*)(\d*)/g)].flatMap(([, word = '', digits = '']) => [...Array.from(word, weightOf), 0, wholeOf(digits)]);
}

/** The sort key for `sort -V`. Hidden files come first, and an extension such as `.tar.gz` only breaks ties. */
export function versionRank(text: string): Rank {
  const special = ['', '.', '..'].indexOf(text);
  const pieces = text.split('.');
  while (pieces.length > 1 && /^[A-Za-z~][A-Za-z\d~]*$/.test(pieces.at(-1)!)) pieces.pop();
  return [special >= 0 ? special : text.startsWith('.') ? 3 : 4, ...versionParts(pieces.join('.')), ...versionParts(text)];
}

/** The sort key for BusyBox's `sort -V`, which compares plain text, except that a number with more digits sorts later. */
export const plainVersionRank = (text: string): Rank => [
  text.replace(/\d+/g, (digits) => (digits.startsWith('0') ? digits : `1${String.fromCharCode(digits.length)}${digits}`)),
];
