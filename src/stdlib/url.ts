/** Splits a URL as Go's `net/url` does, which unlike a browser accepts relative URLs and normalizes little. */
import { quoteGo } from './quote.ts';

const URL_PARTS = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is;

/** A URL's parts, with their percent escapes intact. */
export type UrlParts = Readonly<
  Record<'scheme' | 'userinfo' | 'host' | 'hostname' | 'port' | 'path' | 'opaque' | 'query' | 'fragment', string>
>;

/** Splits a URL into its parts. Calls `refuse` with Go's reason if it's invalid. */
export function splitUrl(url: string, refuse: (reason: string) => never): UrlParts {
  if ([...url].some((char) => char < ' ' || char === '\x7f')) refuse('net/url: invalid control character in URL');
  if (url.startsWith(':')) refuse('missing protocol scheme');
  const [, scheme = '', authority, rest = '', query = '', fragment = ''] = URL_PARTS.exec(url)!;
  const isRootless = authority === undefined && !rest.startsWith('/');
  if (isRootless && scheme === '' && /^[^/]*:/.test(rest)) refuse('first path segment in URL cannot contain colon');
  const [path, opaque] = isRootless && scheme !== '' ? ['', rest] : [rest, ''];
  const [, userinfo = '', host = ''] = /^(?:(.*)@)?(.*)$/s.exec(authority ?? '')!;
  const colon = host.lastIndexOf(':');
  const port = colon > host.lastIndexOf(']') ? host.slice(colon) : '';
  if (!/^(?::\d*)?$/.test(port)) refuse(`invalid port ${quoteGo(port)} after host`);
  const invalid = /[ \\^`{|}]/.exec(host);
  if (invalid) refuse(`invalid character ${quoteGo(invalid[0])} in host name`);
  for (const part of [userinfo, path, fragment]) {
    const broken = /%(?![\da-f]{2}).{0,2}/is.exec(part);
    if (broken) refuse(`invalid URL escape ${quoteGo(broken[0])}`);
  }
  const hostname = host.slice(0, host.length - port.length).replace(/^\[(.*)\]$/, '$1');
  return { scheme: scheme.toLowerCase(), userinfo, host, hostname, port: port.slice(1), path, opaque, query, fragment };
}

/** Returns the host of a URL, without throwing if the learner has mistyped it. */
export const hostOfUrl = (url: string): string => url.replace(/^\w+:\/\/|[:/].*/g, '');
