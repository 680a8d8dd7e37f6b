/** Applies an HTTPRoute's header, rewrite and redirect filters. Pure. */
import type { HeaderPairs } from '#host';
import type { HeaderModifier, Redirect, Rewrite } from './api.ts';
import { trimTrailingSlash } from './matching.ts';

const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

/** The URL that the client asked for. `port` is the listener's, and `search` is empty or starts with `?`. */
export interface RequestUrl {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly search: string;
}

/** Applies a header modifier. `add` appends to an existing value with a comma, except for `Set-Cookie`, which must be repeated instead. */
export function modifyHeaders(headers: HeaderPairs, { set = [], add = [], remove = [] }: HeaderModifier = {}): HeaderPairs {
  const replaced = [...remove, ...set.map(({ name }) => name)].map((name) => name.toLowerCase());
  const result = [
    ...headers.filter(([name]) => !replaced.includes(name)),
    ...set.map(({ name, value }) => [name.toLowerCase(), value] as const),
  ];
  for (const { name: given, value } of add) {
    const name = given.toLowerCase();
    const at = name === 'set-cookie' ? -1 : result.map(([key]) => key).lastIndexOf(name);
    if (at < 0) result.push([name, value]);
    else result[at] = [name, `${result[at]![1]},${value}`];
  }
  return result;
}

/** The path after a rewrite or a redirect. `prefix` is the path of the match that accepted the request. */
export function rewritePath(path: string, prefix: string, { replaceFullPath, replacePrefixMatch }: Rewrite['path'] = {}): string {
  const result =
    replaceFullPath ??
    (replacePrefixMatch === undefined ? path : trimTrailingSlash(replacePrefixMatch) + path.slice(trimTrailingSlash(prefix).length));
  return result.startsWith('/') ? result : `/${result}`;
}

/** Builds a redirect's `Location` header. Without an explicit port, it uses the new scheme's default port, or else the listener's. */
export function redirectLocation(url: RequestUrl, prefix: string, redirect: Redirect): string {
  const scheme = redirect.scheme ?? url.scheme;
  const port = redirect.port ?? DEFAULT_PORTS[redirect.scheme ?? ''] ?? url.port;
  const authority = `${redirect.hostname ?? url.host}${port === DEFAULT_PORTS[scheme] ? '' : `:${port}`}`;
  return `${scheme}://${authority}${rewritePath(url.path, prefix, redirect.path)}${url.search}`;
}
