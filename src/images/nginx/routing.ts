/** Chooses the server for a host name and the location for a URI. Both throw PatternError if matching takes too long. */
import { capture, type Exchange } from './exchange.ts';
import type { Location, Server, Configuration, Port } from './model.ts';

/** Ranks a wildcard name: a leading wildcard beats a trailing one, and a longer name beats a shorter one. */
function wildcardRank(name: string, host: string): number {
  const LEADING = 1_000;
  if (name.startsWith('*.')) return host.endsWith(name.slice(1)) ? LEADING + name.length : 0;
  if (name.startsWith('.')) return `.${host}`.endsWith(name) ? LEADING + name.length : 0;
  return name.endsWith('.*') && host.startsWith(name.slice(0, -1)) ? name.length : 0;
}

/** Chooses the server for a host: an exact name, then a wildcard, then the first regular expression, then the default server. */
export function findServer({ patterns }: Configuration, port: Port, host: string, groups: Pick<Exchange, 'captures' | 'values'>): Server {
  const exact = port.servers.find(({ names }) => names.includes(host));
  if (exact) return exact;
  let [best, bestRank]: [Server | undefined, number] = [undefined, 0];
  for (const server of port.servers) {
    const rank = Math.max(...server.names.map((name) => wildcardRank(name, host)));
    if (rank > bestRank) [best, bestRank] = [server, rank];
  }
  best ??= port.servers.find(({ names }) => names.some((name) => name.startsWith('~') && capture(groups, patterns.get(name)!, host)));
  return best ?? port.defaultServer ?? port.servers[0]!;
}

/**
 * Chooses the location for a URI: an exact match, then the longest prefix if it has `^~`, then the first regex, then the longest prefix.
 */
export function findLocation(exchange: Exchange, locations: readonly Location[]): Location | undefined {
  const { uri } = exchange;
  let [prefix, withSlash]: (Location | undefined)[] = [];
  for (const location of locations) {
    const { modifier, path } = location;
    if (modifier === '~' || modifier === '@') continue;
    if (modifier === '=' && path === uri) return location;
    if (modifier !== '=' && uri.startsWith(path) && path.length >= (prefix?.path.length ?? 0)) prefix = location;
    if (lacksSlash(location, uri)) withSlash = location;
  }
  if (withSlash && prefix?.path !== uri) return withSlash;
  const nested = prefix && findLocation(exchange, prefix.locations);
  if (nested?.modifier === '=' || nested?.modifier === '~' || prefix?.modifier === '^~') return nested ?? prefix;
  const matched = locations.find(({ pattern }) => pattern && capture(exchange, pattern, uri));
  return matched ? (findLocation(exchange, matched.locations) ?? matched) : (nested ?? prefix);
}

/** Whether the URI is a proxied location's path without the trailing slash. nginx redirects such a request. */
export const lacksSlash = ({ path, scope, pattern }: Location, uri: string): boolean =>
  path.length === uri.length + 1 && path === `${uri}/` && !pattern && scope.own('proxy_pass').length > 0;
