/** Go's strings hold any bytes. Here, a byte that isn't part of valid UTF-8 is kept as a lone surrogate from U+DC80 to U+DCFF. */
import { binaryString } from '../base64.ts';
import { concatBytes } from '../bytes.ts';

const RAW_BYTE_BASE = 0xdc00;
const RAW_BYTES = /([\udc80-\udcff]+)/u;
const SEQUENCE_OR_BYTE =
  /[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]{2}|[\x80-\xff]/g;
const ENCODER = new TextEncoder();
const DECODER = new TextDecoder('utf-8', { ignoreBOM: true });

/** The most characters that a function may return. */
export const STRING_LENGTH_MAX = 16 * 1024 ** 2;

/** Returns the character that stands for one byte of a string. */
export const byteCharacter = (byte: number): string => String.fromCharCode(byte < 0x80 ? byte : RAW_BYTE_BASE + byte);

const lowBytes = (text: string): Uint8Array => Uint8Array.from(text, (char) => char.charCodeAt(0) & 0xff);

/** Go's `[]byte(text)`. */
export function bytesOf(text: string): Uint8Array {
  if (!RAW_BYTES.test(text)) return ENCODER.encode(text);
  return concatBytes(text.split(RAW_BYTES).map((part, at) => (at % 2 === 0 ? ENCODER.encode(part) : lowBytes(part))));
}

/** Go's `string(bytes)`. */
export function textOf(bytes: Uint8Array): string {
  const text = DECODER.decode(bytes);
  if (!text.includes('\ufffd')) return text;
  return binaryString(bytes).replace(SEQUENCE_OR_BYTE, (part) =>
    part.length === 1 ? byteCharacter(part.charCodeAt(0)) : DECODER.decode(lowBytes(part)),
  );
}

const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

/** Go's `len(text)`. */
export const byteCount = (text: string): number => (isAscii(text) ? text.length : bytesOf(text).length);

/** Go's `text[from:to]`, which counts bytes. */
export const sliceBytes = (text: string, from: number, to?: number): string =>
  isAscii(text) ? text.slice(from, to) : textOf(bytesOf(text).subarray(from, to));

export const hexOf = (bytes: Uint8Array): string => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
