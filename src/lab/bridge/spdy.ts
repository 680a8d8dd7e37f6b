/**
 * The frames of SPDY/3.1, as a server reads and writes them. It leaves out flow control, priorities, settings and pushed streams,
 * which Kubernetes' clients don't use.
 */
import { constants, deflateRawSync, deflateSync, inflateRawSync } from 'node:zlib';
import { spdyDictionary } from './spdy-dictionary.ts';

/** A frame from the client that needs an action. */
export type SpdyFrame =
  | { readonly type: 'open'; readonly id: number; readonly headers: ReadonlyMap<string, string> }
  | { readonly type: 'data'; readonly id: number; readonly payload: Buffer; readonly isLast: boolean }
  | { readonly type: 'reset' | 'ping'; readonly id: number }
  | { readonly type: 'goaway' };

const CONTROL = { synStream: 1, synReply: 2, reset: 3, ping: 6, goaway: 7, headers: 8 } as const;
const CONTROL_VERSION = 0x8003;
const FLAG_FIN = 1;
const HEAD_BYTES = 8;
const STREAM_ID_MASK = 0x7fffffff;
const REFUSED_STREAM = 3;
const HEADER_BYTES_MAX = 64 * 1024;
const ZLIB_WINDOW_BYTES = 32 * 1024;
const ZLIB_HAS_DICTIONARY = 0x20;
const FLUSHED = { finishFlush: constants.Z_SYNC_FLUSH };

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

const frame = (first: number, flags: number, payload: Uint8Array): Buffer =>
  Buffer.concat([uint32(first), uint32(flags * 2 ** 24 + payload.length), payload]);
const controlFrame = (type: number, ...parts: Buffer[]): Buffer => frame(CONTROL_VERSION * 2 ** 16 + type, 0, Buffer.concat(parts));

export const dataFrame = (id: number, payload: Uint8Array): Buffer => frame(id, 0, payload);
export const endFrame = (id: number): Buffer => frame(id, FLAG_FIN, new Uint8Array());
export const pingFrame = (id: number): Buffer => controlFrame(CONTROL.ping, uint32(id));
export const refusalFrame = (id: number): Buffer => controlFrame(CONTROL.reset, uint32(id), uint32(REFUSED_STREAM));

function parseHeaders(block: Buffer): Map<string, string> {
  let at = 4;
  const next = (): string => {
    const start = at + 4;
    at = start + block.readUInt32BE(at);
    return block.toString('utf8', start, at);
  };
  const headers = new Map<string, string>();
  for (let count = block.readUInt32BE(0); count > 0; count--) headers.set(next().toLowerCase(), next());
  return headers;
}

/**
 * Reads and writes the frames of one SPDY connection. The header blocks in each direction form one zlib stream, flushed after each block,
 * so a block can be inflated on its own with the earlier output as its dictionary.
 */
export class SpdyCodec {
  #input: Buffer = Buffer.alloc(0);
  #window: Buffer | undefined;
  #hasReplied = false;

  /** Returns the frames that these bytes complete. Throws an error if they aren't SPDY. */
  read(bytes: Uint8Array): SpdyFrame[] {
    this.#input = Buffer.concat([this.#input, bytes]);
    const frames: SpdyFrame[] = [];
    while (this.#input.length >= HEAD_BYTES) {
      const size = HEAD_BYTES + this.#input.readUIntBE(5, 3);
      if (this.#input.length < size) break;
      const decoded = this.#decode(this.#input.subarray(0, size));
      if (decoded) frames.push(decoded);
      this.#input = this.#input.subarray(size);
    }
    return frames;
  }

  /** Builds the frame that accepts a stream. These frames share one zlib stream, so send them in the order in which they were built. */
  replyFrame(id: number): Buffer {
    const noHeaders = (this.#hasReplied ? deflateRawSync : deflateSync)(uint32(0), FLUSHED);
    this.#hasReplied = true;
    return controlFrame(CONTROL.synReply, uint32(id), noHeaders);
  }

  #decode(bytes: Buffer): SpdyFrame | undefined {
    const payload = bytes.subarray(HEAD_BYTES);
    const first = bytes.readUInt32BE(0);
    if (first <= STREAM_ID_MASK) return { type: 'data', id: first, payload, isLast: (bytes[4]! & FLAG_FIN) !== 0 };
    if (bytes.readUInt16BE(0) !== CONTROL_VERSION) throw new Error('the frame is not SPDY/3');
    const type = bytes.readUInt16BE(2);
    const id = payload.readUInt32BE(0) & STREAM_ID_MASK;
    if (type === CONTROL.synStream) return { type: 'open', id, headers: parseHeaders(this.#inflate(payload.subarray(10))) };
    if (type === CONTROL.reset) return { type: 'reset', id };
    if (type === CONTROL.ping) return { type: 'ping', id: payload.readUInt32BE(0) };
    if (type === CONTROL.goaway) return { type: 'goaway' };
    // Kubernetes ignores HEADERS frames, but inflate them anyway, because later compressed blocks may refer back to their bytes.
    if (type === CONTROL.headers) this.#inflate(payload.subarray(4));
    return undefined;
  }

  #inflate(block: Buffer): Buffer {
    const zlibHeadBytes = this.#window ? 0 : block.readUInt8(1) & ZLIB_HAS_DICTIONARY ? 6 : 2;
    const dictionary = this.#window ?? spdyDictionary();
    const output = inflateRawSync(block.subarray(zlibHeadBytes), { ...FLUSHED, dictionary, maxOutputLength: HEADER_BYTES_MAX });
    this.#window = Buffer.concat([dictionary, output]).subarray(-ZLIB_WINDOW_BYTES);
    return output;
  }
}
