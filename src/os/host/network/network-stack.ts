/**
 * A machine's network stack: namespaces, ports, connections, routes and address rewriting. The parts are in network-stack/, where
 * dialling.ts and listeners.ts are the place to start. Local packets go through the run queue, and others through the network card.
 */
import type { VerifyCache } from './handshake.ts';
import type { PodLinks, ServiceRule, TrafficPolicies } from '../machine/kernel.ts';
import type { ProcessScope } from '../machine/process-scope.ts';
import { connectionReset, Connections, type EstablishedConnection } from './network-stack/connections.ts';
import { createDatagrams } from './network-stack/datagrams.ts';
import { Diallers, noRouteToHost } from './network-stack/dialling.ts';
import { kernelSpans } from './network-stack/kernel-spans.ts';
import { createListeners } from './network-stack/listeners.ts';
import { createNamespaces } from './network-stack/namespaces.ts';
import { createNeighbors, type NeighborCard } from './network-stack/neighbors.ts';
import type { StackParts } from './network-stack/parts.ts';
import { createPodLinks } from './network-stack/pod-links.ts';
import { createRelaying } from './network-stack/relaying.ts';
import { createRelays, type Gate, type LinkChange } from './network-stack/relays.ts';
import { createRuleQueries, type RuleQueries } from './network-stack/rule-queries.ts';
import { socketsOf } from './network-stack/sockets.ts';
import { createServiceRules } from './network-stack/service-rules.ts';
import { createTrafficRules } from './network-stack/traffic-policies.ts';
import { NetworkError, type Address, type Network } from './network.ts';
import type { Firewall } from './filter-table.ts';
import type { Devices } from './routes.ts';
import { createPacketFilter } from './network-stack/packet-filter.ts';
import { createRouting, type Routing, type StackCard } from './network-stack/routing.ts';
import type { ConnectionPacket, Packet, Transmit } from './packets.ts';
import type { Random } from '../machine/random.ts';
import type { Recorder } from '../machine/recorder.ts';
import type { RunQueue } from '../machine/run-queue.ts';
import type { TimerHeap } from '../machine/timers.ts';
import { ReservedPorts } from './network-stack/reserved-ports.ts';
import { restoreNetwork, saveNetwork, type SavedNetwork } from './network-stack/saved-network.ts';
import { portState, type PortQuestion } from './network-stack/port-states.ts';

export type { SavedNetwork };
export type { RuleSummary } from './packets.ts';

export interface StackOptions {
  readonly address: Address;
  readonly queue: RunQueue;
  readonly timers: TimerHeap;
  readonly random: Random;
  readonly verifyCache: VerifyCache;
  readonly wallMs: () => number;
  readonly card: StackCard & NeighborCard;
  readonly recorder: Recorder;
  readonly allowsNonlocalBind: () => boolean;
  readonly devices: Devices;
  readonly isProcessFrozen: (pid: number) => boolean;
}

export interface NetworkStack {
  /** The network as a process with `scope` in namespace `name` sees it. */
  networkFor(scope: ProcessScope, name: string): Network;
  /** Handles a packet from another machine. */
  receive(machine: Address, packet: Packet): void;
  onLinkChange(machine: Address, change: LinkChange): void;
  /** Call this just before the machine freezes, and when it thaws. */
  setFrozen(isFrozen: boolean): void;
  createNamespace(name: string, address: Address): void;
  removeNamespace(name: string): void;
  namespaces(): readonly { readonly name: string; readonly addresses: readonly Address[] }[];
  readonly routing: Routing;
  readonly firewall: Firewall;
  setServiceRules(owner: string, rules: readonly ServiceRule[]): void;
  serviceRules(owner?: string): readonly ServiceRule[];
  readonly askForRules: RuleQueries['ask'];
  setTrafficPolicies(policies: TrafficPolicies | undefined): void;
  portState(question: PortQuestion): ReturnType<typeof portState>;
  readonly podLinks: PodLinks;
  readonly connectionCount: number;
  /** This machine's ends of established connections. */
  connections(): readonly EstablishedConnection[];
  save(): SavedNetwork;
  restore(saved: SavedNetwork): void;
}

/** Routes each packet type to the part that handles it. */
function createHandler(parts: StackParts) {
  const listeners = createListeners(parts);
  const diallers = new Diallers(parts);
  const datagrams = createDatagrams(parts);
  const ruleQueries = createRuleQueries(parts.rules, parts.transmit);
  const onConnectionPacket = (machine: Address | undefined, packet: ConnectionPacket): void => {
    if (parts.connections.deliver(machine, packet)) return;
    if (packet.t === 'reset') {
      listeners.onReset(packet.to, packet.alert);
      diallers.fail(packet.to, connectionReset());
    } else if (packet.t === 'ping' || packet.t === 'data') parts.transmit(machine, { t: 'reset', to: packet.from });
  };
  const handle = (machine: Address | undefined, packet: Packet): void => {
    switch (packet.t) {
      case 'syn':
        return listeners.onSyn(machine, packet);
      case 'connected':
        return diallers.onConnected(packet.to);
      case 'accepted':
        return diallers.onAccepted(machine, packet);
      case 'certificate':
        return listeners.onCertificate(machine, packet);
      case 'open':
        return diallers.onOpen(machine, packet);
      case 'alert':
        return diallers.fail(packet.to, new NetworkError('EPROTO', packet.message, packet.kind));
      case 'refused':
        return diallers.onRefused(packet.to);
      case 'unreachable':
        return diallers.fail(packet.to, noRouteToHost());
      case 'hand-over':
        return diallers.onHandOver(machine, packet);
      case 'session-end':
        return parts.relaying.endSession(machine, packet.from, packet.how);
      case 'hang-up':
        return diallers.fail(packet.to, new NetworkError('ECONNRESET', 'EOF', 'eof'));
      case 'relay-state':
        return parts.relays.onState(machine, packet);
      case 'relay-reset':
        return parts.relays.onReset(machine, packet.port, packet.backend);
      case 'addresses':
        return parts.routing.onAnnouncement(machine!, packet.held, packet.claimed);
      case 'rule-query':
      case 'rule-answer':
        return ruleQueries.receive(machine!, packet);
      case 'datagram':
        return datagrams.receive(machine, packet);
      default:
        return onConnectionPacket(machine, packet);
    }
  };
  return { listeners, diallers, datagrams, ruleQueries, handle };
}

/** Creates a machine's network stack, with only the `host` namespace at first. */
export function createNetworkStack(options: StackOptions): NetworkStack {
  const { address, queue, timers, random, verifyCache, wallMs, card, allowsNonlocalBind } = options;
  /** A local packet is handled in a separate task, and a remote one goes through the network card. */
  const transmit: Transmit = (machine, packet) => {
    if (machine === undefined) queue.enqueue(() => handle(undefined, packet));
    else card.transmit(machine, packet);
  };
  const randomBytes = (length: number): Uint8Array => random.bytes(length);
  const namespaces = createNamespaces(address, random);
  const recordSpan = kernelSpans(options.recorder, timers, random.fork('spans'));
  const rules = createServiceRules(address, namespaces, timers, random, recordSpan);
  const podLinks = createPodLinks(namespaces, () => traffic.retry());
  const onPathChange = (): void =>
    queue.enqueue(() => {
      traffic.retry();
      diallers.redirect();
      connections.retransmit();
      relaying.reportToAll();
    });
  const neighbors = createNeighbors(card, timers);
  const routing = createRouting(address, options.devices, namespaces, card, onPathChange, neighbors.remember);
  const filter = createPacketFilter(namespaces, podLinks, options.devices, onPathChange);
  const connections = new Connections({ queue, timers, random, transmit, routing, filter });
  const traffic = createTrafficRules(namespaces, timers, recordSpan, podLinks);
  const isCutFrom = (machine: Address): boolean => card.isCutFrom(machine);
  const resetThrough = (gate: Gate, backend?: Address): void => {
    connections.resetThrough(gate, backend);
    diallers.resetThrough(gate, backend);
  };
  const relays = createRelays({ queue, isCutFrom, resetThrough });
  const relaying = createRelaying(transmit, isCutFrom, filter);
  const parts: StackParts = {
    ...{ address, queue, timers, verifyCache, wallMs, card, routing, neighbors, filter, allowsNonlocalBind },
    reserved: new ReservedPorts(timers, (task) => queue.enqueue(task), options.isProcessFrozen),
    ...{ randomBytes, transmit, namespaces, rules, traffic, podLinks, connections, relays, relaying, recordSpan },
  };
  const { listeners, diallers, datagrams, ruleQueries, handle } = createHandler(parts);
  return {
    networkFor(scope, name) {
      const space = namespaces.find(name);
      if (!space) throw new Error(`no network namespace ${name}`);
      return {
        addresses: space.addresses,
        host: name === 'host' ? routing.host : undefined,
        dial: (to, port, dialOptions = {}) => diallers.dial(scope, space, to, port, dialOptions),
        listen: (port, listenOptions, accept) => listeners.listen(scope, space, port, listenOptions, accept),
        datagram: (port) => datagrams.open(scope, space, port),
        sockets: () => socketsOf(space, connections.list()),
      };
    },
    receive: handle,
    save: () => saveNetwork(parts),
    restore: (saved) => restoreNetwork(parts, saved),
    onLinkChange(machine, change) {
      if (change === 'gone') routing.onAnnouncement(machine, []);
      else if (change === 'fault') onPathChange();
      else if (routing.addresses.list().length > 0) queue.enqueue(() => routing.announceTo(machine));
      relays.onLinkChange(machine, change);
      relaying.onLinkChange(machine, change);
    },
    setFrozen: (isFrozen) => relaying.setFrozen(isFrozen),
    createNamespace(name, at) {
      namespaces.create(name, at);
      podLinks.attach(at);
    },
    removeNamespace(name) {
      if (namespaces.remove(name)) connections.resetAll(name);
    },
    namespaces: () => namespaces.list(),
    routing,
    firewall: filter,
    setServiceRules(owner, rulesOfOwner) {
      rules.set(owner, rulesOfOwner);
      traffic.retry();
    },
    serviceRules: (owner) => rules.list(owner),
    askForRules: ruleQueries.ask,
    setTrafficPolicies: (policies) => traffic.set(policies),
    portState: (question) => portState(parts, question),
    podLinks,
    connections: () => connections.list(),
    get connectionCount() {
      return connections.count + diallers.count;
    },
  };
}
