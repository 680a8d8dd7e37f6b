/** A program that serves recorded objects to the lab's kubectl: discovery, gets, and lists with selectors. */
import { parseSelector } from '#apimachinery';
import { listenHttp, type Program } from '#host';
import { apiRoot, resourceOf, type Resource } from './discovery.ts';
import { valueAt } from './json.ts';
import type { Manifest } from './server.ts';

function discovery(resources: readonly Resource[]): object {
  const items = [...new Set(resources.map(({ apiVersion }) => apiVersion))].map((apiVersion) => {
    const [version, group = ''] = apiVersion.split('/').reverse();
    const served = resources
      .filter((resource) => resource.apiVersion === apiVersion)
      .map(({ name, kind, namespaced, verbs }) => ({
        resource: name,
        singularResource: kind.toLowerCase(),
        responseKind: { kind },
        scope: namespaced ? 'Namespaced' : 'Cluster',
        verbs,
      }));
    return { metadata: { name: group }, versions: [{ version, resources: served }] };
  });
  return { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', items };
}

function matches(object: Manifest, query: URLSearchParams): boolean {
  const fields = [...(query.get('fieldSelector') ?? '').matchAll(/([\w.]+)(!?=)([^,]*)/g)];
  return (
    fields.every(([, path = '', operator, value]) => ((valueAt(object, path.split('.')) ?? '') === value) === (operator === '=')) &&
    parseSelector(query.get('labelSelector') ?? '').matches((object.metadata!.labels ?? {}) as Record<string, string>)
  );
}

const keyOf = ({ metadata }: Manifest): string => `${metadata!.namespace ?? ''}/${metadata!.name}`;

function respond(resources: readonly Resource[], objects: readonly Manifest[], { pathname, searchParams }: URL): [number, object] {
  if (pathname === '/api' || pathname === '/apis')
    return [200, discovery(resources.filter(({ apiVersion }) => (apiVersion === 'v1') === (pathname === '/api')))];
  const [, root, namespace, plural, name] = /^(\/api\/v1|\/apis\/[^/]+\/[^/]+)(?:\/namespaces\/([^/]+))?\/([^/]+)(?:\/([^/]+))?$/.exec(
    pathname,
  )!;
  const items = objects
    .filter((object) => apiRoot(object.apiVersion) === root && resourceOf(resources, object).name === plural)
    .filter((object) => (namespace === undefined || object.metadata!.namespace === namespace) && matches(object, searchParams))
    .sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
  if (name === undefined) return [200, { metadata: {}, items }];
  const found = items.find(({ metadata }) => metadata!.name === name);
  const group = root!.split('/').length > 3 ? `.${root!.split('/')[2]}` : '';
  const message = `${plural}${group} "${name}" not found`;
  return found ? [200, found] : [404, { kind: 'Status', apiVersion: 'v1', status: 'Failure', reason: 'NotFound', code: 404, message }];
}

export function readOnlyApi(port: number, resources: readonly Resource[], objects: readonly Manifest[]): Program {
  return async ({ network }) => {
    await listenHttp(
      network,
      port,
      {},
      async ({ path }) => {
        const [status, body] = respond(resources, objects, new URL(path, 'http://recorded.invalid'));
        return { status, headers: [['content-type', 'application/json']], body: JSON.stringify(body) };
      },
      (error) => {
        throw error;
      },
    );
    return new Promise(() => undefined);
  };
}
