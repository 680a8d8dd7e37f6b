/** Tracks a machine's established connections, delivers their packets, and detects dead peers with keep-alives. */
import { createConnectionEnd, type ConnectionEnd } from '../connection-end.ts';
import { IntegerMap } from '../../machine/integer-map.ts';
import type { ProcessScope, ScopeOwner } from '../../machine/process-scope.ts';
import { NetworkError, type Address, type KeepAlive, type Message, type Peer } from '../network.ts';
import type { ConnectionPacket, EndId, Endpoint, Transmit } from '../packets.ts';
import type { Direction, PacketFilter } from './packet-filter.ts';
import { packetOutcome, hasMoved, type Path } from './paths.ts';
import type { Routing } from './routing.ts';
import type { RelayedSession } from './relayed-session.ts';
import type { Gate } from './relays.ts';
import type { Random } from '../../machine/random.ts';
import type { RunQueue } from '../../machine/run-queue.ts';
import type { TimerHeap } from '../../machine/timers.ts';

/** The kernel's keep-alives, for a connection that has none of its own. */
const TCP_KEEP_ALIVE: KeepAlive = { idleMs: 30_000, timeoutMs: 15_000, problem: 'read: connection timed out' };
const KEEP_ALIVE_SWEEP_MS = 5_000;
/** How often connections are checked for timeouts while any of them has a TCP user timeout. */
const USER_TIMEOUT_SWEEP_MS = 1_000;
/** How long a closed connection still retransmits. */
const ORPHAN_MS = 120_000;

/** The intermediate machine that a connection passes through (see relays.ts). `backend` is the server that a load balancer chose. */
export interface Relayed {
  readonly gate: Gate;
  readonly backend?: Address;
  readonly session?: RelayedSession | undefined;
}

/** Whether a connection passes through `gate` and, if `backend` is given, goes to that backend. */
export const isRelayedBy = (relay: Relayed | undefined, gate: Gate, backend?: Address): boolean =>
  relay?.gate === gate && (backend === undefined || relay.backend === backend);

export const connectionReset = (): NetworkError => new NetworkError('ECONNRESET', 'read: connection reset by peer', 'read');

/** A connection about to be established. */
export interface NewConnection {
  readonly id: EndId;
  readonly remoteId: EndId;
  /** The peer's machine, or undefined if it's this one. */
  readonly machine: Address | undefined;
  readonly scope: ProcessScope;
  readonly local: Endpoint;
  readonly peer: Peer;
  readonly namespace: string;
  /** See DialOptions. */
  readonly userTimeoutMs?: number | undefined;
  readonly keepAlive?: KeepAlive | undefined;
  readonly relay: Relayed | undefined;
  readonly path: Path;
}

/** An end of an established connection, as the kernel lists it. */
export interface EstablishedConnection {
  readonly localAddress: Address;
  readonly localPort: number;
  readonly peer: Peer;
  readonly owner: ScopeOwner;
  readonly unread: readonly Message[];
}

export interface ConnectionsOptions {
  readonly queue: RunQueue;
  readonly timers: TimerHeap;
  readonly random: Random;
  readonly transmit: Transmit;
  readonly routing: Routing;
  readonly filter: PacketFilter;
}

/** A machine's table of connection ends. */
export interface Connections {
  /** Returns an unused connection end ID. */
  newId(): EndId;
  establish(connection: NewConnection): ConnectionEnd;
  /** Delivers a packet, or returns false if it matches no connection with that machine. */
  deliver(machine: Address | undefined, packet: ConnectionPacket): boolean;
  /** Resends the stalled packets. Call it when rules, routes or addresses have changed. */
  retransmit(): void;
  /** Resets every connection of a namespace. */
  resetAll(namespace: string): void;
  /** Resets both ends of the connections through a relay: all of them, or only those to `backend`. */
  resetThrough(gate: Gate, backend?: Address): void;
  /** This machine's ends of all connections, in the order they were begun. */
  list(): readonly EstablishedConnection[];
  readonly count: number;
}

interface TrackedConnection {
  readonly end: ConnectionEnd;
  readonly scope: ProcessScope;
  readonly remoteId: EndId;
  readonly machine: Address | undefined;
  readonly namespace: string;
  readonly userTimeoutMs: number;
  readonly keepAlive: KeepAlive | undefined;
  readonly relay: Relayed | undefined;
  readonly path: Path;
}

const isFrozen = ({ scope }: TrackedConnection): boolean => scope.state === 'stopped';

/** Whether a connection can fail although both of its ends exist. */
const isRemote = ({ machine, relay, path }: TrackedConnection): boolean =>
  machine !== undefined || relay !== undefined || path.holder !== undefined;

/**
 * Whether a load balancer's idle timeout has passed. If it's longer than the keep-alive interval, HTTP/2's pings prevent it. So do the
 * kernel's keep-alives while they're answered: they can be sent seconds late, so the silence alone doesn't count.
 */
function isIdleAtRelay({ end, relay, keepAlive }: TrackedConnection, silentMs: number): boolean {
  const idleMs = relay?.session?.idleMs ?? Infinity;
  if (silentMs < idleMs) return false;
  return idleMs <= (keepAlive ?? TCP_KEEP_ALIVE).idleMs || (!keepAlive && end.pingedMs !== undefined);
}

function feed(end: ConnectionEnd, packet: ConnectionPacket): void {
  switch (packet.t) {
    case 'data':
      return end.onMessage(packet.message);
    case 'credit':
      return end.onCredit(packet.count);
    case 'fin':
      return end.onFin();
    case 'reset':
      return end.fail(connectionReset());
    case 'ping':
    case 'pong':
  }
}

export function createConnections({ queue, timers, random, transmit, routing, filter }: ConnectionsOptions): Connections {
  const ends = new IntegerMap<TrackedConnection>();
  let nextEnd: EndId = 1 + random.below(0x7fff_ffff);
  let sweptEnds = 0;
  let endsWithUserTimeout = 0;
  let sweeping = false;
  /** The connections whose frozen process has been pinged. */
  const owingPong = new WeakSet<TrackedConnection>();
  /** Blocked packets that are waiting to be retransmitted, by connection and direction. Flow control limits their number. */
  const stalled = new Map<TrackedConnection, Record<Direction, ConnectionPacket[]>>();
  const passes = (tracked: TrackedConnection, direction: Direction, packet: ConnectionPacket): boolean =>
    (stalled.size === 0 && tracked.path.holder === undefined && !filter.isActive() && !routing.isEdited()) ||
    passesRules(tracked, direction, packet);
  const passesRules = (tracked: TrackedConnection, direction: Direction, packet: ConnectionPacket): boolean => {
    const fate = packetOutcome(routing, filter, tracked.path, direction, packet.t === 'data' ? packet.message : '');
    if (fate === 'pass' && !stalled.get(tracked)?.[direction].length) return true;
    if (fate === 'reset') queue.enqueue(() => resetSender(tracked, direction));
    else {
      if (!stalled.has(tracked)) stalled.set(tracked, { in: [], out: [] });
      stalled.get(tracked)![direction].push(packet);
    }
    return false;
  };
  /**
   * Handles a packet that was rejected with a TCP reset: it fails this end, and resets the sender. For an outgoing packet, a remote peer
   * finds out only when it next sends.
   */
  const resetSender = ({ end, machine, remoteId }: TrackedConnection, direction: Direction): void => {
    if (direction === 'in' || machine === undefined) transmit(machine, { t: 'reset', to: remoteId });
    end.fail(connectionReset());
  };
  const send = (tracked: TrackedConnection, packet: ConnectionPacket): void => {
    const { machine, relay } = tracked;
    if (!passes(tracked, 'out', packet)) return;
    if (relay && !relay.gate.isOpen) relay.gate.hold(() => transmit(machine, packet));
    else transmit(machine, packet);
  };
  const sweepIntervalMs = (): number => (endsWithUserTimeout > 0 ? USER_TIMEOUT_SWEEP_MS : KEEP_ALIVE_SWEEP_MS);
  const maybeSweep = (withinMs = Infinity): void => {
    if (sweeping || sweptEnds === 0) return;
    sweeping = true;
    timers.set(Math.min(withinMs, sweepIntervalMs()), () => queue.enqueue(sweep));
  };
  const ping = (tracked: TrackedConnection): void =>
    send(tracked, { t: 'ping', to: tracked.remoteId, from: tracked.end.id, ...(isFrozen(tracked) && { isFrozen: true }) });
  /** The kernel answers at once, and a frozen process when it's resumed. */
  const answerPing = (tracked: TrackedConnection, to: EndId): void => {
    if (!isFrozen(tracked)) return send(tracked, { t: 'pong', to });
    send(tracked, { t: 'pong', to, isFrozen: true });
    if (owingPong.has(tracked)) return;
    owingPong.add(tracked);
    tracked.scope.deliver(() => {
      owingPong.delete(tracked);
      if (ends.has(tracked.end.id)) send(tracked, { t: 'pong', to });
    });
  };
  /** Pings a silent peer, or gives up on it. Returns the time that an earlier ping has left, or else Infinity. */
  const checkKeepAlive = (tracked: TrackedConnection): number => {
    const { end, remoteId, keepAlive } = tracked;
    const { idleMs, timeoutMs, problem } = keepAlive ?? TCP_KEEP_ALIVE;
    if (end.pingedMs !== undefined) {
      const leftMs = Math.round(end.pingedMs + timeoutMs - timers.nowMs);
      if (leftMs > 0) return leftMs;
      if (keepAlive) send(tracked, { t: 'reset', to: remoteId });
      end.fail(new NetworkError('ETIMEDOUT', problem, keepAlive ? 'unanswered-ping' : 'read'));
    } else if (timers.nowMs - end.lastReceivedMs >= idleMs) {
      // The timeout counts from when the ping was due, unless the machine itself has been frozen since.
      const dueMs = Math.max(end.lastReceivedMs + idleMs, timers.nowMs - sweepIntervalMs());
      const localPeer = isRemote(tracked) ? undefined : ends.get(remoteId);
      // A running process on this machine would answer, so save the packets.
      if (localPeer && !isFrozen(localPeer)) end.lastReceivedMs = dueMs;
      else {
        end.pingedMs = dueMs;
        ping(tracked);
      }
    }
    return Infinity;
  };
  const sweep = (): void => {
    sweeping = false;
    for (const tracked of stalled.keys())
      if (!ends.has(tracked.end.id) && timers.nowMs - tracked.end.lastReceivedMs > ORPHAN_MS) stalled.delete(tracked);
    let nextMs = Infinity;
    for (const tracked of ends.values()) {
      const { end, userTimeoutMs, relay } = tracked;
      const isLocal = !isRemote(tracked);
      if (isLocal && !tracked.keepAlive) continue;
      const unansweredMs = isLocal ? 0 : timers.nowMs - (end.unansweredSinceMs ?? timers.nowMs);
      if (isIdleAtRelay(tracked, timers.nowMs - end.lastReceivedMs)) {
        relay?.session?.end('idle');
        resetSender(tracked, 'in');
      } else if (unansweredMs >= userTimeoutMs) end.fail(new NetworkError('ETIMEDOUT', TCP_KEEP_ALIVE.problem, 'read'));
      else {
        // The simulated TCP has no ACKs, so a ping checks that the other machine is still reachable.
        if (unansweredMs > 0 && userTimeoutMs !== Infinity) ping(tracked);
        nextMs = Math.min(nextMs, checkKeepAlive(tracked));
      }
    }
    maybeSweep(nextMs);
  };
  const deliver = (machine: Address | undefined, packet: ConnectionPacket): boolean => {
    const tracked = ends.get(packet.to);
    if (!tracked || tracked.machine !== machine) return false;
    if (tracked.relay && !tracked.relay.gate.isOpen) {
      tracked.relay.gate.hold(() => deliver(machine, packet));
      return true;
    }
    if (!passes(tracked, 'in', packet)) return true;
    tracked.end.unansweredSinceMs = undefined;
    if (!tracked.keepAlive || !('isFrozen' in packet)) {
      tracked.end.lastReceivedMs = timers.nowMs;
      tracked.end.pingedMs = undefined;
    }
    if (packet.t === 'ping') answerPing(tracked, packet.from);
    else feed(tracked.end, packet);
    return true;
  };
  return {
    newId: () => nextEnd++,
    establish({ id, remoteId, machine, scope, local, peer, namespace, userTimeoutMs = Infinity, keepAlive, relay, path }) {
      const end = createConnectionEnd({
        id,
        remoteId,
        peer,
        localAddress: local.address,
        localPort: local.port,
        scope,
        transmit: (packet) => {
          if (packet.t === 'data') end.unansweredSinceMs ??= timers.nowMs;
          send(tracked, packet);
        },
        nowMs: timers.nowMs,
        onGone: () => {
          relay?.session?.end('closed');
          if (!ends.delete(id) || !isSwept) return;
          sweptEnds--;
          if (isBounded) endsWithUserTimeout--;
        },
      });
      const tracked: TrackedConnection = { end, scope, remoteId, machine, namespace, userTimeoutMs, keepAlive, relay, path };
      const isSwept = isRemote(tracked) || keepAlive !== undefined;
      const isBounded = isRemote(tracked) && userTimeoutMs !== Infinity;
      ends.set(id, tracked);
      if (isSwept) sweptEnds++;
      if (isBounded) endsWithUserTimeout++;
      maybeSweep();
      return end;
    },
    deliver,
    retransmit() {
      for (const [tracked, packets] of [...stalled]) {
        stalled.delete(tracked);
        for (const packet of packets.out) send(tracked, packet);
        for (const packet of packets.in) deliver(tracked.machine, packet);
      }
      for (const tracked of ends.values())
        if ((tracked.end.unansweredSinceMs ?? tracked.end.pingedMs) !== undefined && hasMoved(routing, tracked.path))
          resetSender(tracked, 'out');
    },
    resetThrough(gate, backend) {
      for (const { end, machine, remoteId, relay } of ends.values()) {
        if (!isRelayedBy(relay, gate, backend)) continue;
        transmit(machine, { t: 'reset', to: remoteId });
        end.fail(connectionReset());
      }
    },
    resetAll(namespace) {
      for (const tracked of ends.values()) if (tracked.namespace === namespace) tracked.end.connection.reset();
    },
    list: () =>
      Array.from(ends.values(), ({ scope: { owner }, end: { connection, unread } }) => ({
        localAddress: connection.localAddress,
        localPort: connection.localPort,
        peer: connection.peer,
        owner,
        unread,
      })),
    get count() {
      return ends.size;
    },
  };
}
