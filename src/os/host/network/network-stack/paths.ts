/** Decides whether the packets of an open connection still get through, after rules, routes or addresses have changed. */
import type { Flow } from '../packets.ts';
import type { Address, Message } from '../network.ts';
import { isLoopback } from './namespaces.ts';
import type { Direction, PacketFilter } from './packet-filter.ts';
import type { Routing } from './routing.ts';

/** The addresses and routing state that a connection end depends on. */
export interface Path extends Flow {
  /** If the remote address is an extra address, such as a virtual IP, the machine that had it when the connection was opened. */
  readonly holder?: Address | undefined;
  /**
   * Whether the connection needs a route to the remote address. It's false if the peer may be a pod to which this machine has no route,
   * because in a real cluster that pod's node would have masqueraded its traffic.
   */
  readonly needsRoute: boolean;
}

export const hasRoute = (routing: Routing, { remote: { address }, needsRoute }: Path): boolean =>
  (!needsRoute && !routing.isEdited()) ||
  isLoopback(address) ||
  routing.routeTo(address) !== 'none' ||
  (!needsRoute && !routing.errorFor(address));

/** Whether the remote address has moved to another machine. That machine doesn't know the connection, so it replies with a reset. */
export const hasMoved = (routing: Routing, { holder, remote }: Path): boolean =>
  holder !== undefined && (routing.holderOf(remote.address) ?? holder) !== holder;

/**
 * Decides whether a packet of an open connection passes, stalls, or resets its sender. Only a REJECT rule that sends a TCP reset causes a
 * reset. After an ICMP error, TCP just retransmits, as with DROP.
 */
export function packetOutcome(
  routing: Routing,
  filter: PacketFilter,
  path: Path,
  direction: Direction,
  message: Message,
): 'pass' | 'stall' | 'reset' {
  if (path.holder !== undefined && routing.holderOf(path.remote.address) !== path.holder)
    return direction === 'out' && hasMoved(routing, path) ? 'reset' : 'stall';
  if (direction === 'out' && routing.isEdited() && !hasRoute(routing, path)) return 'stall';
  const verdict = filter.segment(path, direction, message);
  return verdict === 'accept' ? 'pass' : verdict === 'reset' ? 'reset' : 'stall';
}
