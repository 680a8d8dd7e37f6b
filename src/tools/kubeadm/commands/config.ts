/** `kubeadm config` prints default configurations, lists and pulls images, and validates and migrates configuration files. */
import { releaseOf, type Release } from '#releases';
import { resolvePath } from '#shell';
import { formatDuration, isObject } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import { kubeProxyConfiguration } from '../addons/kube-proxy.ts';
import { CommandError } from '../command-error.ts';
import {
  clusterConfigurationOf,
  deprecationsOf,
  readDocuments,
  unknownFieldsError,
  type ClusterConfigurationDocument,
} from '../configuration-file.ts';
import { defaultClusterConfiguration, type ClusterConfiguration } from '../configuration.ts';
import { OUTPUT_FLAGS } from '../flags.ts';
import { imageList, pullImages } from '../images.ts';
import { validateInitDocuments } from '../init/plan.ts';
import { validateJoinDocument } from '../join/plan.ts';
import { kubeletConfiguration } from '../kubelet-start.ts';
import { printerOf } from '../output.ts';
import { checkRuntime } from '../preflight.ts';
import { configDocuments, kubernetesVersionOf } from '../settings.ts';
import { DEFAULT_TIMEOUTS } from '../timeouts.ts';
import { requireValid } from '../validation.ts';
import { requireSupportedVersion } from '../version-skew.ts';
import type { Invocation, KubeadmCommand } from './command.ts';

const API_VERSION = 'kubeadm.k8s.io/v1beta4';
const TOKEN = 'abcdef.0123456789abcdef';

const nodeRegistration = {
  criSocket: 'unix:///var/run/containerd/containerd.sock',
  imagePullPolicy: 'IfNotPresent',
  imagePullSerial: true,
  name: 'node',
  taints: null,
};
const timeouts = Object.fromEntries(Object.entries(DEFAULT_TIMEOUTS).map(([name, ms]) => [name, formatDuration(ms)]));

const initConfiguration = {
  apiVersion: API_VERSION,
  bootstrapTokens: [
    {
      groups: ['system:bootstrappers:kubeadm:default-node-token'],
      token: TOKEN,
      ttl: '24h0m0s',
      usages: ['signing', 'authentication'],
    },
  ],
  kind: 'InitConfiguration',
  localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: 6443 },
  nodeRegistration,
  timeouts,
};

const clusterConfiguration = ({ minor }: Release) => ({
  apiServer: {},
  apiVersion: API_VERSION,
  caCertificateValidityPeriod: '87600h0m0s',
  certificateValidityPeriod: '8760h0m0s',
  certificatesDir: '/etc/kubernetes/pki',
  clusterName: 'kubernetes',
  controllerManager: {},
  dns: {},
  encryptionAlgorithm: 'RSA-2048',
  etcd: { local: { dataDir: '/var/lib/etcd' } },
  imageRepository: 'registry.k8s.io',
  kind: 'ClusterConfiguration',
  // Print patch version 0, whichever patch version this kubeadm has.
  kubernetesVersion: `${minor}.0`,
  networking: { dnsDomain: 'cluster.local', serviceSubnet: '10.96.0.0/12' },
  proxy: {},
  scheduler: {},
});

const joinConfiguration = {
  apiVersion: API_VERSION,
  caCertPath: '/etc/kubernetes/pki/ca.crt',
  discovery: {
    bootstrapToken: { apiServerEndpoint: 'kube-apiserver:6443', token: TOKEN, unsafeSkipCAVerification: true },
    tlsBootstrapToken: TOKEN,
  },
  kind: 'JoinConfiguration',
  nodeRegistration,
  timeouts,
};

const resetConfiguration = {
  apiVersion: API_VERSION,
  certificatesDir: '/etc/kubernetes/pki',
  criSocket: 'unix:///var/run/containerd/containerd.sock',
  kind: 'ResetConfiguration',
  timeouts,
};

const upgradeConfiguration = {
  apiVersion: API_VERSION,
  apply: { certificateRenewal: true, etcdUpgrade: true, imagePullPolicy: 'IfNotPresent', imagePullSerial: true },
  diff: {},
  kind: 'UpgradeConfiguration',
  node: { certificateRenewal: true, etcdUpgrade: true, imagePullPolicy: 'IfNotPresent', imagePullSerial: true },
  plan: { etcdUpgrade: true },
  timeouts,
};

/** The default configurations that `--component-configs` can add to the output, by kind. */
const componentConfigs: Readonly<Record<string, (kubeadm: Release) => object>> = {
  KubeletConfiguration: () => kubeletConfiguration({ ...defaultClusterConfiguration, serviceSubnet: '10.96.0.0/12' }),
  KubeProxyConfiguration: (kubeadm) => kubeProxyConfiguration({ ...defaultClusterConfiguration, podSubnet: '' }, kubeadm),
};

const print =
  (...documents: readonly object[]) =>
  ({ flags, process }: Invocation): string => {
    const more = flags.list('component-configs').map((kind) => {
      const make = componentConfigs[kind];
      if (!make)
        throw new CommandError(`--component-configs: unknown kind "${kind}"; known are ${Object.keys(componentConfigs).join(', ')}`);
      return make(releaseOf(process));
    });
    return [...documents, ...more].map((document) => writeYaml(document)).join('---\n');
  };

type ArgumentMap = Readonly<Record<string, string>>;

/** Migrates a document to v1beta4: turns each map of extra arguments into a list of names and values, and sorts the keys. */
function migrated(value: unknown, key = ''): unknown {
  if (/ExtraArgs$|^extraArgs$/.test(key) && isObject(value))
    return Object.entries(value as ArgumentMap).map(([name, argument]) => ({ name, value: String(argument) }));
  if (Array.isArray(value)) return value.map((item) => migrated(item));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, inner]) => [name, migrated(inner, name)]),
  );
}

async function migrate(invocation: Invocation): Promise<string> {
  const { process, flags } = invocation;
  const note = (text: string): void => void process.stderr.write(`Note: ${text}\n`);
  const documents = readDocuments(process, flags.get('old-config'), 'old-config', note).map((document) => {
    const isOwn = document.apiVersion!.startsWith('kubeadm.k8s.io/');
    return writeYaml(isOwn ? { ...(migrated(document) as object), apiVersion: API_VERSION } : document);
  });
  const target = flags.get('new-config');
  if (!target) return documents.join('---\n');
  process.files.write(resolvePath(process.cwd, target), documents.join('---\n'), { mode: 0o600 });
  await process.files.sync();
  return '';
}

async function validate(invocation: Invocation): Promise<string> {
  const { process, flags } = invocation;
  const release = releaseOf(process);
  const documents = readDocuments(process, flags.get('config'), 'config');
  if (release.has('kubeadmAllowDeprecatedFlag') && !flags.on('allow-deprecated-api'))
    for (const warning of documents.flatMap((document) => deprecationsOf(release, document))) await process.stderr.write(`W ${warning}\n`);
  requireValid(documents.flatMap((document) => unknownFieldsError(document) ?? []));
  validateInitDocuments(process, documents);
  for (const document of documents) if (document.kind === 'JoinConfiguration') validateJoinDocument(document);
  return 'ok\n';
}

/** Returns the cluster configuration, from --config or the flags, that determines which images are needed. */
function imageSource({ flags, process }: Invocation): ClusterConfiguration {
  const cluster = configDocuments(process, flags)?.find(({ kind }) => kind === 'ClusterConfiguration') as
    ClusterConfigurationDocument | undefined;
  const version = kubernetesVersionOf(process, String(cluster?.kubernetesVersion ?? flags.text('kubernetes-version')));
  requireSupportedVersion(releaseOf(process), version, 'could not convert cfg to an internal cfg: ');
  return clusterConfigurationOf({ imageRepository: flags.text('image-repository'), ...cluster, kubernetesVersion: version });
}

function listImages(invocation: Invocation): string {
  const images = imageList(releaseOf(invocation.process), imageSource(invocation));
  return printerOf(invocation.flags)?.('Images', [{ images }]) ?? `${images.join('\n')}\n`;
}

export const configCommands: readonly KubeadmCommand[] = [
  {
    name: 'config images list',
    about: 'List the images that a control plane node needs',
    flags: `config feature-gates image-repository kubernetes-version ${OUTPUT_FLAGS}`,
    variable: ['output'],
    run: listImages,
  },
  {
    name: 'config images pull',
    about: 'Pull those images ahead of time',
    flags: 'config cri-socket feature-gates image-repository kubernetes-version',
    async run(invocation) {
      const { process } = invocation;
      const cluster = imageSource(invocation);
      const [unusable] = await checkRuntime(process);
      if (unusable) throw new CommandError(unusable.text);
      const print = (image: string): Promise<void> => process.stdout.write(`[config/images] Pulled ${image}\n`);
      const [failure] = await pullImages(process, cluster, { imagePullPolicy: 'Always' }, print);
      if (failure) throw new CommandError(failure);
      return '';
    },
  },
  {
    name: 'config migrate',
    about: 'Convert a configuration file to the current API version',
    flags: 'allow-experimental-api new-config old-config',
    run: migrate,
  },
  {
    name: 'config print init-defaults',
    about: 'Print the default configuration of init',
    flags: 'component-configs',
    run: (invocation) => print(initConfiguration, clusterConfiguration(releaseOf(invocation.process)))(invocation),
  },
  {
    name: 'config print join-defaults',
    about: 'Print the default configuration of join',
    run: print(joinConfiguration),
  },
  {
    name: 'config print reset-defaults',
    about: 'Print the default configuration of reset',
    run: print(resetConfiguration),
  },
  {
    name: 'config print upgrade-defaults',
    about: 'Print the default configuration of upgrade',
    run: print(upgradeConfiguration),
  },
  {
    name: 'config validate',
    about: 'Check a configuration file for mistakes',
    flags: 'allow-deprecated-api allow-experimental-api config',
    run: validate,
  },
];
