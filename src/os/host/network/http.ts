/**
 * HTTP between processes: many requests over one connection, bodies as streams with credit of their own. The wire
 * objects are in `contracts/http.ts` in spirit and here in fact, because host knows no other room; header names are lower case.
 */
import { errorMessage } from '#stdlib';
import type { Identity, Certificate } from '../crypto/crypto.ts';
import type { Clock } from '../machine/clock.ts';
import type { Connection, Listener, ListenOptions, Network, Peer } from './network.ts';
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

const DEFAULT_MAX_BODY_BYTES = 3 * 1024 * 1024;

type BodyReader = Pick<IncomingRequest, 'text' | 'chunks'>;

const tooLarge = (maxBytes: number): RangeError => new RangeError(`the body is larger than ${maxBytes} bytes`);

async function* once(whole: BodyChunk): AsyncGenerator<BodyChunk> {
  if (whole.length > 0) yield whole;
}

/** A body that came with its head. */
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
  // A gRPC client has dialed the wrong port.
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
 * Serves HTTP on a connection until it ends. `onFault` hears of handlers that rejected; a client that left is no fault.
 * A client that writes HTTP/1.1 as bytes is served as well, unless `onBytes` takes what it says.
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

/** Listens for HTTP on a port. */
export function listenHttp(
  network: Network,
  port: number,
  options: ListenOptions,
  handler: HttpHandler,
  onFault: (error: unknown) => void,
): Promise<Listener> {
  return network.listen(port, options, (connection) => serveHttp(connection, handler, onFault));
}

/** Where a client sends its requests and who it is. */
export interface HttpTarget {
  readonly address: string;
  readonly port: number;
  readonly identity?: Identity;
  readonly rootCas?: readonly Certificate[];
  readonly serverName?: string;
  readonly insecureSkipVerify?: boolean;
  readonly verifiesLikeCurl?: boolean;
  /** As in `DialOptions`. */
  readonly traceparent?: string | undefined;
}

/** Limits of one exchange. `timeoutMs` ends it if the response head is not there by then (default 30,000; Infinity: none). */
export interface ExchangeOptions {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/** A client with one kept connection to its target, redialled after it broke. */
export interface HttpClient {
  /** Rejects with NetworkError; ETIMEDOUT at the deadline, ECANCELED when the signal aborts. */
  request(request: HttpRequest, options?: ExchangeOptions): Promise<HttpResponse>;
  /** Ends the kept connection and what runs on it. */
  close(): void;
}

async function exchange(stream: WireStream, request: HttpRequest, peer: Peer): Promise<HttpResponse> {
  const { method, path, headers, body = '' } = request;
  // A request to upgrade has no body: its direction stays open for what is said after the answer 101.
  const wantsUpgrade = header(headers, 'upgrade') !== undefined;
  const isWhole = typeof body === 'string' && !wantsUpgrade;
  const first = isWhole ? { method, path, headers, body } : { method, path, headers };
  await stream.send(request.discardsResult ? { ...first, discardsResult: true } : first, isWhole);
  // The answer may come before the whole body was taken, so the body goes out beside waiting for the head.
  if (!isWhole && !wantsUpgrade) sendBody(stream, body).catch((error: unknown) => stream.cancel(errorMessage(error)));
  const head = (await stream.receive()) as unknown as { status: number; headers: HeaderPairs; body?: BodyChunk } | undefined;
  if (!head) throw new NetworkError('ECONNRESET', 'EOF');
  if (wantsUpgrade && head.status !== 101) stream.end();
  const { text, chunks } = head.body === undefined ? streamedBody(stream) : wholeBody(head.body);
  const duplex = duplexOf(stream);
  return { status: head.status, headers: head.headers, peer, text: () => text(Infinity), chunks, duplex, cancel: duplex.cancel };
}

/** A client for `target`. `clock` serves the deadlines. */
export function createHttpClient(network: Pick<Network, 'dial'>, clock: Clock, target: HttpTarget): HttpClient {
  let kept: Promise<ReturnType<typeof createMultiplexer>> | undefined;
  const connect = (timeoutMs: number): Promise<ReturnType<typeof createMultiplexer>> => {
    if (kept) return kept;
    const dialled = network
      .dial(target.address, target.port, {
        ...(target.identity ? { identity: target.identity } : {}),
        ...(target.rootCas ? { rootCas: target.rootCas } : {}),
        ...(target.serverName ? { serverName: target.serverName } : {}),
        ...(target.insecureSkipVerify ? { insecureSkipVerify: true } : {}),
        ...(target.verifiesLikeCurl ? { verifiesLikeCurl: true } : {}),
        traceparent: target.traceparent,
        timeoutMs: Math.min(timeoutMs, 30_000),
      })
      .then((connection) => {
        connection.onEnd(() => {
          if (kept === dialled) kept = undefined;
        });
        return createMultiplexer(connection, (stream) => stream.cancel('a client serves nothing'));
      });
    kept = dialled;
    dialled.catch(() => {
      if (kept === dialled) kept = undefined;
    });
    return dialled;
  };
  return {
    request(request, options = {}) {
      const timeoutMs = options.timeoutMs ?? 30_000;
      return new Promise((resolve, reject) => {
        let stream: WireStream | undefined;
        let settled = false;
        const finish = (act: () => void): void => {
          if (settled) return;
          settled = true;
          stop?.();
          act();
        };
        const fail = (error: NetworkError): void =>
          finish(() => {
            stream?.cancel(error.message);
            reject(error);
          });
        const stop =
          timeoutMs === Infinity
            ? undefined
            : clock.after(timeoutMs, () => fail(new NetworkError('ETIMEDOUT', 'context deadline exceeded')));
        const onAbort = (): void => {
          if (settled) stream?.cancel('cancelled');
          else fail(new NetworkError('ECANCELED', 'context canceled'));
        };
        if (options.signal?.aborted) return onAbort();
        options.signal?.addEventListener('abort', onAbort, { once: true });
        connect(timeoutMs)
          .then((multiplexer) => {
            if (settled) return;
            stream = multiplexer.open();
            stream.onOver(() => options.signal?.removeEventListener('abort', onAbort));
            return exchange(stream, request, multiplexer.peer).then((response) => finish(() => resolve(response)));
          })
          .catch((error: unknown) => {
            options.signal?.removeEventListener('abort', onAbort);
            finish(() => reject(error));
          });
      });
    },
    close() {
      const closing = kept;
      kept = undefined;
      closing?.then(
        (multiplexer) => multiplexer.close(),
        () => undefined,
      );
    },
  };
}
