/** The client side of connecting: routing, the TLS handshake, hand-overs from a load balancer to a backend, and timeouts. */
import { invariant } from '#stdlib';
import type { ConnectionEnd } from '../connection-end.ts';
import { presentedCertificateOf, whyServerRefused } from '../handshake.ts';
import type { Stop } from '../../machine/clock.ts';
import { IntegerMap } from '../../machine/integer-map.ts';
import type { ProcessScope } from '../../machine/process-scope.ts';
import { NetworkError, type Address, type Connection, type DialOptions, type Peer, type SessionEnd } from '../network.ts';
import type { ClientHello, EndId, Endpoint, Packet, ServerHello } from '../packets.ts';
import { connectionReset, isRelayedBy, type Relayed } from './connections.ts';
import { isLoopback, LOOPBACK, type Namespace } from './namespaces.ts';
import { DIAL_TIMEOUT_MS, type StackParts } from './parts.ts';
import type { Path } from './paths.ts';
import { startRelayedSession } from './relayed-session.ts';
import type { Gate } from './relays.ts';
import type { Rewritten } from './service-rules.ts';
import { isWithinValidity, rememberSession, sessionKeyOf, type ClientSession } from './tls-sessions.ts';

const DEFAULT_RETRIES = 1;

/** A dial's first SYN and its route. A retry sends it again. */
interface Sent {
  readonly machine: Address | undefined;
  readonly syn: Answer<'syn'>;
  readonly path: Path;
}

type Phase =
  /** A rule or a missing route drops the SYN. */
  | { readonly name: 'blocked' }
  /** The SYN has been sent. A retry returns to this phase. */
  | { readonly name: 'connecting'; readonly sent: Sent }
  /** The client has accepted the server's certificate, and waits for the verdict on its own. */
  | { readonly name: 'authenticating'; readonly sent: Sent; readonly remoteId: EndId; readonly hello: ServerHello };

/** A connection attempt in progress. */
interface Dialling {
  /** The ID that replies are addressed to. A retry gets a new one, so late replies to the first attempt are ignored. */
  id: EndId;
  readonly scope: ProcessScope;
  readonly options: DialOptions;
  readonly hello: ClientHello | undefined;
  readonly local: Endpoint;
  readonly requested: Endpoint;
  /** The key of the cached TLS session for this server. */
  readonly sessionKey: string;
  phase: Phase;
  /** The address that accepted the connection, or the dialed address until then. */
  backend: Address;
  /** The load balancer that the connection passes through or, without one, the first node that forwarded it. */
  relay: Relayed | undefined;
  /** The load balancer's latest answer. */
  handedOver: Answer<'hand-over'> | undefined;
  /** How often the load balancer has been asked for another backend. */
  retries: number;
  /** The backends that have failed, oldest first. */
  refusedBy: readonly Endpoint[] | undefined;
  /** Whether the kernel of a frozen server has accepted the connection, and the handshake has a timeout. */
  awaitsHandshake: boolean;
  /** Cancels the wait for the latest SYN's next hop to answer ARP, or for its frozen server to answer the handshake. */
  stopWaiting: Stop | undefined;
  readonly settle: (outcome: ConnectionEnd | NetworkError) => void;
}

/** A dial's target after Service rules have rewritten it, and the machine to send it to. `machine` is undefined for this machine. */
interface Destination {
  readonly target: Rewritten;
  readonly machine: Address | undefined;
}

type Answer<T extends Packet['t']> = Extract<Packet, { t: T }>;

/** Where a SYN goes. `drop` means that packets are silently lost. */
type NextHop = Destination | 'drop' | NetworkError;

export const noRouteToHost = (): NetworkError => new NetworkError('EHOSTUNREACH', 'connect: no route to host', 'no-route');

const handshakeTimeout = (): NetworkError => new NetworkError('ETIMEDOUT', 'TLS handshake timeout', 'handshake-timeout');

/** Applies Service rules and routing. */
function resolveDestination(
  { rules, routing }: StackParts,
  requested: Endpoint,
  client: Address,
  { traceparent, visit }: DialOptions = {},
): NextHop {
  if (visit) return { target: requested, machine: visit.node };
  // A host's connections to localhost also get here if they match a node port (route_localnet). A pod's loopback connections don't.
  const target = rules.rewrite(requested, 'TCP', client, traceparent);
  if (target === 'reject') return new NetworkError('ECONNREFUSED', 'connect: connection refused');
  if (target === 'drop') return 'drop';
  const machine = routing.routeTo(target.address);
  if (machine !== 'none') return { target, machine };
  return routing.errorFor(target.address) ?? 'drop';
}

/** Returns the options that travel with a SYN. */
function carried({ traceparent, visit }: DialOptions): Pick<Answer<'syn'>, 'traceparent' | 'visit'> {
  if (visit) return { visit };
  return traceparent ? { traceparent } : {};
}

/**
 * Returns the source address after masquerading, if any. It comes from a Service rule, or is the node's address if the bridge plugin's
 * `ipMasq` is on and a pod's traffic leaves the machine.
 */
const masqueradeAddressOf = ({ podLinks, address }: StackParts, client: Address, { target, machine }: Destination): Address | undefined =>
  target.mask ?? (machine !== undefined && client !== address && podLinks.bridge()?.masquerades ? address : undefined);

const loopbackFor = (address: Address): Address => (isLoopback(address) ? address : LOOPBACK);

function sentOf({ phase }: Dialling): Sent {
  invariant(phase.name !== 'blocked', 'only a dial that has sent its SYN is answered or retried');
  return phase.sent;
}

const serverHelloOf = ({ phase }: Dialling): ServerHello | undefined => (phase.name === 'authenticating' ? phase.hello : undefined);

/**
 * A machine's dials. These invariants are checked where the code relies on them:
 *
 * - A dial is in `#dials`, under its current ID, until it ends. So it's settled at most once.
 * - A `blocked` dial gets no answer, and isn't retried.
 * - A dial whose relay has a backend has the hand-over that named it.
 */
export class Diallers {
  readonly #parts: StackParts;
  readonly #dials = new IntegerMap<Dialling>();
  readonly #sessions = new Map<string, ClientSession>();

  constructor(parts: StackParts) {
    this.#parts = parts;
  }

  get count(): number {
    return this.#dials.size;
  }

  /** Opens a connection. Rejects with ECONNREFUSED, EHOSTUNREACH or ETIMEDOUT, or with EPROTO if the TLS handshake fails. */
  dial(scope: ProcessScope, space: Namespace, address: Address, port: number, options: DialOptions): Promise<Connection> {
    return scope.guard(
      new Promise((resolve, reject) => {
        this.#start(scope, space, { address, port }, options, (outcome) =>
          outcome instanceof NetworkError ? reject(outcome) : resolve(outcome),
        );
      }),
    );
  }

  /** Fails a dial, unless it has already ended. */
  fail(id: EndId, error: NetworkError): void {
    const dial = this.#dials.get(id);
    if (!dial) return;
    this.#remove(dial);
    dial.settle(error);
  }

  /** Starts the handshake's timeout, if the dial has one. */
  onConnected(id: EndId): void {
    const { timers, queue } = this.#parts;
    const dial = this.#dials.get(id);
    // A load balancer has its connection now, so it won't try another backend.
    dial?.relay?.session?.stopConnectTimer();
    if (dial?.options.handshakeTimeoutMs === undefined) return;
    const timedOut = (): void => this.fail(id, handshakeTimeout());
    dial.awaitsHandshake = true;
    dial.stopWaiting?.();
    dial.stopWaiting = timers.set(dial.options.handshakeTimeoutMs, () => queue.enqueue(timedOut));
  }

  onAccepted(machine: Address | undefined, packet: Answer<'accepted'>): void {
    const { transmit, verifyCache, wallMs } = this.#parts;
    const dial = this.#dials.get(packet.to);
    if (!dial) return transmit(machine, { t: 'reset', to: packet.from });
    dial.backend = packet.backend;
    dial.scope.deliver(() => {
      if (!this.#dials.has(packet.to)) return;
      if (!packet.hello || !dial.hello) return this.#establish(dial, packet.from, machine);
      const nowMs = dial.options.ignoresDates ? undefined : wallMs();
      const refusal = whyServerRefused(dial.hello, packet.hello, dial.options, verifyCache, nowMs);
      if (refusal) {
        this.#remove(dial);
        transmit(machine, { t: 'reset', to: packet.from, alert: 'remote error: tls: bad certificate' });
        return dial.settle(refusal);
      }
      dial.phase = { name: 'authenticating', sent: sentOf(dial), remoteId: packet.from, hello: packet.hello };
      const shown = presentedCertificateOf(packet.hello.wantsCertificate ? dial.options.identity : undefined);
      transmit(machine, { t: 'certificate', to: packet.from, shown });
    });
  }

  onOpen(machine: Address | undefined, packet: Answer<'open'>): void {
    const { transmit, verifyCache } = this.#parts;
    const dial = this.#dials.get(packet.to);
    const remoteId = dial?.phase.name === 'authenticating' ? dial.phase.remoteId : packet.resumedFrom;
    if (!dial || remoteId === undefined) return;
    dial.backend = packet.backend ?? dial.backend;
    dial.scope.deliver(() => {
      const leaf = serverHelloOf(dial)?.chain[0];
      if (packet.ticket !== undefined && leaf)
        rememberSession(this.#sessions, dial.sessionKey, { ticket: packet.ticket, certificate: verifyCache.parse(leaf) });
      if (this.#dials.has(packet.to)) this.#establish(dial, remoteId, machine);
      else transmit(machine, { t: 'reset', to: remoteId });
    });
  }

  onHandOver(from: Address | undefined, packet: Answer<'hand-over'>): void {
    const parts = this.#parts;
    const dial = this.#dials.get(packet.to);
    const report = (how: SessionEnd): void => packet.session && parts.transmit(from, { t: 'session-end', from: packet.to, how });
    if (!dial) return report('closed');
    const nextHop = packet.via ?? parts.routing.routeTo(packet.destination.address);
    const machine = nextHop === parts.address ? undefined : nextHop;
    const hello = dial.hello ? { hello: dial.hello } : {};
    const mask = packet.mask ? { mask: packet.mask } : {};
    const gate = parts.relays.gate(from, packet.port);
    const onUnanswered = (): void => this.#onBackendFailed(packet.to, 'unanswered');
    const session = packet.session && startRelayedSession(parts, packet.session, report, onUnanswered);
    if (packet.port === undefined) dial.relay ??= { gate };
    else {
      dial.relay = { gate, backend: packet.destination.address, session };
      dial.handedOver = packet;
    }
    if (nextHop === 'none') return session ? this.onRefused(packet.to) : this.fail(packet.to, noRouteToHost());
    this.#sendSyn(dial, machine, {
      t: 'syn',
      from: packet.to,
      source: dial.local,
      ...(isLoopback(packet.destination.address)
        ? { destination: { ...packet.destination, address: nextHop! }, loopback: packet.destination.address }
        : { destination: packet.destination }),
      ...(packet.port !== undefined && { proxy: from ?? parts.address }),
      ...hello,
      ...mask,
      ...(from !== undefined && { relay: from }),
      ...carried(dial.options),
    });
  }

  /** Handles a refused connection. The dial fails, unless a load balancer can choose another backend. */
  onRefused(id: EndId): void {
    this.#onBackendFailed(id, 'refused');
  }

  /** Fails the dials through a relay. With `backend`, it affects only the dials to that backend, and they may retry with another. */
  resetThrough(gate: Gate, backend?: Address): void {
    for (const dial of this.#dials.values()) {
      if (!isRelayedBy(dial.relay, gate, backend)) continue;
      const hasRetried = backend !== undefined && this.#retry(dial);
      if (!hasRetried) this.fail(dial.id, connectionReset());
    }
  }

  /** Restarts the dials whose destination address has moved to another machine. */
  redirect(): void {
    const { routing } = this.#parts;
    for (const dial of this.#dials.values()) {
      if (dial.phase.name === 'blocked' || dial.options.visit) continue;
      const { syn, path, machine: oldMachine } = dial.phase.sent;
      const machine = routing.routeTo(syn.destination.address);
      const holder = routing.holderOf(syn.destination.address);
      if (machine === 'none' || machine === oldMachine) continue;
      this.#startOver(dial, { machine, syn, path: { ...path, holder } });
      dial.relay = undefined;
    }
  }

  #start(
    scope: ProcessScope,
    space: Namespace,
    requested: Endpoint,
    options: DialOptions,
    settle: (outcome: Connection | NetworkError) => void,
  ): void {
    const parts = this.#parts;
    const isLocal = isLoopback(requested.address) || requested.address === 'localhost';
    const own = space.addresses[0]!;
    const target = isLocal ? { ...requested, address: own } : requested;
    const skipsRules = isLocal && !parts.rules.appliesToLoopback(target);
    const nextHop = skipsRules ? { target, machine: undefined } : resolveDestination(parts, target, own, options);
    if (nextHop instanceof NetworkError) return settle(nextHop);
    const staysHere = isLocal && nextHop !== 'drop' && nextHop.target.address === own && nextHop.target.port === requested.port;
    const local: Endpoint = { address: staysHere ? LOOPBACK : own, port: parts.namespaces.ephemeralPort(space) };
    const dial = this.#add(scope, local, requested, options, settle);
    const { id } = dial;
    const send = (by: NextHop): boolean => this.#sendUnlessBlocked(dial, space, own, by, staysHere);
    if (send(nextHop)) return;
    if (nextHop !== 'drop') parts.traffic.recordRefusal('egress', own, nextHop.target.address, nextHop.target.port, options.traceparent);
    // Try again whenever the rules change, because a pod may start before kube-proxy has written the rule that it needs.
    parts.traffic.repeat(() => !this.#dials.has(id) || send(nextHop === 'drop' ? resolveDestination(parts, requested, own) : nextHop));
  }

  /** Adds a dial, and starts its timeout. */
  #add(
    scope: ProcessScope,
    local: Endpoint,
    requested: Endpoint,
    options: DialOptions,
    settle: (outcome: Connection | NetworkError) => void,
  ): Dialling {
    const { connections, timers, queue } = this.#parts;
    const id = connections.newId();
    const isTls = options.rootCas !== undefined || options.insecureSkipVerify === true || options.identity !== undefined;
    const sessionKey = isTls ? sessionKeyOf(requested.address, requested.port, options) : '';
    const hello = isTls ? this.#helloFor(requested.address, options, sessionKey) : undefined;
    const timedOut = (): void =>
      this.fail(dial.id, dial.awaitsHandshake ? handshakeTimeout() : new NetworkError('ETIMEDOUT', 'i/o timeout', 'dial-timeout'));
    const stopTimer = timers.set(options.timeoutMs ?? DIAL_TIMEOUT_MS, () => queue.enqueue(timedOut));
    const unregister = scope.hold('connection', () => {
      stopTimer();
      dial.stopWaiting?.();
      dial.relay?.session?.end('closed');
      this.#dials.delete(dial.id);
    });
    const dial: Dialling = {
      id,
      scope,
      options: options.insecureSkipVerify ? { ...options, rootCas: undefined as never } : options,
      hello,
      local,
      requested,
      sessionKey,
      backend: requested.address,
      phase: { name: 'blocked' },
      relay: undefined,
      handedOver: undefined,
      retries: 0,
      refusedBy: undefined,
      awaitsHandshake: false,
      stopWaiting: undefined,
      settle: (outcome) => {
        stopTimer();
        dial.stopWaiting?.();
        unregister();
        if (outcome instanceof NetworkError) dial.relay?.session?.end('closed');
        else dial.relay?.session?.stopConnectTimer();
        settle(outcome instanceof NetworkError ? outcome : outcome.connection);
      },
    };
    this.#dials.set(id, dial);
    return dial;
  }

  /** Removes a dial that is about to be settled. */
  #remove(dial: Dialling): void {
    const wasOpen = this.#dials.delete(dial.id);
    invariant(wasOpen, 'a dial is settled at most once');
  }

  #helloFor(address: Address, options: DialOptions, sessionKey: string): ClientHello {
    const fresh = { serverName: options.serverName ?? address, ...(options.tlsVersions && { versions: options.tlsVersions }) };
    const session = this.#sessions.get(sessionKey);
    return session && isWithinValidity(session.certificate, this.#parts.wallMs()) ? { ...fresh, ticket: session.ticket } : fresh;
  }

  /** Sends a dial's first SYN from the address `own`. Returns false if it's dropped, which leaves the dial `blocked`. */
  #sendUnlessBlocked(dial: Dialling, space: Namespace, own: Address, by: NextHop, staysHere: boolean): boolean {
    const parts = this.#parts;
    const { id, local, requested, hello, options } = dial;
    if (by === 'drop' || by instanceof NetworkError) return false;
    const { address, port } = by.target;
    if (!staysHere && parts.podLinks.losesReply(own, requested.address, by.target)) return false;
    if (!parts.traffic.allows('egress', own, address, port, 'TCP')) return false;
    const loopback = staysHere ? loopbackFor(requested.address) : undefined;
    // Only the host's own loopback traffic gets loopback addresses in the filter rules. A pod's loopback is in a separate namespace.
    const ends =
      loopback && space.name === 'host'
        ? { local, remote: { address: loopback, port } }
        : { local: { ...local, address: own }, remote: by.target };
    const path: Path = {
      ...ends,
      isMarked: by.target.mask !== undefined,
      holder: parts.routing.holderOf(address),
      needsRoute: !options.visit,
      tunnelRoute: parts.routing.tunnelTo(address),
    };
    const verdict = parts.filter.opening(path, 'out');
    if (verdict === 'drop') return false;
    const mask = masqueradeAddressOf(parts, own, by);
    const extras = { ...(loopback && { loopback }), ...(hello && { hello }), ...(mask && { mask }), ...carried(options) };
    const syn: Answer<'syn'> = { t: 'syn', from: id, source: local, destination: { address, port }, ...extras };
    dial.phase = { name: 'connecting', sent: { machine: by.machine, path, syn } };
    if (verdict === 'accept') this.#sendSyn(dial, by.machine, syn);
    else parts.transmit(undefined, { t: verdict === 'unreachable' ? verdict : 'refused', to: id });
    return true;
  }

  /** Sends a SYN, and fails the dial if its next hop turns out to be missing. Visitors aren't on the subnet, so they only time out. */
  #sendSyn(dial: Dialling, machine: Address | undefined, syn: Answer<'syn'>): void {
    const { transmit, neighbors, queue } = this.#parts;
    dial.stopWaiting?.();
    transmit(machine, syn);
    if (machine === undefined || syn.visit) return;
    const onUnreachable = (): void => (syn.proxy ? this.onRefused(syn.from) : this.fail(syn.from, noRouteToHost()));
    dial.stopWaiting = neighbors.resolve(machine, () => queue.enqueue(onUnreachable));
  }

  #establish(dial: Dialling, remoteId: EndId, machine: Address | undefined): void {
    const { connections, namespaces, verifyCache } = this.#parts;
    this.#remove(dial);
    const serverHello = serverHelloOf(dial);
    const shown = serverHello?.chain[0];
    const remembered = dial.hello?.ticket === undefined ? undefined : this.#sessions.get(dial.sessionKey)?.certificate;
    const { address, port } = dial.requested;
    const certificate = shown ? verifyCache.parse(shown) : remembered;
    const tlsVersion = serverHello?.version;
    const peer: Peer = { address, port, backend: dial.backend, certificate, ...(tlsVersion && { tlsVersion }) };
    const namespace = namespaces.at(dial.local.address)?.name ?? 'host';
    const { userTimeoutMs, keepAlive } = dial.options;
    const { id, scope, local, relay } = dial;
    const { path } = sentOf(dial);
    dial.settle(connections.establish({ id, remoteId, machine, scope, local, peer, namespace, userTimeoutMs, keepAlive, relay, path }));
  }

  #startOver(dial: Dialling, sent: Sent, refusedBy?: readonly Endpoint[]): void {
    dial.relay?.session?.end('closed');
    this.#dials.delete(dial.id);
    dial.id = this.#parts.connections.newId();
    dial.phase = { name: 'connecting', sent };
    this.#dials.set(dial.id, dial);
    this.#sendSyn(dial, sent.machine, { ...sent.syn, from: dial.id, ...(refusedBy !== undefined && { refusedBy }) });
  }

  /** Asks the load balancer for another backend. Returns false if there is no load balancer or its retries are used up. */
  #retry(dial: Dialling, hasFailed = false): boolean {
    if (dial.relay?.backend === undefined) return false;
    invariant(dial.handedOver !== undefined, 'a backend comes from a hand-over');
    const { destination, session } = dial.handedOver;
    if (dial.retries >= (session?.retries ?? DEFAULT_RETRIES)) return false;
    dial.retries++;
    if (hasFailed) dial.refusedBy = [...(dial.refusedBy ?? []), destination];
    this.#startOver(dial, sentOf(dial), dial.refusedBy);
    return true;
  }

  #onBackendFailed(id: EndId, how: SessionEnd): void {
    const dial = this.#dials.get(id);
    if (!dial) return;
    const session = dial.relay?.session;
    session?.end(how);
    if (this.#retry(dial, true)) return;
    this.fail(id, session ? new NetworkError('ECONNRESET', 'EOF', 'eof') : new NetworkError('ECONNREFUSED', 'connect: connection refused'));
  }
}
