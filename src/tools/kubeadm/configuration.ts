/** What kubeadm is told: the cluster (ClusterConfiguration of kubeadm.k8s.io/v1beta4, in the lab's plain form) and one machine of it. */
import type { Container, Volume } from '#api';
import { releaseNamed, type Release } from '#releases';
import { ipv4Range, numberToIpv4 } from '#stdlib';

/** Port of every API server. */
export const API_SERVER_PORT = 6443;

/** Command-line arguments laid over kubeadm's own, by component; undefined removes one. */
export type ExtraArgs = Readonly<Record<string, string | undefined>>;

export type HostPathType = NonNullable<Volume['hostPath']>['type'];

/** A component's section of a ClusterConfiguration can add these to its static pod. Only etcd has the alternative names. */
export interface ComponentExtras {
  readonly extraEnvs?: Container['env'];
  readonly extraVolumes?: readonly {
    readonly name?: string;
    readonly hostPath?: string;
    readonly mountPath?: string;
    readonly pathType?: HostPathType;
    readonly readOnly?: boolean;
  }[];
  readonly peerCertSANs?: readonly string[];
  readonly serverCertSANs?: readonly string[];
}

/** A cluster. */
export interface ClusterConfiguration {
  /** `kubernetes`. */
  readonly clusterName: string;
  /** `v1.33.13`. */
  readonly kubernetesVersion: string;
  /** `10.0.0.10:6443`, the load balancer; empty: the first control plane itself. */
  readonly controlPlaneEndpoint: string;
  readonly podSubnet: string;
  readonly serviceSubnet: string;
  readonly dnsDomain: string;
  /** `mode` of the KubeProxyConfiguration; left out, it stays blank, which is iptables. */
  readonly proxyMode?: string;
  /** These fields of a KubeletConfiguration override kubeadm's defaults. */
  readonly kubelet?: object;
  /** How long new certificates and new CAs are valid. The defaults are one year and ten years. */
  readonly certificateValidityMs?: number;
  readonly caCertificateValidityMs?: number;
  /** Further names and addresses of the API servers' certificates. */
  readonly certSANs: readonly string[];
  readonly etcd: { readonly kind: 'local' } | { readonly kind: 'external'; readonly endpoints: readonly string[] };
  /** The keys are the names of the static pods. */
  readonly extras?: Readonly<Record<string, ComponentExtras>>;
  readonly extraArgs?: {
    readonly apiServer?: ExtraArgs;
    readonly controllerManager?: ExtraArgs;
    readonly scheduler?: ExtraArgs;
    readonly etcd?: ExtraArgs;
  };
}

/** kubeadm's defaults with the lab's pod network. */
export const defaultClusterConfiguration: ClusterConfiguration = Object.freeze({
  clusterName: 'kubernetes',
  kubernetesVersion: releaseNamed().version,
  controlPlaneEndpoint: '',
  podSubnet: '10.244.0.0/16',
  serviceSubnet: '10.96.0.0/16',
  dnsDomain: 'cluster.local',
  certSANs: Object.freeze([]),
  etcd: Object.freeze({ kind: 'local' as const }),
});

/** Returns the release that a cluster's manifests are written for. */
export const clusterRelease = ({ kubernetesVersion }: ClusterConfiguration): Release => releaseNamed(kubernetesVersion);

/** A machine that is set up. */
export interface NodeConfiguration {
  readonly name: string;
  readonly address: string;
}

/** An etcd member by name and peer address. */
export interface EtcdMember {
  readonly name: string;
  readonly address: string;
}

/** A file to write, with its permission bits; parents are to be made. */
export interface GeneratedFile {
  readonly path: string;
  readonly content: string;
  readonly mode: number;
  /** A symbolic link to this path instead of a file with content. */
  readonly linkTo?: string;
}

/** The URL clients of the cluster use: the load balancer's, or that of `node`. */
export function clusterServer(cluster: ClusterConfiguration, node: NodeConfiguration): string {
  return `https://${cluster.controlPlaneEndpoint || `${node.address}:${API_SERVER_PORT}`}`;
}

/** The address at `index` of a subnet: 1 is the API's (10.96.0.1), 10 the DNS's (10.96.0.10). */
export function addressInSubnet(subnet: string, index: number): string {
  return numberToIpv4(ipv4Range(subnet).base + index);
}
