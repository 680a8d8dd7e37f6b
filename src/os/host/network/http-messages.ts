/** What HTTP between processes is made of, whatever wire it takes. Header names are lower case. */
import type { Peer } from './network.ts';

/** Header pairs in order; names in lower case; a name may repeat. */
export type HeaderPairs = readonly (readonly [string, string])[];

/** A body chunk. */
export type BodyChunk = string | Uint8Array;

/** The head of a request. `path` carries the query. */
export interface HttpRequestHead {
  readonly method: string;
  readonly path: string;
  readonly headers: HeaderPairs;
}

/** A request to send: a body that is there, or one that streams. */
export interface HttpRequest extends HttpRequestHead {
  /** The client won't read a successful response's body. The server does all of its work, but a whole body isn't copied between machines. */
  readonly discardsResult?: boolean;
  readonly body?: BodyChunk | AsyncIterable<BodyChunk>;
}

/** A request as a handler gets it. */
export interface IncomingRequest extends HttpRequestHead {
  /** The whole body as text (UTF-8). Rejects with NetworkError if the client goes away, RangeError beyond `maxBytes`. */
  text(maxBytes?: number): Promise<string>;
  /** The body as it comes. */
  chunks(): AsyncIterable<BodyChunk>;
  readonly peer: Peer;
  /** Aborts when the client has gone or cancelled. */
  readonly signal: AbortSignal;
}

/** What a handler answers. A streamed body ends when its iterable ends; the handler's iterable is closed (`return`) when the client goes. */
export interface HttpAnswer {
  readonly status: number;
  readonly headers: HeaderPairs;
  readonly body?: BodyChunk | AsyncIterable<BodyChunk>;
  /** A duplex answer (101 Switching Protocols): gets the two directions after the head was sent. */
  readonly upgrade?: (stream: Duplex) => Promise<void>;
}

/** Both directions of an upgraded exchange, message by message. */
export interface Duplex {
  send(message: BodyChunk): Promise<void>;
  receive(): Promise<BodyChunk | undefined>;
  end(): void;
  cancel(): void;
}

/** A response as the client gets it: as soon as its head is there. */
export interface HttpResponse {
  readonly status: number;
  readonly headers: HeaderPairs;
  /** Who answered, where it came over a connection; `peer.backend` is the pod behind a Service. */
  readonly peer?: Peer;
  text(): Promise<string>;
  chunks(): AsyncIterable<BodyChunk>;
  /** For an answer that upgraded. */
  readonly duplex: Duplex;
  /** Stops the exchange; the handler's signal aborts. */
  cancel(): void;
}

/** Serves one exchange. A rejection is a bug of the handler: the exchange ends with a reset and the error is given to `onFault`. */
export type HttpHandler = (request: IncomingRequest) => Promise<HttpAnswer>;

/** First value of a header, by lower-case name. */
export function header(headers: HeaderPairs, name: string): string | undefined {
  for (const [key, value] of headers) if (key === name) return value;
  return undefined;
}

/** Returns a header name as HTTP/1.1 servers usually spell it. A name that already has capitals keeps its spelling. */
export function canonicalHeaderName(name: string): string {
  if (name === 'etag') return 'ETag';
  if (name === 'www-authenticate') return 'WWW-Authenticate';
  return /[A-Z]/.test(name) ? name : name.replace(/(^|-)[a-z]/g, (start) => start.toUpperCase());
}

/** Passes a response's body on, as a proxy does. `onEnd` gets the size that was passed on, even if the transfer broke off. */
export async function* relayBody(response: HttpResponse, onEnd: (bytes: number) => Promise<void> | void): AsyncGenerator<BodyChunk> {
  let bytes = 0;
  try {
    for await (const chunk of response.chunks()) {
      bytes += chunk.length;
      yield chunk;
    }
  } finally {
    await onEnd(bytes);
  }
}
