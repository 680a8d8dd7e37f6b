/**
 * A machine's role as a relay: a load balancer or node that forwards connections (see relays.ts). The packets don't really pass through the
 * relay. Instead, it tells both endpoints whether it could forward them, at first and after each change.
 */
import type { ProcessScope } from '../../machine/process-scope.ts';
import type { Address, SessionEnd } from '../network.ts';
import type { EndId, Flow, RelayState, Transmit } from '../packets.ts';
import type { HandedOver } from './namespaces.ts';
import type { PacketFilter } from './packet-filter.ts';
import type { LinkChange } from './relays.ts';

/** A machine's address, or undefined for this machine. */
type Neighbor = Address | undefined;

/** Tracks the connections that this machine forwards, and reports its forwarding state to their endpoints. */
export interface Relaying {
  /** Registers a connection between two machines that passes through this one. */
  add(from: Neighbor, to: Neighbor): void;
  /**
   * Returns the connection tracker for a load balancer's port. Its connections stall while its process is frozen, and are reset when it
   * ends.
   */
  forPort(scope: ProcessScope, port: number): HandedOver;
  /** Calls `onEnd` when the client reports the end of its connection, or loses power. */
  watchSession(client: Neighbor, id: EndId, onEnd: (how: SessionEnd) => void): void;
  endSession(client: Neighbor, id: EndId, how: SessionEnd): void;
  /** Sends the current forwarding state to all endpoints. Call it when the filter table has changed. */
  reportToAll(): void;
  /** Call it before the machine freezes, and when it thaws. */
  setFrozen(isFrozen: boolean): void;
  onLinkChange(machine: Address, change: LinkChange): void;
}

const keyOf = ({ isBlocked, frozenPorts }: RelayState): string => `${isBlocked} ${frozenPorts.join()}`;

export function createRelaying(transmit: Transmit, isCutFrom: (machine: Address) => boolean, filter: PacketFilter): Relaying {
  /** The forwarding state that was last sent to each endpoint machine. */
  const reported = new Map<Neighbor, string>();
  const frozenPorts = new Set<number>();
  /**
   * The latest connection from each machine to each port. The filter's verdict on it is applied to all connections from that machine to
   * that port.
   */
  const flows = new Map<Neighbor, Map<number, Flow>>();
  const sessions = new Map<Neighbor, Map<EndId, (how: SessionEnd) => void>>();
  const endSession: Relaying['endSession'] = (client, id, how) => {
    sessions.get(client)?.get(id)?.(how);
    sessions.get(client)?.delete(id);
  };
  let isFrozen = false;
  const report = (machine: Neighbor): void => {
    const filtered = [...(flows.get(machine) ?? [])].filter(([, flow]) => !filter.passes(flow)).map(([port]) => port);
    const state = { isBlocked: isFrozen || (machine !== undefined && isCutFrom(machine)), frozenPorts: [...frozenPorts, ...filtered] };
    if (keyOf(state) !== reported.get(machine)) transmit(machine, { t: 'relay-state', ...state });
    reported.set(machine, keyOf(state));
  };
  const reportToAll = (): void => {
    for (const machine of reported.keys()) report(machine);
  };
  return {
    reportToAll,
    endSession,
    watchSession(client, id, onEnd) {
      if (!sessions.has(client)) sessions.set(client, new Map());
      sessions.get(client)!.set(id, onEnd);
    },
    add(from, to) {
      for (const machine of [from, to]) if (!reported.has(machine)) report(machine);
    },
    forPort(scope, port) {
      const clientsByBackend = new Map<Address, Set<Neighbor>>();
      scope.onFreeze((isStopped) => {
        if (isStopped) frozenPorts.add(port);
        else frozenPorts.delete(port);
        reportToAll();
      });
      scope.hold('relay', () => {
        const clients = new Set([...clientsByBackend.values()].flatMap((machines) => [...machines]));
        for (const client of clients) transmit(client, { t: 'relay-reset', port });
        frozenPorts.delete(port);
        reportToAll();
      });
      return {
        add(client, backend, flow) {
          clientsByBackend.set(backend, (clientsByBackend.get(backend) ?? new Set()).add(client));
          flows.set(client, (flows.get(client) ?? new Map<number, Flow>()).set(port, flow));
          if (filter.isActive()) report(client);
        },
        reset(backend) {
          for (const client of clientsByBackend.get(backend) ?? []) transmit(client, { t: 'relay-reset', port, backend });
          clientsByBackend.delete(backend);
        },
      };
    },
    setFrozen(frozen) {
      isFrozen = frozen;
      reportToAll();
    },
    onLinkChange(machine, change) {
      if (change === 'gone') for (const id of sessions.get(machine)?.keys() ?? []) endSession(machine, id, 'idle');
      if (change === 'gone') reported.delete(machine);
      else if (reported.has(machine)) report(machine);
    },
  };
}
