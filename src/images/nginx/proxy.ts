/** `proxy_pass` sends a request to a backend, and tries the next one after a failure. Caching and upstream keepalive aren't simulated. */
import {
  createHttpClient,
  DnsError,
  header,
  NetworkError,
  queryServer,
  type BodyChunk,
  type Duplex,
  type HeaderPairs,
  type HttpClient,
  type HttpRequest,
  type HttpResponse,
} from '#host';
import { concatBytes, isIpv4 } from '#stdlib';
import { sizeBytes, timeMs } from './arguments.ts';
import { capture, escapeUri, redirectReply, statusReply, type Exchange, type Reply } from './exchange.ts';
import { logError } from './logs.ts';
import { backendOf, isPort, parseProxyUrl, pickBackend, type Backend, type ProxyUrl } from './upstreams.ts';
import { interpolate } from './variables.ts';

const DROPPED_FROM_REQUEST: readonly string[] = [
  'host',
  'connection',
  'keep-alive',
  'te',
  'expect',
  'upgrade',
  'transfer-encoding',
  'content-length',
];
const DROPPED_FROM_RESPONSE: readonly string[] = ['server', 'date', 'connection', 'keep-alive', 'transfer-encoding'];
const BODY_BYTES_MAX = 64 * 1024 * 1024;

/**
 * Resolves a proxy URL to its backends, or returns an error message. A host name from a variable goes to the `resolver`, without search
 * domains.
 */
async function backendsOf({ instance, scope }: Exchange, { host, port }: ProxyUrl): Promise<readonly Backend[] | string> {
  const { backends, resolvers } = instance.configuration.upstreams;
  const known = backends.get(host) ?? backends.get(`${host}:${port}`);
  if (known) return known;
  if (!isPort(port)) return `invalid port in upstream "${host}:${port}"`;
  if (isIpv4(host)) return [backendOf(host, Number(port))];
  const resolver = resolvers.get(scope.value('resolver') ?? '');
  if (!resolver) return `no resolver defined to resolve ${host}`;
  try {
    const { answers } = await queryServer(instance.process, resolver, host.replace(/\.$/, ''), 'A');
    const found = answers.filter(({ type }) => type === 'A').map(({ data }) => backendOf(data, Number(port)));
    return found.length > 0 ? found : `${host} could not be resolved (3: Host not found)`;
  } catch (error) {
    if (!(error instanceof DnsError)) throw error;
    return `${host} could not be resolved (110: Operation timed out)`;
  }
}

/**
 * Returns the path to request from the backend. A path in the URL replaces the location's prefix or, if it has variables, the whole URI.
 */
function pathFor({ request, uri, args, isInternal, isDetached, location }: Exchange, url: ProxyUrl, hasVariables: boolean): string {
  if (hasVariables && url.path) return url.path.replace(/^\?/, '/?');
  if (!url.path && !isInternal) return request.path;
  const path = url.path && !isDetached ? url.path + escapeUri(uri.slice(location?.path.length)) : escapeUri(uri);
  return args ? `${path}?${args}` : path;
}

/** Reads the request body. Returns undefined if it's larger than `client_max_body_size`. */
async function readBody({ request, scope }: Exchange): Promise<Uint8Array | undefined> {
  const limit = Math.min(sizeBytes(scope.value('client_max_body_size') ?? '1m') || Infinity, BODY_BYTES_MAX);
  const chunks: Uint8Array[] = [];
  let length = 0;
  // Don't read the body of an upgrade request. It has none, and its stream stays open.
  for await (const chunk of header(request.headers, 'upgrade') === undefined ? request.chunks() : []) {
    chunks.push(typeof chunk === 'string' ? new TextEncoder().encode(chunk) : chunk);
    length += chunks.at(-1)!.length;
    if (length > limit) return undefined;
  }
  return concatBytes(chunks);
}

function headersFor(exchange: Exchange, url: ProxyUrl, bodyBytes: number): HeaderPairs {
  const own = new Map([
    ['host', url.authority],
    ['connection', 'close'],
  ]);
  for (const { args } of exchange.scope.all('proxy_set_header')) own.set(args[0]!.toLowerCase(), interpolate(exchange, args[1]!));
  if (bodyBytes > 0) own.set('content-length', String(bodyBytes));
  const passed = exchange.request.headers.filter(([name]) => !own.has(name) && !DROPPED_FROM_REQUEST.includes(name) && !name.includes('_'));
  return [...[...own].filter(([, value]) => value !== ''), ...passed];
}

/** Applies `proxy_redirect` to the Location header of a backend. */
function relocate(exchange: Exchange, target: string, pass: string): string {
  const given = exchange.scope.all('proxy_redirect').map(({ args }) => args);
  const byDefault = parseProxyUrl(pass)?.path ? [pass, exchange.location?.path ?? '/'] : [`${pass}/`, '/'];
  for (const rule of given.length > 0 ? given : [byDefault]) {
    const [from = '', to] = rule[0] === 'default' ? byDefault : rule;
    if (to === undefined) break;
    const pattern = exchange.instance.configuration.patterns.get(from);
    const prefix = pattern ? target : interpolate(exchange, from);
    if (pattern ? capture(exchange, pattern, target) : target.startsWith(prefix))
      return redirectReply(exchange, 302, interpolate(exchange, to) + target.slice(prefix.length)).headers[0]![1];
  }
  return target;
}

async function pump(from: Duplex, to: Duplex): Promise<void> {
  for (let message = await from.receive(); message !== undefined; message = await from.receive()) await to.send(message);
  to.end();
}

function replyOf(exchange: Exchange, response: HttpResponse, client: HttpClient, pass: string): Reply {
  const { scope } = exchange;
  const { status } = response;
  if (scope.isOn('proxy_intercept_errors', false) && scope.all('error_page').some(({ args }) => args.includes(String(status)))) {
    client.close();
    return statusReply(status);
  }
  const hidden = [...DROPPED_FROM_RESPONSE, ...scope.all('proxy_hide_header').map(({ args }) => args[0]!.toLowerCase())];
  const headers = response.headers
    .filter(([name]) => !hidden.includes(name.toLowerCase()))
    .map(([name, value]) => [name, name === 'location' ? relocate(exchange, value, pass) : value] as const);
  if (status === 101) {
    const upgrade = (stream: Duplex): Promise<void> =>
      Promise.all([pump(stream, response.duplex), pump(response.duplex, stream)])
        .then(() => undefined)
        .finally(() => client.close());
    return { status, headers: [['connection', 'upgrade'], ...headers], body: '', upgrade };
  }
  async function* body(): AsyncGenerator<BodyChunk> {
    try {
      yield* response.chunks();
    } finally {
      client.close();
    }
  }
  return { status, headers, body: body() };
}

function failureText({ code }: NetworkError, isConnected: boolean): string {
  const step = isConnected ? 'reading response header from upstream' : 'connecting to upstream';
  if (code === 'ETIMEDOUT') return `upstream timed out (110: Connection timed out) while ${step}`;
  if (code === 'EPROTO') return 'SSL_do_handshake() failed while SSL handshaking to upstream';
  if (isConnected) return `upstream prematurely closed connection while ${step}`;
  return `connect() failed (${code === 'EHOSTUNREACH' ? '113: No route to host' : '111: Connection refused'}) while ${step}`;
}

/** Sends the request to one backend. Returns the status of the failure if there is no response. */
async function send(exchange: Exchange, backend: Backend, url: ProxyUrl, request: HttpRequest, pass: string): Promise<Reply | number> {
  const { scope, values } = exchange;
  const { network, clock } = exchange.instance.process;
  const { address, port } = backend;
  const timeoutOf = (name: string): number => timeMs(scope.value(name) ?? '60s');
  values.set('upstream_addr', `${address}:${port}`);
  let isConnected = false;
  try {
    const tls = url.scheme === 'https' ? { insecureSkipVerify: true } : {};
    const connection = await network.dial(address, port, { ...tls, timeoutMs: timeoutOf('proxy_connect_timeout') });
    isConnected = true;
    // Give the client the connection that is already open, so that connecting and reading have separate timeouts.
    const client = createHttpClient({ ...network, dial: () => Promise.resolve(connection) }, clock, { address, port });
    const { signal } = exchange.request;
    signal.addEventListener('abort', () => connection.close(), { once: true });
    const response = await client.request(request, { timeoutMs: timeoutOf('proxy_read_timeout'), signal }).catch((error: unknown) => {
      connection.close();
      throw error;
    });
    backend.fails = 0;
    values.set('upstream_status', String(response.status));
    values.set('upstream_response_time', ((clock.wallMs() - exchange.startMs) / 1000).toFixed(3));
    return replyOf(exchange, response, client, pass);
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    if (exchange.request.signal.aborted) return statusReply(499);
    backend.fails++;
    backend.failedAtMs = clock.wallMs();
    logError(exchange, failureText(error, isConnected), `${url.scheme}://${address}:${port}${request.path}`);
    const status = error.code === 'ETIMEDOUT' ? 504 : 502;
    values.set('upstream_status', String(status));
    // Don't retry a non-idempotent request on the next backend once it was sent, because it may have had an effect.
    return isConnected && ['POST', 'PATCH', 'LOCK'].includes(request.method) ? statusReply(status) : status;
  }
}

/** Answers a request with the response of the backend that `pass` names. */
export async function proxy(exchange: Exchange, pass: string): Promise<Reply> {
  const refuse = (status: number, message: string): Reply => {
    logError(exchange, message);
    return statusReply(status);
  };
  const text = interpolate(exchange, pass);
  const url = parseProxyUrl(text);
  if (!url) return refuse(500, `invalid URL prefix in "${text}"`);
  exchange.values.set('proxy_host', url.authority).set('proxy_port', url.port);
  const bytes = await readBody(exchange);
  if (!bytes) return refuse(413, 'client intended to send too large body');
  const backends = await backendsOf(exchange, url);
  if (typeof backends === 'string') return refuse(502, backends);
  const head = {
    method: exchange.method,
    path: pathFor(exchange, url, pass.includes('$')),
    headers: headersFor(exchange, url, bytes.length),
  };
  const request: HttpRequest = bytes.length > 0 ? { ...head, body: bytes } : head;
  const tried = new Set<Backend>();
  for (let status: number | undefined; ;) {
    const backend = pickBackend(backends, tried, exchange.instance.process.clock.wallMs());
    if (!backend) return status ? statusReply(status) : refuse(502, 'no live upstreams while connecting to upstream');
    tried.add(backend);
    const result = await send(exchange, backend, url, request, pass);
    if (typeof result !== 'number') return result;
    status = result;
  }
}
