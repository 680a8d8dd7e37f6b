/** Sprig's encodings and checksums. */
import type { Crypto } from '#host';
import { Base64Error, decodeBase64, encodeBase64 } from '#stdlib';
import { bytesOf, hexOf, textOf, type GoFunctions } from '#stdlib/template';
import { ofString } from './strings.ts';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
const ADLER_MODULUS = 65_521;

/** Regroups bits, as from bytes to base32 digits. The last group is filled with zeros. */
export function regroupBits(groups: Iterable<number>, fromBits: number, toBits: number): number[] {
  const result: number[] = [];
  let [held, count] = [0, 0];
  for (const group of groups) {
    held = (held << fromBits) | group;
    for (count += fromBits; count >= toBits; count -= toBits) result.push((held >> (count - toBits)) & (2 ** toBits - 1));
  }
  return count > 0 ? [...result, (held << (toBits - count)) & (2 ** toBits - 1)] : result;
}

function encodeBase32(text: string): string {
  const digits = regroupBits(bytesOf(text), 8, 5).map((digit) => BASE32[digit]!);
  return digits.join('').padEnd(Math.ceil(digits.length / 8) * 8, '=');
}

/** Decodes base32. As in Sprig, invalid input gives the error message as the result instead of failing. */
function decodeBase32(encoded: string): string {
  const text = encoded.replace(/[\r\n]/g, '');
  const digits = /^[A-Z2-7]*/.exec(text)![0];
  const leftOver = digits.length % 8;
  const padding = leftOver === 0 ? '' : '='.repeat(8 - leftOver);
  if (text !== digits + padding || [1, 3, 6].includes(leftOver))
    return `illegal base32 data at input byte ${text === digits ? digits.length - leftOver : digits.length}`;
  const bytes = regroupBits(
    Array.from(digits, (digit) => BASE32.indexOf(digit)),
    5,
    8,
  );
  return textOf(Uint8Array.from(bytes).subarray(0, Math.floor((digits.length * 5) / 8)));
}

function decodeBase64OrError(text: string): string {
  try {
    return textOf(decodeBase64(text));
  } catch (error) {
    if (error instanceof Base64Error) return error.message;
    throw error;
  }
}

function adler32(text: string): string {
  let [low, high] = [1, 0];
  for (const byte of bytesOf(text)) {
    low = (low + byte) % ADLER_MODULUS;
    high = (high + low) % ADLER_MODULUS;
  }
  return String(high * 0x10000 + low);
}

export const encodingFunctions = (crypto: Crypto): GoFunctions => ({
  b64enc: ofString((text) => encodeBase64(bytesOf(text))),
  b64dec: ofString(decodeBase64OrError),
  b32enc: ofString(encodeBase32),
  b32dec: ofString(decodeBase32),
  sha1sum: ofString((text) => hexOf(crypto.digest('sha1', bytesOf(text)))),
  sha256sum: ofString((text) => hexOf(crypto.sha256(bytesOf(text)))),
  sha512sum: ofString((text) => hexOf(crypto.digest('sha512', bytesOf(text)))),
  adler32sum: ofString(adler32),
});
