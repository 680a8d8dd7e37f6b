/**
 * A gRPC-style protocol for etcd's API, Raft messages and the CRI. Unary and streaming calls share one connection. Requests and responses
 * aren't serialized, and must be plain data.
 */
import { errorMessage } from '#stdlib';
import type { Clock } from '../machine/clock.ts';
import { Cancellation } from './cancellation.ts';
import { createMultiplexer, type WireStream } from './multiplex.ts';
import { NetworkError, type Connection, type DialOptions, type Network, type Peer } from './network.ts';
import { StreamClient } from './stream-client.ts';

/** gRPC status codes used by etcd and the CRI. */
export type RpcCode =
  | 'Canceled'
  | 'Unknown'
  | 'InvalidArgument'
  | 'DeadlineExceeded'
  | 'NotFound'
  | 'AlreadyExists'
  | 'PermissionDenied'
  | 'ResourceExhausted'
  | 'FailedPrecondition'
  | 'Aborted'
  | 'OutOfRange'
  | 'Unimplemented'
  | 'Internal'
  | 'Unavailable'
  | 'DataLoss'
  | 'Unauthenticated';

/** A failed call. Only the code and the message are sent to the client. */
export class RpcError extends Error {
  constructor(
    readonly code: RpcCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = 'RpcError';
  }
}

/** One call as the server sees it. */
export interface RpcCall {
  readonly peer: Peer;
  /** `traceparent` of the caller, if it sent one. */
  readonly traceparent: string | undefined;
  /** The caller's gRPC metadata. */
  readonly metadata: Readonly<Record<string, string>>;
  /** Aborts when the caller has gone, cancelled, or its deadline has passed. */
  readonly signal: AbortSignal;
}

/** Both directions of a streaming call. */
export interface RpcStream<In = unknown, Out = unknown> {
  send(message: Out): Promise<void>;
  /** Returns the next message, or undefined once the stream has ended normally. Rejects with RpcError. */
  receive(): Promise<In | undefined>;
  end(): void;
  cancel(): void;
}

/** A server's handlers, by method name. */
export interface RpcService {
  readonly unary: Readonly<Record<string, (request: never, call: RpcCall) => Promise<unknown>>>;
  readonly streaming?: Readonly<Record<string, (stream: RpcStream<never, never>, call: RpcCall) => Promise<void>>>;
}

type CallHeader = {
  readonly method: string;
  readonly kind: 'unary' | 'streaming';
  readonly request?: unknown;
  readonly traceparent: string | undefined;
  readonly metadata: Readonly<Record<string, string>> | undefined;
};
interface Reply {
  readonly response?: unknown;
  readonly message?: unknown;
  readonly error?: { readonly code: RpcCode; readonly message: string };
}

const toRpcError = (error: unknown): RpcError => {
  if (error instanceof RpcError) return error;
  if (error instanceof NetworkError) {
    // As in gRPC, a broken or timed-out connection is `Unavailable`. Only a call's own deadline is `DeadlineExceeded`.
    if (error.kind === 'read') return new RpcError('Unavailable', `error reading from server: ${error.message}`);
    if (error.kind === 'unanswered-ping') return new RpcError('Unavailable', error.message);
    if (error.code === 'ETIMEDOUT') return new RpcError('DeadlineExceeded', 'context deadline exceeded');
    if (error.code === 'ECANCELED') return new RpcError('Canceled', 'context canceled');
    return new RpcError('Unavailable', error.message, { cause: error });
  }
  return new RpcError('Unknown', errorMessage(error));
};

function throwRpcError(error: unknown): never {
  throw toRpcError(error);
}

function messageOf(received: unknown): unknown {
  const reply = received as Reply | undefined;
  if (reply?.error) throw new RpcError(reply.error.code, reply.error.message);
  return reply?.message;
}

function streamOver(wire: WireStream): RpcStream {
  return {
    send: (message) => wire.send({ message }).catch(throwRpcError),
    receive: () => wire.receive().then(messageOf, throwRpcError),
    end: () => wire.end(),
    cancel: () => wire.cancel('cancelled'),
  };
}

/** Handles a stream that starts with an HTTP request instead of an RPC call. */
type OnHttp = (wire: WireStream, head: object) => void;

async function serveCall(wire: WireStream, connection: Connection, service: RpcService, onHttp: OnHttp): Promise<void> {
  const callHeader = (await wire.receive()) as CallHeader | undefined;
  if (!callHeader) return wire.cancel('no call');
  if (callHeader.kind === undefined) return onHttp(wire, callHeader);
  const aborter = new Cancellation();
  wire.onCancel((reason) => aborter.abort(reason));
  const { traceparent, metadata = {} } = callHeader;
  const call: RpcCall = { peer: connection.peer, traceparent, metadata, signal: aborter.signal };
  try {
    const unary = Object.hasOwn(service.unary, callHeader.method) ? service.unary[callHeader.method] : undefined;
    const streaming =
      service.streaming && Object.hasOwn(service.streaming, callHeader.method) ? service.streaming[callHeader.method] : undefined;
    if (callHeader.kind === 'unary' && unary) await wire.send({ response: await unary(callHeader.request as never, call) }, true);
    else if (callHeader.kind === 'streaming' && streaming) await streaming(streamOver(wire) as unknown as RpcStream<never, never>, call);
    else throw new RpcError('Unimplemented', `unknown method ${callHeader.method}`);
    wire.end();
  } catch (error) {
    if (aborter.signal.aborted) return;
    const { code, message } = toRpcError(error);
    await wire.send({ error: { code, message } }, true);
  }
}

/**
 * Serves `service` on a connection until it ends. An error thrown by a method is sent to the client. Plain HTTP requests go to `onHttp`,
 * which by default ends them without a response.
 */
export function serveRpc(connection: Connection, service: RpcService, onHttp: OnHttp = (wire) => wire.end()): void {
  createMultiplexer(connection, (wire) => {
    // Cancel the stream if even the error can't be sent, which happens if the caller has already disconnected.
    serveCall(wire, connection, service, onHttp).catch(() => wire.cancel('the call failed'));
  });
}

/** The options for one call. `timeoutMs` defaults to 5,000, and watches disable it with Infinity. */
export interface CallOptions {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal | undefined;
  readonly traceparent?: string | undefined;
  readonly metadata?: Readonly<Record<string, string>> | undefined;
}

/** A client that reuses one connection, and reconnects if it breaks. */
export interface RpcClient {
  /** Rejects with RpcError: `Unavailable` when the server cannot be reached, `DeadlineExceeded` at the deadline. */
  call<Response>(method: string, request: unknown, options?: CallOptions): Promise<Response>;
  stream<In, Out>(method: string, options?: CallOptions): Promise<RpcStream<In, Out>>;
  /** Dials unless there is a connection; rejects with RpcError. */
  connect(): Promise<void>;
  close(): void;
  readonly isConnected: boolean;
}

/** Matches the names of read-only methods. A user's call to any other method counts as a change to the cluster. */
const READING_METHOD = /Range$(?<!DeleteRange)|List|Get|Status|Stats|Info|Version|Hash|Alarm|Alive|TimeToLive|Leases|Authenticate/;

const DEFAULT_TIMEOUT_MS = 5_000;

async function callUnary(wire: WireStream, callHeader: CallHeader): Promise<unknown> {
  await wire.send(callHeader, true);
  const reply = (await wire.receive()) as Reply | undefined;
  if (!reply) throw new RpcError('Unavailable', 'error reading from server: EOF');
  if (reply.error) throw new RpcError(reply.error.code, reply.error.message);
  return reply.response;
}

async function callStreaming(wire: WireStream, callHeader: CallHeader): Promise<RpcStream> {
  await wire.send(callHeader);
  return streamOver(wire);
}

export function createRpcClient(network: Network, clock: Clock, address: string, port: number, dialOptions: DialOptions = {}): RpcClient {
  const client = new StreamClient(clock, () => network.dial(address, port, dialOptions));
  const start = (method: string, kind: CallHeader['kind'], request: unknown, options: CallOptions = {}): Promise<unknown> => {
    const { timeoutMs = DEFAULT_TIMEOUT_MS, signal, traceparent, metadata } = options;
    const callHeader = { method, kind, request, traceparent, metadata };
    const exchange = kind === 'unary' ? callUnary : callStreaming;
    return client.call<unknown>(timeoutMs, signal, (wire) => exchange(wire, callHeader)).catch(throwRpcError);
  };
  return {
    call<Response>(method: string, request: unknown, options?: CallOptions) {
      if (network.noteChange && !options?.signal?.aborted && !READING_METHOD.test(method)) network.noteChange();
      return start(method, 'unary', request, options) as Promise<Response>;
    },
    stream: <In, Out>(method: string, options?: CallOptions) =>
      start(method, 'streaming', undefined, options) as Promise<RpcStream<In, Out>>,
    connect: () => client.connect().then(() => undefined, throwRpcError),
    close: () => client.close(),
    get isConnected() {
      return client.isConnected;
    },
  };
}
