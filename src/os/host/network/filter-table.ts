/** The filter table of iptables, and how a packet passes through its chains. */
import { cidrContains } from '#stdlib';
import type { Endpoint } from './packets.ts';

/** The port that represents VRRP (IP protocol 112), because the lab's network has only TCP and UDP. */
export const VRRP_PORT = 112;
/** The port that represents ICMP echo requests (ping). */
export const ECHO_PORT = 7;

/** A packet as the rules see it. */
export interface FilteredPacket {
  readonly protocol: string;
  readonly source: Endpoint;
  readonly destination: Endpoint;
  readonly state: 'NEW' | 'ESTABLISHED';
  readonly inDevice: string;
  readonly outDevice: string;
  /** Whether a Service rule has marked the packet for masquerading. */
  readonly isMarked: boolean;
  /** The packet's size for the counters. It's undefined for a dry run, which doesn't update them. */
  readonly bytes: number | undefined;
}

const hasPort = (ranges: string, { port }: Endpoint): boolean =>
  ranges.split(',').some((range) => port >= parseInt(range) && port <= Number(range.slice(range.indexOf(':') + 1)));
const isDevice = (pattern: string, name: string): boolean =>
  pattern.endsWith('+') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;

const MATCHERS = {
  s: (value, { source }) => cidrContains(value, source.address),
  d: (value, { destination }) => cidrContains(value, destination.address),
  i: (value, { inDevice }) => isDevice(value, inDevice),
  o: (value, { outDevice }) => isDevice(value, outDevice),
  p: (value, { protocol }) => value === protocol,
  sport: (value, { source }) => hasPort(value, source),
  dport: (value, { destination }) => hasPort(value, destination),
  sports: (value, { source }) => hasPort(value, source),
  dports: (value, { destination }) => hasPort(value, destination),
  ports: (value, { source, destination }) => hasPort(value, source) || hasPort(value, destination),
  state: (value, { state }) => value.includes(state),
  ctstate: (value, { state }) => value.includes(state),
  syn: (_, { state }) => state === 'NEW',
  'icmp-type': (value, { state }) => value === 'any' || value === (state === 'NEW' ? '8' : '0'),
  mark: (_, { isMarked }) => isMarked,
  comment: () => true,
} as const satisfies Record<string, (value: string, packet: FilteredPacket) => boolean>;

/** An option of iptables, with its value as iptables-save writes it. */
export type FilterCondition = readonly [option: keyof typeof MATCHERS, value: string, isNegated?: true];

/** The packet and byte counters of a rule or chain. The kernel updates them in place. */
export interface PacketCounters {
  packets?: number;
  bytes?: number;
}

export interface FilterRule extends PacketCounters {
  readonly chain: string;
  readonly conditions: readonly FilterCondition[];
  /** A verdict or a chain. It's empty for a rule that only counts. */
  readonly target: string;
  readonly rejectWith?: string | undefined;
  /**
   * Whether `Firewall.ensure` added the rule. Such rules never block anything, so packets skip the table if it has no other rules and no
   * DROP policy.
   */
  readonly isPassive?: boolean;
}

/** A chain of the filter table. Only the built-in chains have a `policy`. */
export interface FilterChain extends PacketCounters {
  readonly name: string;
  readonly policy?: 'ACCEPT' | 'DROP';
}

export interface FilterTable {
  readonly chains: readonly FilterChain[];
  readonly rules: readonly FilterRule[];
}

/** A machine's filter table. Changes also apply to open connections. */
export interface Firewall {
  table(): FilterTable;
  /** Whether packets pass through the table and are counted. */
  isActive(): boolean;
  /** Replaces the table. The caller must make sure that its jumps don't form a loop. */
  set(table: FilterTable): void;
  /** Adds any of these rules that are missing, and creates their chains. The rules may only accept or jump. */
  ensure(rules: readonly FilterRule[], place: 'first' | 'last'): void;
}

/** The filter's decision about a packet. `refuse` and `unreachable` send ICMP errors, and `reset` sends a TCP reset. */
export type FilterVerdict = 'accept' | 'drop' | 'refuse' | 'unreachable' | 'reset';

export const isSameRule = (a: FilterRule, b: FilterRule): boolean =>
  a.chain === b.chain && a.target === b.target && a.rejectWith === b.rejectWith && a.conditions.join('\n') === b.conditions.join('\n');

/** How deep jumps may nest, as in nf_tables. */
export const FILTER_JUMPS_MAX = 16;

function count(counters: PacketCounters, { bytes }: FilteredPacket): void {
  if (bytes === undefined) return;
  counters.packets = (counters.packets ?? 0) + 1;
  counters.bytes = (counters.bytes ?? 0) + bytes;
}

/** Runs a packet through a chain and returns the verdict, or undefined if the packet returns from a user-defined chain. */
export function traverse(table: FilterTable, name: string, packet: FilteredPacket, depth = 0): FilterVerdict | undefined {
  if (depth > FILTER_JUMPS_MAX) return 'drop';
  for (const rule of table.rules) {
    if (rule.chain !== name || rule.conditions.some(([option, value, isNegated = false]) => MATCHERS[option](value, packet) === isNegated))
      continue;
    count(rule, packet);
    const { target, rejectWith } = rule;
    if (target === 'RETURN') break;
    if (target === 'REJECT')
      return rejectWith === 'tcp-reset' ? 'reset' : rejectWith === 'icmp-port-unreachable' ? 'refuse' : 'unreachable';
    const verdict = target === 'ACCEPT' ? 'accept' : target === 'DROP' ? 'drop' : traverse(table, target, packet, depth + 1);
    if (verdict) return verdict;
  }
  const chain = table.chains.find((each) => each.name === name);
  if (!chain?.policy) return undefined;
  count(chain, packet);
  return chain.policy === 'DROP' ? 'drop' : 'accept';
}
