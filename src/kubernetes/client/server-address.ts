/** Parses a server URL, and resolves its host name through /etc/hosts. */
import { localAddressOf, NetworkError, type Files } from '#host';
import { isDottedQuad } from '#stdlib';

export interface ServerAddress {
  readonly protocol: 'http' | 'https';
  /** `10.0.0.10:6443`, as URLs and error texts show it. */
  readonly host: string;
  readonly name: string;
  readonly port: number;
  /** Path in front of every request, without trailing slash. */
  readonly prefix: string;
  /** The IPv4 address to dial. Throws NetworkError with Go's `dial tcp: lookup` text for an unknown name. */
  address(): string;
}

/** Parses a server URL. Throws unless it uses http or https. */
export function resolveServer(server: string, files: Files | undefined): ServerAddress {
  const url = new URL(server);
  const protocol = url.protocol === 'http:' ? 'http' : url.protocol === 'https:' ? 'https' : undefined;
  if (!protocol) throw new Error(`host must be a URL or a host:port pair: "${server}"`);
  const port = url.port ? Number(url.port) : protocol === 'http' ? 80 : 443;
  const name = url.hostname;
  return {
    protocol,
    host: url.host,
    name,
    port,
    prefix: url.pathname.replace(/\/+$/, ''),
    address() {
      if (isDottedQuad(name)) return name;
      const address = files ? localAddressOf(files, name) : name === 'localhost' ? '127.0.0.1' : undefined;
      if (!address) throw new NetworkError('EHOSTUNREACH', `dial tcp: lookup ${name}: no such host`, 'unknown-host');
      return address;
    },
  };
}
