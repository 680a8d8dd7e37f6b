/** Decodes the constants of a Go template: strings, characters, numbers and booleans. */
import { byteCharacter, bytesOf, textOf } from './strings.ts';
import type { Token } from './tokens.ts';
import { GoFloat } from './values.ts';

/** Throws an error with this message for the constant that is being decoded. */
type Refuse = (message: string) => never;

const ESCAPES = /\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[0-3][0-7]{2}|.)/g;
const FIRST_CHARACTER = new RegExp(`^(?:${ESCAPES.source}|.)`, 'su');
const LETTER_CODES: Readonly<Record<string, number>> = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13, '\\': 92 };

/** Returns the byte or code point that an escape stands for inside this kind of quotes. */
function escapedCode(escape: string, quote: string, refuse: Refuse): number {
  const letter = escape[1]!;
  if (letter === quote) return quote.charCodeAt(0);
  if (escape.length < 4) return LETTER_CODES[letter] ?? refuse('invalid syntax');
  const code = 'xuU'.includes(letter) ? parseInt(escape.slice(2), 16) : parseInt(escape.slice(1), 8);
  return code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff) ? refuse('invalid syntax') : code;
}

export function stringValue(text: string, refuse: Refuse): string {
  const content = text.slice(1, -1);
  if (text.startsWith('`')) return content.replaceAll('\r', '');
  const decoded = content.replace(ESCAPES, (escape) => {
    const code = escapedCode(escape, '"', refuse);
    return /u/i.test(escape) ? String.fromCodePoint(code) : byteCharacter(code);
  });
  // Encode and decode again, so that escaped bytes that form a UTF-8 sequence become one character.
  return /\\[x23]/.test(content) ? textOf(bytesOf(decoded)) : decoded;
}

function characterValue(text: string, refuse: Refuse): bigint {
  const content = text.slice(1, -1);
  const first = FIRST_CHARACTER.exec(content)?.[0] ?? refuse('invalid syntax');
  const code = first.startsWith('\\') ? escapedCode(first, "'", refuse) : first.codePointAt(0)!;
  return first === content ? BigInt(code) : refuse(`malformed character constant: ${text}`);
}

/** Reads a number such as `0x1.8p1`. */
function hexadecimalFloat(digits: string): number {
  const [mantissa = '', exponent] = digits.split('p');
  const [whole = '', fraction = ''] = mantissa.split('.');
  const amount = Number(whole + fraction) / 16 ** fraction.length;
  return amount && amount * 2 ** Number(exponent);
}

function numberValue(text: string, refuse: Refuse): bigint | GoFloat {
  const illegal = (): never => refuse(`illegal number syntax: "${text}"`);
  const overflow = (): never => refuse(`integer overflow: "${text}"`);
  const sign = text.startsWith('-') ? -1 : 1;
  const unsigned = text.replace(/^[+-]/, '').toLowerCase();
  const isHexadecimal = unsigned.startsWith('0x');
  // An underscore must follow a digit or a base prefix, and precede a digit.
  const digits = unsigned.replace(isHexadecimal ? /([\da-fx])_(?=[\da-f])/g : /([\dbo])_(?=\d)/g, '$1');
  if (digits.includes('_')) illegal();
  if ((isHexadecimal ? /p/ : /[.e]/).test(digits)) {
    const amount = isHexadecimal ? hexadecimalFloat(digits) : Number(digits);
    return Number.isFinite(amount) ? new GoFloat(sign * amount) : illegal();
  }
  if (/^0\d*[89]/.test(digits)) overflow();
  const value = BigInt(sign) * BigInt(digits.replace(/^0(?=\d)/, '0o'));
  if (value >= -(2n ** 63n) && value < 2n ** 64n) return value;
  return /^0[xob]/.test(digits) ? illegal() : overflow();
}

/** Decodes a constant's token. Returns undefined for any other token. */
export function constantValue({ kind, text }: Token, refuse: Refuse): string | boolean | bigint | GoFloat | undefined {
  if (kind === 'string') return stringValue(text, refuse);
  if (kind === 'number') return numberValue(text, refuse);
  if (kind === 'char') return characterValue(text, refuse);
  return kind === 'bool' ? text === 'true' : undefined;
}
