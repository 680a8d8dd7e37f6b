/** Ctrl+A and Ctrl+X add to a number in the text. */
import type { Options } from './options.ts';

const UINT64_MAX = 2n ** 64n - 1n;
const FORMATS = { hex: /^0x[\da-f]+/i, bin: /^0b[01]+/i, octal: /^0[0-7]+(?!\d)/ };

function addDecimal(text: string, amount: bigint, mayPad: boolean): string {
  const digits = text.replace('-', '');
  const size = Number(digits) > UINT64_MAX ? UINT64_MAX : BigInt(digits);
  const sum = (text === digits ? size : -size) + amount;
  return (sum < 0 ? '-' : '') + String(sum < 0 ? -sum : sum).padStart(mayPad && digits.startsWith('0') ? digits.length : 0, '0');
}

function addUnsigned(text: string, amount: bigint): string {
  const [prefix] = /^0[xb]?/i.exec(text)!;
  const radix = prefix === '0' ? 8 : /x/i.test(prefix) ? 16 : 2;
  const digits = BigInt.asUintN(64, BigInt(radix === 8 ? `0o${text}` : text) + amount).toString(radix);
  return prefix + (/[A-FX]\d*$/.test(text) ? digits.toUpperCase() : digits).padStart(text.length - prefix.length, '0');
}

/** Finds the number at or after a column, and returns its place and its new text. */
export function incremented(
  line: string,
  column: number,
  amount: number,
  { nrformats }: Options,
): { from: number; to: number; text: string } | undefined {
  const formats = Object.entries(FORMATS).filter(([name]) => nrformats.includes(name));
  for (const { 0: decimal, 1: sign = '', index } of line.matchAll(/(-?)\d+/g)) {
    const unsigned = formats.map(([, pattern]) => pattern.exec(line.slice(index + sign.length))?.[0]).find(Boolean);
    const from = unsigned ? index + sign.length : index;
    const to = from + (unsigned ?? decimal).length;
    if (to <= column) continue;
    return {
      from,
      to,
      text: unsigned ? addUnsigned(unsigned, BigInt(amount)) : addDecimal(decimal, BigInt(amount), !nrformats.includes('octal')),
    };
  }
  return undefined;
}
