/** nginx's variables: the built-in ones, those that `set` and `map` define, and regular expression captures. */
import { header } from '#host';
import type { Pattern } from '#stdlib';
import { ConfigurationError, type Warn } from './errors.ts';
import { capture, rootOf, schemeOf, type Exchange } from './exchange.ts';
import type { Directive } from './syntax.ts';

const REFERENCE = /\$(?:([1-9])|\{(\w+)\}|(\w+))/g;
const VALUE_LENGTH_MAX = 1_048_576;

/** Formats a time as in `20/Nov/2026:10:50:10 +0000`. */
function localTime(wallMs: number): string {
  const [, day, month, year, time] = new Date(wallMs).toUTCString().split(' ');
  return `${day!}/${month!}/${year!}:${time!} +0000`;
}

const wallMs = ({ instance }: Exchange): number => instance.process.clock.wallMs();

/** Returns the absolute directory of `root` or `alias`. */
function documentRoot(exchange: Exchange): string {
  const root = interpolate(exchange, rootOf(exchange).root);
  return root.startsWith('/') ? root : `${exchange.instance.configuration.prefix}/${root}`;
}

/** Maps a URI to a file path, according to `root` or `alias`. */
export const fileOf = (exchange: Exchange, uri: string): string => documentRoot(exchange) + uri.slice(rootOf(exchange).skipped);

const BUILT_IN: ReadonlyMap<string, (exchange: Exchange) => string | number | undefined> = new Map(
  Object.entries<(exchange: Exchange) => string | number | undefined>({
    args: ({ args }) => args,
    body_bytes_sent: ({ sentBytes }) => sentBytes,
    connection: ({ id }) => id,
    content_length: ({ request }) => header(request.headers, 'content-length'),
    content_type: ({ request }) => header(request.headers, 'content-type'),
    date_gmt: (exchange) => new Date(wallMs(exchange)).toUTCString(),
    document_root: documentRoot,
    document_uri: ({ uri }) => uri,
    host: ({ host, server }) => host || server.names[0],
    hostname: ({ instance }) => instance.process.hostname,
    https: (exchange) => (schemeOf(exchange) === 'https' ? 'on' : ''),
    is_args: ({ args }) => (args ? '?' : ''),
    msec: (exchange) => (wallMs(exchange) / 1000).toFixed(3),
    nginx_version: ({ instance }) => instance.version,
    pid: ({ instance }) => instance.process.pid,
    proxy_add_x_forwarded_for: ({ request }) =>
      [header(request.headers, 'x-forwarded-for'), request.peer.address].filter(Boolean).join(', '),
    query_string: ({ args }) => args,
    remote_addr: ({ request }) => request.peer.address,
    remote_port: ({ request }) => request.peer.port,
    request: ({ request }) => `${request.method} ${request.path} HTTP/1.1`,
    request_filename: (exchange) => fileOf(exchange, exchange.uri),
    request_id: ({ instance, id, startMs }) =>
      Array.from(instance.process.crypto.sha256(`${instance.process.hostname} ${startMs} ${id}`).slice(0, 16), (byte) =>
        byte.toString(16).padStart(2, '0'),
      ).join(''),
    request_method: ({ request }) => request.method,
    request_time: (exchange) => ((wallMs(exchange) - exchange.startMs) / 1000).toFixed(3),
    request_uri: ({ request }) => request.path,
    scheme: schemeOf,
    server_addr: ({ instance, request }) => (request.peer.address === '127.0.0.1' ? '127.0.0.1' : instance.process.network.addresses[0]),
    server_name: ({ server }) => server.names[0],
    server_port: ({ port }) => port.number,
    server_protocol: () => 'HTTP/1.1',
    status: ({ status }) => String(status).padStart(3, '0'),
    time_iso8601: (exchange) => `${new Date(wallMs(exchange)).toISOString().slice(0, 19)}+00:00`,
    time_local: (exchange) => localTime(wallMs(exchange)),
    uri: ({ uri }) => uri,
  }),
);

/** Matches the variables that are read from the request or assigned while it is handled. */
const DYNAMIC = /^((http|sent_http|arg|cookie)_\w+|remote_user|proxy_(host|port)|upstream_(addr|status|response_time))$/;

/** Matches nginx's other variables, which are empty in the lab. */
const UNSUPPORTED =
  /^((upstream|ssl|proxy_protocol|proxy_internal|sent_trailer|tcpinfo|realip|fastcgi|connections?|limit|uid|secure_link|geoip|otel|acme)_\w+|request_(body|body_file|completion|length|port)|is_request_port|binary_remote_addr|bytes_sent|pipe|realpath_root|gzip_ratio|http[23]|invalid_referer|date_local|msie|(modern|ancient)_browser|secure_link|slice_range)$/;

const INTERPOLATING = /^(return|rewrite|set|if|root|alias|index|try_files|error_page|add_header|log_format|map|proxy_(pass|set_header))$/;
const DEFINING = /^(set|map|geo|split_clients|auth_request_set|js_set|js_var|perl_set)$/;

/**
 * Returns whether the lab supports all variables. Throws ConfigurationError for a variable that nothing defines, which is often an
 * environment variable that wasn't substituted.
 */
export function checkVariables(directives: readonly Directive[], patterns: ReadonlyMap<string, Pattern>, warn: Warn): boolean {
  let isSupported = true;
  const defined = new Set([...patterns.values()].flatMap(({ names }) => names.map((name) => name?.toLowerCase())));
  for (const { name, args, block } of directives)
    if (DEFINING.test(name))
      defined.add(
        args
          .at(block ? -1 : 0)
          ?.slice(1)
          .toLowerCase(),
      );
  for (const { name, args, place } of directives) {
    if (!INTERPOLATING.test(name)) continue;
    const texts = name === 'rewrite' ? args.slice(1) : name === 'if' ? args.slice(0, 1) : args;
    for (const [, , braced, bare] of texts.join(' ').matchAll(REFERENCE)) {
      const variable = (braced ?? bare)?.toLowerCase();
      if (!variable || /^\d$/.test(variable) || BUILT_IN.has(variable) || DYNAMIC.test(variable) || defined.has(variable)) continue;
      if (!UNSUPPORTED.test(variable)) throw new ConfigurationError(`unknown "${variable}" variable`);
      defined.add(variable);
      warn(`the variable "$${variable}" is always empty in the lab ${place}`);
      isSupported = false;
    }
  }
  return isSupported;
}

function mapped(exchange: Exchange, name: string, { args, block = [] }: Directive): string {
  // Set an empty value first, so that a map that refers to itself doesn't recurse forever.
  exchange.values.set(name, '');
  const key = interpolate(exchange, args[0]!);
  const { patterns } = exchange.instance.configuration;
  const entries = block.filter((entry) => entry.args.length > 0);
  const found =
    entries.find((entry) => entry.name.toLowerCase() === key.toLowerCase()) ??
    entries.find((entry) => entry.name.startsWith('~') && capture(exchange, patterns.get(entry.name)!, key)) ??
    entries.find((entry) => entry.name === 'default');
  const value = interpolate(exchange, found?.args[0] ?? '');
  exchange.values.set(name, value);
  return value;
}

const fieldOf = (text: string, separator: RegExp, name: string): string | undefined =>
  text
    .split(separator)
    .find((pair) => pair.toLowerCase().startsWith(`${name}=`))
    ?.slice(name.length + 1);

function valueOf(exchange: Exchange, name: string): string | number | undefined {
  const { values, request, instance } = exchange;
  const known = values.get(name) ?? BUILT_IN.get(name)?.(exchange);
  if (known !== undefined) return known;
  const map = instance.configuration.maps.get(name);
  if (map) return mapped(exchange, name, map);
  if (name.startsWith('http_')) return header(request.headers, name.slice(5).replaceAll('_', '-'));
  if (name.startsWith('sent_http_')) return header(exchange.sentHeaders, name.slice(10).replaceAll('_', '-'));
  if (name.startsWith('arg_')) return fieldOf(exchange.args, /&/, name.slice(4));
  return name.startsWith('cookie_') ? fieldOf(header(request.headers, 'cookie') ?? '', /; */, name.slice(7)) : undefined;
}

/** Replaces the variables in a text. `format` turns each value into text, for logs. */
export function interpolate(exchange: Exchange, text: string, format?: (value: string | undefined) => string): string {
  if (!text.includes('$')) return text;
  let length = 0;
  return text.replace(REFERENCE, (_whole, digit: string | undefined, braced: string | undefined, bare: string | undefined) => {
    const name = digit ?? braced ?? bare!;
    const found = name.charAt(0) <= '9' ? exchange.captures[Number(name)] : valueOf(exchange, name.toLowerCase());
    const value = found === undefined ? undefined : String(found).slice(0, Math.max(0, VALUE_LENGTH_MAX - length));
    length += value?.length ?? 0;
    return format ? format(value) : (value ?? '');
  });
}
