/**
 * Tracks relays from the endpoints' side. A relay is a machine that forwards a connection: a load balancer, or a node with a node port. In
 * the lab, packets go directly between the endpoints, but only while the relay could have forwarded them.
 */
import type { Address } from '../network.ts';
import type { RelayState } from '../packets.ts';
import type { RunQueue } from '../../machine/run-queue.ts';

/** The most packets that may wait for one relay. Further packets are dropped. */
const WAITING_MAX = 20_000;

/** A change in the link from another machine: the machine lost power, it connected, or a fault began or ended. */
export type LinkChange = 'gone' | 'linked' | 'fault';

/** A path through a relay: either a load balancer's port or the kernel's forwarding. Packets wait while it's closed. */
export interface Gate {
  readonly isOpen: boolean;
  /** Runs `pass` when the relay forwards again, unless its connections have been reset by then. */
  hold(pass: () => void): void;
}

/** The relays that this machine's connections depend on. An undefined `machine` means this machine. */
export interface Relays {
  /** Returns the path through a relay. The same machine and port always give the same object. */
  gate(machine: Address | undefined, port?: number): Gate;
  onState(machine: Address | undefined, state: RelayState): void;
  /** A load balancer has ended its connections to one backend, or (without a backend) its process has ended. */
  onReset(machine: Address | undefined, port: number, backend: Address | undefined): void;
  onLinkChange(machine: Address, change: LinkChange): void;
}

export interface RelaysOptions {
  readonly queue: RunQueue;
  readonly isCutFrom: (machine: Address) => boolean;
  /** Resets the connections that use this path through a relay: all of them, or only those to `backend`. */
  readonly resetThrough: (gate: Gate, backend?: Address) => void;
}

interface QueuingGate extends Gate {
  isOpen: boolean;
  waiting: (() => void)[];
}

interface Relay {
  readonly machine: Address | undefined;
  isOff: boolean;
  /** The relay's last reported state, or undefined before its first report. */
  state: RelayState | undefined;
  readonly gates: Map<number | undefined, QueuingGate>;
}

export function createRelays({ queue, isCutFrom, resetThrough }: RelaysOptions): Relays {
  const relays = new Map<Address | undefined, Relay>();
  const relayAt = (machine: Address | undefined): Relay => {
    const relay = relays.get(machine) ?? { machine, isOff: false, state: undefined, gates: new Map() };
    relays.set(machine, relay);
    return relay;
  };
  const forwards = ({ machine, isOff, state }: Relay, port: number | undefined): boolean => {
    if (isOff || (machine !== undefined && isCutFrom(machine))) return false;
    return !state || (!state.isBlocked && (port === undefined || !state.frozenPorts.includes(port)));
  };
  const update = (relay: Relay): void => {
    for (const [port, gate] of relay.gates) {
      gate.isOpen = forwards(relay, port);
      if (gate.isOpen) for (const pass of gate.waiting.splice(0)) pass();
    }
  };
  const gateAt = (machine: Address | undefined, port?: number): QueuingGate => {
    const relay = relayAt(machine);
    const gate: QueuingGate = relay.gates.get(port) ?? {
      isOpen: forwards(relay, port),
      waiting: [],
      hold: (pass) => void (gate.waiting.length < WAITING_MAX && gate.waiting.push(pass)),
    };
    relay.gates.set(port, gate);
    return gate;
  };
  const reset = (gate: QueuingGate, backend?: Address): void => {
    if (backend === undefined) gate.waiting = [];
    resetThrough(gate, backend);
  };
  return {
    gate: gateAt,
    onState(machine, state) {
      const relay = relayAt(machine);
      relay.state = state;
      update(relay);
    },
    onReset: (machine, port, backend) => reset(gateAt(machine, port), backend),
    onLinkChange(machine, change) {
      const relay = relayAt(machine);
      const hasRebooted = change === 'linked' && relay.isOff;
      if (change !== 'fault') relay.isOff = change === 'gone';
      if (relay.gates.size === 0) return;
      queue.enqueue(() => {
        // Reset all connections through a rebooted relay, as its new kernel would on their next packet.
        if (hasRebooted) for (const gate of relay.gates.values()) reset(gate);
        update(relay);
      });
    },
  };
}
