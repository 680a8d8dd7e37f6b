/** Takes a request through nginx's phases: rewrite, location, access, content, error pages, headers and the access log. */
import {
  canonicalHeaderName,
  cleanPath,
  header,
  NetworkError,
  type BodyChunk,
  type HeaderPairs,
  type HttpAnswer,
  type IncomingRequest,
} from '#host';
import { byteLength, PatternError } from '#stdlib';
import { checkAccess } from './access.ts';
import { sizeBytes } from './arguments.ts';
import { redirectReply, splitTarget, statusReply, type Exchange, type Instance, type Outcome, type Reply } from './exchange.ts';
import { PLAIN_TO_TLS, sentStatus, statusPage } from './files.ts';
import { logAccess, logError } from './logs.ts';
import type { Location, Port } from './model.ts';
import { proxy } from './proxy.ts';
import { runScript } from './rewrite.ts';
import { findLocation, findServer, lacksSlash } from './routing.ts';
import { serveFile, tryFiles } from './static-files.ts';
import { interpolate } from './variables.ts';

const URI_CHANGES_MAX = 10;
const CONNECTIONS_MAX = 1_024;
/** The statuses that get the headers of `add_header` without `always`. */
const SUCCESSFUL: readonly number[] = [200, 201, 204, 206, 301, 302, 303, 304, 307, 308];

/** Percent-decodes a path and resolves `.` and `..`. Returns undefined if it is malformed or leaves the root. */
function normalize(path: string): string | undefined {
  if (!path.startsWith('/') || /%(?![\da-f]{2})|%00/i.test(path)) return undefined;
  if (!/%|\/[./]/.test(path)) return path;
  const decoded = path.replace(/(%..)+/g, (run) =>
    new TextDecoder().decode(Uint8Array.from(run.slice(1).split('%'), (hex) => parseInt(hex, 16))),
  );
  let depth = 0;
  for (const part of decoded.split('/')) if ((depth += part === '..' ? -1 : part === '' || part === '.' ? 0 : 1) < 0) return undefined;
  return cleanPath(decoded) + (depth > 0 && /\/\.{0,2}$/.test(decoded) ? '/' : '');
}

function failWith(exchange: Exchange, status: number, message: string): Reply {
  logError(exchange, message);
  return statusReply(status);
}

function statusReport({ instance: { counters } }: Exchange): Reply {
  const { active, requests } = counters;
  const body = `Active connections: ${active} \nserver accepts handled requests\n ${requests} ${requests} ${requests} \nReading: 0 Writing: ${active} Waiting: 0 \n`;
  return { status: 200, headers: [['content-type', 'text/plain']], body };
}

function content(exchange: Exchange): Outcome | Promise<Reply> {
  const { method, location, server, instance } = exchange;
  const block = location?.scope ?? server.scope;
  const [limit] = block.own('limit_except');
  const methods = limit?.args.map((name) => name.toUpperCase());
  if (limit && !methods!.includes(method) && !(method === 'HEAD' && methods!.includes('GET'))) exchange.scope = block.branches.get(limit)!;
  const { scope } = exchange;
  const [tries] = scope.own('try_files');
  const outcome = checkAccess(exchange) ?? (tries && tryFiles(exchange, tries.args));
  if (outcome !== undefined) return outcome;
  if (block.own('stub_status').length > 0) return statusReport(exchange);
  const pass = scope.own('proxy_pass')[0] ?? block.own('proxy_pass')[0];
  if (!pass) return serveFile(exchange);
  // Enforce `worker_connections`, which stops a configuration that proxies to itself. Each proxied request uses two connections.
  const connections = instance.configuration.directives.find(({ name }) => name === 'worker_connections')?.args[0] ?? '512';
  if (instance.counters.active * 2 > Math.min(Number(connections), CONNECTIONS_MAX))
    return failWith(exchange, 500, `${connections} worker_connections are not enough while connecting to upstream`);
  return proxy(exchange, pass.args[0]!);
}

/** Finds the location, unless a named one is given, and runs its phases. */
function enter(exchange: Exchange, named: Location | undefined): Outcome | Promise<Reply> {
  const { server, request } = exchange;
  if (!named) {
    exchange.location = undefined;
    exchange.scope = server.scope;
    const result = runScript(exchange, server.scope);
    if (typeof result === 'object') return result;
  }
  for (let location = named; ; location = undefined) {
    location ??= findLocation(exchange, server.locations);
    const scope = location?.scope ?? server.scope;
    exchange.location = location;
    exchange.scope = scope;
    exchange.isDetached = false;
    if (!exchange.isInternal && scope.nearest('internal')) return statusReply(404);
    const length = Number(header(request.headers, 'content-length') ?? 0);
    if (length > 0 && exchange.status === 0 && length > (sizeBytes(scope.value('client_max_body_size') ?? '1m') || Infinity))
      return failWith(exchange, 413, `client intended to send too large body: ${length} bytes`);
    if (location && lacksSlash(location, exchange.uri))
      return redirectReply(exchange, 301, location.path + (exchange.args && `?${exchange.args}`));
    const result = location && runScript(exchange, scope);
    if (typeof result === 'object') return result;
    if (result === 'break' || !(exchange.isDetached as boolean)) return content(exchange);
    if (++exchange.uriChanges > URI_CHANGES_MAX)
      return failWith(exchange, 500, `rewrite or internal redirection cycle while processing "${exchange.uri}"`);
  }
}

/** Follows internal redirects until there is a reply. */
async function follow(exchange: Exchange, first: Outcome | Promise<Reply>): Promise<Reply> {
  let outcome = first;
  while (typeof outcome === 'string') {
    const target = outcome;
    const named = target.startsWith('@') ? exchange.server.locations.find(({ path }) => path === target) : undefined;
    if (target.startsWith('@') && !named) return failWith(exchange, 500, `could not find named location "${target}"`);
    if (!named) [exchange.uri, exchange.args] = splitTarget(target);
    if (++exchange.uriChanges > URI_CHANGES_MAX)
      return failWith(exchange, 500, `rewrite or internal redirection cycle while internally redirecting to "${exchange.uri}"`);
    exchange.isInternal = true;
    outcome = enter(exchange, named);
  }
  return outcome;
}

async function withErrorPage(exchange: Exchange, reply: Reply): Promise<Reply> {
  const page = exchange.scope.all('error_page').find(({ args }) => args.slice(0, -1).includes(String(reply.status)));
  if (!page || exchange.uriChanges > URI_CHANGES_MAX) return reply;
  const override = /^=(\d*)$/.exec(page.args.at(-2)!)?.[1];
  const target = interpolate(exchange, page.args.at(-1)!);
  if (!/^[/@]/.test(target)) return redirectReply(exchange, /^30[12378]$/.test(override ?? '') ? Number(override) : 302, target);
  if (target.startsWith('/') && exchange.method !== 'HEAD') exchange.method = 'GET';
  exchange.status = reply.status;
  const replaced = await follow(exchange, target);
  if (replaced.body === undefined || override === '') return replaced;
  const status = Number(override ?? sentStatus(reply.status));
  const headers = replaced.headers.filter(([name]) => status === 200 || (name !== 'accept-ranges' && name !== 'last-modified'));
  return { ...replaced, status, headers: [...headers, ...reply.headers] };
}

/**
 * Lowercases a header name if it's spelled canonically, such as `Content-Type`, because clients restore that spelling. Any other spelling
 * is sent unchanged.
 */
const wireName = (name: string): string => (canonicalHeaderName(name.toLowerCase()) === name ? name.toLowerCase() : name);

function addedHeaders(exchange: Exchange): HeaderPairs {
  return exchange.scope
    .all('add_header')
    .filter(({ args }) => args.length > 2 || SUCCESSFUL.includes(exchange.status))
    .map(({ args }) => [wireName(args[0]!), interpolate(exchange, args[1]!)] as const)
    .filter(([, value]) => value !== '');
}

async function* logged(exchange: Exchange, body: AsyncIterable<BodyChunk>): AsyncGenerator<BodyChunk> {
  try {
    for await (const chunk of body) {
      if (exchange.request.method === 'HEAD') break;
      exchange.sentBytes += byteLength(chunk);
      yield chunk;
    }
  } finally {
    await logAccess(exchange);
  }
}

async function finish(exchange: Exchange, reply: Reply): Promise<HttpAnswer> {
  const { instance, scope, request } = exchange;
  const status = reply.body === undefined ? sentStatus(reply.status) : reply.status;
  exchange.status = status;
  if (status === 444 && reply.body === undefined) {
    await logAccess(exchange);
    throw new NetworkError('ECONNRESET', 'EOF', 'eof');
  }
  const product = scope.isOn('server_tokens', true) ? `nginx/${instance.version}` : 'nginx';
  const body = reply.body ?? (status < 300 ? '' : statusPage(reply.status, product));
  const isWhole = typeof body === 'string' || body instanceof Uint8Array;
  const headers: (readonly [string, string])[] = [
    ['server', product],
    ['date', new Date(instance.process.clock.wallMs()).toUTCString()],
  ];
  if (reply.body === undefined) headers.push(['content-type', 'text/html'], ['content-length', String(byteLength(body as string))]);
  headers.push(...reply.headers);
  if (isWhole && ![101, 204, 304].includes(status) && !header(headers, 'content-length'))
    headers.push(['content-length', String(byteLength(body))]);
  exchange.sentHeaders = headers;
  headers.push(...addedHeaders(exchange));
  if (!isWhole) return { status, headers, body: logged(exchange, body) };
  const sent = request.method === 'HEAD' || status === 204 ? '' : body;
  exchange.sentBytes = byteLength(sent);
  await logAccess(exchange);
  return { ...reply, status, headers, body: sent };
}

/** Answers one request that arrived on a port. */
export async function handleRequest(instance: Instance, port: Port, request: IncomingRequest): Promise<HttpAnswer> {
  const { counters, configuration, process } = instance;
  const [path, args] = splitTarget(request.path);
  const uri = normalize(path);
  const host = (header(request.headers, 'host') ?? '').replace(/\.?(:\d*)?$/, '').toLowerCase();
  const server = port.defaultServer ?? port.servers[0]!;
  const exchange: Exchange = {
    instance,
    request,
    port,
    host,
    server,
    args,
    id: ++counters.requests,
    startMs: process.clock.wallMs(),
    values: new Map(),
    location: undefined,
    scope: server.scope,
    method: request.method,
    uri: uri ?? '',
    isInternal: false,
    isDetached: false,
    uriChanges: 0,
    captures: [],
    status: 0,
    sentBytes: 0,
    sentHeaders: [],
  };
  let reply: Reply;
  counters.active++;
  try {
    if (port.servers.length > 1 || configuration.patterns.size > 0) exchange.server = findServer(configuration, port, host, exchange);
    exchange.scope = exchange.server.scope;
    if (uri === undefined) reply = statusReply(400);
    else reply = request.peer.skippedTls ? statusReply(PLAIN_TO_TLS) : await follow(exchange, enter(exchange, undefined));
    if (reply.body === undefined) reply = await withErrorPage(exchange, reply);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    // -47 is PCRE2_ERROR_MATCHLIMIT.
    reply = failWith(exchange, 500, `pcre2_match() failed: -47 on "${exchange.uri}"`);
  } finally {
    counters.active--;
  }
  return finish(exchange, reply);
}
