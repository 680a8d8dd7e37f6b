/**
 * Proxies requests to extension API servers, like kube-aggregator's proxyHandler. The caller's name and groups are passed in headers, which
 * the extension server trusts because of the front proxy's client certificate.
 */
import { kindByGroupKind, storageKey, type APIService } from '#api';
import type { BodyChunk, HeaderPairs, HttpAnswer, HttpRequest, HttpResponse } from '#host';
import { errorMessage } from '#stdlib';
import type { User } from '../authentication/user.ts';
import type { Core, Exchange, RemoteResource } from '../core.ts';
import { authoritiesOf, resolveService } from '../proxy/service-resolver.ts';

const apiServices = kindByGroupKind('apiregistration.k8s.io', 'APIService')!;
/** Matches the request headers that aren't forwarded: hop-by-hop headers and the caller's credentials. */
const droppedRequestHeaders =
  /^(connection|host|proxy-.*|keep-alive|te|trailer|transfer-encoding|content-length|upgrade|traceparent|authorization|impersonate-.*|x-remote-.*|x-bridge-identity|x-revision-floor)$/;
const droppedResponseHeaders = /^(connection|keep-alive|trailer|transfer-encoding|content-length|audit-id)$/;
/** The timeout for an extension server's discovery response. */
const DISCOVERY_MS = 5_000;

interface ProxiedResponse {
  readonly response: HttpResponse;
  close(): void;
}

/** An extension server's group version. `resources` is absent if the server doesn't respond. */
export interface RemoteVersion {
  readonly group: string;
  readonly version: string;
  readonly resources?: readonly RemoteResource[];
}

/** Returns the APIServices that are backed by a Service, that is, by an extension API server. */
export function remoteServices(core: Core): readonly APIService[] {
  return core.caches
    .of(apiServices)
    .list()
    .map(({ object }) => object as APIService)
    .filter(({ spec }) => spec?.service);
}

const isAvailable = ({ status }: APIService): boolean =>
  status?.conditions?.some((each) => each.type === 'Available' && each.status === 'True') ?? false;

const unavailable = (body: string): HttpAnswer => ({ status: 503, headers: [['content-type', 'text/plain; charset=utf-8']], body });

function identityOf({ name, groups, extra }: User): HeaderPairs {
  const extras = Object.entries(extra ?? {}).flatMap(([key, values]) =>
    values.map((value) => [`x-remote-extra-${encodeURIComponent(key).toLowerCase()}`, value] as const),
  );
  return [['x-remote-user', name], ...groups.map((group) => ['x-remote-group', group] as const), ...extras];
}

/** Sends a request to the server behind an APIService. Rejects if it's unreachable. */
async function send(
  core: Core,
  { spec }: APIService,
  user: User,
  request: HttpRequest,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<ProxiedResponse> {
  const { service, caBundle, insecureSkipTLSVerify } = spec!;
  const endpoint = await resolveService(core, service as { name: string; namespace: string; port?: number });
  if (!core.connect) throw new Error('this server has no way to pods');
  const serverName = `${service!.name}.${service!.namespace}.svc`;
  const trusted = insecureSkipTLSVerify ? {} : { rootCas: authoritiesOf(core, caBundle) };
  const client = core.connect({
    scheme: 'https',
    ...endpoint,
    serverName,
    ...trusted,
    ...(core.frontProxy && { identity: core.frontProxy }),
  });
  const headers = [...request.headers, ...identityOf(user), ['host', serverName] as const];
  try {
    const response = await client.request({ ...request, headers }, { timeoutMs, ...(signal && { signal }) });
    return { response, close: () => client.close() };
  } catch (error) {
    client.close();
    throw error;
  }
}

/** Fetches the resources that an APIService serves. Rejects if discovery fails. */
export async function discover(core: Core, service: APIService): Promise<readonly RemoteResource[]> {
  const path = `/apis/${service.spec?.group ?? ''}/${service.spec?.version ?? ''}`;
  const request = { method: 'GET', path, headers: [['accept', 'application/json']] as const };
  const { response, close } = await send(
    core,
    service,
    { name: 'system:kube-aggregator', groups: ['system:masters'] },
    request,
    DISCOVERY_MS,
  );
  try {
    if (response.status !== 200) throw new Error(`bad status from ${path}: ${response.status}`);
    return (JSON.parse(await response.text()) as { resources?: RemoteResource[] }).resources ?? [];
  } finally {
    close();
  }
}

/** Returns the extension servers' resources. It prefers cached results, so a hanging server doesn't block discovery. */
export function remoteVersions(core: Core): Promise<RemoteVersion[]> {
  return Promise.all(
    remoteServices(core).map(async (service) => {
      const { group = '', version = '' } = service.spec ?? {};
      if (!isAvailable(service)) return { group, version };
      try {
        return { group, version, resources: core.remoteResources.get(service.metadata.name) ?? (await discover(core, service)) };
      } catch (error) {
        core.log('warning', `discovery of ${service.metadata.name}: ${errorMessage(error)}`);
        return { group, version };
      }
    }),
  );
}

async function* bodyOf({ response, close }: ProxiedResponse): AsyncGenerator<BodyChunk> {
  try {
    yield* response.chunks();
  } finally {
    close();
  }
}

/** Proxies a request. Returns undefined if no extension server has its group version, and 503 if that server is unavailable. */
export async function serveRemotely(core: Core, exchange: Exchange): Promise<HttpAnswer | undefined> {
  const [, root, group = '', version = ''] = exchange.info.path.split('/');
  if (root !== 'apis' || !version) return undefined;
  const service = core.caches.of(apiServices).get(storageKey(apiServices, `${version}.${group}`))?.object as APIService | undefined;
  if (!service?.spec?.service) return undefined;
  const { info, headers, user, signal } = exchange;
  const hasBody = info.method !== 'GET' && info.method !== 'HEAD';
  const body = hasBody ? { body: await exchange.readBody() } : {};
  const span = exchange.trace?.('aggregator', { 'k8s.apiservice.name': service.metadata.name });
  const request: HttpRequest = {
    method: info.method,
    path: info.queryText ? `${info.path}?${info.queryText}` : info.path,
    headers: [
      ...headers.filter(([name]) => !droppedRequestHeaders.test(name)),
      ...(span?.traceparent ? [['traceparent', span.traceparent] as const] : []),
    ],
    ...body,
  };
  try {
    if (!isAvailable(service)) return unavailable('service unavailable\n');
    const proxied = await send(core, service, user, request, Infinity, signal);
    const sentBack = proxied.response.headers.filter(([name]) => !droppedResponseHeaders.test(name));
    return { status: proxied.response.status, headers: sentBack, body: bodyOf(proxied) };
  } catch (error) {
    return unavailable(`error trying to reach service: ${errorMessage(error)}`);
  } finally {
    span?.end();
  }
}
