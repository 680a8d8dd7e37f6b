/**
 * Finds the next-hop machine for an address, from the routing table and the neighbors' announcements. Instead of ARP, a machine sends its
 * extra addresses to all others when they change, and to each machine that starts.
 */
import { cidrContains } from '#stdlib';
import type { ExtraAddresses } from '../../machine/kernel.ts';
import { NetworkError, type Address, type HostNetwork, type PacketTotals } from '../network.ts';
import type { Packet } from '../packets.ts';
import { bestRoute, initialRoutes, subnetRoute, type Devices, type ExtraAddress, type Route } from '../routes.ts';
import type { Namespaces } from './namespaces.ts';

const ROUTE_ERRORS = { blackhole: 'invalid argument', unreachable: 'no route to host', prohibit: 'permission denied' } as const;

/** The part of the network card that the stack uses. */
export interface StackCard {
  transmit(machine: Address, packet: Packet): void;
  isCutFrom(machine: Address): boolean;
  peers(): readonly Address[];
  totals(): PacketTotals;
}

export interface Routing {
  readonly addresses: ExtraAddresses;
  readonly host: HostNetwork;
  table(): readonly Route[];
  setTable(routes: readonly Route[]): void;
  /** Whether `setTable` was ever called. Until then, packets of open connections skip the route check. */
  isEdited(): boolean;
  managed(): readonly Route[];
  setManaged(routes: readonly Route[]): void;
  /** Returns the next-hop machine, undefined for this machine, or `none` if there is no route. */
  routeTo(address: Address): Address | undefined | 'none';
  /**
   * Returns the error for an address that `routeTo` found no machine for. Undefined means that its packets go to the default gateway, which
   * drops them silently.
   */
  errorFor(address: Address): NetworkError | undefined;
  /** Returns the route that leads to an address through a tunnel, if any. */
  tunnelTo(address: Address): Route | undefined;
  /** Returns the route whose tunnel a machine's packet has come through. Only packets for this machine's pods use one. */
  tunnelFrom(machine: Address | undefined, destination: Address): Route | undefined;
  /** The machine that has this extra address, which may be this one. */
  holderOf(address: Address): Address | undefined;
  onAnnouncement(machine: Address, held: readonly Address[], claimed?: Address): void;
  announceTo(machine: Address): void;
}

export function createRouting(
  own: Address,
  devices: Devices,
  namespaces: Namespaces,
  card: StackCard,
  onChange: () => void,
  onAddressLost?: (address: Address) => void,
): Routing {
  const { interfaceName, localNetwork } = devices;
  let table: readonly Route[] = [...initialRoutes(own, interfaceName), ...(localNetwork ? [{ cidr: localNetwork }] : [])];
  const gateway = table[0]!.via;
  let isEdited = false;
  let extras: readonly ExtraAddress[] = [];
  /** Which machine has announced which extra address, newest first. */
  let claims: readonly { readonly address: Address; readonly machine: Address }[] = [];
  const has = (address: Address): boolean => address !== own && namespaces.isHost(address);
  const announceTo = (machine: Address, claimed?: Address): void =>
    card.transmit(machine, { t: 'addresses', held: extras.map(({ address }) => address), ...(claimed && { claimed }) });
  const announce = (claimed?: Address): void => card.peers().forEach((machine) => announceTo(machine, claimed));
  const setExtras = (next: readonly ExtraAddress[]): true => {
    extras = next;
    namespaces.setExtraAddresses(next.map(({ address }) => address));
    table = table.filter(({ source }) => source === undefined || namespaces.isHost(source));
    for (const route of next.filter(({ prefixLength, device }) => prefixLength < 32 && device !== 'lo').map(subnetRoute))
      if (!table.some(({ cidr }) => cidr === route.cidr)) table = [...table, route];
    announce();
    onChange();
    return true;
  };
  const holderOf = (address: Address): Address | undefined => {
    if (has(address)) return own;
    const rivals = claims.filter((claim) => claim.address === address);
    return (rivals.find(({ machine }) => !card.isCutFrom(machine)) ?? rivals[0])?.machine;
  };
  return {
    addresses: {
      list: () => extras,
      add: (extra) => !namespaces.at(extra.address) && setExtras([...extras, extra]),
      remove: (address) => has(address) && setExtras(extras.filter((extra) => extra.address !== address)),
      announce,
    },
    host: {
      extraAddresses: () => extras,
      routes: () => table,
      packetTotals: () => card.totals(),
      announced: () => new Map(claims.map(({ address }) => [address, holderOf(address)!])),
    },
    holderOf,
    announceTo,
    table: () => table,
    isEdited: () => isEdited,
    setTable(routes) {
      table = routes;
      isEdited = true;
      onChange();
    },
    managed: () => table.filter(({ isManaged }) => isManaged).map(({ cidr, via, tunnel }) => ({ cidr, via, ...(tunnel && { tunnel }) })),
    setManaged(routes) {
      const kept = table.filter(({ isManaged, metric, cidr }) => !isManaged && (metric || !routes.some((route) => route.cidr === cidr)));
      table = [...kept, ...routes.map((route) => ({ ...route, isManaged: true }))];
      onChange();
    },
    routeTo(address) {
      if (namespaces.at(address)) return undefined;
      const route = bestRoute(table, address);
      if (!route || route.type || route.via === gateway || (route.device ?? interfaceName) !== interfaceName) return 'none';
      const next = route.via ?? address;
      return namespaces.isHost(next) ? 'none' : (holderOf(next) ?? next);
    },
    tunnelTo: (address) => table.find(({ tunnel, cidr }) => tunnel && cidrContains(cidr, address)),
    tunnelFrom: (machine, destination) => table.find(({ tunnel, via }) => tunnel && via === machine && !namespaces.isHost(destination)),
    errorFor(address) {
      const route = bestRoute(table, address);
      // Fall back to the default route if nothing matched, because a string that isn't an IPv4 address matches no route at all.
      if ((route ?? bestRoute(table, '0.0.0.0'))?.via === gateway) return undefined;
      const type = route?.type ?? 'unreachable';
      const message = `connect: ${route ? ROUTE_ERRORS[type] : 'network is unreachable'}`;
      return new NetworkError('EHOSTUNREACH', message, type === 'unreachable' ? 'no-route' : undefined);
    },
    onAnnouncement(machine, held, claimed) {
      const kept = claims.filter((claim) => claim.machine !== machine || (held.includes(claim.address) && claim.address !== claimed));
      const added = held.filter((address) => !kept.some((claim) => claim.machine === machine && claim.address === address));
      if (added.length === 0 && kept.length === claims.length) return;
      for (const claim of claims) if (claim.machine === machine && !held.includes(claim.address)) onAddressLost?.(claim.address);
      claims = [...added.map((address) => ({ address, machine })), ...kept];
      onChange();
    },
  };
}
