/** Routes an authorized request to the resource registry, or to the health, metrics, discovery and OpenAPI handlers. */
import { resourceNotServed } from '#apimachinery';
import { featureMetric } from '#client';
import { familyText, type HttpAnswer } from '#host';
import { remoteVersions, serveRemotely } from './aggregation/remote.ts';
import type { Core, Exchange } from './core.ts';
import { serveDiscovery } from './discovery/index.ts';
import { serveOpenId } from './discovery/openid.ts';
import { serveOpenApi } from './openapi/serve.ts';
import { isServedGroupVersion, serveResource } from './registry/resources.ts';
import { loadEndpoints } from './subresources/index.ts';

/** The response of Go's mux for an unknown path. */
const pageNotFound: HttpAnswer = {
  status: 404,
  headers: [
    ['content-type', 'text/plain; charset=utf-8'],
    ['x-content-type-options', 'nosniff'],
  ],
  body: '404 page not found\n',
};

/** Kubernetes 1.34 deprecated apiserver_storage_objects, and added its replacement. */
function objectCounts(caches: Core['caches'], { release }: Core['config']): string {
  const family = (name: string, labelsOf: (plural: string, group: string) => Record<string, string>): string =>
    familyText(
      name,
      'Stored objects, by resource.',
      caches.synced().map(({ kind: { plural, group }, size }) => [size, labelsOf(plural, group)]),
    );
  const older = family('apiserver_storage_objects', (plural, group) => ({ resource: group ? `${plural}.${group}` : plural }));
  return release.includes('1.34') ? family('apiserver_resource_objects', (resource, group) => ({ group, resource })) + older : older;
}

async function metricsText({ load, metrics, config, priorityLevels, caches }: Core): Promise<string> {
  const { flowGauges } = await load(loadEndpoints);
  return (
    metrics.text() +
    objectCounts(caches, config) +
    flowGauges(priorityLevels(), config.hasPriorityAndFairness) +
    featureMetric(config.release)
  );
}

async function servePath(core: Core, exchange: Exchange): Promise<HttpAnswer> {
  const { path, query } = exchange.info;
  const health = await core.health.serve(path, query);
  if (health) return health;
  if (path === '/debug/flags/v') return (await core.load(loadEndpoints)).serveVerbosity(core, exchange);
  const { flagz, statusz, hasPriorityAndFairness } = core.config;
  if (path.startsWith('/debug/') && hasPriorityAndFairness)
    return (await core.load(loadEndpoints)).serveFlowDump(core.priorityLevels(), core.clock, exchange.info) ?? pageNotFound;
  const page = path === '/flagz' ? flagz : path === '/statusz' ? statusz?.() : undefined;
  if (page) return { status: 200, headers: [['content-type', 'text/plain; charset=utf-8']], body: page };
  const metrics = path === '/metrics' ? await metricsText(core) : path === '/metrics/slis' ? core.health.metricsText() : undefined;
  if (metrics !== undefined) return { status: 200, headers: [['content-type', 'text/plain; version=0.0.4; charset=utf-8']], body: metrics };
  const remote = /^\/apis(\/[^/]+)?\/?$/.test(path) ? await remoteVersions(core) : [];
  return (
    serveOpenId(core, path) ??
    serveDiscovery(core, exchange, remote) ??
    (await serveOpenApi(core, exchange)) ??
    (await serveRemotely(core, exchange)) ??
    pageNotFound
  );
}

/** Routes a request to its handler, and returns the response. Throws StatusError. */
export async function dispatch(core: Core, exchange: Exchange): Promise<HttpAnswer> {
  const { info } = exchange;
  if (!info.isResource) return servePath(core, exchange);
  if (core.served.at(info.group, info.version, info.resource)) return serveResource(core, exchange);
  if (!isServedGroupVersion(core, info.group, info.version)) return (await serveRemotely(core, exchange)) ?? pageNotFound;
  throw resourceNotServed();
}
