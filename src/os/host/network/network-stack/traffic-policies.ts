/**
 * Enforces NetworkPolicies for this machine's pods, as a network plugin does. Denied packets are dropped silently. TCP retransmits them, so
 * a pending connection succeeds once the rules allow it.
 */
import { cidrContains } from '#stdlib';
import type { AllowedTraffic, TrafficDirection, TrafficPolicies } from '../../machine/kernel.ts';
import type { TimerHeap } from '../../machine/timers.ts';
import type { Address } from '../network.ts';
import type { Endpoint } from '../packets.ts';
import type { Namespaces } from './namespaces.ts';
import type { RecordSpan } from './kernel-spans.ts';
import type { PodLinkFilter } from './pod-links.ts';

/** How many dropped connection attempts are retried, and for how long. */
const REPEATED_MAX = 256;
const REPEATED_MS = 30_000;
/** How many UDP flows connection tracking remembers so that replies can pass, and for how long. */
const FLOWS_MAX = 1_024;
const FLOW_MS = 120_000;
/** The minimum time between two spans for the same denied flow. */
const SPAN_INTERVAL_MS = 1_000;

export interface TrafficRules {
  /** Whether traffic between `local`, an address on this machine, and `remote` is allowed. `port` is the server's port. */
  allows(direction: TrafficDirection, local: Address, remote: Address, port: number, protocol: 'TCP' | 'UDP'): boolean;
  /** Records a span for a packet that `allows` denied, if a policy was the reason. */
  recordRefusal(direction: TrafficDirection, local: Address, remote: Address, port: number, traceparent?: string): void;
  /** Like `allows`, but replies to an allowed datagram also pass. */
  allowsDatagram(direction: TrafficDirection, local: Endpoint, remote: Endpoint): boolean;
  /** Calls `attempt` after each rule change, until it returns true or `REPEATED_MS` has passed. */
  repeat(attempt: () => boolean): void;
  /** Retries the dropped attempts. Call it when other network rules change. */
  retry(): void;
  /** Replaces the policies. Undefined removes them all, which allows all traffic. */
  set(policies: TrafficPolicies | undefined): void;
  policies(): TrafficPolicies | undefined;
}

export const coversPort = ({ ports }: AllowedTraffic, port: number, protocol: string): boolean =>
  !ports || ports.some((range) => range.protocol === protocol && port >= range.from && port <= range.to);

const coversPeer = ({ block }: AllowedTraffic, remote: Address): boolean =>
  !block || (cidrContains(block.cidr, remote) && !block.except.some((cidr) => cidrContains(cidr, remote)));

export function createTrafficRules(namespaces: Namespaces, timers: TimerHeap, recordSpan: RecordSpan, links: PodLinkFilter): TrafficRules {
  let policies: TrafficPolicies | undefined;
  let repeated: { readonly attempt: () => boolean; readonly untilMs: number }[] = [];
  const flows = new Map<string, number>();
  const allows: TrafficRules['allows'] = (direction, local, remote, port, protocol) => {
    if (links.drops(local, remote)) return false;
    // Policies don't apply to the host itself, and it can always reach its own pods, which probes depend on.
    if (!policies || namespaces.isHost(local) || namespaces.isHost(remote) || local === remote) return true;
    const pod = policies.pods.get(local);
    // A new pod is blocked until the policies have an entry for it.
    if (!pod) return false;
    return pod[direction]?.allowed.some((allowed) => coversPeer(allowed, remote) && coversPort(allowed, port, protocol)) ?? true;
  };
  const mutedUntil = new Map<string, number>();
  const recordRefusal: TrafficRules['recordRefusal'] = (direction, local, remote, port, traceparent) => {
    const names = policies?.pods.get(local)?.[direction]?.names;
    const [client, server] = direction === 'egress' ? [local, remote] : [remote, local];
    const key = `${client} ${server}:${port}`;
    if (!names || (mutedUntil.get(key) ?? 0) > timers.nowMs) return;
    mutedUntil.set(key, timers.nowMs + SPAN_INTERVAL_MS);
    if (mutedUntil.size > FLOWS_MAX) mutedUntil.delete(mutedUntil.keys().next().value!);
    const flow = { 'client.address': client, 'server.address': server, 'server.port': port };
    recordSpan('policy.refused', { ...flow, 'policy.direction': direction, 'policy.names': names.join() }, traceparent);
  };
  const retry = (): void => {
    const waiting = repeated.filter(({ untilMs }) => untilMs > timers.nowMs);
    repeated = [];
    repeated.push(...waiting.filter(({ attempt }) => !attempt()));
  };
  return {
    allows,
    recordRefusal,
    retry,
    allowsDatagram(direction, local, remote) {
      if (links.drops(local.address, remote.address)) return false;
      if (!policies) return true;
      const key = `${local.address}:${local.port} ${remote.address}:${remote.port}`;
      const port = direction === 'egress' ? remote.port : local.port;
      if ((flows.get(key) ?? 0) <= timers.nowMs && !allows(direction, local.address, remote.address, port, 'UDP')) {
        recordRefusal(direction, local.address, remote.address, port);
        return false;
      }
      flows.delete(key);
      flows.set(key, timers.nowMs + FLOW_MS);
      if (flows.size > FLOWS_MAX) flows.delete(flows.keys().next().value!);
      return true;
    },
    repeat(attempt) {
      repeated.push({ attempt, untilMs: timers.nowMs + REPEATED_MS });
      if (repeated.length > REPEATED_MAX) repeated.shift();
    },
    policies: () => policies,
    set(next) {
      policies = next;
      retry();
    },
  };
}
