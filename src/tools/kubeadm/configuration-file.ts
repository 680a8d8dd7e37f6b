/** Reads the YAML documents of a kubeadm configuration file, and converts a ClusterConfiguration document to the lab's flattened form. */
import type { Process } from '#host';
import { releaseOf, removalWarning, type Release } from '#releases';
import { resolvePath } from '#shell';
import { tryParseDuration, withoutNulls } from '#stdlib';
import { readYamlDocuments, YamlError } from '#stdlib/yaml';
import { CommandError } from './command-error.ts';
import { checkFields, decodingError, unknownFieldsCause } from './configuration-fields.ts';
import {
  defaultClusterConfiguration,
  type ClusterConfiguration,
  type ComponentExtras,
  type EtcdFiles,
  type ExtraArgs,
  type LocalEtcd,
} from './configuration.ts';
import { currentDocument, type Note } from './substitutes.ts';

const KINDS: readonly string[] = [
  'InitConfiguration',
  'ClusterConfiguration',
  'JoinConfiguration',
  'ResetConfiguration',
  'UpgradeConfiguration',
  'KubeletConfiguration',
  'KubeProxyConfiguration',
];

const MIGRATE =
  "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.";
const GROUP = 'kubeadm.k8s.io/';
const V1BETA3 = `${GROUP}v1beta3`;
const VERSIONS: readonly string[] = ['v1beta3', 'v1beta4'];

/** Configuration API versions that are no longer supported, each with the last kubeadm release that reads it. */
const OLD_VERSIONS: Readonly<Record<string, string>> = {
  'kubeadm.k8s.io/v1alpha1': 'v1.11',
  'kubeadm.k8s.io/v1alpha2': 'v1.12',
  'kubeadm.k8s.io/v1alpha3': 'v1.14',
  'kubeadm.k8s.io/v1beta1': 'v1.15',
  'kubeadm.k8s.io/v1beta2': 'v1.22',
};

function lastReaderOf(release: Release, apiVersion: string): string | undefined {
  const refusesV1beta3 = release.has('kubeadmV1beta3Removed') && !release.keeps('removedFeatures');
  return apiVersion === V1BETA3 && refusesV1beta3 ? 'v1.36' : OLD_VERSIONS[apiVersion];
}

export type ConfigDocument = Readonly<Record<string, unknown>> & { readonly apiVersion?: string; readonly kind?: string };

const versionOf = ({ apiVersion = '' }: ConfigDocument): string => apiVersion.slice(GROUP.length);

function parseDocuments(text: string): ConfigDocument[] {
  try {
    return readYamlDocuments(text) as ConfigDocument[];
  } catch (error) {
    throw error instanceof YamlError ? new CommandError(`error converting YAML to JSON: ${error.message}`) : error;
  }
}

/** Reads a configuration file's documents. Throws CommandError for an unknown kind or version, or a value of the wrong type. */
export function readDocuments(process: Process, path: string | undefined, flag: string, note: Note = () => undefined): ConfigDocument[] {
  const { files, cwd } = process;
  if (!path) throw new CommandError(`the --${flag} flag is mandatory`);
  const file = resolvePath(cwd, path);
  if (!files.stat(file)) throw new CommandError(`open ${path}: no such file or directory`);
  return parseDocuments(files.readText(file)).map((given) => {
    const document = currentDocument(process, given, note);
    const { apiVersion = '', kind = '' } = document;
    if (!kind || !apiVersion || typeof apiVersion !== 'string')
      throw new CommandError(
        'invalid configuration for GroupVersionKind /, Kind=: kind and apiVersion is mandatory information that must be specified',
      );
    const lastReader = lastReaderOf(releaseOf(process), apiVersion);
    if (lastReader)
      throw new CommandError(
        `your configuration file uses an old API spec: "${apiVersion}" (kind: "${kind}"). Please use kubeadm ${lastReader} instead and run ${MIGRATE}`,
      );
    if (!KINDS.includes(kind) || (apiVersion.startsWith(GROUP) && !VERSIONS.includes(versionOf(document))))
      throw new CommandError(
        `no kind "${kind}" is registered for version "${apiVersion}" in scheme "k8s.io/kubernetes/cmd/kubeadm/app/apis/kubeadm/scheme/scheme.go:31"`,
      );
    checkFields(kind, versionOf(document), document);
    return withoutNulls(document);
  });
}

/** Returns the error message for a document's unknown fields, or undefined if it has none. `isCounted` filters the fields by path. */
export function unknownFieldsError(document: ConfigDocument, isCounted: (path: string) => boolean = () => true): string | undefined {
  const [kind, version] = [document.kind!, versionOf(document)];
  const paths = checkFields(kind, version, document).unknown.filter(isCounted);
  return paths.length === 0 ? undefined : decodingError(kind, version, unknownFieldsCause(paths));
}

/** The parts of a document that are valid but have no effect in the lab. */
export function ignoredParts(document: ConfigDocument): string[] {
  const kind = document.kind!;
  return checkFields(kind, versionOf(document), document).ignored.map((path) => `${kind}.${path}`);
}

const IPVS_DEPRECATION =
  'The "KubeProxyConfiguration" field "mode" is set to "ipvs" which has been deprecated since version v1.35. For newer Linux kernel versions, we recommend using the "nftables" mode, which has been GA since v1.33. For older Linux kernel versions, you can use the "iptables" mode which is still the default one.';

export function deprecationsOf(release: Release, { apiVersion, kind, mode }: ConfigDocument): string[] {
  if (kind === 'KubeProxyConfiguration' && mode === 'ipvs' && release.has('kubeadmSetsProxyMode')) return [IPVS_DEPRECATION];
  if (apiVersion !== V1BETA3) return [];
  if (release.has('kubeadmV1beta3Removed')) return [removalWarning(V1BETA3, 'kubeadmV1beta3Removed')];
  return [`your configuration file uses a deprecated API spec: "${apiVersion}" (kind: "${kind!}"). Please use ${MIGRATE}`];
}

/** A component's extra arguments: a list in v1beta4, and a map in v1beta3. */
export type ArgumentList = { readonly name?: string; readonly value?: string }[] | ExtraArgs;

export function extraArgsOf(given: ArgumentList = []): ExtraArgs {
  if (!Array.isArray(given)) return given;
  const args = new Map<string, string | string[]>();
  for (const { name = '', value = '' } of given) args.set(name, args.has(name) ? [args.get(name)!, value].flat() : value);
  return Object.fromEntries(args);
}

const extrasOf = (
  given: ComponentExtras | undefined,
  fields: readonly (keyof ComponentExtras)[] = ['extraEnvs', 'extraVolumes'],
): ComponentExtras => Object.fromEntries(fields.filter((field) => Array.isArray(given?.[field])).map((field) => [field, given![field]]));

interface ExtraArgsHolder extends ComponentExtras {
  readonly extraArgs?: ArgumentList;
}
/** A ClusterConfiguration in the shape of its YAML document. */
export interface ClusterConfigurationDocument extends Pick<ClusterConfiguration, 'dns' | 'proxy' | 'encryptionAlgorithm'> {
  readonly clusterName?: string;
  readonly certificatesDir?: string;
  readonly certificateValidityPeriod?: string;
  readonly caCertificateValidityPeriod?: string;
  readonly imageRepository?: string;
  readonly kubernetesVersion?: string;
  readonly controlPlaneEndpoint?: string;
  readonly networking?: { readonly podSubnet?: string; readonly serviceSubnet?: string; readonly dnsDomain?: string };
  readonly apiServer?: ExtraArgsHolder & { readonly certSANs?: readonly string[] };
  readonly controllerManager?: ExtraArgsHolder;
  readonly scheduler?: ExtraArgsHolder;
  readonly etcd?: {
    readonly local?: ExtraArgsHolder & Omit<LocalEtcd, 'kind'>;
    readonly external?: Partial<EtcdFiles> & { readonly endpoints?: readonly string[] };
  };
}

function etcdOf({ local, external }: ClusterConfigurationDocument['etcd'] = {}): ClusterConfiguration['etcd'] {
  if (local && external) throw new CommandError('etcd: Invalid value: "": .Etcd.Local and .Etcd.External are mutually exclusive');
  if (!external) return { kind: 'local', dataDir: local?.dataDir, imageRepository: local?.imageRepository, imageTag: local?.imageTag };
  const { endpoints = [], caFile = '', certFile = '', keyFile = '' } = external;
  return { kind: 'external', endpoints, caFile, certFile, keyFile };
}

/** Parses the ClusterConfiguration YAML in the kubeadm-config ConfigMap, by the same rules as a file. Throws CommandError. */
export function parseClusterConfiguration(text: string): ClusterConfiguration {
  const [document] = parseDocuments(text);
  if (!document)
    throw new CommandError('unexpected error when reading kubeadm-config ConfigMap: ClusterConfiguration key value pair missing');
  checkFields('ClusterConfiguration', versionOf(document), document);
  return clusterConfigurationOf(withoutNulls(document) as ClusterConfigurationDocument);
}

/** Converts a ClusterConfiguration document, and fills in defaults for missing fields. */
export function clusterConfigurationOf(read: ClusterConfigurationDocument): ClusterConfiguration {
  const { networking = {}, apiServer, controllerManager, scheduler, etcd } = read;
  return {
    clusterName: read.clusterName ?? defaultClusterConfiguration.clusterName,
    kubernetesVersion: read.kubernetesVersion ?? defaultClusterConfiguration.kubernetesVersion,
    controlPlaneEndpoint: read.controlPlaneEndpoint ?? '',
    podSubnet: networking.podSubnet ?? '',
    serviceSubnet: networking.serviceSubnet || defaultClusterConfiguration.serviceSubnet,
    dnsDomain: networking.dnsDomain || defaultClusterConfiguration.dnsDomain,
    certificateValidityMs: tryParseDuration(read.certificateValidityPeriod ?? '') || undefined,
    caCertificateValidityMs: tryParseDuration(read.caCertificateValidityPeriod ?? '') || undefined,
    certSANs: apiServer?.certSANs ?? [],
    imageRepository: read.imageRepository,
    dns: read.dns,
    proxy: read.proxy,
    encryptionAlgorithm: read.encryptionAlgorithm,
    etcd: etcdOf(etcd),
    extras: {
      'kube-apiserver': extrasOf(apiServer),
      'kube-controller-manager': extrasOf(controllerManager),
      'kube-scheduler': extrasOf(scheduler),
      etcd: extrasOf(etcd?.local, ['extraEnvs', 'peerCertSANs', 'serverCertSANs']),
    },
    extraArgs: {
      apiServer: extraArgsOf(apiServer?.extraArgs),
      controllerManager: extraArgsOf(controllerManager?.extraArgs),
      scheduler: extraArgsOf(scheduler?.extraArgs),
      etcd: extraArgsOf(etcd?.local?.extraArgs),
    },
  };
}
