/**
 * Name resolution as in the C library: /etc/hosts first, then the servers in /etc/resolv.conf, with its search list and ndots. DNS messages
 * are plain objects with RFC 1035's fields instead of its wire format (see DIFFERENCES.md).
 */
import { isDottedQuad } from '#stdlib';
import type { Clock } from '../machine/clock.ts';
import type { Files } from '../storage/files.ts';
import type { Address, Datagram, Network } from './network.ts';

/** The record types that the lab uses. */
export type DnsType = 'A' | 'AAAA' | 'SRV' | 'PTR' | 'CNAME' | 'NS' | 'SOA' | 'TXT' | 'HINFO';

/** A DNS query. Its name is absolute and lowercase, without the trailing dot. */
export interface DnsQuery {
  readonly id: number;
  readonly name: string;
  readonly type: DnsType;
  /** Makes the message stand for this many identical queries. The server spends CPU time on all of them, but sends one answer. */
  readonly count?: number;
}

/** A record of an answer; `data` is an address, a name, or for SRV `priority weight port target`. */
export interface DnsRecord {
  readonly name: string;
  readonly type: DnsType;
  readonly ttl: number;
  readonly data: string;
}

export interface DnsAnswer {
  readonly id: number;
  readonly rcode: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly authoritative: boolean;
  readonly answers: readonly DnsRecord[];
}

/** The parts of a process that a lookup needs. */
export interface Resolver {
  readonly files: Files;
  readonly network: Network;
  readonly clock: Clock;
}

const TEXTS: Readonly<Record<string, string>> = { timeout: 'i/o timeout', refused: 'read: connection refused' };

/** A failed lookup. `timeout` means that no server responded, and `refused` that nothing listens at the server's address. */
export class DnsError extends Error {
  constructor(
    readonly code: 'no such host' | 'timeout' | 'refused' | 'server misbehaving',
    readonly host: string,
    /** The server that was queried. */
    readonly server: string | undefined,
  ) {
    super(`lookup ${host}${server ? ` on ${server}:53` : ''}: ${TEXTS[code] ?? code}`);
    this.name = 'DnsError';
  }
}

const DNS_PORT = 53;
/** resolv.conf's defaults: `options timeout:5 attempts:2`. */
const TIMEOUT_MS = 5_000;
const ATTEMPTS = 2;
/** The C library's limits for the number of servers, and for those two options. */
const MAX_SERVERS = 3;
const MAX_TIMEOUT_SECONDS = 30;
const MAX_ATTEMPTS = 5;

/**
 * The two resolv.conf files that systemd-resolved writes. `stub` points to its own local resolver, and `upstream` to the real DNS servers.
 */
export const RESOLVED_FILES = { stub: '/run/systemd/resolve/stub-resolv.conf', upstream: '/run/systemd/resolve/resolv.conf' } as const;

/** The settings from /etc/resolv.conf. */
export interface ResolverConfiguration {
  readonly servers: readonly Address[];
  readonly search: readonly string[];
  readonly ndots: number;
  readonly timeoutMs: number;
  readonly attempts: number;
}

/** Reads /etc/resolv.conf; without the file there are no servers. */
export function readResolverConfiguration(files: Files, path = '/etc/resolv.conf'): ResolverConfiguration {
  const text = files.stat(path) ? files.readText(path) : '';
  const servers: Address[] = [];
  let search: string[] = [];
  const options = new Map<string, number>();
  for (const line of text.split('\n')) {
    const [word, ...rest] = line.trim().split(/\s+/);
    if (word === 'nameserver' && rest[0]) servers.push(rest[0]);
    else if (word === 'search') search = rest;
    else if (word === 'options') for (const [, name, value] of line.matchAll(/\s(\w+):(\d+)/g)) options.set(name!, Number(value));
  }
  const bounded = (name: string, fallback: number, most: number): number => Math.max(1, Math.min(options.get(name) ?? fallback, most));
  return {
    servers: servers.slice(0, MAX_SERVERS),
    search,
    ndots: options.get('ndots') ?? 1,
    timeoutMs: bounded('timeout', TIMEOUT_MS / 1000, MAX_TIMEOUT_SECONDS) * 1000,
    attempts: bounded('attempts', ATTEMPTS, MAX_ATTEMPTS),
  };
}

/** Returns the words of each IPv4 line in /etc/hosts that contains `text`: an address, and then its names. */
export function readHosts(files: Files, text = ''): string[][] {
  if (files.stat('/etc/hosts')?.kind !== 'file') return [];
  return files
    .readText('/etc/hosts')
    .split('\n')
    .filter((line) => line.includes(text))
    .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
    .filter(([address]) => isDottedQuad(address!));
}

const addressesInHosts = (files: Files, name: string): Address[] =>
  readHosts(files, name).flatMap(([address, ...names]) => (names.includes(name) ? [address!] : []));

/** Resolves a host without a name server: an IP address, `localhost`, or an entry in /etc/hosts. */
export function localAddressOf(files: Files, host: string): Address | undefined {
  if (isDottedQuad(host)) return host;
  return host === 'localhost' ? '127.0.0.1' : addressesInHosts(files, host)[0];
}

interface QueryOptions {
  readonly count?: number;
  readonly attempts?: number;
  readonly timeoutMs?: number;
}

/** Asks each server in turn until one responds, and repeats that round `attempts` times. Rejects with DnsError `timeout` or `refused`. */
export async function queryServers(
  resolver: Resolver,
  servers: readonly Address[],
  name: string,
  type: DnsType,
  { count = 1, attempts = ATTEMPTS, timeoutMs = TIMEOUT_MS }: QueryOptions = {},
): Promise<{ answer: DnsAnswer; server: Address }> {
  const socket = await resolver.network.datagram(0);
  const turns = Array.from({ length: attempts }, () => servers).flat();
  let failure: DnsError['code'] = 'no such host';
  let answered: Promise<Datagram> | undefined;
  let stopTimer: (() => void) | undefined;
  try {
    for (const [turn, server] of turns.entries()) {
      const query: DnsQuery = { id: turn + 1, name: name.toLowerCase().replace(/\.$/, ''), type, ...(count > 1 && { count }) };
      const isSent = socket.send(server, DNS_PORT, query as unknown as Readonly<Record<string, unknown>>);
      failure = isSent ? 'timeout' : 'refused';
      if (!isSent) continue;
      const datagram = await new Promise<Datagram | undefined>((resolve, reject) => {
        stopTimer = resolver.clock.after(timeoutMs, () => resolve(undefined));
        // Use one `receive` for all turns, so that a late answer to an earlier query still counts.
        answered ??= socket.receive();
        answered.then(resolve, reject);
      });
      if (!datagram) continue;
      const answer = datagram.payload as unknown as DnsAnswer;
      return { answer, server: turns[answer.id - 1] ?? server };
    }
  } finally {
    stopTimer?.();
    socket.close();
  }
  throw new DnsError(failure, name, servers.at(-1));
}

/** Like `queryServers`, for one server. */
export async function queryServer(
  resolver: Resolver,
  server: Address,
  name: string,
  type: DnsType,
  options?: QueryOptions,
): Promise<DnsAnswer> {
  return (await queryServers(resolver, [server], name, type, options)).answer;
}

/** The names that are tried for `name`, in order, as ndots and the search list say. */
export function candidatesOf(name: string, { search, ndots }: ResolverConfiguration): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const searched = search.map((domain) => `${name}.${domain}`);
  return name.split('.').length - 1 >= ndots ? [name, ...searched] : [...searched, name];
}

/** Resolves `name` to IPv4 addresses. An IP address is returned unchanged. Rejects with DnsError. */
export async function lookUp(resolver: Resolver, name: string): Promise<Address[]> {
  if (isDottedQuad(name)) return [name];
  const local = addressesInHosts(resolver.files, name.replace(/\.$/, ''));
  if (local.length > 0) return local;
  if (name === 'localhost') return ['127.0.0.1'];
  const configuration = readResolverConfiguration(resolver.files);
  let failure = new DnsError('no such host', name, configuration.servers[0]);
  for (const candidate of candidatesOf(name, configuration)) {
    let { servers } = configuration;
    while (servers.length > 0) {
      try {
        const { answer, server } = await queryServers(resolver, servers, candidate, 'A', configuration);
        const addresses = answer.answers.filter(({ type }) => type === 'A').map(({ data }) => data);
        if (addresses.length > 0) return addresses;
        // "No such name" is final, but after a server's failure, another one may know the name.
        if (answer.rcode === 'NOERROR' || answer.rcode === 'NXDOMAIN') break;
        failure = new DnsError('server misbehaving', name, server);
        servers = servers.filter((other) => other !== server);
      } catch (error) {
        if (!(error instanceof DnsError)) throw error;
        failure = new DnsError(error.code, name, error.server);
        break;
      }
    }
  }
  throw failure;
}
