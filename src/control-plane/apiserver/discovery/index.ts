/**
 * Serves discovery (/, /api, /apis and /version), which clients use to find the server's groups and resources.
 * Start with documents.ts, which builds the responses.
 */
import { toHex } from '#stdlib';
import type { Kind } from '#api';
import { failure } from '#apimachinery';
import { header, type HttpAnswer, hashText } from '#host';
import type { RemoteVersion } from '../aggregation/remote.ts';
import type { Core, Exchange } from '../core.ts';
import { acceptClauses, negotiate } from '../media-types.ts';
import { renderObject } from '../render.ts';
import { aggregatedDiscovery, apiGroup, apiGroupList, apiResourceList, apiVersions, servedGroups } from './documents.ts';
import { remoteDiscovery, remoteGroup, remoteGroups } from './remote.ts';
import { versionInfo } from './version.ts';

const aggregatedType = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** Whether the first supported Accept clause is aggregated discovery. Throws 406 if none is supported. */
function prefersAggregated(accept: string | undefined): boolean {
  if (!accept) return false;
  const clauses = acceptClauses(accept);
  for (const { type, parameters } of clauses) {
    if (type !== 'application/json' && type !== '*/*' && type !== 'application/*' && type !== 'application/yaml') continue;
    if (parameters['as'] === undefined) return false;
    if (parameters['as'] === 'APIGroupDiscoveryList' && parameters['g'] === 'apidiscovery.k8s.io' && parameters['v'] === 'v2') return true;
  }
  throw failure(
    406,
    'NotAcceptable',
    'only the following media types are accepted: application/json, application/yaml, application/vnd.kubernetes.protobuf',
  );
}

function documentAnswer(exchange: Exchange, object: object): HttpAnswer {
  const media = negotiate(exchange.headers, exchange.info.query, []);
  return renderObject({ status: 200, object }, media, exchange);
}

function aggregatedAnswer(core: Core, exchange: Exchange, remote?: readonly RemoteVersion[]): HttpAnswer {
  const document = remote ? aggregatedDiscovery(core.served.all, false) : aggregatedDiscovery(core.served.all, true);
  const items = [...document.items, ...remoteDiscovery(remote ?? [])];
  if (!exchange.release.has('omitsUnsetCreationTimestamp'))
    for (const { metadata } of items) Object.assign(metadata, { creationTimestamp: null });
  const body = `${JSON.stringify({ ...document, items })}\n`;
  // Derive the ETag from a quick checksum, because SHA-256 of the whole document is slow in JavaScript.
  const digest = toHex(core.crypto.sha256(`${body.length} ${hashText(body)}`)).toUpperCase();
  const etag = `"${digest}${digest}"`;
  const headers: [string, string][] = [
    ['content-type', aggregatedType],
    ['cache-control', 'public'],
    ['etag', etag],
    ['vary', 'Accept'],
  ];
  if (header(exchange.headers, 'if-none-match') === etag) return { status: 304, headers };
  return { status: 200, headers, body };
}

/** Returns the paths that `GET /` lists. */
function rootPaths(served: readonly Kind[], healthPaths: readonly string[]): string[] {
  const groups = servedGroups(served).flatMap(({ name, versions }) => [
    `/apis/${name}`,
    ...versions.map((version) => `/apis/${name}/${version}`),
  ]);
  const fixed = [
    '/.well-known/openid-configuration',
    '/api',
    '/api/v1',
    '/apis',
    '/apis/',
    '/metrics',
    '/metrics/slis',
    '/openapi/v2',
    '/openapi/v3',
    '/openapi/v3/',
    '/openid/v1/jwks',
    '/version',
  ];
  return [...fixed, ...groups, ...healthPaths].sort();
}

/** Returns undefined if the path isn't a discovery path. `remote` has the extension servers' group versions. */
export function serveDiscovery(core: Core, exchange: Exchange, remote: readonly RemoteVersion[]): HttpAnswer | undefined {
  const path = exchange.info.path.length > 1 ? exchange.info.path.replace(/\/$/, '') : exchange.info.path;
  if (path === '/') return documentAnswer(exchange, { paths: rootPaths(core.served.all, core.health.paths) });
  // /version is always indented JSON, regardless of the Accept header.
  if (path === '/version')
    return {
      status: 200,
      headers: [['content-type', 'application/json']],
      body: JSON.stringify(versionInfo(core.config.release), null, 2),
    };
  const accept = header(exchange.headers, 'accept');
  if (path === '/api') {
    if (prefersAggregated(accept)) return aggregatedAnswer(core, exchange);
    return documentAnswer(exchange, apiVersions(`${core.config.advertiseAddress}:${core.config.securePort}`));
  }
  if (path === '/apis') {
    if (prefersAggregated(accept)) return aggregatedAnswer(core, exchange, remote);
    const list = apiGroupList(core.served.all);
    return documentAnswer(exchange, { ...list, groups: [...list.groups, ...remoteGroups(remote)] });
  }
  const [, root, first = '', second = '', more] = path.split('/');
  if (more !== undefined) return undefined;
  let document: object | undefined;
  if (root === 'api' && !second) document = apiResourceList(core.served.all, '', first);
  else if (root === 'apis')
    document = second ? apiResourceList(core.served.all, first, second) : (apiGroup(core.served.all, first) ?? remoteGroup(remote, first));
  return document && documentAnswer(exchange, document);
}
