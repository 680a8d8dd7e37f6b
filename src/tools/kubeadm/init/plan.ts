/** Reads the cluster and node settings for `kubeadm init` from its flags or configuration file. */
import type { RestClient } from '#client';
import type { Process } from '#host';
import { releaseOf } from '#releases';
import { parseFlags, type Flags } from '#stdlib';
import { ADMIN_CONF, clientOf, SUPER_ADMIN_CONF } from '../api-access.ts';
import type { TokenOptions } from '../bootstrap-objects.ts';
import { newCertificateKey } from '../certificates-secret.ts';
import type { UnitControl } from '../command-error.ts';
import type { Invocation } from '../commands/command.ts';
import { clusterConfigurationOf, readDocuments, type ConfigDocument, type ClusterConfigurationDocument } from '../configuration-file.ts';
import {
  apiServerPort,
  defaultClusterConfiguration,
  type ClusterConfiguration,
  type GeneratedFile,
  type NodeConfiguration,
} from '../configuration.ts';
import { changesOf, type Changes } from '../dry-run.ts';
import { requireFixed } from '../flags.ts';
import { patchesOf, type Patches } from '../patches.ts';
import { readOrCreateClusterPki, withoutSignerIfExternalCa } from '../pki.ts';
import { ignoredChecksOf } from '../preflight.ts';
import { provisionControlPlane } from '../provision.ts';
import { configDocuments, kubernetesVersionOf, nodeOf, type CommonSettings, type NodeSettings } from '../settings.ts';
import { hasUnrestrictedAdmin } from '../substitutes.ts';
import { plannedToken, type TokenSettings } from '../token-settings.ts';
import { requireValid, validateCertificateKey, validateCluster, validateNode } from '../validation.ts';
import { requireSupportedVersion } from '../version-skew.ts';
import type { Waiter } from '../waiter.ts';
import type { Phase, WorkflowRun } from '../workflow.ts';

/** The state of one run of init, or of a single phase. The files and the client are created on first use. */
export interface InitRun extends WorkflowRun {
  readonly process: Process;
  readonly flags: Flags;
  readonly units: UnitControl | undefined;
  readonly kubeletVersion: string | undefined;
  readonly changes: Changes;
  readonly patches: Patches;
  readonly waiter: Waiter;
  readonly cluster: ClusterConfiguration;
  readonly node: NodeConfiguration;
  readonly token: string;
  readonly tokenOptions: TokenOptions;
  /** The configuration file's other bootstrap tokens, besides the one that the printed join command uses. */
  readonly otherTokens: readonly (TokenOptions & { readonly token: string })[];
  readonly certificateKey: string;
  readonly ignoredChecks: readonly string[];
  /** Returns every file that init writes to the machine. */
  files(): Promise<readonly GeneratedFile[]>;
  readonly client: () => RestClient;
}

export type InitPhase = Phase<InitRun>;

interface InitSettings extends CommonSettings, NodeSettings {
  readonly bootstrapTokens?: readonly TokenSettings[];
  readonly certificateKey?: string;
}

const clusterOfFlags = (flags: Flags): ClusterConfiguration => ({
  ...defaultClusterConfiguration,
  kubernetesVersion: flags.text('kubernetes-version'),
  controlPlaneEndpoint: flags.text('control-plane-endpoint'),
  podSubnet: flags.text('pod-network-cidr'),
  serviceSubnet: flags.get('service-cidr') || defaultClusterConfiguration.serviceSubnet,
  dnsDomain: flags.get('service-dns-domain') || defaultClusterConfiguration.dnsDomain,
  imageRepository: flags.get('image-repository'),
  certSANs: flags.list('apiserver-cert-extra-sans'),
});

/** Appends the API server's port to an endpoint that has none. */
const withPort = (endpoint: string, port: number): string => (endpoint === '' || /:\d+$/.test(endpoint) ? endpoint : `${endpoint}:${port}`);

interface ResolvedConfiguration {
  readonly cluster: ClusterConfiguration;
  readonly node: NodeConfiguration;
  readonly init: InitSettings;
}

const documentOf = <Document>(documents: readonly ConfigDocument[] | undefined, wanted: string): Document =>
  (documents?.find(({ kind }) => kind === wanted) ?? {}) as Document;

function resolveConfiguration(process: Process, flags: Flags, documents: readonly ConfigDocument[] | undefined): ResolvedConfiguration {
  const given = documentOf<ClusterConfigurationDocument>(documents, 'ClusterConfiguration');
  const init = documentOf<InitSettings>(documents, 'InitConfiguration');
  requireFixed('cert-dir', given.certificatesDir, 'certificatesDir');
  const described = documents ? clusterConfigurationOf({ kubernetesVersion: '', ...given }) : clusterOfFlags(flags);
  const cluster = {
    ...described,
    hasUnrestrictedAdmin: hasUnrestrictedAdmin(process),
    kubelet: documentOf<object>(documents, 'KubeletConfiguration'),
    kubeProxy: documentOf<object>(documents, 'KubeProxyConfiguration'),
    kubernetesVersion: kubernetesVersionOf(process, String(described.kubernetesVersion)),
  };
  requireSupportedVersion(releaseOf(process), cluster.kubernetesVersion);
  requireValid([
    ...validateCluster(cluster),
    ...validateCertificateKey('certificateKey', flags.get('certificate-key') || init.certificateKey),
  ]);
  const node = nodeOf(process, flags, init);
  return {
    cluster: { ...cluster, controlPlaneEndpoint: withPort(cluster.controlPlaneEndpoint, apiServerPort(node)) },
    node,
    init,
  };
}

/**
 * Validates the configuration documents of `kubeadm init` by the real kubeadm's rules, so valid values pass even if the lab can't simulate
 * them. Throws CommandError.
 */
export function validateInitDocuments(process: Process, documents: readonly ConfigDocument[]): void {
  const given = documentOf<ClusterConfigurationDocument>(documents, 'ClusterConfiguration');
  const {
    nodeRegistration,
    localAPIEndpoint,
    certificateKey,
    bootstrapTokens = [],
  } = documentOf<InitSettings>(documents, 'InitConfiguration');
  const kubernetesVersion = kubernetesVersionOf(process, given.kubernetesVersion ?? '');
  requireSupportedVersion(releaseOf(process), kubernetesVersion);
  requireValid([
    ...validateNode({ ...nodeRegistration, ...localAPIEndpoint, name: nodeRegistration?.name?.toLowerCase() || undefined }),
    ...validateCluster({ ...clusterConfigurationOf(given), kubernetesVersion }),
    ...validateCertificateKey('certificateKey', certificateKey),
  ]);
  for (const settings of bootstrapTokens) plannedToken(process, parseFlags([], []), undefined, settings);
}

/**
 * Reads the cluster and node configuration from --config, or else from flags and defaults. Unlike `planInit`, it allows any other flag
 * alongside --config. Throws CommandError.
 */
export const configuredCluster = (process: Process, flags: Flags): ResolvedConfiguration =>
  resolveConfiguration(process, flags, flags.text('config') ? readDocuments(process, flags.text('config'), 'config') : undefined);

/** Reads the flags and the configuration file. Throws CommandError for a conflict or an invalid value. */
export function planInit({ process, flags, units, packages, waiter }: Invocation): InitRun {
  const { cluster, node, init } = resolveConfiguration(process, flags, configDocuments(process, flags));
  const { token, ...tokenOptions } = plannedToken(process, flags, flags.get('token') || undefined, init.bootstrapTokens?.[0]);
  let generated: readonly GeneratedFile[] | undefined;
  let client: RestClient | undefined;
  const { crypto, clock, files } = process;
  return {
    process,
    flags,
    units,
    kubeletVersion: packages.kubeletVersion?.(files),
    waiter,
    patches: patchesOf(process, flags, init),
    changes: changesOf(waiter, flags.on('dry-run', init.dryRun)),
    cluster,
    node,
    token,
    tokenOptions,
    otherTokens: (init.bootstrapTokens ?? []).slice(1).map((settings) => plannedToken(process, flags, undefined, settings)),
    certificateKey: flags.get('certificate-key') || init.certificateKey || newCertificateKey(process),
    ignoredChecks: ignoredChecksOf(flags, init.nodeRegistration?.ignorePreflightErrors),
    skipPhases: init.skipPhases ?? [],
    async files() {
      if (generated) return generated;
      const nowMs = clock.wallMs();
      const pki = readOrCreateClusterPki(files, crypto, nowMs, cluster);
      // Generate the CA's key now, because building the files signs the kubelet's certificate at once. Other keys wait until first use.
      await pki.prepare?.(process, 'ca');
      const etcd = cluster.etcd.kind === 'local' ? { members: [node], isJoining: false } : undefined;
      return (generated = provisionControlPlane({ crypto, nowMs, pki, cluster: withoutSignerIfExternalCa(files, cluster), node }, etcd));
    },
    client: () => (client ??= clientOf(process, flags, files.stat(SUPER_ADMIN_CONF) ? SUPER_ADMIN_CONF : ADMIN_CONF)),
  };
}
