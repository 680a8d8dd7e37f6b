/**
 * The HTTP client and server for processes. Requests share one connection, and each body is a stream with its own flow control. The message
 * types are in http-messages.ts.
 */
import { errorMessage } from '#stdlib';
import type { Identity, Certificate } from '../crypto/crypto.ts';
import type { Clock } from '../machine/clock.ts';
import type { Connection, KeepAlive, Listener, ListenOptions, Network, Peer, TlsVersion } from './network.ts';
import { serveHttpBytes } from './http-bytes.ts';
import {
  header,
  type BodyChunk,
  type Duplex,
  type HeaderPairs,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type IncomingRequest,
} from './http-messages.ts';
import { Cancellation } from './cancellation.ts';
import { LazyBody } from './lazy-body.ts';
import { createMultiplexer, type WireStream } from './multiplex.ts';
import { NetworkError } from './network.ts';
import { StreamClient } from './stream-client.ts';

const DEFAULT_MAX_BODY_BYTES = 3 * 1024 * 1024;

type BodyReader = Pick<IncomingRequest, 'text' | 'chunks'>;

const tooLarge = (maxBytes: number): RangeError => new RangeError(`the body is larger than ${maxBytes} bytes`);

async function* once(whole: BodyChunk): AsyncGenerator<BodyChunk> {
  if (whole.length > 0) yield whole;
}

/** Reads a body that arrived in the same frame as the headers. */
const wholeBody = (whole: BodyChunk): BodyReader => ({
  text: (maxBytes = DEFAULT_MAX_BODY_BYTES) =>
    whole.length > maxBytes
      ? Promise.reject(tooLarge(maxBytes))
      : Promise.resolve(typeof whole === 'string' ? whole : new TextDecoder().decode(whole)),
  chunks: () => once(whole),
});

function streamedBody(stream: WireStream): BodyReader {
  async function* chunks(): AsyncGenerator<BodyChunk> {
    try {
      for (let message = await stream.receive(); message !== undefined; message = await stream.receive()) {
        if (typeof message === 'string' || message instanceof Uint8Array) yield message;
      }
    } finally {
      stream.cancelReceive();
    }
  }
  return {
    chunks,
    async text(maxBytes = DEFAULT_MAX_BODY_BYTES) {
      const decoder = new TextDecoder();
      let text = '';
      for await (const chunk of chunks()) {
        text += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true });
        if (text.length > maxBytes) throw tooLarge(maxBytes);
      }
      return text;
    },
  };
}

async function sendBody(stream: WireStream, body: BodyChunk | AsyncIterable<BodyChunk> | undefined): Promise<void> {
  if (typeof body === 'string' || body instanceof Uint8Array) {
    if (body.length > 0) await stream.send(body, true);
  } else if (body) {
    const iterator = body[Symbol.asyncIterator]();
    stream.onCancel(() => void iterator.return?.());
    for (let next = await iterator.next(); !next.done; next = await iterator.next()) await stream.send(next.value);
  }
  stream.end();
}

function duplexOf(stream: WireStream): Duplex {
  return {
    send: (message) => stream.send(message),
    async receive() {
      const message = await stream.receive();
      return typeof message === 'string' || message instanceof Uint8Array ? message : undefined;
    },
    end: () => stream.end(),
    cancel: () => stream.cancel('cancelled'),
  };
}

async function serveExchange(stream: WireStream, connection: Connection, handler: HttpHandler, first?: object): Promise<void> {
  const head = (first ?? (await stream.receive())) as (HttpRequest & { readonly body?: string }) | undefined;
  if (!head) return stream.cancel('no request');
  // Close a stream that isn't an HTTP request, as when a gRPC client has dialed this port by mistake.
  if (head.path === undefined) return stream.end();
  const aborter = new Cancellation();
  stream.onCancel(() => aborter.abort(new NetworkError('ECANCELED', 'the client cancelled the request')));
  const { method, path } = head;
  const { text, chunks } = head.body === undefined ? streamedBody(stream) : wholeBody(head.body);
  const answer = await handler({ method, path, headers: head.headers, text, chunks, peer: connection.peer, signal: aborter.signal });
  const { status, headers, body = '' } = answer;
  if ((typeof body === 'string' || body instanceof Uint8Array) && !answer.upgrade)
    return stream.send({ status, headers, body: head.discardsResult && status < 400 ? '' : body }, true);
  if (body instanceof LazyBody) return stream.send({ status, headers, body: head.discardsResult ? '' : body.read() }, true);
  await stream.send({ status, headers });
  await (answer.upgrade ? answer.upgrade(duplexOf(stream)) : sendBody(stream, body));
}

/** Returns a function that serves one stream of a connection. `first` is the stream's first message, if the caller has already read it. */
export const httpStreams =
  (connection: Connection, handler: HttpHandler, onFault: (error: unknown) => void) =>
  (stream: WireStream, first?: object): void => {
    serveExchange(stream, connection, handler, first).catch((error: unknown) => {
      stream.cancel(errorMessage(error));
      if (!(error instanceof NetworkError)) onFault(error);
    });
  };

/**
 * Serves HTTP until the connection ends. `onFault` receives handler errors, but not client disconnects. Raw HTTP/1.1 clients are served
 * too, unless the caller handles them in `onBytes`.
 */
export function serveHttp(
  connection: Connection,
  handler: HttpHandler,
  onFault: (error: unknown) => void,
  onBytes: (first: string | Uint8Array) => void = (first) => {
    serveHttpBytes(connection, first, handler).catch((error: unknown) => {
      connection.reset();
      if (!(error instanceof NetworkError)) onFault(error);
    });
  },
): void {
  createMultiplexer(connection, httpStreams(connection, handler, onFault), onBytes);
}

export function listenHttp(
  network: Network,
  port: number,
  options: ListenOptions,
  handler: HttpHandler,
  onFault: (error: unknown) => void,
): Promise<Listener> {
  return network.listen(port, options, (connection) => serveHttp(connection, handler, onFault));
}

/** The server's address and the client's TLS settings. */
export interface HttpTarget {
  readonly address: string;
  readonly port: number;
  readonly identity?: Identity;
  readonly rootCas?: readonly Certificate[];
  readonly serverName?: string;
  readonly insecureSkipVerify?: boolean;
  readonly verifiesLikeCurl?: boolean;
  readonly tlsVersions?: readonly TlsVersion[];
  readonly handshakeTimeoutMs?: number;
  readonly keepAlive?: KeepAlive;
  /** The trace context for the connection. See `DialOptions.traceparent`. */
  readonly traceparent?: string | undefined;
}

/** The options for one request. `timeoutMs` limits the wait for the response headers. Its default is 30,000, and Infinity disables it. */
export interface ExchangeOptions {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/** A client that reuses one connection, and reconnects if it breaks. */
export interface HttpClient {
  /** Rejects with NetworkError; ETIMEDOUT at the deadline, ECANCELED when the signal aborts. */
  request(request: HttpRequest, options?: ExchangeOptions): Promise<HttpResponse>;
  /** Closes the connection and fails its open requests. */
  close(): void;
}

async function exchange(stream: WireStream, request: HttpRequest, peer: Peer): Promise<HttpResponse> {
  const { method, path, headers, body = '' } = request;
  // An upgrade request has no body, and its stream stays open for the messages after the 101.
  const wantsUpgrade = header(headers, 'upgrade') !== undefined;
  const isWhole = typeof body === 'string' && !wantsUpgrade;
  const first = isWhole ? { method, path, headers, body } : { method, path, headers };
  await stream.send(request.discardsResult ? { ...first, discardsResult: true } : first, isWhole);
  // The server may respond before it has read the whole body, so don't wait for the upload.
  if (!isWhole && !wantsUpgrade) sendBody(stream, body).catch((error: unknown) => stream.cancel(errorMessage(error)));
  const head = (await stream.receive()) as unknown as { status: number; headers: HeaderPairs; body?: BodyChunk } | undefined;
  if (!head) throw new NetworkError('ECONNRESET', 'EOF', 'eof');
  if (wantsUpgrade && head.status !== 101) stream.end();
  const { text, chunks } = head.body === undefined ? streamedBody(stream) : wholeBody(head.body);
  const duplex = duplexOf(stream);
  return { status: head.status, headers: head.headers, peer, text: () => text(Infinity), chunks, duplex, cancel: duplex.cancel };
}

export function createHttpClient(network: Pick<Network, 'dial'>, clock: Clock, target: HttpTarget): HttpClient {
  const client = new StreamClient(clock, (timeoutMs) =>
    network.dial(target.address, target.port, {
      ...(target.identity && { identity: target.identity }),
      ...(target.rootCas && { rootCas: target.rootCas }),
      ...(target.serverName && { serverName: target.serverName }),
      ...(target.insecureSkipVerify && { insecureSkipVerify: true }),
      ...(target.verifiesLikeCurl && { verifiesLikeCurl: true }),
      ...(target.tlsVersions && { tlsVersions: target.tlsVersions }),
      traceparent: target.traceparent,
      handshakeTimeoutMs: target.handshakeTimeoutMs,
      keepAlive: target.keepAlive,
      timeoutMs: Math.min(timeoutMs, 30_000),
    }),
  );
  return {
    request: (request, options) =>
      client.call(options?.timeoutMs ?? 30_000, options?.signal, (stream, peer) => exchange(stream, request, peer)),
    close: () => client.close(),
  };
}
