/** UDP sockets. Each queues incoming datagrams, and silently drops them when the queue is full. */
import type { ProcessScope } from '../../machine/process-scope.ts';
import { NetworkError, type Address, type Datagram, type DatagramSocket, type Message } from '../network.ts';
import type { Endpoint, Packet } from '../packets.ts';
import { isBroadcast, isLoopback, type Namespace } from './namespaces.ts';
import type { StackParts } from './parts.ts';

/** The receive queue's length. */
const DATAGRAM_QUEUE = 256;

export interface Datagrams {
  /** Opens a UDP socket. Port 0 picks a free port. Rejects with EADDRINUSE if the port is taken. */
  open(scope: ProcessScope, space: Namespace, port: number): Promise<DatagramSocket>;
  receive(machine: Address | undefined, packet: Extract<Packet, { t: 'datagram' }>): void;
}

export function createDatagrams({
  card,
  routing,
  filter,
  namespaces,
  rules,
  traffic,
  podLinks,
  transmit,
  reserved,
}: StackParts): Datagrams {
  const send = (source: Endpoint, destination: Endpoint, payload: Message): void => {
    if (isBroadcast(destination.address))
      return card.peers().forEach((peer) => transmit(peer, { t: 'datagram', source, destination, payload }));
    const machine = routing.routeTo(destination.address);
    if (machine !== 'none') transmit(machine, { t: 'datagram', source, destination, payload });
  };
  const datagrams: Datagrams = {
    open(scope, space, port) {
      const bound = port === 0 ? namespaces.ephemeralPort(space) : port;
      if (space.sockets.has(bound)) return scope.guard(Promise.reject(new NetworkError('EADDRINUSE', 'bind: address already in use')));
      const waiting: ((datagram: Datagram) => void)[] = [];
      const unread: Datagram[] = [];
      const close = (): void => {
        unregister();
        space.sockets.delete(bound);
      };
      const unregister = scope.hold('listener', close);
      const take = (datagram: Datagram): void => {
        const receiver = waiting.shift();
        if (receiver) receiver(datagram);
        else if (unread.length < DATAGRAM_QUEUE) unread.push(datagram);
      };
      space.sockets.set(bound, { scope, take });
      const own = space.addresses[0]!;
      reserved.release('UDP', { address: own, port: bound });
      return scope.guard(
        Promise.resolve<DatagramSocket>({
          port: bound,
          send(address, toPort, payload) {
            // A pod's broadcasts don't leave its bridge.
            if (space.name !== 'host' && isBroadcast(address)) return true;
            const target = isLoopback(address) ? { address: own, port: toPort } : rules.rewrite({ address, port: toPort }, 'UDP', own);
            const source = { address: own, port: bound };
            const isUseful = typeof target !== 'string' && (isLoopback(address) || !podLinks.losesReply(own, address, target));
            const flow = isUseful && { local: source, remote: target, tunnelRoute: routing.tunnelTo(target.address) };
            if (flow && filter.datagram(flow, 'out', payload) !== 'accept') return space.name !== 'host';
            if (isUseful && traffic.allowsDatagram('egress', source, target)) send(source, target, payload);
            return target !== 'reject';
          },
          receive() {
            const first = unread.shift();
            return scope.guard(first ? Promise.resolve(first) : new Promise((resolve) => waiting.push(resolve)));
          },
          close,
        }),
      );
    },
    receive(machine, packet) {
      const { source, destination, payload } = packet;
      const space = namespaces.at(destination.address) ?? (isBroadcast(destination.address) ? namespaces.find('host') : undefined);
      const socket = space?.sockets.get(destination.port);
      const bound = { address: space?.addresses[0] ?? destination.address, port: destination.port };
      const flow = { local: destination, remote: source, tunnelRoute: routing.tunnelFrom(machine, destination.address) };
      if (socket && filter.datagram(flow, 'in', payload) !== 'accept') return;
      if (socket) return traffic.allowsDatagram('ingress', bound, source) ? socket.take({ from: source, payload }) : undefined;
      if (reserved.hold('UDP', bound, () => datagrams.receive(machine, packet))) return;
      if (machine === undefined || !podLinks.forwarding().isOn) return;
      const rewritten = rules.rewrite(destination, 'UDP', source.address);
      if (typeof rewritten !== 'string' && rewritten !== destination) send(source, rewritten, payload);
    },
  };
  return datagrams;
}
