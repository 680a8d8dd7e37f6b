/** Reads --config, and validates settings that can come from either a flag or the file. */
import { MINORS, newestVersion, releaseNamed, releaseOf } from '#releases';
import type { Process } from '#host';
import { isIpv4, isIpv6, quoteGo, type Flags } from '#stdlib';
import { CommandError } from './command-error.ts';
import { extraArgsOf, readDocuments, unknownFieldsError, type ArgumentList, type ConfigDocument } from './configuration-file.ts';
import type { NodeConfiguration } from './configuration.ts';
import { requireFixed } from './flags.ts';
import { requireValid, validateNode } from './validation.ts';

/** Configuration file fields that the commands with phases (init, join, reset and upgrade) have in common. */
export interface CommonSettings {
  readonly dryRun?: boolean;
  readonly skipPhases?: readonly string[];
  readonly patches?: { readonly directory?: string };
}

/** How InitConfiguration and JoinConfiguration describe this machine. */
export interface NodeSettings {
  readonly nodeRegistration?: Pick<NodeConfiguration, 'taints' | 'imagePullPolicy' | 'imagePullSerial'> & {
    readonly name?: string;
    readonly kubeletExtraArgs?: ArgumentList;
    readonly criSocket?: string;
    readonly ignorePreflightErrors?: readonly string[];
  };
  readonly localAPIEndpoint?: { readonly advertiseAddress?: string; readonly bindPort?: number };
}

/** The flags that can be combined with --config, in addition to all --skip-… flags. Others would conflict with the file. */
const ALLOWED_WITH_CONFIG: readonly string[] = [
  'certificate-key',
  'config',
  'cri-socket',
  'dry-run',
  'force',
  'ignore-preflight-errors',
  'kubeconfig',
  'kubeconfig-dir',
  'node-name',
  'output',
  'print-join-command',
  'print-manifest',
  'rootfs',
  'upload-certs',
  'v',
  'vmodule',
  'yes',
];

/** Reads the documents in the --config file, if there is one. Throws CommandError for flags that can't be combined with --config. */
export function configDocuments(process: Process, flags: Flags): ConfigDocument[] | undefined {
  const path = flags.text('config');
  if (path === '') return undefined;
  const mixed = flags.names.filter((name) => !ALLOWED_WITH_CONFIG.includes(name) && !name.startsWith('skip-')).sort();
  if (mixed.length > 0) throw new CommandError(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  return readDocuments(process, path, 'config');
}

/**
 * Returns the document of one kind from --config, or an empty object without the flag. Throws CommandError if it's invalid. Unknown fields
 * at the same nesting level as `dryRun` are errors too, so that a misspelled `dryRun` can't cause a real run.
 */
export function configDocument<Settings>(process: Process, flags: Flags, kind: string): Settings {
  const documents = configDocuments(process, flags);
  if (!documents) return {} as Settings;
  const document = documents.find((one) => one.kind === kind);
  if (!document) throw new CommandError(`no ${kind} found in the supplied config`);
  const error = unknownFieldsError(document, (path) => /^((apply|node|plan)\.)?[^.]*$/.test(path));
  if (error) throw new CommandError(error);
  return document as Settings;
}

/** Returns this node's configuration, from the flags or else the configuration file. Throws CommandError if it's invalid. */
export function nodeOf(
  { hostname, network }: Process,
  flags: Flags,
  { nodeRegistration, localAPIEndpoint }: NodeSettings = {},
): NodeConfiguration {
  requireFixed('cri-socket', nodeRegistration?.criSocket, 'nodeRegistration.criSocket');
  const given = String(flags.get('apiserver-advertise-address') ?? localAPIEndpoint?.advertiseAddress ?? '');
  const address = given === '' || given === '0.0.0.0' ? (network.addresses[0] ?? '127.0.0.1') : given;
  if (!isIpv4(address) && !isIpv6(address))
    throw new CommandError(`couldn't use ${quoteGo(address)} as "apiserver-advertise-address", must be ipv4 or ipv6 address`);
  if (given.startsWith('127.')) throw new CommandError('unable to select an IP from lo network interface');
  const kubeletArgs = extraArgsOf(nodeRegistration?.kubeletExtraArgs);
  const name = (flags.text('node-name') || nodeRegistration?.name || hostname).trim().toLowerCase();
  const { taints, imagePullPolicy, imagePullSerial } = nodeRegistration ?? {};
  const bindPort = flags.number('apiserver-bind-port', localAPIEndpoint?.bindPort ?? 0);
  const node = { name, address, machineAddress: network.addresses[0], bindPort, kubeletArgs, taints, imagePullPolicy, imagePullSerial };
  requireValid(validateNode(node));
  return node;
}

/**
 * Resolves a version or a label to a version with a leading `v`. The lab has no Internet, so a label such as `stable-1` means kubeadm's own
 * version, unless it names another minor version. Throws CommandError.
 */
export function kubernetesVersionOf(process: Process, text: string): string {
  const minor = MINORS.find((each) => text === `stable-${each}` && each !== releaseOf(process).minor);
  if (minor) return newestVersion(releaseNamed(minor));
  if (text === '' || /^(stable|latest)(-\d(\.\d\d?)?)?$/.test(text)) return releaseOf(process).version;
  if (/^v?\d+\.\d+\.\d+([-+][\w.+-]+)?$/.test(text)) return text.startsWith('v') ? text : `v${text}`;
  throw new CommandError(`version ${quoteGo(text)} doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`);
}
