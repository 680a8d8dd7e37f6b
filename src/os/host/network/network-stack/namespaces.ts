/** A machine's network namespaces, with their addresses and bound ports. */
import { cidrContains } from '#stdlib';
import type { ProcessScope } from '../../machine/process-scope.ts';
import { NetworkError, type Address, type Connection, type Datagram, type ListenOptions } from '../network.ts';
import type { Endpoint, Flow } from '../packets.ts';
import type { Random } from '../../machine/random.ts';
import type { ServerSession } from './tls-sessions.ts';

export const LOOPBACK = '127.0.0.1';
export const isLoopback = (address: Address): boolean => address.startsWith('127.');
/**
 * Whether an address is a broadcast or multicast address. The two are equivalent here, because every machine is in every multicast group.
 */
export const isBroadcast = (address: Address): boolean => cidrContains('224.0.0.0/3', address);
/** Linux's default `net.ipv4.ip_local_port_range`, 32768 to 60999. */
const FIRST_EPHEMERAL_PORT = 32_768;
const EPHEMERAL_PORTS = 28_232;

/** One namespace: the host's, or that of a pod. */
export interface Namespace {
  readonly name: string;
  readonly addresses: Address[];
  readonly listeners: Map<number, BoundListener[]>;
  readonly sockets: Map<number, BoundSocket>;
}

export interface BoundListener {
  readonly scope: ProcessScope;
  readonly options: ListenOptions;
  readonly accept: (connection: Connection) => void;
  /** The TLS sessions that clients may resume, by session ticket. They end with the listening process. */
  readonly sessions: Map<string, ServerSession>;
  /** For a load balancer's listener, the connections that it has passed to backends. */
  readonly handedOver: HandedOver | undefined;
}

export interface BoundSocket {
  readonly scope: ProcessScope;
  readonly take: (datagram: Datagram) => void;
}

export interface Namespaces {
  find(name: string): Namespace | undefined;
  at(address: Address): Namespace | undefined;
  /** Creates a namespace. Throws EADDRINUSE if the name or the address is taken. */
  create(name: string, address: Address): void;
  /** Removes a namespace and its sockets. Returns false if it doesn't exist or is `host`. */
  remove(name: string): boolean;
  list(): readonly { readonly name: string; readonly addresses: readonly Address[] }[];
  /** Returns an unused port from the ephemeral range. */
  ephemeralPort(space: Namespace): number;
  /** Returns the listener for a destination. `loopback` is the loopback address that was dialed, if any. */
  listenerAt(destination: Endpoint, loopback: Address | undefined): BoundListener | undefined;
  /** Whether the machine itself has the address. */
  isHost(address: Address): boolean;
  setExtraAddresses(addresses: readonly Address[]): void;
}

/** Creates a machine's namespace table, with only the `host` namespace at first. */
export function createNamespaces(machineAddress: Address, random: Random): Namespaces {
  const spaces = new Map<string, Namespace>();
  const byAddress = new Map<Address, Namespace>();
  let nextPort = random.below(EPHEMERAL_PORTS);
  const add = (name: string, addresses: Address[]): void => {
    const space: Namespace = { name, addresses, listeners: new Map(), sockets: new Map() };
    spaces.set(name, space);
    for (const address of addresses) byAddress.set(address, space);
  };
  add('host', [machineAddress]);
  const host = spaces.get('host')!;
  return {
    find: (name) => spaces.get(name),
    at: (address) => byAddress.get(address),
    create(name, address) {
      if (byAddress.has(address) || spaces.has(name)) throw new NetworkError('EADDRINUSE', `address ${address} is in use`);
      add(name, [address]);
    },
    remove(name) {
      const space = spaces.get(name);
      if (!space || name === 'host') return false;
      spaces.delete(name);
      for (const address of space.addresses) byAddress.delete(address);
      space.listeners.clear();
      space.sockets.clear();
      return true;
    },
    list: () => [...spaces.values()].map(({ name, addresses }) => ({ name, addresses })),
    ephemeralPort(space) {
      for (let tries = 0; tries < EPHEMERAL_PORTS; tries++) {
        nextPort = (nextPort + 1) % EPHEMERAL_PORTS;
        const port = FIRST_EPHEMERAL_PORT + nextPort;
        if (!space.listeners.has(port) && !space.sockets.has(port)) return port;
      }
      throw new NetworkError('EADDRINUSE', 'bind: address already in use');
    },
    listenerAt(destination, loopback) {
      const space = byAddress.get(destination.address);
      const listeners = space && (space.listeners.get(destination.port) ?? fallbackListeners(space));
      const reached = loopback ?? destination.address;
      return listeners?.find(({ options: { address = '0.0.0.0' } }) => address === '0.0.0.0' || address === reached);
    },
    isHost: (address) => byAddress.get(address) === host,
    setExtraAddresses(addresses) {
      for (const old of host.addresses.splice(1, Infinity, ...addresses)) byAddress.delete(old);
      for (const address of addresses) byAddress.set(address, host);
    },
  };
}

function fallbackListeners({ name, listeners }: Namespace): BoundListener[] {
  return name === 'host' ? [] : [...listeners.values()].flat().filter(({ options }) => options.acceptsOtherPorts);
}

/** The connections that a load balancer's port has passed to backends. */
export interface HandedOver {
  add(client: Address | undefined, backend: Address, flow: Flow): void;
  /** Resets the connections to this backend. */
  reset(backend: Address): void;
}
