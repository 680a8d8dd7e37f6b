/** Converts Ingresses to nginx servers and locations, and matches requests to them. Pure. */
import type { Ingress, IngressBackend } from '#api';
import { objectKey } from '#apimachinery';
import type { Pattern } from '#stdlib';
import { compilePattern } from '#stdlib/regexp';

const PREFIX = 'nginx.ingress.kubernetes.io/';
const ANNOTATIONS = [
  'rewrite-target',
  'use-regex',
  'ssl-redirect',
  'force-ssl-redirect',
  'app-root',
  'permanent-redirect',
  'temporal-redirect',
  'canary',
  'canary-weight',
  'canary-weight-total',
  'canary-by-header',
  'canary-by-header-value',
  'canary-by-cookie',
  'auth-type',
  'auth-secret',
  'auth-realm',
  'whitelist-source-range',
  'allowlist-source-range',
  'denylist-source-range',
  'affinity',
  'session-cookie-name',
  'session-cookie-max-age',
  'backend-protocol',
  'upstream-vhost',
  'proxy-read-timeout',
] as const;
/** The name of the catch-all server. */
const ANY_HOST = '_';

/** Reads a supported annotation. */
export const annotation = (ingress: Ingress | undefined, name: (typeof ANNOTATIONS)[number]): string | undefined =>
  ingress?.metadata.annotations?.[PREFIX + name];

/** Returns the ingress-nginx annotations that the lab doesn't support. */
export const ignoredAnnotations = ({ metadata }: Ingress): string[] =>
  Object.keys(metadata.annotations ?? {}).filter((key) => key.startsWith(PREFIX) && !ANNOTATIONS.some((name) => PREFIX + name === key));

/** A backend, and the Ingress that names it. */
export interface Destination {
  readonly ingress: Ingress;
  readonly backend: IngressBackend;
}

/** An nginx location: one path of a host. */
export interface Location extends Destination {
  readonly path: string;
  readonly pathType: string;
  pattern?: Pattern;
  canary?: Destination;
}

/** An nginx server: the routes for one host. */
export interface Server {
  /** The locations, in the order in which they're tried. */
  locations: Location[];
  fallback?: Location;
  /** The `namespace/name` of the TLS Secret, if the host has one. */
  secret?: string;
  appRoot?: string | undefined;
}

/** The servers by host, and the paths that couldn't be added. */
export interface Routes {
  readonly servers: Map<string, Server>;
  /**
   * The rejected paths. `isConflict` marks a clash between Ingresses, which is certainly the user's mistake. Other problems may be patterns
   * that nginx accepts but the lab doesn't.
   */
  readonly problems: { readonly ingress: Ingress; readonly text: string; readonly isConflict?: true }[];
}

/** Replaces a host's first label with `*`, because a wildcard matches exactly one label. */
const wildcardOf = (host: string): string => host.replace(/^[^.]+/, '*');
/** Whether one of `names` is the host or its wildcard. */
export const covers = (names: readonly string[], host: string): boolean => names.includes(host) || names.includes(wildcardOf(host));

const isCanary = (ingress: Ingress): boolean => annotation(ingress, 'canary') === 'true';
const wantsRegex = ({ ingress, path }: Location): boolean =>
  annotation(ingress, 'use-regex') === 'true' || (annotation(ingress, 'rewrite-target') ?? path) !== path;

function add({ servers, problems }: Routes, ingress: Ingress): void {
  const { rules = [{}], tls = [], defaultBackend } = ingress.spec ?? {};
  for (const rule of rules) {
    const host = rule.host || ANY_HOST;
    const server = servers.get(host) ?? { locations: [] };
    for (const { path = '/', pathType, backend } of rule.http?.paths ?? []) {
      const same = server.locations.find((other) => other.path === path && (other.pathType === 'Exact') === (pathType === 'Exact'));
      const rival = (isCanary(ingress) ? same?.canary : same)?.ingress;
      if (rival === ingress) continue;
      if (rival)
        problems.push({
          ingress,
          text: `host "${host}" and path "${path}" is already defined in ingress ${objectKey(rival)}`,
          isConflict: true,
        });
      else if (!isCanary(ingress)) server.locations.push({ ingress, backend, path, pathType });
      else if (same) same.canary = { ingress, backend };
    }
    if (isCanary(ingress)) continue;
    servers.set(host, server);
    server.appRoot ??= annotation(ingress, 'app-root');
    if (defaultBackend) server.fallback ??= { ingress, backend: defaultBackend, path: '/', pathType: 'Prefix' };
    const secured = tls.find(({ hosts }) => (hosts ? covers(hosts, host) : host !== ANY_HOST));
    if (secured) server.secret ??= `${ingress.metadata.namespace}/${secured.secretName ?? ''}`;
  }
}

/** Builds the routing table. If two Ingresses have the same host and path, the earlier one wins. */
export function planRoutes(ingresses: readonly Ingress[]): Routes {
  const routes: Routes = { servers: new Map(), problems: [] };
  for (const ingress of [...ingresses.filter((each) => !isCanary(each)), ...ingresses.filter(isCanary)]) add(routes, ingress);
  for (const server of routes.servers.values()) {
    server.locations.sort((a, b) => b.path.length - a.path.length || Number(b.pathType === 'Exact') - Number(a.pathType === 'Exact'));
    // As in ingress-nginx, one regex path turns all paths of its host into regular expressions.
    if (!server.locations.some(wantsRegex)) continue;
    for (const location of server.locations) {
      try {
        location.pattern = compilePattern(`(?i)^${location.path}`, { dialect: 'go' });
      } catch (error) {
        routes.problems.push({
          ingress: location.ingress,
          text: `path "${location.path}" is not served, because the lab can't read its pattern: ${String(error)}`,
        });
      }
    }
    server.locations = server.locations.filter(({ pattern }) => pattern);
  }
  return routes;
}

/** Returns the error for an Ingress that repeats another's host and path. */
export const conflictOf = ({ problems }: Routes, ingress: Ingress): string | undefined =>
  problems.find((each) => each.ingress === ingress && each.isConflict)?.text;

/** The server that answers for a host. */
export const serverOf = ({ servers }: Routes, host: string): Server | undefined =>
  servers.get(host) ?? servers.get(wildcardOf(host)) ?? servers.get(ANY_HOST);

function matches({ pattern, path, pathType }: Location, requested: string): boolean {
  if (pattern) return pattern.test(requested);
  if (pathType === 'Prefix') return `${requested}/`.startsWith(path.replace(/\/?$/, '/'));
  return pathType === 'Exact' ? requested === path : requested.startsWith(path);
}

/** The longest path that matches, or a default backend. */
export function locationOf(routes: Routes, host: string, path: string): Location | undefined {
  const server = serverOf(routes, host);
  return server?.locations.find((location) => matches(location, path)) ?? server?.fallback ?? routes.servers.get(ANY_HOST)?.fallback;
}

/** Applies `rewrite-target` to the request's path. */
export function rewritten({ ingress, pattern, path }: Location, requested: string): string {
  const target = annotation(ingress, 'rewrite-target');
  const groups = pattern?.find(requested)?.groups;
  return target && groups && target !== path ? target.replace(/\$(\d)/g, (_, at: string) => groups[Number(at)] ?? '') : requested;
}
