/** The state of one request on its way through nginx's phases. */
import { filesOf, type Credentials, type Files, type HeaderPairs, type HttpAnswer, type IncomingRequest, type Process } from '#host';
import type { Pattern } from '#stdlib';
import type { Location, Server, Configuration, Port } from './model.ts';
import type { Scope } from './scope.ts';

/** Appends text to one log. */
export type Log = (text: string) => Promise<void> | undefined;

/** The open logs, by the path that the configuration gives. */
export type Logs = ReadonlyMap<string, Log>;

/** A running nginx with its current configuration. */
export interface Instance {
  readonly process: Process;
  readonly version: string;
  readonly configuration: Configuration;
  readonly logs: Logs;
  readonly workerCredentials: Credentials;
  /** Set by `workerFilesOf` on first use. */
  workerFiles: Files | undefined;
  readonly counters: { requests: number; active: number };
}

/** Returns the file system, as accessed with the worker processes' permissions. */
export function workerFilesOf(instance: Instance): Files {
  const { process, workerCredentials } = instance;
  return (instance.workerFiles ??= workerCredentials === process.credentials ? process.files : filesOf(process.files, workerCredentials));
}

export interface Exchange {
  readonly instance: Instance;
  readonly request: IncomingRequest;
  readonly port: Port;
  readonly id: number;
  readonly startMs: number;
  /** The Host header in lower case, without its port. */
  readonly host: string;
  /** The variables that `set`, named groups and the proxy have assigned. */
  readonly values: Map<string, string>;
  server: Server;
  location: Location | undefined;
  scope: Scope;
  method: string;
  uri: string;
  args: string;
  /** Whether a rewrite or an internal redirect has changed the URI. */
  isInternal: boolean;
  /** Whether `rewrite … break` has changed the URI, so that it no longer starts with the location's path. */
  isDetached: boolean;
  uriChanges: number;
  captures: readonly (string | undefined)[];
  status: number;
  sentBytes: number;
  sentHeaders: HeaderPairs;
}

/** An HTTP response. If it has no body, it gets nginx's page for its status, unless `error_page` replaces that page. */
export type Reply = HttpAnswer;

/** A reply, or the target of an internal redirect. */
export type Outcome = Reply | string;

export const statusReply = (status: number, headers: HeaderPairs = []): Reply => ({ status, headers });

export const schemeOf = ({ port, request }: Exchange): string => (port.tls && !request.peer.skippedTls ? 'https' : 'http');

/** Redirects the client. A path becomes an absolute URL with the port on which nginx listens. */
export function redirectReply(exchange: Exchange, status: number, target: string): Reply {
  const { scope, port, host, instance } = exchange;
  const scheme = schemeOf(exchange);
  if (!target.startsWith('/') || !scope.isOn('absolute_redirect', true)) return statusReply(status, [['location', target]]);
  const suffix = port.number === (scheme === 'https' ? 443 : 80) || !scope.isOn('port_in_redirect', true) ? '' : `:${port.number}`;
  const name = host || (instance.process.network.addresses[0] ?? '127.0.0.1');
  return statusReply(status, [['location', `${scheme}://${name}${suffix}${target}`]]);
}

/** Tests a pattern and keeps its groups as `$1` and as named variables. Throws PatternError if matching takes too long. */
export function capture(exchange: Pick<Exchange, 'captures' | 'values'>, pattern: Pattern, text: string): boolean {
  const match = pattern.find(text);
  if (!match) return false;
  if (match.groups.length > 1) exchange.captures = match.groups;
  for (const [index, name] of pattern.names.entries()) if (name) exchange.values.set(name.toLowerCase(), match.groups[index] ?? '');
  return true;
}

/** Splits a request target into its path and its query. */
export function splitTarget(target: string): [string, string] {
  const at = target.indexOf('?');
  return at < 0 ? [target, ''] : [target.slice(0, at), target.slice(at + 1)];
}

/** Percent-encodes a decoded path. */
export const escapeUri = (uri: string): string =>
  uri.replace(/[^!-~]+|["#%<>?]/g, (text) =>
    Array.from(new TextEncoder().encode(text), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join(''),
  );

/** Returns the directory that `root` or `alias` names, and in `skipped` the length of the URI prefix that an alias replaces. */
export function rootOf({ scope, location, uri }: Exchange): { readonly root: string; readonly skipped: number } {
  const holder = scope.nearest('root', 'alias');
  const alias = holder?.own('alias')[0]?.args[0];
  if (alias === undefined) return { root: holder?.value('root')?.replace(/\/$/, '') ?? 'html', skipped: 0 };
  const isPattern = location?.scope === holder && location?.modifier === '~';
  return { root: alias, skipped: isPattern ? uri.length : holder!.directive.args.at(-1)!.length };
}
