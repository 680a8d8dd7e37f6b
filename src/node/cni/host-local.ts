/**
 * The host-local IPAM plugin. It stores one file per address in /var/lib/cni/networks/<network>, and allocates round-robin so that a freed
 * address isn't reused right away.
 */
import type { Address, Files } from '#host';
import { ipv4Range, ipv4ToNumber, numberToIpv4 } from '#stdlib';

const LAST_RESERVED = 'last_reserved_ip.0';

/** Returns the bridge's address in a subnet, with the prefix length: `10.244.1.1/24` for `10.244.1.0/24`. */
export const gatewayOf = (subnet: string): string => subnet.replace(/^[^/]+/, numberToIpv4(ipv4Range(subnet).base + 1));

/** Reserves the next free address for a container. Throws the real plugin's error if none is left. */
export function allocate(files: Files, directory: string, subnet: string, containerId: string): Address {
  files.makeDirectory(directory, { recursive: true });
  const { base, size } = ipv4Range(subnet);
  // The first address after the network's is the gateway's, and the last one is the broadcast address.
  const [low, high] = [base + 2, base + size - 2];
  const lastPath = `${directory}/${LAST_RESERVED}`;
  const previous = files.stat(lastPath) ? ipv4ToNumber(files.readText(lastPath).trim()) : low - 1;
  const start = previous >= low && previous < high ? previous + 1 : low;
  const count = high - low + 1;
  for (let step = 0; step < count; step++) {
    const address = numberToIpv4(low + ((start - low + step) % count));
    if (files.stat(`${directory}/${address}`)) continue;
    files.write(`${directory}/${address}`, `${containerId}\r\neth0`);
    files.write(lastPath, address);
    return address;
  }
  throw new Error(`no IP addresses available in range set: ${numberToIpv4(low)}-${numberToIpv4(high)}`);
}

/** Frees every address a container holds. */
export function release(files: Files, directory: string, containerId: string): void {
  if (!files.stat(directory)) return;
  for (const name of files.list(directory)) {
    if (name === LAST_RESERVED) continue;
    if (files.readText(`${directory}/${name}`).split('\r\n')[0] === containerId) files.remove(`${directory}/${name}`);
  }
}
