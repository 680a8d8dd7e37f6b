/** Sprig's `urlParse` and `urlJoin`. They follow Go's `net/url`, which unlike a browser accepts relative URLs and normalizes little. */
import { quoteGo } from '#stdlib';
import { bytesOf, fail, goFunction, kindOf, newMap, queryEscape, textOf, type GoFunctions, type GoMap } from '#stdlib/template';

const URL_PARTS = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is;

const escape = (text: string, unsafe: RegExp): string => text.replace(unsafe, (char) => (char === ' ' ? '%20' : queryEscape(char)));

function parseUrl(url: string): GoMap {
  const refuse = (reason: string): never => fail(`unable to parse url: parse ${quoteGo(url)}: ${reason}`);
  const unescape = (text: string): string => {
    const broken = /%(?![\da-f]{2}).{0,2}/is.exec(text);
    if (broken) refuse(`invalid URL escape ${quoteGo(broken[0])}`);
    return text.replace(/(?:%[\da-f]{2})+/gi, (run) => textOf(Uint8Array.from(run.slice(1).split('%'), (hex) => parseInt(hex, 16))));
  };
  if (bytesOf(url).some((byte) => byte < 0x20 || byte === 0x7f)) refuse('net/url: invalid control character in URL');
  if (url.startsWith(':')) refuse('missing protocol scheme');
  const [, scheme = '', authority, path = '', query = '', fragment = ''] = URL_PARTS.exec(url)!;
  const isRootless = authority === undefined && !path.startsWith('/');
  if (isRootless && scheme === '' && /^[^/]*:/.test(path)) refuse('first path segment in URL cannot contain colon');
  const isOpaque = isRootless && scheme !== '';
  const at = authority?.lastIndexOf('@') ?? -1;
  const host = authority?.slice(at + 1) ?? '';
  const colon = host.lastIndexOf(':');
  const port = colon > host.lastIndexOf(']') ? host.slice(colon) : '';
  if (!/^(?::\d*)?$/.test(port)) refuse(`invalid port ${quoteGo(port)} after host`);
  const invalid = /[ \\^`{|}]/.exec(host);
  if (invalid) refuse(`invalid character ${quoteGo(invalid[0])} in host name`);
  const [user = '', ...password] = (authority ?? '').slice(0, Math.max(at, 0)).split(':');
  const credentials = password.length > 0 ? [user, password.join(':')] : [user];
  return newMap(
    Object.entries({
      scheme: scheme.toLowerCase(),
      host,
      hostname: host.slice(0, host.length - port.length).replace(/^\[(.*)\]$/, '$1'),
      path: isOpaque ? '' : unescape(path),
      query,
      opaque: isOpaque ? path : '',
      fragment: unescape(fragment),
      userinfo: credentials.map((part) => escape(unescape(part), /[^$&+,;=]/gu)).join(':'),
    }),
  );
}

function joinUrl(parts: GoMap): string {
  const part = (key: string): string => {
    const value = parts[key] ?? '';
    return typeof value === 'string' ? value : fail(`unable to parse ${key} key, must be of type string, but ${kindOf(value)} found`);
  };
  const [scheme, host, query, fragment] = [part('scheme'), part('host'), part('query'), part('fragment')];
  const user = part('userinfo') && `${parseUrl(`proto://${part('userinfo')}@host`).userinfo as string}@`;
  const path = escape(part('path'), /[^$&+,/:;=@]/gu);
  const authority = host || user || (scheme && path) ? `//${user}${host}` : '';
  const rest = part('opaque') || authority + (host && path && !path.startsWith('/') ? '/' : '') + path;
  return (scheme && `${scheme}:`) + rest + (query && `?${query}`) + (fragment && `#${escape(fragment, /[^$&+,/:;=?@!()*]/gu)}`);
}

export const URL_FUNCTIONS: GoFunctions = {
  urlParse: goFunction(['string'], parseUrl),
  urlJoin: goFunction(['map'], joinUrl),
  // Helm looks names up only with --enable-dns, which the lab doesn't have.
  getHostByName: goFunction(['string'], () => ''),
};
