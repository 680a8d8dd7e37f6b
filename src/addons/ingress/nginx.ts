/** Handles a request in nginx's order of phases: redirects, source IP checks, basic auth, and then the backend. */
import { isValidCidr } from '#apimachinery';
import { checkPassword, header, type HttpAnswer, type HttpHandler, type Process } from '#host';
import { binaryString, cidrContains, decodeBase64 } from '#stdlib';
import { logProblem, defaultPage, proxyHandler, readBody, type RequestContext } from '../proxy/request-context.ts';
import { annotation, locationOf, serverOf, type Location } from './routes.ts';
import type { Store } from './store.ts';
import { proxyToBackend } from './upstream.ts';

function redirect({ request, scheme, host, path }: RequestContext, store: Store, location: Location | undefined): HttpAnswer | undefined {
  const server = serverOf(store.routes(), host);
  const ingress = (location ?? server?.locations[0])?.ingress;
  if (server?.appRoot && path === '/')
    return defaultPage(302, ['location', `${scheme}://${header(request.headers, 'host')}${server.appRoot}`]);
  const temporal = annotation(location?.ingress, 'temporal-redirect');
  const moved = temporal ?? annotation(location?.ingress, 'permanent-redirect');
  if (moved) return defaultPage(temporal ? 302 : 301, ['location', moved.replace('$request_uri', () => request.path)]);
  const wantsTls =
    annotation(ingress, 'force-ssl-redirect') === 'true' || (server?.secret && annotation(ingress, 'ssl-redirect') !== 'false');
  return scheme === 'http' && wantsTls ? defaultPage(308, ['location', `https://${host}${request.path.replace(/^\/$/, '')}`]) : undefined;
}

const rangesOf = (text = ''): string[] => (text.match(/[^\s,]+/g) ?? []).map((range) => (range.includes('/') ? range : `${range}/32`));

/** Checks source ranges and basic auth. An invalid rule denies all requests. */
function refusal(context: RequestContext, store: Store, { ingress }: Location): [why: string, answer: HttpAnswer] | undefined {
  const { request, process } = context;
  const allowed = rangesOf(annotation(ingress, 'allowlist-source-range') ?? annotation(ingress, 'whitelist-source-range'));
  const denied = rangesOf(annotation(ingress, 'denylist-source-range'));
  const bad = [...allowed, ...denied].find((range) => isValidCidr(range).length > 0);
  if (bad) return [`the annotation does not contain a valid IP address or network: ${bad}`, defaultPage(503)];
  const hasClient = (range: string): boolean => !range.includes(':') && cidrContains(range, request.peer.address);
  if (denied.some(hasClient) || (allowed.length > 0 && !allowed.some(hasClient))) return ['access forbidden by rule', defaultPage(403)];
  if (ingress.metadata.annotations?.['nginx.ingress.kubernetes.io/auth-url']) return ['the lab does not ask an auth-url', defaultPage(503)];
  const type = annotation(ingress, 'auth-type');
  if (!type) return undefined;
  if (type !== 'basic') return [`the lab has no auth-type "${type}"`, defaultPage(503)];
  const own = `${ingress.metadata.namespace}/`;
  const key = own + (annotation(ingress, 'auth-secret') ?? '').replace(own, '');
  const file = store.secret(key)?.data?.['auth'];
  if (!file) return [`the secret ${key} does not exist or does not contain a key with value auth`, defaultPage(503)];
  const { user, problem } = checkPassword(process.crypto, binaryString(decodeBase64(file)), header(request.headers, 'authorization') ?? '');
  context.user = user;
  return problem
    ? [problem, defaultPage(401, ['www-authenticate', `Basic realm="${annotation(ingress, 'auth-realm') ?? ''}"`])]
    : undefined;
}

async function answerTo(context: RequestContext, store: Store, turns: WeakMap<object, number>): Promise<HttpAnswer> {
  const location = locationOf(store.routes(), context.host, context.path);
  const elsewhere = redirect(context, store, location);
  if (elsewhere || !location) return elsewhere ?? defaultPage(404);
  const refused = refusal(context, store, location);
  if (refused) return logProblem(context, refused[0]).then(() => refused[1]);
  return (await readBody(context)) ?? proxyToBackend(context, store, location, turns);
}

/** Creates the handler for the HTTP or the HTTPS port. */
export function nginx(process: Process, store: Store, scheme: RequestContext['scheme']): HttpHandler {
  const turns = new WeakMap<object, number>();
  return proxyHandler(process, scheme, (context) => answerTo(context, store, turns));
}
