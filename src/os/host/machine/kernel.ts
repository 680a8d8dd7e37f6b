/**
 * Types for the kernel's state: the process table, network namespaces, kube-proxy's Service rules and machine facts. Privileged processes
 * reach it through `Kernel` in process.ts.
 */
import type { ProcessUsage } from '../capacity/usage.ts';
import type { Address } from '../network/network.ts';
import type { ExtraAddress } from '../network/routes.ts';
import type { Files } from '../storage/files.ts';

/** An entry in the process table. */
export interface ProcessInfo {
  readonly pid: number;
  /** The PID on the host. It's set when a container lists its own processes. */
  readonly machinePid?: number;
  readonly parentPid: number;
  readonly name: string;
  readonly argv: readonly string[];
  /** Replaces the name and arguments in process listings, as setproctitle does. */
  readonly title?: string;
  readonly state: 'running' | 'stopped';
  /** Whether it waits for the disk, or mostly wants a CPU. Otherwise it's asleep. */
  readonly activity?: 'disk' | 'cpu' | undefined;
  readonly startedMs: number;
  readonly hasTerminal?: boolean;
  readonly isInContainer?: boolean;
  /** How long it has waited for the disk. */
  readonly diskWaitMs?: number;
  /** Disk writes by the process and its exited children. */
  readonly writtenBytes?: number;
  readonly uid: number;
  readonly component: string | undefined;
  readonly unit?: string;
  readonly usage?: ProcessUsage;
  readonly namespace: string;
}

/** A destination of a Service rule. */
export interface Backend {
  readonly address: Address;
  readonly port: number;
  /** For IPVS rules, the kernel fills in the number of connections sent here in the last two minutes. */
  readonly connections?: number;
}

/** One address rewrite rule (DNAT) as kube-proxy programs it. */
export interface ServiceRule {
  /** Destination to match: an address, or `node` for any address of this machine (NodePort). */
  readonly address: Address | 'node';
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  readonly backends: readonly Backend[];
  /** If there are no backends, `reject` refuses the connection and `drop` lets it time out. */
  readonly withoutBackends: 'reject' | 'drop';
  /** How long a client sticks to one backend (session affinity). 0 disables it. */
  readonly affinityMs: number;
  /** The backend sees this machine as the client (SNAT). */
  readonly masquerades?: true;
  /** The type of an additional Service address. It's unset for the cluster IP and node ports. */
  readonly kind?: 'external' | 'loadbalancer';
  /** A `Local` traffic policy restricts `backends` to this machine. */
  readonly isLocal?: true;
  /** Replaces `backends` for traffic from the machine itself or from `podCidr`. */
  readonly insideBackends?: readonly Backend[];
  readonly podCidr?: string;
  /** Packets from clients outside these CIDRs are dropped. */
  readonly sourceRanges?: readonly string[];
  /** The kernel subsystem that holds the rule. The default is iptables. */
  readonly mode?: 'ipvs' | 'nftables';
  /** The IPVS scheduler. `sh` and `mh` hash the client's address, and the others are round-robin. If unset, the choice is random. */
  readonly scheduler?: string;
  /** `namespace/service:port`, shown by iptables-save and traces. */
  readonly comment: string;
}

export type TrafficDirection = 'ingress' | 'egress';

/** One allow rule of a NetworkPolicy, resolved to addresses and ports. */
export interface AllowedTraffic {
  /** The allowed peers. If unset, all are allowed. */
  readonly block?: { readonly cidr: string; readonly except: readonly string[] };
  /** If unset, all ports are allowed. */
  readonly ports?: readonly { readonly protocol: string; readonly from: number; readonly to: number }[];
}

/** The combined NetworkPolicy rules for one direction of a pod's traffic. */
export interface Isolation {
  /** The policies that select the pod, as `namespace/name`. */
  readonly names: readonly string[];
  readonly allowed: readonly AllowedTraffic[];
}

/** The network policies for this machine's pods, by pod IP. A direction without an entry is unrestricted. */
export interface TrafficPolicies {
  readonly pods: ReadonlyMap<Address, { readonly [direction in TrafficDirection]?: Isolation }>;
}

/** The addresses that a machine has besides its first one. They outlive the process that added them, but not a reboot. */
export interface ExtraAddresses {
  list(): readonly ExtraAddress[];
  /** Adds and announces an address. Returns false if the machine already has it. */
  add(extra: ExtraAddress): boolean;
  /** Removes an address. Returns false if the machine doesn't have it. */
  remove(address: Address): boolean;
  /** Makes the other machines send this address's traffic here, even if another machine also has the address, like a gratuitous ARP. */
  announce(address: Address): void;
}

/** The kernel parameters that control packet forwarding. */
export interface Forwarding {
  /** net.ipv4.ip_forward. Without it, nothing passes between this machine's pods and other machines. */
  readonly isOn: boolean;
  /** net.bridge.bridge-nf-call-iptables. Without it, packets between the pods of this machine bypass iptables. */
  readonly filtersBridge: boolean;
}

/** cni0, the bridge that the pods of this machine are attached to. */
export interface Bridge {
  /** The bridge's address and prefix length, such as `10.244.1.1/24`. */
  readonly cidr: string;
  readonly isUp: boolean;
  /** Whether the bridge remains after its last pod is removed. */
  readonly outlivesPods: boolean;
  /** Whether the pods' connections to other machines use this machine's address as their source (SNAT). */
  readonly masquerades?: boolean;
  /** Whether it stands for routed links to the pods, whose packets pass through iptables even without br_netfilter. */
  readonly isRouted?: boolean;
}

/** The machine's links to its pods. */
export interface PodLinks {
  forwarding(): Forwarding;
  setForwarding(change: Partial<Forwarding>): void;
  bridge(): Bridge | undefined;
  /** Deleting the bridge cuts off the pods that were attached to it, until they get new sandboxes. */
  setBridge(bridge: Bridge | undefined): void;
}

/** Network namespaces of the machine. The machine's own is `host`. */
export interface Namespaces {
  /** Creates a pod's network namespace with one address. Throws EADDRINUSE if another namespace has that address. */
  create(name: string, address: Address): void;
  /** Removes a namespace, and resets its connections and listeners. */
  remove(name: string): void;
  list(): readonly { readonly name: string; readonly addresses: readonly Address[] }[];
}

/** An NFS export that is mounted on this machine. */
export interface NetworkMount {
  /** `server:/share`. */
  readonly device: string;
  readonly files: Files;
  readonly readOnly: boolean;
  /** The mount's capacity. If undefined, it's that of the server's disk. */
  sizeBytes: number | undefined;
  /** Unmounts lazily, so pending writes still reach the server. */
  unmount(): void;
}

/** What the machine's owner sets at each boot. It isn't stored on disk or in snapshots. */
export interface Installation {
  /** Settings for the installed software, which the operating system doesn't read. */
  settings?: object;
}

/** Machine information, as /proc and uname report it. */
export interface MachineFacts {
  readonly hostname: string;
  readonly installation: Installation;
  readonly machineId: string;
  readonly bootId: string;
  readonly address: Address;
  readonly zone: string;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly storageBytes: number;
  readonly bootedWallMs: number;
}

/** Returns the firmware's system UUID. As on a virtual machine, it has the same digits as the machine ID. */
export const systemUuidOf = ({ machineId }: MachineFacts): string => machineId.replace(/^(\w{8})(\w{4})(\w{4})(\w{4})/, '$1-$2-$3-$4-');
