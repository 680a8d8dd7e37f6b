/** The frames that a client of SPDY sends, and a reader for the server's. */
import { constants, createDeflate } from 'node:zlib';
import { spdyDictionary } from '../../../../src/lab/bridge/spdy-dictionary.ts';

const uint32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
const frame = (first: number, flags: number, payload: Buffer): Buffer =>
  Buffer.concat([uint32(first), uint32(flags * 2 ** 24 + payload.length), payload]);

export const data = (id: number, text: string, isLast = false): Buffer => frame(id, isLast ? 1 : 0, Buffer.from(text));
export const ping = (id: number): Buffer => frame(0x80030006, 0, uint32(id));

/** Returns a function that makes the frames that open streams. Their headers share one zlib stream. */
export function createStreamOpener(): (id: number, headers: Record<string, string>) => Promise<Buffer> {
  const deflate = createDeflate({ dictionary: spdyDictionary() });
  return async (id, headers) => {
    const texts = Object.entries(headers).flat();
    deflate.write(Buffer.concat([uint32(texts.length / 2), ...texts.flatMap((text) => [uint32(text.length), Buffer.from(text)])]));
    await new Promise<void>((resolve) => deflate.flush(constants.Z_SYNC_FLUSH, resolve));
    return frame(0x80030001, 0, Buffer.concat([uint32(id), Buffer.alloc(6), deflate.read(deflate.readableLength) as Buffer]));
  };
}

/** A frame of the server in a few words, such as `reply 1`, `3: text` or `end 3`. */
export function describeFrame(bytes: Buffer): string {
  const control = { 0x80030002: 'reply', 0x80030003: 'reset', 0x80030006: 'ping' }[bytes.readUInt32BE(0)];
  if (control) return `${control} ${bytes.readUInt32BE(8)}`;
  return bytes[4] === 1 ? `end ${bytes.readUInt32BE(0)}` : `${bytes.readUInt32BE(0)}: ${bytes.toString('utf8', 8)}`;
}
