/** Base64 and base64url, with the rules and the error text of Go's `encoding/base64`. */

/** The text isn't base64. The message names the first byte that can't be read. */
export class Base64Error extends Error {
  override readonly name = 'Base64Error';
}

/** How many bytes can safely be passed as the arguments of one `String.fromCharCode` call. */
const CHUNK_BYTES = 8_192;

/** Returns a string that has one character for each byte, or for each UTF-16 unit. */
export function binaryString(bytes: Uint8Array | Uint16Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    text += String.fromCharCode.apply(null, bytes.subarray(at, at + CHUNK_BYTES) as unknown as number[]);
  return text;
}

export function bytesOfBinaryString(text: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

/** Encodes bytes, or the UTF-8 of a text, as base64 with padding. */
export function encodeBase64(data: Uint8Array | string): string {
  if (typeof data !== 'string') return btoa(binaryString(data));
  return btoa(isAscii(data) ? data : binaryString(new TextEncoder().encode(data)));
}

/** Encodes bytes, or the UTF-8 of a text, as base64url without padding. */
export const encodeBase64Url = (data: Uint8Array | string): string =>
  encodeBase64(data).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

const withoutLineBreaks = (text: string): string => text.replace(/[\r\n]/g, '');

function skipLineBreaks(text: string, from: number): number {
  let at = from;
  while (text[at] === '\n' || text[at] === '\r') at++;
  return at;
}

/** Returns the offset at which Go's decoder gives up, or undefined if the text is valid. Line breaks are skipped. */
function corruptOffset(text: string): number | undefined {
  const end = text.search(/[^A-Za-z0-9+/\r\n]/);
  const leftOver = withoutLineBreaks(end < 0 ? text : text.slice(0, end)).length % 4;
  if (end < 0) return leftOver === 0 ? undefined : text.length - leftOver;
  if (text[end] !== '=' || leftOver < 2) return end;
  let at = skipLineBreaks(text, end + 1);
  if (leftOver === 2) {
    if (at === text.length) return at;
    if (text[at] !== '=') return at - 1;
    at = skipLineBreaks(text, at + 1);
  }
  return at < text.length ? at : undefined;
}

/** Checks padded base64 and returns it without line breaks. Throws a Base64Error if it's invalid. */
export function checkBase64(text: string): string {
  const offset = corruptOffset(text);
  if (offset !== undefined) throw new Base64Error(`illegal base64 data at input byte ${offset}`);
  return withoutLineBreaks(text);
}

/** Decodes padded base64 into bytes. Throws a Base64Error if it's invalid. */
export const decodeBase64 = (text: string): Uint8Array<ArrayBuffer> => bytesOfBinaryString(atob(checkBase64(text)));

/** Decodes padded base64 that holds UTF-8 text. Throws a Base64Error if it's invalid. */
export function decodeBase64Text(text: string): string {
  const binary = atob(checkBase64(text));
  return isAscii(binary) ? binary : new TextDecoder().decode(bytesOfBinaryString(binary));
}

/** Decodes base64url or base64, with or without padding. Returns undefined if the text is neither. */
export function decodeBase64Url(text: string): Uint8Array<ArrayBuffer> | undefined {
  const digits = /^([\w+/-]*)=*$/.exec(text)?.[1];
  if (digits === undefined || digits.length % 4 === 1) return undefined;
  return bytesOfBinaryString(atob(digits.replaceAll('-', '+').replaceAll('_', '/')));
}
