/** Addresses and routes as `ip` configures them, and how a route is chosen. There is one routing table, and no policy routing. */
import type { Distribution } from '../machine/distribution.ts';
import { cidrContains, networkAddress } from '#stdlib';

/** An address that was added to a machine, such as a virtual IP. */
export interface ExtraAddress {
  readonly address: string;
  readonly prefixLength: number;
  readonly device: string;
  readonly label?: string | undefined;
  readonly broadcast?: string | undefined;
}

/** The outer packets that carry a route's traffic, such as VXLAN's. Only the packet filter sees them. */
export interface Tunnel {
  readonly protocol: string;
  /** The destination ports, of which one has to be open. A protocol without ports has only 0. */
  readonly ports: readonly number[];
}

/** Traffic for `cidr` goes to the machine at `via`. Without `via` and `type`, it goes straight to its destination. */
export interface Route {
  readonly cidr: string;
  readonly via?: string | undefined;
  readonly type?: 'blackhole' | 'unreachable' | 'prohibit' | undefined;
  /** The network interface. The default is the main one, such as eth0. */
  readonly device?: string | undefined;
  readonly metric?: number | undefined;
  readonly protocol?: string | undefined;
  readonly source?: string | undefined;
  readonly tunnel?: Tunnel | undefined;
  /** Whether `Kernel.setRoutes` added the route. Its next call replaces all such routes. */
  readonly isManaged?: boolean;
}

/** What the network stack needs of a machine's distribution. */
export type Devices = Pick<Distribution, 'interfaceName' | 'localNetwork' | 'bridgeName'>;

export const DEFAULT_ROUTE = '0.0.0.0/0';

export const prefixLengthOf = (cidr: string): number => Number(cidr.slice(cidr.indexOf('/') + 1));

/** The route that the kernel adds for the subnet of an address. */
export const subnetRoute = ({ address, prefixLength, device }: ExtraAddress): Route => ({
  cidr: `${networkAddress(`${address}/${prefixLength}`)}/${prefixLength}`,
  device,
  protocol: 'kernel',
  source: address,
});

/** The routes that a machine or a pod starts with. The default route is the first. */
export const initialRoutes = (address: string, device = 'eth0'): Route[] => [
  { cidr: DEFAULT_ROUTE, via: address.replace(/\d+$/, '1') },
  subnetRoute({ address, prefixLength: 24, device }),
];

/** Returns the route for an address: the longest matching prefix wins, and then the lowest metric. */
export function bestRoute(routes: readonly Route[], address: string): Route | undefined {
  let best: Route | undefined;
  for (const route of routes) {
    if (!cidrContains(route.cidr, address)) continue;
    if (!best || (prefixLengthOf(route.cidr) - prefixLengthOf(best.cidr) || (best.metric ?? 0) - (route.metric ?? 0)) > 0) best = route;
  }
  return best;
}
