/** Sprig's `urlParse` and `urlJoin`. */
import { quoteGo, splitUrl } from '#stdlib';
import { fail, goFunction, kindOf, newMap, queryEscape, textOf, type GoFunctions, type GoMap } from '#stdlib/template';

const escape = (text: string, unsafe: RegExp): string => text.replace(unsafe, (char) => (char === ' ' ? '%20' : queryEscape(char)));

const unescape = (text: string): string =>
  text.replace(/(?:%[\da-f]{2})+/gi, (run) => textOf(Uint8Array.from(run.slice(1).split('%'), (hex) => parseInt(hex, 16))));

function parseUrl(url: string): GoMap {
  const refuse = (reason: string): never => fail(`unable to parse url: parse ${quoteGo(url)}: ${reason}`);
  const { scheme, host, hostname, path, query, opaque, fragment, userinfo: credentials } = splitUrl(url, refuse);
  const userinfo = credentials
    .split(/:(.*)/s, 2)
    .map((part) => escape(unescape(part), /[^$&+,;=]/gu))
    .join(':');
  return newMap(Object.entries({ scheme, host, hostname, path: unescape(path), query, opaque, fragment: unescape(fragment), userinfo }));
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
  // Always return an empty string. Helm resolves host names only with --enable-dns, which the lab doesn't support.
  getHostByName: goFunction(['string'], () => ''),
};
