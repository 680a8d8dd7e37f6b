/** Reads and writes files that may start with a byte order mark, as those from Windows do. Encoding what was decoded gives the same bytes. */
import { binaryString } from './base64.ts';
import { BYTE_ORDER_MARK, bytesOf, textOf, withoutByteOrderMark } from './raw-text.ts';

export interface TextFormat {
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be';
  readonly hasByteOrderMark: boolean;
}

/** Decodes a file and strips its byte order mark. It's read as UTF-16 only if the mark says so, and otherwise as UTF-8. */
export function decodeMarked(bytes: Uint8Array): TextFormat & { readonly text: string } {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const mark = bytes.length > 0 && bytes.length % 2 === 0 ? view.getUint16(0) : 0;
  const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8';
  const text =
    encoding === 'utf-8'
      ? textOf(bytes)
      : binaryString(new Uint16Array(bytes.length / 2).map((_, at) => view.getUint16(2 * at, encoding === 'utf-16le')));
  return { text: withoutByteOrderMark(text), encoding, hasByteOrderMark: text.startsWith(BYTE_ORDER_MARK) };
}

export function encodeMarked(text: string, { encoding, hasByteOrderMark }: TextFormat): Uint8Array {
  const marked = hasByteOrderMark ? BYTE_ORDER_MARK + text : text;
  if (encoding === 'utf-8') return bytesOf(marked);
  const view = new DataView(new ArrayBuffer(2 * marked.length));
  for (let at = 0; at < marked.length; at++) view.setUint16(2 * at, marked.charCodeAt(at), encoding === 'utf-16le');
  return new Uint8Array(view.buffer);
}
