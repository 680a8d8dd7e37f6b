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
const MAX_SERVERS = 3;

/**
 * The two resolv.conf files that systemd-resolved writes. `stub` points to its own local resolver, and `upstream` to the real DNS servers.
 */
export const RESOLVED_FILES = { stub: '/run/systemd/resolve/stub-resolv.conf', upstream: '/run/systemd/resolve/resolv.conf' } as const;

/** The settings from /etc/resolv.conf. */
export interface ResolverConfiguration {
  readonly servers: readonly Address[];
  readonly search: readonly string[];
  readonly ndots: number;
}

/** Reads /etc/resolv.conf; without the file there are no servers. */
export function readResolverConfiguration(files: Files): ResolverConfiguration {
  const text = files.stat('/etc/resolv.conf') ? files.readText('/etc/resolv.conf') : '';
  const servers: Address[] = [];
  let search: string[] = [];
  let ndots = 1;
  for (const line of text.split('\n')) {
    const [word, ...rest] = line.trim().split(/\s+/);
    if (word === 'nameserver' && rest[0]) servers.push(rest[0]);
    else if (word === 'search') search = rest;
    else if (word === 'options') for (const option of rest) if (option.startsWith('ndots:')) ndots = Number(option.slice(6));
  }
  return { servers: servers.slice(0, MAX_SERVERS), search, ndots };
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

/** Queries one DNS server, and retries after a timeout. Rejects with DnsError `timeout` or `refused`. */
export async function queryServer(
  resolver: Resolver,
  server: Address,
  name: string,
  type: DnsType,
  { count = 1, attempts = ATTEMPTS, timeoutMs = TIMEOUT_MS } = {},
): Promise<DnsAnswer> {
  const socket = await resolver.network.datagram(0);
  let stopTimer: (() => void) | undefined;
  try {
    // Use one `receive` for all attempts, so that a late answer to an earlier attempt still counts.
    const answered = socket.receive();
    for (let attempt = 1; attempt <= attempts; attempt++) {
      const query: DnsQuery = { id: attempt, name: name.toLowerCase().replace(/\.$/, ''), type, ...(count > 1 && { count }) };
      const isSent = socket.send(server, DNS_PORT, query as unknown as Readonly<Record<string, unknown>>);
      if (!isSent) throw new DnsError('refused', name, server);
      const datagram = await new Promise<Datagram | undefined>((resolve, reject) => {
        stopTimer = resolver.clock.after(timeoutMs, () => resolve(undefined));
        answered.then(resolve, reject);
      });
      if (datagram) return datagram.payload as unknown as DnsAnswer;
    }
  } finally {
    stopTimer?.();
    socket.close();
  }
  throw new DnsError('timeout', name, server);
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
    for (const server of configuration.servers) {
      try {
        const answer = await queryServer(resolver, server, candidate, 'A');
        const addresses = answer.answers.filter(({ type }) => type === 'A').map(({ data }) => data);
        if (addresses.length > 0) return addresses;
        if (answer.rcode === 'SERVFAIL') failure = new DnsError('server misbehaving', name, server);
        break;
      } catch (error) {
        if (!(error instanceof DnsError)) throw error;
        failure = new DnsError(error.code, name, server);
      }
    }
  }
  throw failure;
}
