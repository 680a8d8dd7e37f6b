/** The server side of connecting: binding ports, accepting connections and the TLS handshake. */
import { isIpv4 } from '#stdlib';
import { ECHO_PORT } from '../filter-table.ts';
import { checkClient, NO_COMMON_VERSION, presentedCertificateOf } from '../handshake.ts';
import type { ProcessScope } from '../../machine/process-scope.ts';
import {
  DEFAULT_TLS_VERSIONS,
  NetworkError,
  TLS_VERSIONS,
  type Address,
  type Connection,
  type Listener,
  type ListenOptions,
  type Peer,
  type TlsProblem,
  type TlsVersion,
} from '../network.ts';
import type { ClientHello, EndId, Packet } from '../packets.ts';
import { isLoopback, LOOPBACK, type BoundListener, type Namespace } from './namespaces.ts';
import { hasRoute, type Path } from './paths.ts';
import { DIAL_TIMEOUT_MS, type StackParts } from './parts.ts';
import { isWithinValidity, rememberSession, type ServerSession } from './tls-sessions.ts';

const TICKET_BYTES = 16;

type Syn = Extract<Packet, { t: 'syn' }> & Pick<Path, 'tunnelRoute'>;

/** A handshake that has sent the server's certificate and is waiting for the client's. */
interface Accepting {
  readonly listener: BoundListener;
  readonly syn: Syn;
  readonly stopTimer: () => void;
}

export interface Listeners {
  listen(
    scope: ProcessScope,
    space: Namespace,
    port: number,
    options: ListenOptions,
    accept: (connection: Connection) => void,
  ): Promise<Listener>;
  onSyn(machine: Address | undefined, packet: Syn): void;
  onCertificate(machine: Address | undefined, packet: Extract<Packet, { t: 'certificate' }>): void;
  /** Drops a handshake that the client has abandoned. */
  onReset(id: EndId, alert: string | undefined): void;
}

/** Describes an incoming connection with the addresses that this machine's filter rules and routes apply to. */
function pathOf(parts: StackParts, syn: Syn): Path {
  const { source, destination, loopback, proxy, relay, mask } = syn;
  const isHost = parts.namespaces.isHost(destination.address);
  const client = loopback ? (isHost ? LOOPBACK : destination.address) : (proxy ?? sourceForPolicies(parts, syn));
  return {
    local: loopback && isHost ? { ...destination, address: loopback } : destination,
    remote: { address: client, port: source.port },
    isMarked: mask === parts.address,
    needsRoute: !isHost && relay === undefined && mask === undefined,
    tunnelRoute: syn.tunnelRoute,
  };
}

/** Notes the tunnel that a SYN has arrived through. Call it before a Service rule rewrites the SYN, because node ports use no tunnel. */
function withTunnel({ routing }: StackParts, machine: Address | undefined, syn: Syn): Syn {
  const tunnelRoute = routing.tunnelFrom(syn.relay ?? machine, syn.destination.address);
  return tunnelRoute ? { ...syn, tunnelRoute } : syn;
}

/**
 * Calls `pass` as soon as the filter rules and the return route allow the connection. If a rule rejects it, the client gets that rejection
 * instead.
 */
function whenAllowed(parts: StackParts, machine: Address | undefined, syn: Syn, pass: () => void): void {
  const path = pathOf(parts, syn);
  const attempt = (): boolean => {
    const verdict = parts.filter.opening(path, 'in');
    if (verdict === 'drop' || !hasRoute(parts.routing, path)) return false;
    if (verdict === 'accept') pass();
    else parts.transmit(machine, { t: verdict === 'unreachable' ? verdict : 'refused', to: syn.from });
    return true;
  };
  if (!attempt()) parts.traffic.repeat(attempt);
}

/** Forwards a connection by telling the client to dial the next machine directly. The data never passes through this machine. */
function forward(parts: StackParts, machine: Address | undefined, syn: Syn): void {
  const { routing, relaying, transmit, address } = parts;
  const { from, destination, mask, relay } = syn;
  const via = routing.routeTo(destination.address);
  if (via === 'none') return transmit(machine, { t: 'unreachable', to: from });
  whenAllowed(parts, machine, { ...syn, tunnelRoute: routing.tunnelTo(destination.address) }, () => {
    relaying.add(relay ?? machine, via);
    transmit(machine, { t: 'hand-over', to: from, destination, via: via ?? address, ...(mask && { mask }) });
  });
}

/**
 * Returns the source address that NetworkPolicies see. A machine filters before it masquerades, so the address is only the masqueraded one
 * if another machine did the SNAT.
 */
const sourceForPolicies = ({ address }: StackParts, { source, mask }: Syn): Address => (mask && mask !== address ? mask : source.address);

const sourceToAdmit = (parts: StackParts, syn: Syn): Address =>
  syn.visit?.ignoresPolicies ? parts.address : sourceForPolicies(parts, syn);

/** Lets a load balancer choose a backend, which the client then dials directly. */
function handOver(parts: StackParts, listener: BoundListener, machine: Address | undefined, packet: Syn): void {
  const { routing, relaying, transmit } = parts;
  listener.scope.deliver(() => {
    const target = listener.options.handOver?.({ ...packet.source, certificate: undefined }, packet.refusedBy);
    if (!target) return transmit(machine, { t: 'refused', to: packet.from });
    if (target === 'close') return transmit(machine, { t: 'hang-up', to: packet.from });
    const { session, ...destination } = target;
    if (session) relaying.watchSession(machine, packet.from, (how) => listener.scope.deliver(() => session.onEnd(how)));
    const limits = session && {
      session: { connectMs: session.connectMs, idleMs: session.idleMs, ...(session.retries !== undefined && { retries: session.retries }) },
    };
    const next = isLoopback(target.address) ? undefined : routing.routeTo(target.address);
    if (next !== 'none') relaying.add(machine, next);
    listener.handedOver?.add(machine, target.address, pathOf(parts, packet));
    const via = next === 'none' ? {} : { via: next ?? parts.address };
    transmit(machine, { t: 'hand-over', to: packet.from, destination, port: packet.destination.port, ...via, ...limits });
  });
}

/** Binds a listener to a port. Port 0 picks a free port. Rejects with EADDRINUSE if the port is taken. */
function bind(
  parts: StackParts,
  scope: ProcessScope,
  space: Namespace,
  port: number,
  options: ListenOptions,
  accept: BoundListener['accept'],
): Promise<Listener> {
  const taken = space.listeners.get(port) ?? [];
  const wants = options.address ?? '0.0.0.0';
  const isForeign = wants !== '0.0.0.0' && isIpv4(wants) && !isLoopback(wants) && !space.addresses.includes(wants);
  if (isForeign && !(space.name === 'host' && parts.allowsNonlocalBind()))
    return scope.guard(Promise.reject(new NetworkError('EADDRNOTAVAIL', 'bind: cannot assign requested address')));
  const clash = taken.some(({ options: { address = '0.0.0.0' } }) => wants === '0.0.0.0' || address === '0.0.0.0' || address === wants);
  if (clash) return scope.guard(Promise.reject(new NetworkError('EADDRINUSE', 'bind: address already in use')));
  const bound = port === 0 ? parts.namespaces.ephemeralPort(space) : port;
  const handedOver = options.handOver && parts.relaying.forPort(scope, bound);
  const listener: BoundListener = { scope, options, accept, sessions: new Map(), handedOver };
  space.listeners.set(bound, [...taken, listener]);
  parts.reserved.release('TCP', { address: space.addresses[0]!, port: bound });
  const close = (): void => {
    unregister();
    const rest = (space.listeners.get(bound) ?? []).filter((other) => other !== listener);
    if (rest.length > 0) space.listeners.set(bound, rest);
    else space.listeners.delete(bound);
  };
  const unregister = scope.hold('listener', close);
  return scope.guard(
    Promise.resolve({
      port: bound,
      close,
      resetHandedOver: (backend) => handedOver?.reset(backend),
    }),
  );
}

function reportHandshakeError({ scope, options }: BoundListener, { source, mask, proxy }: Syn, reason: string): void {
  const { onHandshakeError } = options;
  if (onHandshakeError) scope.deliver(() => onHandshakeError(`${proxy ?? mask ?? source.address}:${source.port}`, reason));
}

/** Go lists the versions on offer by their numbers in hexadecimal, newest first. TLS 1.0 is 301. */
function unsupportedVersions(offered: readonly TlsVersion[]): string {
  const numbers = offered.map((version) => 301 + TLS_VERSIONS.indexOf(version)).toReversed();
  return `tls: client offered only unsupported versions: [${numbers.join(' ')}]`;
}

export function createListeners(parts: StackParts): Listeners {
  const { namespaces, connections, rules, transmit, timers, randomBytes, verifyCache, wallMs } = parts;
  const accepting = new Map<EndId, Accepting>();
  const forget = (id: EndId): void => {
    accepting.get(id)?.stopTimer();
    accepting.delete(id);
  };
  const accept = (listener: BoundListener, syn: Syn, machine: Address | undefined, id: EndId, client?: ServerSession): void => {
    const problem = client?.problem === undefined ? {} : { certificateProblem: client.problem };
    const plain = listener.options.acceptsPlain && !syn.hello ? { skippedTls: true } : {};
    const peer: Peer = {
      address: syn.mask ?? syn.source.address,
      port: syn.source.port,
      certificate: client?.certificate,
      ...problem,
      ...plain,
    };
    const namespace = namespaces.at(syn.destination.address)?.name ?? 'host';
    const relay = syn.relay === undefined ? undefined : { gate: parts.relays.gate(syn.relay) };
    const { scope } = listener;
    const end = connections.establish({
      id,
      remoteId: syn.from,
      machine,
      scope,
      local: syn.destination,
      peer,
      namespace,
      relay,
      path: pathOf(parts, syn),
    });
    if (syn.traceparent && namespace !== 'host') {
      const { address, port } = syn.destination;
      parts.recordSpan('pod.accept', { 'client.address': peer.address, 'server.address': address, 'server.port': port }, syn.traceparent);
    }
    // The kernel keeps the connection for a frozen process, so its client waits instead of getting a reset.
    scope.deliver(() => listener.accept(end.connection));
  };
  /** Returns the TLS session for a client's ticket, unless it can't be resumed, for example because its certificate has expired. */
  const resumable = (listener: BoundListener, ticket: string | undefined): ServerSession | undefined => {
    const session = ticket === undefined || listener.options.identityFor ? undefined : listener.sessions.get(ticket);
    if (!session || (session.certificate && !isWithinValidity(session.certificate, wallMs()))) return undefined;
    if (session.clientCas !== listener.options.clientCas) return undefined;
    return listener.options.identity!.chain.every((certificate) => isWithinValidity(certificate, wallMs())) ? session : undefined;
  };
  const handshake = (listener: BoundListener, hello: ClientHello, machine: Address | undefined, packet: Syn, id: EndId): void => {
    const { tlsVersions } = listener.options;
    const version = (hello.versions ?? DEFAULT_TLS_VERSIONS).findLast((each) => (tlsVersions ?? DEFAULT_TLS_VERSIONS).includes(each));
    if (!version) {
      reportHandshakeError(listener, packet, unsupportedVersions(hello.versions ?? DEFAULT_TLS_VERSIONS));
      return transmit(machine, { t: 'alert', to: packet.from, ...NO_COMMON_VERSION });
    }
    // Only a full handshake tells the client the version.
    const session = tlsVersions ? undefined : resumable(listener, hello.ticket);
    if (session) {
      transmit(machine, { t: 'open', to: packet.from, resumedFrom: id, backend: packet.destination.address });
      return accept(listener, packet, machine, id, session);
    }
    const { identity, identityFor, clientCas = [] } = listener.options;
    const shown = identityFor?.(hello.serverName) ?? identity;
    if (!shown)
      return transmit(machine, {
        t: 'alert',
        to: packet.from,
        message: 'remote error: tls: internal error',
        kind: 'server-has-no-certificate',
      });
    const answer = { ...presentedCertificateOf(shown), wantsCertificate: clientCas.length > 0, ...(tlsVersions && { version }) };
    accepting.set(id, { listener, syn: packet, stopTimer: timers.set(DIAL_TIMEOUT_MS, () => forget(id)) });
    transmit(machine, { t: 'accepted', to: packet.from, from: id, backend: packet.destination.address, hello: answer });
  };
  const answer = (listener: BoundListener, machine: Address | undefined, packet: Syn): void => {
    const alert = (problem: TlsProblem): void =>
      listener.scope.deliver(() => transmit(machine, { t: 'alert', to: packet.from, ...problem }));
    const id = connections.newId();
    const { hello } = packet;
    const { identity, identityFor, acceptsPlain } = listener.options;
    if ((!identity && !identityFor) || (acceptsPlain && !hello)) {
      if (hello) return alert({ message: 'tls: first record does not look like a TLS handshake', kind: 'server-expects-plain' });
      transmit(machine, { t: 'accepted', to: packet.from, from: id, backend: packet.destination.address });
      return accept(listener, packet, machine, id);
    }
    if (!hello) {
      const message = 'client sent an HTTP request to an HTTPS server';
      reportHandshakeError(listener, packet, message);
      return alert({ message, kind: 'server-expects-tls' });
    }
    if (listener.scope.state === 'stopped') transmit(machine, { t: 'connected', to: packet.from });
    listener.scope.deliver(() => handshake(listener, hello, machine, packet, id));
  };
  /** Passes a SYN to the port's listener, or refuses it if there is none. */
  const deliver = (machine: Address | undefined, packet: Syn): void => {
    const { destination, from } = packet;
    const listener = namespaces.listenerAt(destination, packet.loopback);
    const address = namespaces.isHost(destination.address) ? parts.address : destination.address;
    if (!listener && parts.reserved.hold('TCP', { ...destination, address }, () => deliver(machine, packet))) return;
    if (!listener) return transmit(machine, { t: 'refused', to: from, ...(destination.port === ECHO_PORT && { isEcho: true }) });
    if (listener.options.handOver) return handOver(parts, listener, machine, packet);
    answer(listener, machine, packet);
  };
  const admit = (machine: Address | undefined, packet: Syn): void => {
    const { destination, from } = packet;
    if (!namespaces.at(destination.address)) return transmit(machine, { t: 'unreachable', to: from });
    const isIngressAllowed = (): boolean =>
      packet.loopback !== undefined ||
      parts.traffic.allows('ingress', destination.address, sourceToAdmit(parts, packet), destination.port, 'TCP');
    const enter = (): void => whenAllowed(parts, machine, packet, () => deliver(machine, packet));
    if (isIngressAllowed()) return enter();
    // Tell the lab's visitors the reason, and don't record their refusal as the user's.
    if (packet.visit && parts.traffic.policies()?.pods.get(destination.address)?.ingress)
      return transmit(machine, { t: 'alert', to: from, message: 'blocked by a NetworkPolicy' });
    parts.traffic.recordRefusal('ingress', destination.address, packet.source.address, destination.port, packet.traceparent);
    parts.traffic.repeat(() => {
      if (!isIngressAllowed()) return false;
      enter();
      return true;
    });
  };
  const onSyn = (machine: Address | undefined, packet: Syn): void => {
    const { source, destination, from, relay } = packet;
    const gate = relay === undefined ? undefined : parts.relays.gate(relay);
    if (gate && !gate.isOpen) return gate.hold(() => onSyn(machine, packet));
    if (machine === undefined && !packet.proxy) return admit(machine, withTunnel(parts, machine, packet));
    const rewritten = rules.rewrite(destination, 'TCP', source.address, packet.traceparent, packet.visit);
    if (rewritten === 'drop') return;
    if (rewritten === 'reject') return transmit(machine, { t: 'refused', to: from });
    // Forward only packets that come directly from a client, so that a routing loop ends at the second machine.
    const isInTransit = !namespaces.at(destination.address) && relay === undefined && parts.podLinks.forwarding().isOn;
    if (rewritten === destination)
      return isInTransit ? forward(parts, machine, packet) : admit(machine, withTunnel(parts, machine, packet));
    if (!parts.podLinks.forwarding().isOn && rewritten.address !== parts.address) return;
    const { mask, ...backend } = rewritten;
    const onward = { ...packet, loopback: undefined, destination: backend, ...(mask && { mask }) };
    if (namespaces.at(backend.address)) admit(machine, onward);
    else forward(parts, machine, onward);
  };
  return {
    listen: (scope, space, port, options, onConnection) => bind(parts, scope, space, port, options, onConnection),
    onReset(id, alert) {
      const half = accepting.get(id);
      if (half) reportHandshakeError(half.listener, half.syn, alert ?? 'EOF');
      forget(id);
    },
    onSyn,
    onCertificate(machine, packet) {
      const half = accepting.get(packet.to);
      if (!half) return;
      const { listener, syn } = half;
      listener.scope.deliver(() => {
        forget(packet.to);
        const { clientCas = [], clientAuth, ignoresDates } = listener.options;
        const demands = { clientCas, required: clientAuth === 'require' };
        const verdict = checkClient(packet.shown, demands, verifyCache, ignoresDates ? undefined : wallMs());
        if ('alert' in verdict) {
          reportHandshakeError(listener, syn, verdict.reason);
          return transmit(machine, { t: 'alert', to: syn.from, ...verdict.alert });
        }
        const session = { certificate: verdict.certificate, problem: verdict.problem, clientCas: listener.options.clientCas };
        // Issue no session ticket for a rejected certificate, which may become valid later, for example when a clock is corrected.
        const ticket =
          verdict.problem === undefined ? Array.from(randomBytes(TICKET_BYTES), (byte) => byte.toString(16)).join('.') : undefined;
        if (ticket !== undefined) rememberSession(listener.sessions, ticket, session);
        transmit(machine, { t: 'open', to: syn.from, ...(ticket !== undefined && { ticket }) });
        accept(listener, syn, machine, packet.to, session);
      });
    },
  };
}
