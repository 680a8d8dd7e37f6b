/** Forwards a request straight to a Service's pods, as real controllers do, without using the cluster IP. It leaves out WebSockets and gRPC. */
import { createHttpClient, header, HTTP_REASONS, NetworkError, relayBody, type HeaderPairs, type HttpAnswer, type Network } from '#host';
import type { Endpoint } from './backends.ts';
import { logAccess, logProblem, defaultPage, type RequestContext } from './request-context.ts';

const CONNECT_TIMEOUT_MS = 5_000;
const READ_TIMEOUT_MS = 60_000;
const TRIES_MAX = 3;
const NOT_PASSED_ON =
  /^(host|connection|upgrade|transfer-encoding|traceparent|x-(request-id|real-ip|scheme|forwarded-(for|host|port|proto|scheme)))$/;
const FAILURES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connect() failed (111: Connection refused) while connecting to upstream',
  EHOSTUNREACH: 'connect() failed (113: Host is unreachable) while connecting to upstream',
  ETIMEDOUT: 'upstream timed out (110: Operation timed out)',
};

export interface Forwarding {
  /** The Service's `name.namespace` and port, for the trace. */
  readonly service: string;
  readonly servicePort: number | undefined;
  /** The request path, including the query. */
  readonly path: string;
  readonly headers: HeaderPairs;
  readonly usesTls?: boolean;
  /** How long each try waits for the response's headers. */
  readonly timeoutMs?: number | undefined;
  readonly triesMax?: number | undefined;
}

/** Returns the headers to send upstream, including `X-Forwarded-*`. `port` is the port that the client connected to. */
export function forwardedHeaders(
  { request: { headers, peer }, scheme, id }: RequestContext,
  port: number,
  upstreamHost?: string,
): HeaderPairs {
  const host = header(headers, 'host') ?? '';
  const claimed = header(headers, 'x-forwarded-for');
  const own = {
    host: upstreamHost ?? host,
    'x-request-id': id,
    'x-real-ip': peer.address,
    'x-forwarded-for': peer.address,
    'x-forwarded-host': host,
    'x-forwarded-port': `${port}`,
    'x-forwarded-proto': scheme,
    'x-forwarded-scheme': scheme,
    'x-scheme': scheme,
    ...(claimed && { 'x-original-forwarded-for': claimed }),
    ...(!header(headers, 'traceparent') && { tracestate: 'lab=added' }),
  };
  return [...Object.entries(own), ...headers.filter(([name]) => !NOT_PASSED_ON.test(name))];
}

/** Sends a single attempt to one pod. */
async function requestUpstream(context: RequestContext, forwarding: Forwarding, endpoint: Endpoint): Promise<HttpAnswer | NetworkError> {
  const { path, usesTls = false, timeoutMs = READ_TIMEOUT_MS } = forwarding;
  const { request, body = '' } = context;
  const { network, clock, telemetry } = context.process;
  const dial: Network['dial'] = (address, port, options) => network.dial(address, port, { ...options, timeoutMs: CONNECT_TIMEOUT_MS });
  const client = createHttpClient({ ...network, dial }, clock, { ...endpoint, insecureSkipVerify: usesTls });
  const close = (): void => client.close();
  request.signal.addEventListener('abort', close, { once: true });
  const call = {
    'client.address': network.addresses[0] ?? '',
    'server.address': forwarding.service,
    'server.port': forwarding.servicePort ?? endpoint.port,
    'network.peer.address': endpoint.address,
  };
  const span = telemetry.span('call', call, header(request.headers, 'traceparent'));
  const [at, startMs] = [`${endpoint.address}:${endpoint.port}`, clock.monotonicMs()];
  const note = (status: number, answer: string): void => {
    context.tries.push({ at, status, ms: clock.monotonicMs() - startMs });
    span.end({ 'call.outcome': status < 500 ? 'ok' : 'failed', 'call.answer': answer });
  };
  try {
    const headers: HeaderPairs = [...forwarding.headers, ['traceparent', span.traceparent]];
    const response = await client.request({ method: request.method, path, headers, body }, { timeoutMs, signal: request.signal });
    const { status } = response;
    note(status, `${status} ${HTTP_REASONS[status] ?? ''}`);
    const relayed = relayBody(response, (bytes) => {
      close();
      return logAccess(context, status, bytes);
    });
    return { status, headers: response.headers.filter(([name]) => name !== 'server'), body: relayed };
  } catch (error) {
    close();
    if (!(error instanceof NetworkError)) throw error;
    note(error.code === 'ETIMEDOUT' ? 504 : 502, error.message);
    if (!request.signal.aborted)
      await logProblem(context, `${FAILURES[error.code] ?? 'upstream prematurely closed connection'}, upstream: "${at}"`);
    return error;
  }
}

/** Tries the pods in turn, starting at the index `first`. `endpoint` is the pod that responded, if one did. */
export async function forward(
  context: RequestContext,
  forwarding: Forwarding,
  endpoints: readonly Endpoint[],
  first: number,
): Promise<{ answer: HttpAnswer; endpoint?: Endpoint }> {
  const { request } = context;
  for (let tried = 0; tried < (forwarding.triesMax ?? TRIES_MAX); tried++) {
    const endpoint = endpoints[(first + tried) % endpoints.length]!;
    const answer = await requestUpstream(context, forwarding, endpoint);
    if (!(answer instanceof NetworkError)) return { answer, endpoint };
    if (request.signal.aborted) return { answer: { status: 499, headers: [], body: '' } };
    // Don't retry a POST or PATCH that may have reached the pod, because it isn't idempotent.
    if (['POST', 'PATCH'].includes(request.method) && !['ECONNREFUSED', 'EHOSTUNREACH'].includes(answer.code)) break;
  }
  return { answer: defaultPage(context.tries.at(-1)!.status) };
}
