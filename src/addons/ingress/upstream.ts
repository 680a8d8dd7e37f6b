/** Chooses the backend and the pod for a request to an Ingress: canaries, round robin and sticky sessions. */
import { klogTelemetry } from '#client';
import { hashText, header, type HttpAnswer } from '#host';
import type { Endpoint } from '../proxy/backends.ts';
import { forward, forwardedHeaders, type Forwarding } from '../proxy/upstream.ts';
import { defaultPage, type RequestContext } from '../proxy/request-context.ts';
import { annotation, rewritten, type Destination, type Location } from './routes.ts';
import type { Store } from './store.ts';

const nameOf = ({ ingress, backend: { service } }: Destination): string =>
  `${ingress.metadata.namespace}-${service?.name}-${service?.port?.name ?? service?.port?.number}`;

const cookieOf = ({ request }: RequestContext, name = ''): string | undefined =>
  header(request.headers, 'cookie')
    ?.split(/; */)
    .find((pair) => pair.startsWith(`${name}=`))
    ?.slice(name.length + 1);

/** Whether to send a request to the canary. The header takes precedence, then the cookie, then the weight. */
function goesToCanary(context: RequestContext, { ingress }: Destination): boolean {
  const headerValue = header(context.request.headers, annotation(ingress, 'canary-by-header')?.toLowerCase() ?? '');
  const wanted = annotation(ingress, 'canary-by-header-value');
  if (wanted && headerValue === wanted) return true;
  for (const word of [wanted ? '' : headerValue, cookieOf(context, annotation(ingress, 'canary-by-cookie'))])
    if (word === 'always' || word === 'never') return word === 'always';
  return (
    context.process.random.next() * Number(annotation(ingress, 'canary-weight-total') ?? 100) < Number(annotation(ingress, 'canary-weight'))
  );
}

function forwardingOf(context: RequestContext, location: Location, { ingress, backend }: Destination): Forwarding {
  const target = rewritten(location, context.path);
  return {
    service: `${backend.service?.name}.${ingress.metadata.namespace}`,
    servicePort: backend.service?.port?.number,
    path: target + context.request.path.slice(context.path.length).replace('?', target.includes('?') ? '&' : '?'),
    headers: forwardedHeaders(context, context.scheme === 'https' ? 443 : 80, annotation(location.ingress, 'upstream-vhost')),
    usesTls: annotation(location.ingress, 'backend-protocol') === 'HTTPS',
    timeoutMs: Number(annotation(location.ingress, 'proxy-read-timeout')) * 1_000 || undefined,
  };
}

/**
 * Forwards a request to the pod that its affinity cookie names, or else to the next pod in round-robin order. `turns` holds each
 * backend's round-robin counter.
 */
export async function proxyToBackend(
  context: RequestContext,
  store: Store,
  location: Location,
  turns: WeakMap<object, number>,
): Promise<HttpAnswer> {
  const { ingress, canary } = location;
  const chosen = canary && typeof store.endpoints(canary) !== 'string' && goesToCanary(context, canary) ? canary : location;
  context.upstream = nameOf(location);
  if (chosen === canary) context.canary = nameOf(chosen);
  const endpoints = store.endpoints(chosen);
  if (typeof endpoints === 'string') {
    klogTelemetry(context.process).log('warning', endpoints);
    return defaultPage(503);
  }
  const cookie = annotation(ingress, 'affinity') === 'cookie' && (annotation(ingress, 'session-cookie-name') ?? 'INGRESSCOOKIE');
  const cookieValueOf = ({ address }: Endpoint): string => hashText(address).toString(16);
  const stickyIndex = cookie ? endpoints.findIndex((each) => cookieValueOf(each) === cookieOf(context, cookie)) : -1;
  const first = stickyIndex < 0 ? (turns.get(chosen.backend) ?? 0) : stickyIndex;
  if (stickyIndex < 0) turns.set(chosen.backend, first + 1);
  const { answer, endpoint } = await forward(context, forwardingOf(context, location, chosen), endpoints, first);
  if (!cookie || !endpoint || endpoint === endpoints[stickyIndex]) return answer;
  const age = annotation(ingress, 'session-cookie-max-age');
  const value = `${cookie}=${cookieValueOf(endpoint)}; ${age ? `Max-Age=${age}; ` : ''}Path=${location.pattern ? '/' : location.path}; HttpOnly`;
  return { ...answer, headers: [...answer.headers, ['set-cookie', value]] };
}
