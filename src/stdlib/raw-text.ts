/**
 * Text that can hold any bytes, like a string in Go or in a shell. A byte that isn't part of valid UTF-8 is kept as a lone surrogate from
 * U+DC80 to U+DCFF, as with Python's `surrogateescape`. So `bytesOf(textOf(bytes))` always equals `bytes`, byte order mark included.
 */
import { binaryString } from './base64.ts';

const RAW_BYTE_BASE = 0xdc00;
const RAW_BYTE = /[\udc80-\udcff]/u;
const ENCODER = /* @__PURE__ */ new TextEncoder();
const DECODER = /* @__PURE__ */ new TextDecoder('utf-8', { ignoreBOM: true });

/** Returns the character that stands for one byte. */
export const byteCharacter = (byte: number): string => String.fromCharCode(byte < 0x80 ? byte : RAW_BYTE_BASE + byte);

export const hasRawBytes = (text: string): boolean => RAW_BYTE.test(text);

export const BYTE_ORDER_MARK = '\uFEFF';

export const withoutByteOrderMark = (text: string): string => (text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text);

/** Encodes text as UTF-8, and restores the bytes that `textOf` couldn't decode. Bytes are returned as they are. */
export function bytesOf(text: string | Uint8Array): Uint8Array {
  if (typeof text !== 'string') return text;
  const bytes = ENCODER.encode(text);
  if (!hasRawBytes(text)) return bytes;
  // Replace the three bytes that the encoder wrote for each raw byte with the original byte, compacting the array in place.
  let [from, to] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    const code = text.codePointAt(at)!;
    const end = from + sequenceLength(bytes[from]!);
    if (code >= RAW_BYTE_BASE + 0x80 && code <= RAW_BYTE_BASE + 0xff) bytes[to++] = code - RAW_BYTE_BASE;
    else while (from < end) bytes[to++] = bytes[from++]!;
    from = end;
    if (code > 0xffff) at++;
  }
  return bytes.slice(0, to);
}

const sequenceLength = (lead: number): number => (lead < 0xc2 || lead > 0xf4 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4);
const isContinuation = (byte = 0): boolean => byte >> 6 === 2;

/** Returns the code point of the multibyte sequence that starts here, if it's valid. */
function codePointAt(bytes: Uint8Array, at: number, length: number): number | undefined {
  let code = bytes[at]! & (0x7f >> length);
  for (let next = at + 1; next < at + length; next++) {
    if (!isContinuation(bytes[next])) return undefined;
    code = (code << 6) | (bytes[next]! & 0x3f);
  }
  const isOverlong = code < (length === 4 ? 0x1_0000 : length === 3 ? 0x800 : 0x80);
  return isOverlong || code > 0x10_ffff || (code >= 0xd800 && code <= 0xdfff) ? undefined : code;
}

/** Decodes UTF-8 without losing a byte. */
export function textOf(bytes: Uint8Array): string {
  const text = DECODER.decode(bytes);
  if (!text.includes('\ufffd')) return text;
  const units = new Uint16Array(bytes.length);
  let count = 0;
  for (let at = 0; at < bytes.length;) {
    const lead = bytes[at]!;
    const length = sequenceLength(lead);
    const code = lead < 0x80 ? lead : codePointAt(bytes, at, length);
    if (code !== undefined && code > 0xffff) {
      units[count++] = 0xd800 + ((code - 0x1_0000) >> 10);
      units[count++] = 0xdc00 + (code & 0x3ff);
    } else units[count++] = code ?? RAW_BYTE_BASE + lead;
    at += code === undefined ? 1 : length;
  }
  return binaryString(units.subarray(0, count));
}

/** Returns `textOf` for a stream, whose chunks may end inside a character. At the end, call it without a chunk. */
export function createStreamDecoder(): (chunk?: Uint8Array) => string {
  let held: Uint8Array = new Uint8Array(0);
  return (chunk) => {
    let bytes = chunk ?? held;
    if (chunk && held.length > 0) {
      bytes = new Uint8Array(held.length + chunk.length);
      bytes.set(held);
      bytes.set(chunk, held.length);
    }
    let lead = bytes.length - 1;
    while (lead > 0 && lead > bytes.length - 3 && isContinuation(bytes[lead])) lead--;
    const end = chunk && lead + sequenceLength(bytes[lead] ?? 0) > bytes.length ? lead : bytes.length;
    held = bytes.slice(end);
    return textOf(bytes.subarray(0, end));
  };
}
