/** The cluster spec and its defaults. */
import { CURRENT } from '#releases';
import { profileDefaults, type Profile } from './profiles.ts';

/** A cluster's version, topology and settings. */
export interface ClusterSpec {
  /** The Kubernetes minor version that the cluster is created with, such as `'1.34'`. Upgrading the cluster doesn't change this field. */
  readonly kubernetesVersion: string;
  /** Gives the cluster the names and settings of another platform. */
  readonly profile?: Profile | undefined;
  readonly topology: 'stacked' | 'external';
  /** The number of control plane nodes. With 0, the lab builds no cluster, and has only the blank `hosts` and the workstation. */
  readonly controlPlanes: number;
  readonly workers: number;
  /** Creates the control plane nodes without kubeadm's taint, so that they run ordinary pods. */
  readonly untainted?: boolean | undefined;
  /** The size of each worker node, if it isn't that of the other machines. */
  readonly workerSize?: { readonly cpus: number; readonly memoryBytes: number };
  /** How long a node takes to start a pod's sandbox. The default is 0. */
  readonly podStartMs?: number;
  /** The names of blank machines, which have only a shell, ssh, systemd and apt. */
  readonly hosts?: readonly string[];
  /** The number of etcd hosts. It applies only to the external topology. */
  readonly etcdMembers: number;
  readonly addons: readonly string[];
  readonly proxyMode: 'iptables' | 'ipvs' | 'nftables';
  readonly runtime: 'containerd' | 'cri-o' | 'cri-dockerd';
  readonly cloudProvider: 'none' | 'lab';
  /** Extra flags for each component, by their real names. */
  readonly extraArgs: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly etcd: { readonly heartbeatMs: number; readonly electionMs: number; readonly quotaBytes: number };
  readonly zones: number;
  readonly seed: number;
}

/** The smallest cluster: one control plane node, one worker node and stacked etcd. */
export const DEFAULT_SPEC: ClusterSpec = {
  kubernetesVersion: CURRENT,
  topology: 'stacked',
  controlPlanes: 1,
  workers: 1,
  etcdMembers: 3,
  addons: [],
  proxyMode: 'iptables',
  runtime: 'containerd',
  cloudProvider: 'none',
  extraArgs: {},
  etcd: { heartbeatMs: 100, electionMs: 1_000, quotaBytes: 2 * 1024 ** 3 },
  zones: 3,
  seed: 1,
};

/** The sizes that a worker node can have. */
export const WORKER_SIZE = {
  cpus: { least: 1, default: 4, most: 256 },
  memoryBytes: { least: 512 * 1024 ** 2, default: 8 * 1024 ** 3, most: 2_048 * 1024 ** 3 },
} as const;

/** The values that a new cluster supports. A stored spec may have others. */
export const SUPPORTED = { proxyMode: ['iptables', 'ipvs', 'nftables'], runtime: ['containerd'], cloudProvider: ['none', 'lab'] } as const;

/** The cluster that the page creates unless its URL says otherwise. The build ships a snapshot of it, already booted. */
export const FIRST_CLUSTER: Partial<ClusterSpec> = { controlPlanes: 3, workers: 3 };

/** The values that the cluster's settings must have with `controlPlanes: 0`, where the lab builds no cluster. */
export const NO_CLUSTER = {
  workers: 0,
  untainted: undefined,
  topology: DEFAULT_SPEC.topology,
  addons: DEFAULT_SPEC.addons,
  proxyMode: DEFAULT_SPEC.proxyMode,
  cloudProvider: DEFAULT_SPEC.cloudProvider,
  extraArgs: DEFAULT_SPEC.extraArgs,
  etcd: DEFAULT_SPEC.etcd,
} as const;

/**
 * Fills in missing fields from `base`. A spec without a control plane doesn't inherit cluster settings. One that names a profile doesn't
 * inherit the settings that the profile has defaults for.
 */
export function completeSpec(spec: Partial<ClusterSpec>, base: ClusterSpec = DEFAULT_SPEC): ClusterSpec {
  return {
    ...base,
    ...(spec.controlPlanes === 0 && NO_CLUSTER),
    ...profileDefaults(spec),
    ...spec,
    kubernetesVersion: spec.kubernetesVersion ?? base.kubernetesVersion,
    etcd: { ...(spec.controlPlanes === 0 ? NO_CLUSTER : base).etcd, ...spec.etcd },
  };
}
