/**
 * Tracks a machine's bridge and forwarding settings, and decides which pod packets are dropped because of them. Open connections aren't
 * affected.
 */
import type { Bridge, Forwarding, PodLinks } from '../../machine/kernel.ts';
import type { Address } from '../network.ts';
import type { Namespaces } from './namespaces.ts';

/** The links in a snapshot. `detached` lists the pods whose bridge was deleted. */
export interface SavedPodLinks {
  readonly forwarding: Forwarding;
  readonly bridge: Bridge | undefined;
  readonly detached: readonly Address[];
}

/** Extends `PodLinks` with the checks that the network stack applies to pod traffic. */
export interface PodLinkFilter extends PodLinks {
  /** Whether packets between `local`, an address of this machine, and `remote` are lost. */
  drops(local: Address, remote: Address): boolean;
  /**
   * Whether a Service's reply to a pod on the same node would be lost. Without bridge-nf-call-iptables, the reply skips the reverse DNAT,
   * and arrives from the backend's address instead of the Service's.
   */
  losesReply(client: Address, requested: Address, backend: { readonly address: Address; readonly mask?: Address }): boolean;
  /** Attaches a new namespace. */
  attach(address: Address): void;
  save(): SavedPodLinks;
  restore(saved: SavedPodLinks): void;
}

/** Creates the pod link state. Initially, it lets all packets pass. */
export function createPodLinks(namespaces: Namespaces, onChange: () => void): PodLinkFilter {
  let forwarding: Forwarding = { isOn: true, filtersBridge: true };
  let bridge: Bridge | undefined;
  let detached = new Set<Address>();
  const isPod = (address: Address): boolean => !namespaces.isHost(address) && namespaces.at(address) !== undefined;
  return {
    forwarding: () => forwarding,
    setForwarding(change) {
      forwarding = { ...forwarding, ...change };
      onChange();
    },
    bridge: () => bridge,
    setBridge(next) {
      if (!next) detached = new Set(namespaces.list().flatMap(({ addresses }) => addresses));
      bridge = next;
      onChange();
    },
    attach: (address) => void detached.delete(address),
    save: () => ({ forwarding, bridge, detached: [...detached] }),
    restore(saved) {
      forwarding = { isOn: saved.forwarding.isOn, filtersBridge: saved.forwarding.filtersBridge };
      bridge = saved.bridge;
      detached = new Set(saved.detached);
    },
    drops(local, remote) {
      if (namespaces.isHost(local) || local === remote) return false;
      if (bridge?.isUp === false || detached.has(local)) return true;
      return !forwarding.isOn && !namespaces.at(remote);
    },
    losesReply: (client, requested, { address, mask }) =>
      !forwarding.filtersBridge && !bridge?.isRouted && address !== requested && !mask && isPod(client) && isPod(address),
  };
}
