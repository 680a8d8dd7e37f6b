/** What `kubeadm init` sets up: the cluster and this machine as its flags or its configuration file describe them. */
import { releaseOf, type RestClient } from '#client';
import type { Flags, Process } from '#host';
import { clientOf, SUPER_ADMIN_CONF } from '../api-access.ts';
import { newCertificateKey } from '../certificates-secret.ts';
import { CommandError, type UnitControl } from '../command-error.ts';
import { clusterConfigurationOf, readDocuments, type ConfigurationText } from '../configuration-file.ts';
import { defaultClusterConfiguration, type ClusterConfiguration, type GeneratedFile, type NodeConfiguration } from '../configuration.ts';
import { readOrCreateClusterPki } from '../pki.ts';
import { provisionControlPlane } from '../provision.ts';
import { newToken } from '../tokens.ts';

/** One run of init, or of one of its phases. What takes long is made when a phase first asks for it. */
export interface InitRun {
  readonly process: Process;
  readonly flags: Flags;
  readonly units: UnitControl | undefined;
  readonly cluster: ClusterConfiguration;
  readonly node: NodeConfiguration;
  readonly token: string;
  readonly certificateKey: string;
  readonly skipped: readonly string[];
  /** All that init writes to the machine. */
  files(): readonly GeneratedFile[];
  client(): RestClient;
}

interface InitConfigurationText {
  readonly localAPIEndpoint?: { readonly advertiseAddress?: string };
  readonly nodeRegistration?: { readonly name?: string };
  readonly bootstrapTokens?: readonly { readonly token?: string }[];
  readonly certificateKey?: string;
  readonly skipPhases?: readonly string[];
}

/** Flags that say the same as a configuration file and may not stand beside it. */
const CONFIGURING: readonly string[] = [
  'apiserver-advertise-address',
  'apiserver-bind-port',
  'apiserver-cert-extra-sans',
  'control-plane-endpoint',
  'feature-gates',
  'image-repository',
  'kubernetes-version',
  'pod-network-cidr',
  'service-cidr',
  'service-dns-domain',
  'token',
  'token-ttl',
];

const clusterOfFlags = (flags: Flags, version: string): ClusterConfiguration => ({
  ...defaultClusterConfiguration,
  kubernetesVersion: flags.get('kubernetes-version') ?? version,
  controlPlaneEndpoint: flags.get('control-plane-endpoint') ?? '',
  podSubnet: flags.get('pod-network-cidr') ?? defaultClusterConfiguration.podSubnet,
  serviceSubnet: flags.get('service-cidr') ?? defaultClusterConfiguration.serviceSubnet,
  dnsDomain: flags.get('service-dns-domain') ?? defaultClusterConfiguration.dnsDomain,
  certSANs: flags.list('apiserver-cert-extra-sans'),
});

/** The documents of a file that init reads. */
function configured(
  process: Process,
  flags: Flags,
): { readonly cluster?: ConfigurationText; readonly init: InitConfigurationText; readonly proxyMode?: string | undefined } {
  const path = flags.get('config');
  if (path === undefined) return { init: {} };
  const mixed = flags.names.filter((name) => CONFIGURING.includes(name));
  if (mixed.length > 0) throw new CommandError(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  const documents = readDocuments(process, path, 'config');
  const of = <Document>(wanted: string): Document | undefined => documents.find(({ kind }) => kind === wanted) as Document | undefined;
  return {
    cluster: of<ConfigurationText>('ClusterConfiguration') ?? {},
    init: of<InitConfigurationText>('InitConfiguration') ?? {},
    proxyMode: of<{ mode?: string }>('KubeProxyConfiguration')?.mode,
  };
}

const withV = (version: string): string => (/^\d/.test(version) ? `v${version}` : version);

/** An endpoint without a port has the API server's. */
const withPort = (endpoint: string): string => (endpoint === '' || /:\d+$/.test(endpoint) ? endpoint : `${endpoint}:6443`);

/** Reads flags and file. Throws CommandError where they contradict each other. */
export function planInit(process: Process, flags: Flags, units: UnitControl | undefined): InitRun {
  const { cluster: given, init, proxyMode } = configured(process, flags);
  const release = releaseOf(process);
  const described = given ? clusterConfigurationOf({ kubernetesVersion: release, ...given }) : clusterOfFlags(flags, release);
  const cluster = {
    ...described,
    ...(proxyMode ? { proxyMode } : {}),
    kubernetesVersion: withV(described.kubernetesVersion),
    controlPlaneEndpoint: withPort(described.controlPlaneEndpoint),
  };
  const node: NodeConfiguration = {
    name: flags.get('node-name') ?? init.nodeRegistration?.name ?? process.hostname,
    address:
      flags.get('apiserver-advertise-address') ?? init.localAPIEndpoint?.advertiseAddress ?? process.network.addresses[0] ?? '127.0.0.1',
  };
  let generated: readonly GeneratedFile[] | undefined;
  let client: RestClient | undefined;
  const { crypto, clock, files } = process;
  return {
    process,
    flags,
    units,
    cluster,
    node,
    token: flags.get('token') ?? init.bootstrapTokens?.[0]?.token ?? newToken(process),
    certificateKey: flags.get('certificate-key') ?? init.certificateKey ?? newCertificateKey(process),
    skipped: [...flags.list('skip-phases'), ...(init.skipPhases ?? [])],
    files() {
      const nowMs = clock.wallMs();
      const pki = readOrCreateClusterPki(files, crypto, nowMs);
      const etcd = cluster.etcd.kind === 'local' ? { members: [node], isJoining: false } : undefined;
      return (generated ??= provisionControlPlane({ crypto, nowMs, pki, cluster, node }, etcd));
    },
    client: () => (client ??= clientOf(process, flags, SUPER_ADMIN_CONF)),
  };
}
