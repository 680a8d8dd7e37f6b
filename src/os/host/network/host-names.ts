/** Lets a process connect by host name, resolved through /etc/hosts or DNS. The server's certificate must then be valid for that name. */
import { isDottedQuad } from '#stdlib';
import { DnsError, lookUp, type Resolver } from './dns.ts';
import { NetworkError, type Network } from './network.ts';

/** Wraps the process's network so that `dial` also accepts host names. */
export function resolvingNetwork(process: Resolver): Network {
  const { network } = process;
  const dialName: Network['dial'] = async (name, port, options) => {
    const [address] = await lookUp(process, name).catch((error: unknown) => {
      throw error instanceof DnsError ? new NetworkError('EHOSTUNREACH', `dial tcp: lookup ${name}: no such host`, 'unknown-host') : error;
    });
    return network.dial(address!, port, options?.rootCas ? { serverName: name, ...options } : options);
  };
  return {
    ...network,
    dial: (host, port, options) => (isDottedQuad(host) ? network.dial(host, port, options) : dialName(host, port, options)),
  };
}
