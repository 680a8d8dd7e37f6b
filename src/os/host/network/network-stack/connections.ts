/** Tracks a machine's established connections, delivers their packets, and detects dead peers with keep-alives. */
import { invariant } from '#stdlib';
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

/** Whether the sweep has to check a connection. */
const isSwept = (tracked: TrackedConnection): boolean => isRemote(tracked) || tracked.keepAlive !== undefined;

const hasUserTimeout = (tracked: TrackedConnection): boolean => isRemote(tracked) && tracked.userTimeoutMs !== Infinity;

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

/**
 * A machine's table of connection ends. Its invariants:
 *
 * - No two ends have the same ID. `establish` checks that.
 * - `#sweptEnds` and `#endsWithUserTimeout` count the ends for which `isSwept` and `hasUserTimeout` hold. Neither property changes in an
 *   end's life. Each sweep counts them again.
 */
export class Connections {
  readonly #queue: RunQueue;
  readonly #timers: TimerHeap;
  readonly #transmit: Transmit;
  readonly #routing: Routing;
  readonly #filter: PacketFilter;
  readonly #ends = new IntegerMap<TrackedConnection>();
  /** The connections whose frozen process has been pinged. */
  readonly #owingPong = new WeakSet<TrackedConnection>();
  /** Blocked packets that are waiting to be retransmitted, by connection and direction. Flow control limits their number. */
  readonly #stalled = new Map<TrackedConnection, Record<Direction, ConnectionPacket[]>>();
  #nextId: EndId;
  #sweptEnds = 0;
  #endsWithUserTimeout = 0;
  #isSweepScheduled = false;

  constructor({ queue, timers, random, transmit, routing, filter }: ConnectionsOptions) {
    this.#queue = queue;
    this.#timers = timers;
    this.#transmit = transmit;
    this.#routing = routing;
    this.#filter = filter;
    this.#nextId = 1 + random.below(0x7fff_ffff);
  }

  get count(): number {
    return this.#ends.size;
  }

  /** Returns an unused connection end ID. */
  newId(): EndId {
    return this.#nextId++;
  }

  establish(connection: NewConnection): ConnectionEnd {
    const { id, remoteId, machine, scope, local, peer, namespace, userTimeoutMs = Infinity, keepAlive, relay, path } = connection;
    invariant(!this.#ends.has(id), 'no two connection ends have the same ID');
    const end = createConnectionEnd({
      id,
      remoteId,
      peer,
      localAddress: local.address,
      localPort: local.port,
      scope,
      transmit: (packet) => {
        if (packet.t === 'data') end.unansweredSinceMs ??= this.#timers.nowMs;
        this.#send(tracked, packet);
      },
      nowMs: this.#timers.nowMs,
      onGone: () => {
        relay?.session?.end('closed');
        if (this.#ends.delete(id)) this.#addToCounts(tracked, -1);
      },
    });
    const tracked: TrackedConnection = { end, scope, remoteId, machine, namespace, userTimeoutMs, keepAlive, relay, path };
    this.#ends.set(id, tracked);
    this.#addToCounts(tracked, 1);
    this.#maybeSweep();
    return end;
  }

  /** Delivers a packet, or returns false if it matches no connection with that machine. */
  deliver(machine: Address | undefined, packet: ConnectionPacket): boolean {
    const tracked = this.#ends.get(packet.to);
    if (!tracked || tracked.machine !== machine) return false;
    if (tracked.relay && !tracked.relay.gate.isOpen) {
      tracked.relay.gate.hold(() => this.deliver(machine, packet));
      return true;
    }
    if (!this.#passes(tracked, 'in', packet)) return true;
    tracked.end.unansweredSinceMs = undefined;
    if (!tracked.keepAlive || !('isFrozen' in packet)) {
      tracked.end.lastReceivedMs = this.#timers.nowMs;
      tracked.end.pingedMs = undefined;
    }
    if (packet.t === 'ping') this.#answerPing(tracked, packet.from);
    else feed(tracked.end, packet);
    return true;
  }

  /** Resends the stalled packets. Call it when rules, routes or addresses have changed. */
  retransmit(): void {
    for (const [tracked, packets] of [...this.#stalled]) {
      this.#stalled.delete(tracked);
      for (const packet of packets.out) this.#send(tracked, packet);
      for (const packet of packets.in) this.deliver(tracked.machine, packet);
    }
    for (const tracked of this.#ends.values()) {
      const awaitsAnswer = tracked.end.unansweredSinceMs !== undefined || tracked.end.pingedMs !== undefined;
      if (awaitsAnswer && hasMoved(this.#routing, tracked.path)) this.#resetSender(tracked, 'out');
    }
  }

  /** Resets both ends of the connections through a relay: all of them, or only those to `backend`. */
  resetThrough(gate: Gate, backend?: Address): void {
    for (const tracked of this.#ends.values()) if (isRelayedBy(tracked.relay, gate, backend)) this.#resetSender(tracked, 'in');
  }

  /** Resets every connection of a namespace. */
  resetAll(namespace: string): void {
    for (const tracked of this.#ends.values()) if (tracked.namespace === namespace) tracked.end.connection.reset();
  }

  /** This machine's ends of all connections, in the order they were begun. */
  list(): readonly EstablishedConnection[] {
    return this.#ends.values().map(({ scope: { owner }, end: { connection, unread } }) => ({
      localAddress: connection.localAddress,
      localPort: connection.localPort,
      peer: connection.peer,
      owner,
      unread,
    }));
  }

  #addToCounts(tracked: TrackedConnection, change: 1 | -1): void {
    if (isSwept(tracked)) this.#sweptEnds += change;
    if (hasUserTimeout(tracked)) this.#endsWithUserTimeout += change;
  }

  #checkCounts(connections: readonly TrackedConnection[]): void {
    invariant(connections.filter(isSwept).length === this.#sweptEnds, 'the swept ends are counted');
    invariant(connections.filter(hasUserTimeout).length === this.#endsWithUserTimeout, 'the ends with a user timeout are counted');
  }

  #passes(tracked: TrackedConnection, direction: Direction, packet: ConnectionPacket): boolean {
    const isUnhindered = this.#stalled.size === 0 && tracked.path.holder === undefined;
    const hasNoRules = !this.#filter.isActive() && !this.#routing.isEdited();
    return (isUnhindered && hasNoRules) || this.#passesRules(tracked, direction, packet);
  }

  #passesRules(tracked: TrackedConnection, direction: Direction, packet: ConnectionPacket): boolean {
    const fate = packetOutcome(this.#routing, this.#filter, tracked.path, direction, packet.t === 'data' ? packet.message : '');
    if (fate === 'pass' && !this.#stalled.get(tracked)?.[direction].length) return true;
    if (fate === 'reset') this.#queue.enqueue(() => this.#resetSender(tracked, direction));
    else {
      if (!this.#stalled.has(tracked)) this.#stalled.set(tracked, { in: [], out: [] });
      this.#stalled.get(tracked)![direction].push(packet);
    }
    return false;
  }

  /**
   * Handles a packet that was rejected with a TCP reset: it fails this end, and resets the sender. For an outgoing packet, a remote peer
   * finds out only when it next sends.
   */
  #resetSender({ end, machine, remoteId }: TrackedConnection, direction: Direction): void {
    if (direction === 'in' || machine === undefined) this.#transmit(machine, { t: 'reset', to: remoteId });
    end.fail(connectionReset());
  }

  #send(tracked: TrackedConnection, packet: ConnectionPacket): void {
    const { machine, relay } = tracked;
    if (!this.#passes(tracked, 'out', packet)) return;
    if (relay && !relay.gate.isOpen) relay.gate.hold(() => this.#transmit(machine, packet));
    else this.#transmit(machine, packet);
  }

  #sweepIntervalMs(): number {
    return this.#endsWithUserTimeout > 0 ? USER_TIMEOUT_SWEEP_MS : KEEP_ALIVE_SWEEP_MS;
  }

  #maybeSweep(withinMs = Infinity): void {
    if (this.#isSweepScheduled || this.#sweptEnds === 0) return;
    this.#isSweepScheduled = true;
    this.#timers.set(Math.min(withinMs, this.#sweepIntervalMs()), () => this.#queue.enqueue(() => this.#sweep()));
  }

  #ping(tracked: TrackedConnection): void {
    this.#send(tracked, { t: 'ping', to: tracked.remoteId, from: tracked.end.id, ...(isFrozen(tracked) && { isFrozen: true }) });
  }

  /** The kernel answers at once, and a frozen process when it's resumed. */
  #answerPing(tracked: TrackedConnection, to: EndId): void {
    if (!isFrozen(tracked)) return this.#send(tracked, { t: 'pong', to });
    this.#send(tracked, { t: 'pong', to, isFrozen: true });
    if (this.#owingPong.has(tracked)) return;
    this.#owingPong.add(tracked);
    tracked.scope.deliver(() => {
      this.#owingPong.delete(tracked);
      if (this.#ends.has(tracked.end.id)) this.#send(tracked, { t: 'pong', to });
    });
  }

  /** Pings a silent peer, or gives up on it. Returns the time that an earlier ping has left, or else Infinity. */
  #checkKeepAlive(tracked: TrackedConnection): number {
    const { end, remoteId, keepAlive } = tracked;
    const { idleMs, timeoutMs, problem } = keepAlive ?? TCP_KEEP_ALIVE;
    if (end.pingedMs !== undefined) {
      const leftMs = Math.round(end.pingedMs + timeoutMs - this.#timers.nowMs);
      if (leftMs > 0) return leftMs;
      if (keepAlive) this.#send(tracked, { t: 'reset', to: remoteId });
      end.fail(new NetworkError('ETIMEDOUT', problem, keepAlive ? 'unanswered-ping' : 'read'));
    } else if (this.#timers.nowMs - end.lastReceivedMs >= idleMs) {
      // The timeout counts from when the ping was due, unless the machine itself has been frozen since.
      const dueMs = Math.max(end.lastReceivedMs + idleMs, this.#timers.nowMs - this.#sweepIntervalMs());
      const localPeer = isRemote(tracked) ? undefined : this.#ends.get(remoteId);
      // A running process on this machine would answer, so save the packets.
      if (localPeer && !isFrozen(localPeer)) end.lastReceivedMs = dueMs;
      else {
        end.pingedMs = dueMs;
        this.#ping(tracked);
      }
    }
    return Infinity;
  }

  #sweep(): void {
    this.#isSweepScheduled = false;
    for (const tracked of this.#stalled.keys())
      if (!this.#ends.has(tracked.end.id) && this.#timers.nowMs - tracked.end.lastReceivedMs > ORPHAN_MS) this.#stalled.delete(tracked);
    let nextMs = Infinity;
    const connections = this.#ends.values();
    this.#checkCounts(connections);
    for (const tracked of connections) {
      if (!isSwept(tracked)) continue;
      const { end, userTimeoutMs, relay } = tracked;
      const unansweredMs = isRemote(tracked) ? this.#timers.nowMs - (end.unansweredSinceMs ?? this.#timers.nowMs) : 0;
      if (isIdleAtRelay(tracked, this.#timers.nowMs - end.lastReceivedMs)) {
        relay?.session?.end('idle');
        this.#resetSender(tracked, 'in');
      } else if (unansweredMs >= userTimeoutMs) end.fail(new NetworkError('ETIMEDOUT', TCP_KEEP_ALIVE.problem, 'read'));
      else {
        // The simulated TCP has no ACKs, so a ping checks that the other machine is still reachable.
        if (unansweredMs > 0 && userTimeoutMs !== Infinity) this.#ping(tracked);
        nextMs = Math.min(nextMs, this.#checkKeepAlive(tracked));
      }
    }
    this.#maybeSweep(nextMs);
  }
}
