/** The backends of `proxy_pass`. As in nginx, their names are resolved once, when the configuration is read. */
import { DnsError, lookUp, type Process } from '#host';
import { timeMs } from './arguments.ts';
import { ConfigurationError, type Warn } from './errors.ts';
import type { Directive } from './syntax.ts';

export interface Backend {
  readonly address: string;
  readonly port: number;
  readonly weight: number;
  readonly isBackup: boolean;
  readonly maxFails: number;
  readonly failTimeoutMs: number;
  /** The backend's current weight in nginx's smooth weighted round-robin. */
  credit: number;
  fails: number;
  failedAtMs: number;
}

export interface Upstreams {
  /** The backends, keyed by the name of their `upstream` block, or by `host:port` if a `proxy_pass` names a host directly. */
  readonly backends: ReadonlyMap<string, readonly Backend[]>;
  /** The address of each `resolver` by its first argument. */
  readonly resolvers: ReadonlyMap<string, string>;
}

export interface ProxyUrl {
  readonly scheme: string;
  readonly authority: string;
  readonly host: string;
  readonly port: string;
  readonly path: string;
}

export const isPort = (text: string): boolean => /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535;

/** Parses a `proxy_pass` URL. Returns undefined for a scheme other than http and https. */
export function parseProxyUrl(url: string): ProxyUrl | undefined {
  const [, given, authority = '', path = ''] = /^(https?):\/\/([^/?]*)(.*)$/is.exec(url) ?? [];
  if (!given) return undefined;
  const scheme = given.toLowerCase();
  const [, host = '', port = scheme === 'https' ? '443' : '80'] = /^(\[.*\]|[^:]*)(?::(.*))?/s.exec(authority)!;
  return { scheme, authority, host: host.toLowerCase(), port, path };
}

/** Resolves a host name. Returns an empty list if that fails. */
export async function addressesOf(process: Process, host: string): Promise<readonly string[]> {
  try {
    return host === '' ? [] : await lookUp(process, host);
  } catch (error) {
    if (error instanceof DnsError) return [];
    throw error;
  }
}

/** Makes a backend with the parameters of a `server` line. */
export function backendOf(address: string, port: number, parameters: readonly string[] = []): Backend {
  const valueOf = (name: string): string | undefined => parameters.find((text) => text.startsWith(`${name}=`))?.slice(name.length + 1);
  return {
    address,
    port,
    weight: Number(valueOf('weight') ?? 1),
    isBackup: parameters.includes('backup'),
    maxFails: Number(valueOf('max_fails') ?? 1),
    failTimeoutMs: timeMs(valueOf('fail_timeout') ?? '10s'),
    credit: 0,
    fails: 0,
    failedAtMs: -Infinity,
  };
}

async function backendsOf(process: Process, { args: [target = '', ...parameters], place }: Directive, warn: Warn): Promise<Backend[]> {
  for (const parameter of parameters) {
    if (/^(max_conns=\d+|resolve|service=.+)$/.test(parameter)) warn(`the lab ignores the parameter "${parameter}" ${place}`);
    else if (!/^(weight=0*[1-9]\d*|max_fails=\d+|fail_timeout=\d\w*|backup|down)$/.test(parameter))
      throw new ConfigurationError(`invalid parameter "${parameter}" ${place}`);
  }
  if (/^(unix:|\[)/.test(target)) {
    warn(`the lab can't connect to "${target}" ${place}`);
    return [];
  }
  const { host, port, path } = parseProxyUrl(`http://${target}`)!;
  if (path) throw new ConfigurationError(`invalid host in upstream "${target}" ${place}`);
  if (!isPort(port)) throw new ConfigurationError(`invalid port in upstream "${target}" ${place}`);
  const addresses = await addressesOf(process, host);
  if (addresses.length === 0 && !parameters.includes('resolve'))
    throw new ConfigurationError(`host not found in upstream "${target}" ${place}`);
  return parameters.includes('down') ? [] : addresses.map((address) => backendOf(address, Number(port), parameters));
}

/** Resolves every upstream, `proxy_pass` without variables, and resolver. Throws ConfigurationError. */
export async function resolveUpstreams(process: Process, directives: readonly Directive[], warn: Warn): Promise<Upstreams> {
  const backends = new Map<string, Backend[]>();
  const resolvers = new Map<string, string>();
  for (const { args, block = [], place } of directives.filter(({ name }) => name === 'upstream')) {
    const name = args[0]!.toLowerCase();
    if (backends.has(name)) throw new ConfigurationError(`duplicate upstream "${name}" ${place}`);
    const servers = block.filter((directive) => directive.name === 'server');
    if (servers.length === 0) throw new ConfigurationError(`no servers are inside upstream ${place}`);
    backends.set(name, []);
    for (const server of servers) backends.get(name)!.push(...(await backendsOf(process, server, warn)));
  }
  for (const { name, args, place } of directives) {
    const text = args[0] ?? '';
    if (name === 'resolver' && !text.startsWith('[')) {
      const [address] = await addressesOf(process, text.replace(/:\d+$/, ''));
      if (!address) throw new ConfigurationError(`host not found in resolver "${text}" ${place}`);
      resolvers.set(text, address);
    }
    if (name !== 'proxy_pass' || text.includes('$')) continue;
    const url = parseProxyUrl(text);
    if (!url) throw new ConfigurationError(`invalid URL prefix ${place}`);
    const { host, port, authority } = url;
    if (backends.has(host) && authority.includes(':'))
      throw new ConfigurationError(`upstream "${host}" may not have port ${port} ${place}`);
    if (backends.has(host) || backends.has(`${host}:${port}`)) continue;
    if (/^(unix:|\[)/.test(authority)) {
      warn(`the lab can't connect to "${text}" ${place}`);
      backends.set(`${host}:${port}`, []);
      continue;
    }
    if (!isPort(port)) throw new ConfigurationError(`invalid port in upstream "${authority}${url.path}" ${place}`);
    const addresses = await addressesOf(process, host);
    if (addresses.length === 0) throw new ConfigurationError(`${host ? 'host not found' : 'no host'} in upstream "${host}" ${place}`);
    backends.set(
      `${host}:${port}`,
      addresses.map((address) => backendOf(address, Number(port))),
    );
  }
  return { backends, resolvers };
}

/** Picks the next backend by smooth weighted round-robin. It skips those that were tried or that failed recently. */
export function pickBackend(backends: readonly Backend[], tried: ReadonlySet<Backend>, nowMs: number): Backend | undefined {
  const hasFailedRecently = ({ maxFails, fails, failedAtMs, failTimeoutMs }: Backend): boolean =>
    backends.length > 1 && maxFails > 0 && fails >= maxFails && nowMs - failedAtMs <= failTimeoutMs;
  const usable = backends.filter((backend) => !tried.has(backend) && !hasFailedRecently(backend));
  const candidates = usable.some(({ isBackup }) => !isBackup) ? usable.filter(({ isBackup }) => !isBackup) : usable;
  let best: Backend | undefined;
  for (const backend of candidates) {
    backend.credit += backend.weight;
    if (!best || backend.credit > best.credit) best = backend;
  }
  if (best) best.credit -= candidates.reduce((sum, { weight }) => sum + weight, 0);
  return best;
}
