/** Sends a machine's packets through the right chain of its filter table, and tracks the state of datagram flows. */
import type { Devices, Route } from '../routes.ts';
import type { PodLinks } from '../../machine/kernel.ts';
import {
  ECHO_PORT,
  isSameRule,
  traverse,
  VRRP_PORT,
  type FilteredPacket,
  type FilterTable,
  type FilterVerdict,
  type Firewall,
} from '../filter-table.ts';
import type { Address, Message } from '../network.ts';
import type { Flow } from '../packets.ts';
import { isBroadcast, isLoopback, type Namespaces } from './namespaces.ts';

const DATAGRAM_FLOWS_MAX = 1_024;
/** The kernel derives a tunnel packet's source port from the inner packet. This one stands for all of them. */
const TUNNEL_SOURCE_PORT = 49_152;
const HEADER_BYTES = 52;
const SYN_BYTES = 60;
/** The size that the counters assume for an object message, which is never serialized. */
const OBJECT_BYTES = 200;

export type Direction = 'in' | 'out';

export interface PacketFilter extends Firewall {
  /** Returns the verdict for opening a connection. It checks both the SYN, which travels in `direction`, and the reply. */
  opening(flow: Flow, direction: Direction): FilterVerdict;
  segment(flow: Flow, direction: Direction, message: Message): FilterVerdict;
  datagram(flow: Flow, direction: Direction, payload: Message): FilterVerdict;
  /** Whether an open connection can carry data both ways. */
  passes(flow: Flow): boolean;
}

type Judge = (flow: Flow, direction: Direction, protocol: string, state: FilteredPacket['state'], bytes?: number) => FilterVerdict;

/** Whether a tunnel's outer packet passes. It's always NEW, because both machines send to the tunnel's port, so none looks like a reply. */
function passesTunnel(runChain: Judge, own: Address, { via, tunnel }: Route, direction: Direction, bytes?: number): boolean {
  return tunnel!.ports.some((port) => {
    const [localPort, remotePort] = direction === 'in' ? [port, TUNNEL_SOURCE_PORT] : [TUNNEL_SOURCE_PORT, port];
    const outer = { local: { address: own, port: localPort }, remote: { address: via!, port: remotePort } };
    return runChain(outer, direction, tunnel!.protocol, 'NEW', bytes) === 'accept';
  });
}

const sizeOf = (message: Message): number => HEADER_BYTES + (typeof message.length === 'number' ? message.length : OBJECT_BYTES);

/** Creates the packet filter, with a table that accepts everything at first. */
export function createPacketFilter(namespaces: Namespaces, links: PodLinks, devices: Devices, onChange: () => void): PacketFilter {
  const { interfaceName, bridgeName } = devices;
  let table: FilterTable = { chains: ['INPUT', 'FORWARD', 'OUTPUT'].map((name) => ({ name, policy: 'ACCEPT' })), rules: [] };
  let isActive = false;
  const datagramFlows = new Map<string, Direction | 'both'>();
  const deviceOf = (address: Address): string =>
    isLoopback(address) || namespaces.isHost(address) ? 'lo' : namespaces.at(address) ? bridgeName : interfaceName;
  const runChain: Judge = (flow, direction, protocol, state, bytes) => {
    const { local, remote, isMarked = false } = flow;
    const [near, far, isIn] = [deviceOf(local.address), deviceOf(remote.address), direction === 'in'];
    const isHost = near === 'lo' || isBroadcast(local.address);
    // Both ends of local traffic are on this machine, so filter it at only one of them.
    if (
      near === bridgeName &&
      far !== interfaceName &&
      (far === 'lo' || isIn || local.address === remote.address || !(links.forwarding().filtersBridge || links.bridge()?.isRouted))
    )
      return 'accept';
    const own = isHost ? '' : near;
    const ends = isIn
      ? { source: remote, destination: local, inDevice: far, outDevice: own }
      : { source: local, destination: remote, inDevice: own, outDevice: far };
    return traverse(table, !isHost ? 'FORWARD' : isIn ? 'INPUT' : 'OUTPUT', { ...ends, protocol, state, isMarked, bytes })!;
  };
  /** A packet that is rejected outside its tunnel is just lost, because the inner connection never gets the error. */
  const judge: Judge = (flow, direction, protocol, state, bytes) =>
    flow.tunnelRoute && !passesTunnel(runChain, namespaces.find('host')!.addresses[0]!, flow.tunnelRoute, direction, bytes)
      ? 'drop'
      : runChain(flow, direction, protocol, state, bytes);
  const set = (next: FilterTable): void => {
    table = next;
    isActive = next.rules.some(({ isPassive }) => !isPassive) || next.chains.some(({ policy }) => policy === 'DROP');
    onChange();
  };
  return {
    table: () => table,
    isActive: () => isActive,
    set,
    ensure(rules, place) {
      const missing = rules
        .filter((rule) => !table.rules.some((known) => isSameRule(known, rule)))
        .map((rule) => ({ ...rule, isPassive: true }));
      if (missing.length === 0) return;
      const named = new Set(missing.flatMap(({ chain, target }) => [chain, target]));
      const added = [...named].filter((name) => name !== 'ACCEPT' && !table.chains.some((chain) => chain.name === name));
      set({
        chains: [...table.chains, ...added.map((name) => ({ name }))],
        rules: place === 'first' ? [...missing, ...table.rules] : [...table.rules, ...missing],
      });
    },
    opening(flow, direction) {
      if (!isActive) return 'accept';
      const protocol = (direction === 'in' ? flow.local : flow.remote).port === ECHO_PORT ? 'icmp' : 'tcp';
      const verdict = judge(flow, direction, protocol, 'NEW', SYN_BYTES);
      // Report a rejected ping as `unreachable`, because the lab's ping treats a refused connection as a reply.
      if (verdict !== 'accept') return protocol === 'icmp' && verdict !== 'drop' ? 'unreachable' : verdict;
      return judge(flow, direction === 'in' ? 'out' : 'in', protocol, 'ESTABLISHED', SYN_BYTES) === 'accept' ? 'accept' : 'drop';
    },
    segment: (flow, direction, message) => (isActive ? judge(flow, direction, 'tcp', 'ESTABLISHED', sizeOf(message)) : 'accept'),
    passes: (flow) =>
      !isActive || (judge(flow, 'in', 'tcp', 'ESTABLISHED') === 'accept' && judge(flow, 'out', 'tcp', 'ESTABLISHED') === 'accept'),
    datagram(flow, direction, payload) {
      if (!isActive) return 'accept';
      const { local, remote } = flow;
      const key = `${local.address}:${local.port} ${remote.address}:${remote.port}`;
      const isNew = (datagramFlows.get(key) ?? direction) === direction;
      const verdict = judge(flow, direction, local.port === VRRP_PORT ? 'vrrp' : 'udp', isNew ? 'NEW' : 'ESTABLISHED', sizeOf(payload));
      if (verdict === 'accept') datagramFlows.set(key, isNew ? direction : 'both');
      if (datagramFlows.size > DATAGRAM_FLOWS_MAX) datagramFlows.delete(datagramFlows.keys().next().value!);
      return verdict;
    },
  };
}
