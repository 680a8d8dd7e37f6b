/** Every flag of kubeadm, with its type and help text. Each command lists the flags that it accepts by name. */
import { availableIn, type Availability, type Release } from '#releases';
import type { FlagSpec, FlagType, Flags } from '#stdlib';
import { CommandError } from './command-error.ts';

export interface KubeadmFlag extends FlagSpec, Availability {
  readonly help: string;
}

const flag = (name: string, type: FlagType, help: string, more: Partial<KubeadmFlag> = {}): KubeadmFlag => ({ name, type, help, ...more });

/** All flags, in the order in which the help lists them. */
export const FLAGS: readonly KubeadmFlag[] = [
  flag('add-dir-header', 'bool', 'Add the directory of the source file to the header of log messages.', { until: 'kubeadmFewerLogFlags' }),
  flag('allow-deprecated-api', 'bool', "Don't warn about deprecated versions of the configuration API.", {
    since: 'kubeadmAllowDeprecatedFlag',
  }),
  flag('allow-experimental-api', 'bool', 'Accept experimental versions of the configuration API.'),
  flag('allow-experimental-upgrades', 'bool', 'Allow an upgrade to an alpha, beta or release candidate version.'),
  flag('allow-missing-template-keys', 'bool', 'Let an output template refer to fields that are missing.', { initial: 'true' }),
  flag('allow-release-candidate-upgrades', 'bool', 'Allow an upgrade to a release candidate.'),
  flag('apiserver-advertise-address', 'string', "The IP address that the API server advertises. The default is the machine's address."),
  flag('apiserver-bind-port', 'int32', 'The port that the API server listens on.', { initial: '6443' }),
  flag('apiserver-cert-extra-sans', 'list', "More IP addresses and DNS names for the API server's certificate."),
  flag('cert-dir', 'string', 'The directory that holds the certificates.', { initial: '/etc/kubernetes/pki' }),
  flag('certificate-key', 'string', 'The key that encrypts the certificates in the kubeadm-certs Secret.'),
  flag('certificate-renewal', 'bool', 'Renew the certificates of the control plane during the upgrade.', { initial: 'true' }),
  flag('cleanup-tmp-dir', 'bool', 'Also delete the contents of /etc/kubernetes/tmp.'),
  flag('client-name', 'string', "The user's name, which becomes the common name of the client certificate."),
  flag('component-configs', 'list', 'Also print the defaults of KubeletConfiguration or KubeProxyConfiguration.'),
  flag('config', 'string', 'The path of a kubeadm configuration file.'),
  flag('context-lines', 'int', 'How many unchanged lines to show around each difference.', { short: 'c', initial: '3' }),
  flag('control-plane', 'bool', 'Join as a control plane node instead of a worker node.'),
  flag(
    'control-plane-endpoint',
    'string',
    "The address that all API servers share, usually a load balancer's. You need it to add control plane nodes later.",
  ),
  flag('cri-socket', 'string', 'The socket of the container runtime.'),
  flag('description', 'string', 'A note on what the token is for.'),
  flag('discovery-file', 'string', 'A kubeconfig to find the cluster with, instead of a token.'),
  flag('discovery-token', 'string', 'The token that verifies the cluster information from the API server.'),
  flag('discovery-token-ca-cert-hash', 'list', "The hash that the public key of the cluster's CA must have (sha256:<hex>)."),
  flag('discovery-token-unsafe-skip-ca-verification', 'bool', 'Join without --discovery-token-ca-cert-hash.'),
  flag('dry-run', 'bool', 'Change nothing, and print what would be done.'),
  flag('etcd-upgrade', 'bool', 'Also upgrade etcd.', { initial: 'true' }),
  flag('feature-gates', 'string', "kubeadm's feature gates, as key=value pairs."),
  flag('force', 'bool', 'Do not ask for confirmation. An upgrade also skips the version checks that are not fatal.', { short: 'f' }),
  flag('groups', 'list', 'The extra groups that the token authenticates as.'),
  flag('help', 'bool', 'Print this help.', { short: 'h' }),
  flag('ignore-preflight-errors', 'list', "Checks whose errors become warnings, or 'all'."),
  flag('image-repository', 'string', 'The registry that the control plane images come from.', { initial: 'registry.k8s.io' }),
  flag('kubeconfig', 'string', 'The kubeconfig file for talking to the cluster.', { initial: '/etc/kubernetes/admin.conf' }),
  flag('kubeconfig-dir', 'string', 'The directory that kubeconfig files are written to.', { initial: '/etc/kubernetes' }),
  flag('kubernetes-version', 'string', 'The Kubernetes version of the control plane. The default is that of kubeadm.'),
  flag('new-config', 'string', 'The file to write the migrated configuration to. The default is standard output.'),
  flag('node-name', 'string', 'The name of this node. The default is the host name.'),
  flag('old-config', 'string', 'The configuration file to migrate.'),
  flag('org', 'list', "The user's groups, which become the organizations of the client certificate."),
  flag('output', 'string', 'The output format, such as json or yaml.', { short: 'o' }),
  flag(
    'patches',
    'string',
    'A directory of patches named TARGET[SUFFIX][+json|merge].yaml, for static pods, kubeletconfiguration, corednsdeployment or, from 1.37 on, kubeproxydaemonset.',
  ),
  flag('pod-network-cidr', 'string', 'The address range of the pod network. Each node gets a part of it.'),
  flag('print-config', 'bool', 'Print the cluster configuration that the upgrade uses.'),
  flag('print-join-command', 'bool', "Print the whole 'kubeadm join' command instead of the token alone."),
  flag('print-manifest', 'bool', "Print the add-on's manifests instead of installing them."),
  flag('rootfs', 'string', 'A directory to use as the root of the file system.'),
  flag('service-cidr', 'string', 'The address range of Services.'),
  flag('service-dns-domain', 'string', 'The DNS domain of Services.', { initial: 'cluster.local' }),
  flag('show-managed-fields', 'bool', 'Keep managedFields in JSON and YAML output.'),
  flag('skip-certificate-key-print', 'bool', 'Do not print the key that encrypts the certificates.'),
  flag('skip-headers', 'bool', 'Leave the headers out of log messages.', { until: 'kubeadmFewerLogFlags' }),
  flag('skip-phases', 'list', 'The phases to skip.'),
  flag('skip-token-print', 'bool', 'Do not print the bootstrap token.'),
  flag('tls-bootstrap-token', 'string', 'The token that the kubelet authenticates with until it has a certificate.'),
  flag('token', 'string', 'The token to use. A bootstrap token has the form abcdef.0123456789abcdef.'),
  flag('token-ttl', 'duration', 'How long the token is valid; 0 means forever.', { initial: '24h0m0s' }),
  flag('ttl', 'duration', 'How long the token is valid; 0 means forever.', { initial: '24h0m0s' }),
  flag('upload-certs', 'bool', 'Upload the control plane certificates to the kubeadm-certs Secret.'),
  flag('usages', 'list', 'What the token may be used for.', { initial: 'signing,authentication' }),
  flag('v', 'level', 'The log level. In the lab, levels 1 to 5 only say why kubeadm waits.', { short: 'v' }),
  flag('validity-period', 'duration', 'How long the client certificate is valid.', { initial: '8760h0m0s' }),
  flag('vmodule', 'string', 'Log levels for single source files, as pattern=N pairs.', { since: 'kubeadmFewerLogFlags' }),
  flag('yes', 'bool', 'Do not ask for confirmation.', { short: 'y' }),
];

export const GLOBAL_FLAGS = 'add-dir-header rootfs skip-headers v vmodule';

/** The flags of commands that have several output formats. */
export const OUTPUT_FLAGS = 'allow-missing-template-keys output show-managed-fields';

/** The flags for details of kubeadm's debug log, which the lab doesn't have. */
export const LOG_FLAGS = ['add-dir-header', 'skip-headers', 'vmodule'] as const;

/** The flags with the given names, which are separated by spaces. */
export function flagsNamed(release: Release, names: string): KubeadmFlag[] {
  const wanted = names.split(' ');
  return availableIn(release, FLAGS).filter(({ name }) => wanted.includes(name));
}

const SOCKETS = ['/run', '/var/run'].flatMap((run) => [`unix://${run}/containerd/containerd.sock`, `${run}/containerd/containerd.sock`]);

/** Flags for settings that can't be changed in the lab. Each accepts only the listed values, which mean what the lab does anyway. */
const FIXED = {
  'cert-dir': ['/etc/kubernetes/pki', '/etc/kubernetes/pki/'],
  'cri-socket': SOCKETS,
  'feature-gates': [],
  'kubeconfig-dir': ['/etc/kubernetes', '/etc/kubernetes/'],
  output: ['text'],
  rootfs: ['/'],
} as const;

/** A setting that the lab cannot vary. */
export type FixedSetting = keyof typeof FIXED;

/** Throws CommandError unless `value` is empty or allowed by `FIXED`. `shown` is the flag or field to name in the message. */
export function requireFixed(setting: FixedSetting, value: string | undefined, shown = `--${setting}`): void {
  const allowed: readonly string[] = FIXED[setting];
  if (!value || allowed.includes(value)) return;
  if (allowed.length === 0) throw new CommandError(`${shown} is not simulated`);
  const advice = /crio|docker/.test(value) ? '. Install and start that runtime first, and the lab uses containerd in its place' : '';
  throw new CommandError(`${shown} is not simulated for "${value}": the lab supports only "${allowed[0]!}"${advice}`);
}

/** Returns the note about the lab's limits for a flag's help, or an empty string if the flag is fully supported. */
export function limitOf(name: string, variable: readonly string[] = [], ineffective: readonly string[] = []): string {
  if ([...LOG_FLAGS, ...ineffective].includes(name)) return ' It has no effect in the lab.';
  if (!Object.hasOwn(FIXED, name) || variable.includes(name)) return '';
  const [only]: readonly string[] = FIXED[name as FixedSetting];
  return only === undefined ? " The lab doesn't support it." : ` The lab supports only ${only}.`;
}

/** Throws CommandError if a flag has a value that the lab can't simulate. The flags in `variable` are exempt. */
export function requireSupported(flags: Flags, variable: readonly FixedSetting[] = []): void {
  for (const name of Object.keys(FIXED) as FixedSetting[]) if (!variable.includes(name)) requireFixed(name, flags.get(name));
}
