/**
 * HTTP/1.1 in its wire format (RFC 9112), for raw clients such as nc and telnet, and for forwarded ports. The lab's own programs use
 * structured frames instead (http.ts). Upgrades and trailers aren't supported.
 */
import { concatBytes } from '#stdlib';
import {
  canonicalHeaderName,
  type BodyChunk,
  type HeaderPairs,
  type HttpAnswer,
  type HttpHandler,
  type HttpRequestHead,
  type IncomingRequest,
} from './http-messages.ts';
import { HTTP_REASONS } from './http-reasons.ts';
import { NetworkError, type Connection } from './network.ts';

/** Resolves to a stream's next bytes, or to undefined at its end. */
export type ReadBytes = () => Promise<Uint8Array | undefined>;

class HttpSyntaxError extends Error {}

/** The size limit for the request or status line plus the headers. */
const HEAD_BYTES_MAX = 64 * 1024;
const MAX_BODY_BYTES = 3 * 1024 * 1024;

/** A buffered reader for lines and byte counts. */
export interface ByteInput {
  /** Reads lines up to the first empty one, or returns undefined at the end of the stream. Throws HttpSyntaxError if they're too long. */
  head(): Promise<readonly string[] | undefined>;
  line(): Promise<string | undefined>;
  /** Reads up to `max` bytes, or returns undefined at the end. */
  some(max: number): Promise<Uint8Array | undefined>;
}

export function byteInput(read: ReadBytes): ByteInput {
  let rest: Uint8Array = new Uint8Array(0);
  const more = async (): Promise<boolean> => {
    const chunk = await read();
    if (!chunk) return false;
    rest = concatBytes([rest, chunk]);
    return true;
  };
  const line = async (): Promise<string | undefined> => {
    for (let from = 0; ;) {
      const end = rest.indexOf(10, from);
      if (end >= 0) {
        const text = new TextDecoder().decode(rest.subarray(0, end)).replace(/\r$/, '');
        rest = rest.subarray(end + 1);
        return text;
      }
      from = rest.length;
      if (from > HEAD_BYTES_MAX) throw new HttpSyntaxError('the line is too long');
      if (!(await more())) return undefined;
    }
  };
  return {
    line,
    async head() {
      const lines: string[] = [];
      let length = 0;
      for (let text = await line(); text !== undefined; text = await line()) {
        if (text === '' && lines.length) return lines;
        if (text !== '') lines.push(text);
        length += text.length;
        if (length > HEAD_BYTES_MAX) throw new HttpSyntaxError('the head is too long');
      }
      return undefined;
    },
    async some(max) {
      if (rest.length === 0 && !(await more())) return undefined;
      const taken = rest.subarray(0, max);
      rest = rest.subarray(taken.length);
      return taken;
    },
  };
}

/** Parses header lines, and lowercases the names. */
export function readHeaders(lines: readonly string[]): [string, string][] {
  return lines.map((text) => {
    const colon = text.indexOf(':');
    if (colon < 1) throw new HttpSyntaxError(`no header: ${text}`);
    return [text.slice(0, colon).toLowerCase(), text.slice(colon + 1).trim()];
  });
}

const valueOf = (headers: HeaderPairs, name: string): string | undefined => headers.find(([key]) => key === name)?.[1];

/** Reads a chunked or fixed-length body. With `untilEnd`, a body without a length lasts until the stream ends. */
export async function* readBody(input: ByteInput, headers: HeaderPairs, untilEnd: boolean): AsyncGenerator<Uint8Array> {
  if (/\bchunked\b/i.test(valueOf(headers, 'transfer-encoding') ?? '')) {
    for (;;) {
      const size = Number.parseInt((await input.line()) ?? '', 16);
      if (Number.isNaN(size)) throw new HttpSyntaxError('a chunk has no size');
      yield* readExactly(input, size);
      await input.line();
      if (size === 0) return;
    }
  }
  const length = valueOf(headers, 'content-length');
  if (length !== undefined) yield* readExactly(input, Number(length));
  else if (untilEnd) yield* readExactly(input, Infinity);
}

async function* readExactly(input: ByteInput, size: number): AsyncGenerator<Uint8Array> {
  for (let left = size; left > 0;) {
    const chunk = await input.some(left);
    if (!chunk) {
      if (size === Infinity) return;
      throw new NetworkError('ECONNRESET', 'unexpected EOF');
    }
    left -= chunk.length;
    yield chunk;
  }
}

const bytesOf = (chunk: BodyChunk): Uint8Array => (typeof chunk === 'string' ? new TextEncoder().encode(chunk) : chunk);

/** Encodes the start of an HTTP message: `first` (the request or status line) and the headers. */
export function headBytes(first: string, headers: HeaderPairs): Uint8Array {
  return bytesOf(`${first}\r\n${headers.map(([name, value]) => `${canonicalHeaderName(name)}: ${value}\r\n`).join('')}\r\n`);
}

/** Sends a body in the form that `bodyHeaders` announced. */
export async function sendBodyBytes(
  body: BodyChunk | AsyncIterable<BodyChunk> | undefined,
  isChunked: boolean,
  send: (bytes: Uint8Array) => Promise<void>,
): Promise<void> {
  if (body === undefined) return;
  if (typeof body === 'string' || body instanceof Uint8Array) return body.length ? send(bytesOf(body)) : undefined;
  for await (const chunk of body) {
    const bytes = bytesOf(chunk);
    if (bytes.length === 0) continue;
    if (isChunked) await send(bytesOf(`${bytes.length.toString(16)}\r\n`));
    await send(bytes);
    if (isChunked) await send(bytesOf('\r\n'));
  }
  if (isChunked) await send(bytesOf('0\r\n\r\n'));
}

/** Adds `content-length` if the body's size is known, and otherwise `transfer-encoding: chunked`. */
export function bodyHeaders(
  headers: HeaderPairs,
  body: HttpAnswer['body'],
): { readonly headers: HeaderPairs; readonly isChunked: boolean } {
  const own = headers.filter(([name]) => name !== 'transfer-encoding' && name !== 'connection');
  if (valueOf(own, 'content-length') !== undefined) return { headers: own, isChunked: false };
  if (body === undefined || typeof body === 'string' || body instanceof Uint8Array)
    return { headers: [...own, ['content-length', String(body === undefined ? 0 : bytesOf(body).length)]], isChunked: false };
  return { headers: [...own, ['transfer-encoding', 'chunked']], isChunked: true };
}

async function answerRequest(connection: Connection, head: HttpRequestHead, answer: HttpAnswer, isLast: boolean): Promise<void> {
  const { status } = answer;
  const hasBody = head.method !== 'HEAD' && status !== 204 && status !== 304;
  const { headers, isChunked } = bodyHeaders(answer.headers, answer.body);
  const more: HeaderPairs = [...headers, ['connection', isLast ? 'close' : 'keep-alive']];
  await connection.send(headBytes(`HTTP/1.1 ${status} ${HTTP_REASONS[status] ?? ''}`, more));
  if (hasBody) await sendBodyBytes(answer.body, isChunked, (bytes) => connection.send(bytes));
  else if (typeof answer.body === 'object' && !(answer.body instanceof Uint8Array)) await answer.body[Symbol.asyncIterator]().return?.();
}

const decoded = async (chunks: AsyncIterable<Uint8Array>, maxBytes: number): Promise<string> => {
  const decoder = new TextDecoder();
  let text = '';
  for await (const chunk of chunks) {
    text += decoder.decode(chunk, { stream: true });
    if (text.length > maxBytes) throw new RangeError(`the body is larger than ${maxBytes} bytes`);
  }
  return text + decoder.decode();
};

/** Serves raw HTTP/1.1 requests one at a time until the connection ends. `first` is the data that was already received. */
export async function serveHttpBytes(connection: Connection, first: string | Uint8Array, handler: HttpHandler): Promise<void> {
  let waiting: string | Uint8Array | undefined = first;
  const input = byteInput(async () => {
    const message = waiting ?? (await connection.receive());
    waiting = undefined;
    if (message === undefined) return undefined;
    if (typeof message === 'string' || message instanceof Uint8Array) return bytesOf(message);
    throw new HttpSyntaxError('frames among bytes');
  });
  const aborter = new AbortController();
  connection.onEnd(() => aborter.abort(new NetworkError('ECANCELED', 'the client has gone')));
  try {
    for (let lines = await input.head(); lines; lines = await input.head()) {
      const [, method, path, version] = /^([A-Z]+) (\S+) HTTP\/1\.([01])$/.exec(lines[0]!) ?? [];
      if (!method || !path) throw new HttpSyntaxError(`no request: ${lines[0]}`);
      const headers = readHeaders(lines.slice(1));
      const asked = valueOf(headers, 'connection')?.toLowerCase();
      const isLast = version === '0' ? asked !== 'keep-alive' : asked === 'close';
      const body = readBody(input, headers, false);
      const request: IncomingRequest = {
        method,
        path,
        headers,
        peer: connection.peer,
        signal: aborter.signal,
        chunks: () => body,
        text: (maxBytes = MAX_BODY_BYTES) => decoded(body, maxBytes),
      };
      const answer = await handler(request);
      if (answer.upgrade) throw new HttpSyntaxError('no upgrades over bytes');
      await answerRequest(connection, request, answer, isLast);
      // Drain the unread part of the body to reach the next request.
      for await (const rest of body) void rest;
      if (isLast) break;
    }
  } catch (error) {
    if (!(error instanceof HttpSyntaxError)) throw error;
    const text = '400 Bad Request';
    await connection.send(
      headBytes(`HTTP/1.1 ${text}`, [
        ['content-type', 'text/plain; charset=utf-8'],
        ['connection', 'close'],
      ]),
    );
    await connection.send(text);
  }
  connection.close();
}
