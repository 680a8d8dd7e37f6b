/** Handles a request to a Gateway: it picks the listener, the rule and the backend, applies the filters, and forwards the request. */
import type { HeaderPairs, HttpAnswer, Identity } from '#host';
import { logError } from '../base/server.ts';
import type { Endpoint } from '../proxy/backends.ts';
import { forward, forwardedHeaders, type Forwarding } from '../proxy/upstream.ts';
import { logProblem, defaultPage, readBody, type RequestContext } from '../proxy/request-context.ts';
import { modifyHeaders, redirectLocation, rewritePath } from './filters.ts';
import { bySpecificity, covers } from './hostnames.ts';
import type { ListenerPlan } from './listeners.ts';
import type { Backend, Candidate, PlannedFilter, Target } from './rules.ts';

export interface GatewayPort {
  readonly port: number;
  /** Returns the accepted listeners that the port has now. */
  listeners(): readonly ListenerPlan[];
  endpoints(target: Target): readonly Endpoint[];
  /** The number of requests to each Service port, for round robin. */
  readonly turns: WeakMap<object, number>;
}

type Outgoing = Pick<Forwarding, 'path' | 'headers' | 'timeoutMs' | 'triesMax'>;

/** Picks the most specific listener for a host. Only that listener handles the request, even if another one has a matching route. */
function listenerFor(gatewayPort: GatewayPort, host: string): ListenerPlan | undefined {
  const matching = gatewayPort.listeners().filter(({ hostname }) => covers(hostname, host));
  const [listener] = matching.sort((a, b) => bySpecificity(a.hostname, b.hostname));
  return listener?.isValid ? listener : undefined;
}

/** Returns the certificate for the server name that a client sent (SNI). Undefined makes the handshake fail. */
export function identityFor(gatewayPort: GatewayPort, serverName: string): Identity | undefined {
  const host = serverName.toLowerCase();
  const identities = listenerFor(gatewayPort, host)?.identities ?? [];
  return identities.find(({ chain }) => chain[0]!.dnsNames.some((name) => covers(name, host))) ?? identities[0];
}

function chooseBackend({ process }: RequestContext, backends: readonly Backend[]): Backend | undefined {
  let left = process.random.next() * backends.reduce((sum, { weight }) => sum + weight, 0);
  return backends.find(({ weight }) => (left -= weight) < 0);
}

async function refuse(context: RequestContext, status: number, why: string): Promise<HttpAnswer> {
  await logProblem(context, why);
  return defaultPage(status);
}

async function send(context: RequestContext, gatewayPort: GatewayPort, target: Target, outgoing: Outgoing): Promise<HttpAnswer> {
  const { name, namespace } = target.service.metadata;
  const servicePort = target.port.port;
  context.upstream = `${namespace}-${name}-${servicePort}`;
  const endpoints = gatewayPort.endpoints(target);
  if (endpoints.length === 0) return refuse(context, 503, `the Service ${namespace}/${name} has no ready endpoints`);
  const turn = gatewayPort.turns.get(target.port) ?? 0;
  gatewayPort.turns.set(target.port, turn + 1);
  return (await forward(context, { ...outgoing, service: `${name}.${namespace}`, servicePort }, endpoints, turn)).answer;
}

/** Sends a copy of the request and discards the response. The copy outlives the client's connection. */
async function mirror(
  context: RequestContext,
  gatewayPort: GatewayPort,
  { requestMirror, mirrorTarget }: PlannedFilter,
  outgoing: Outgoing,
): Promise<void> {
  if (!requestMirror || !mirrorTarget) return;
  const { percent = 100, fraction = { numerator: percent, denominator: 100 } } = requestMirror;
  if (context.process.random.next() * fraction.denominator >= fraction.numerator) return;
  const copy = { ...context, request: { ...context.request, signal: new AbortController().signal }, tries: [] };
  const { body } = await send(copy, gatewayPort, mirrorTarget, { path: outgoing.path, headers: outgoing.headers, triesMax: 1 });
  if (typeof body === 'object' && Symbol.asyncIterator in body) for await (const chunk of body) void chunk;
}

async function applyRule(
  context: RequestContext,
  gatewayPort: GatewayPort,
  { rule, matcher }: Candidate,
  filters: readonly PlannedFilter[],
  target: Target | undefined,
): Promise<HttpAnswer> {
  const { scheme, host, path, request } = context;
  const { port } = gatewayPort;
  const search = request.path.slice(path.length);
  // Fail on an unknown filter. The API forbids skipping it, because it might be the one that checks passwords.
  if (filters.some(({ extensionRef }) => extensionRef)) return refuse(context, 500, `${rule.name} has an unknown filter`);
  const redirect = filters.find(({ requestRedirect }) => requestRedirect)?.requestRedirect;
  if (redirect)
    return defaultPage(redirect.statusCode, [
      'location',
      redirectLocation({ scheme, host, port, path, search }, matcher.path.value, redirect),
    ]);
  if (!target) return refuse(context, 500, `${rule.name} has no valid backend for this request`);
  const tooLarge = await readBody(context);
  if (tooLarge) return tooLarge;
  const rewrite = filters.reduce<NonNullable<PlannedFilter['urlRewrite']>>((all, { urlRewrite }) => ({ ...all, ...urlRewrite }), {});
  const headers = filters.reduce<HeaderPairs>(
    (all, { requestHeaderModifier }) => modifyHeaders(all, requestHeaderModifier),
    forwardedHeaders(context, port, rewrite.hostname),
  );
  const outgoing = { path: rewritePath(path, matcher.path.value, rewrite.path) + search, headers };
  for (const filter of filters)
    mirror(context, gatewayPort, filter, outgoing).catch((error: unknown) => logError(context.process, error, 'mirror: '));
  return send(context, gatewayPort, target, { ...outgoing, ...(rule.timeoutMs && { timeoutMs: rule.timeoutMs, triesMax: 1 }) });
}

/** Routes a request by the first matching rule, or responds with 404. */
export async function respond(context: RequestContext, gatewayPort: GatewayPort): Promise<HttpAnswer> {
  const { host, path, request } = context;
  const matched = { method: request.method, headers: request.headers, path, query: new URLSearchParams(request.path.slice(path.length)) };
  const candidate = listenerFor(gatewayPort, host)?.candidates.find(
    ({ hostname, matcher }) => covers(hostname, host) && matcher.accepts(matched),
  );
  if (!candidate) return defaultPage(404);
  const backend = chooseBackend(context, candidate.rule.backends);
  const filters = [...candidate.rule.filters, ...(backend?.filters ?? [])];
  const answer = await applyRule(context, gatewayPort, candidate, filters, backend?.target);
  return {
    ...answer,
    headers: filters.reduce((all, { responseHeaderModifier }) => modifyHeaders(all, responseHeaderModifier), answer.headers),
  };
}
