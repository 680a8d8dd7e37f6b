/** Reads the settings for `kubeadm join` from its flags or configuration file. */
import { parseKubeconfig, restConfigOf } from '#client';
import type { Process } from '#host';
import { resolvePath } from '#shell';
import { parseFlags, type Flags } from '#stdlib';
import { ADMIN_CONF, clientAt } from '../api-access.ts';
import { CommandError, type UnitControl } from '../command-error.ts';
import type { Invocation, MachinePackages } from '../commands/command.ts';
import type { ClusterConfiguration, NodeConfiguration } from '../configuration.ts';
import { changesOf, type Changes } from '../dry-run.ts';
import { requireFixed } from '../flags.ts';
import { patchesOf, type Patches } from '../patches.ts';
import { ignoredChecksOf } from '../preflight.ts';
import { configDocument, nodeOf, type CommonSettings, type NodeSettings } from '../settings.ts';
import { TOKEN } from '../tokens.ts';
import { awaitConfiguration, FETCH_FAILURE } from '../upgrade/cluster-state.ts';
import { requireValid, validateCertificateKey, validateEndpoint } from '../validation.ts';
import { withContext, type Waiter } from '../waiter.ts';
import type { Phase, WorkflowRun } from '../workflow.ts';
import { discover, type Discovered, type JoinTarget } from './discovery.ts';

/** The state of one run of join, or of a single phase. Discovery runs on first use. */
export interface JoinRun extends WorkflowRun {
  readonly process: Process;
  readonly units: UnitControl | undefined;
  readonly packages: MachinePackages;
  /** False when only a single phase runs. */
  readonly isWhole: boolean;
  readonly changes: Changes;
  readonly patches: Patches;
  readonly waiter: Waiter;
  readonly node: NodeConfiguration;
  readonly isControlPlane: boolean;
  readonly certificateKey: string | undefined;
  readonly ignoredChecks: readonly string[];
  /** Returns the discovery settings. Throws CommandError if the endpoint or the token is missing. */
  target(): JoinTarget;
  discovered(): Promise<Discovered>;
  /** Gets the configuration through discovery or, for a phase without an endpoint, with this machine's admin.conf. */
  cluster(): Promise<ClusterConfiguration>;
}

export type JoinPhase = Phase<JoinRun>;

/** The flags and the argument that tell `kubeadm join` how to discover the cluster. */
export const DISCOVERY_FLAGS =
  'discovery-file discovery-token discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification tls-bootstrap-token token';
export const ENDPOINT_USAGE = '[api-server-endpoint]';

interface JoinSettings extends CommonSettings, Pick<NodeSettings, 'nodeRegistration'> {
  readonly caCertPath?: string;
  readonly controlPlane?: Pick<NodeSettings, 'localAPIEndpoint'> & { readonly certificateKey?: string };
  readonly discovery?: {
    readonly bootstrapToken?: {
      readonly apiServerEndpoint?: string;
      readonly token?: string;
      readonly caCertHashes?: readonly string[];
      readonly unsafeSkipCAVerification?: boolean;
    };
    readonly file?: { readonly kubeConfigPath?: string };
    readonly tlsBootstrapToken?: string;
  };
}

function targetOf(flags: Flags, endpoint: string | undefined, { discovery }: JoinSettings): JoinTarget {
  const given = discovery?.bootstrapToken;
  const token = flags.text('discovery-token') || flags.text('token') || given?.token || '';
  const bootstrapToken = flags.text('tls-bootstrap-token') || flags.text('token') || discovery?.tlsBootstrapToken || token;
  if (!endpoint) throw new CommandError('discovery: Invalid value: "": bootstrapToken or file must be set');
  if (!/:\d+$/.test(endpoint))
    throw new CommandError(
      `discovery.bootstrapToken.apiServerEndpoint: Invalid value: "${endpoint}": address ${endpoint}: missing port in address`,
    );
  requireValid(validateEndpoint(endpoint));
  if (!TOKEN.test(token)) throw new CommandError('discovery.bootstrapToken.token: Invalid value: "": the bootstrap token is invalid');
  if (!TOKEN.test(bootstrapToken)) throw new CommandError('discovery.tlsBootstrapToken: Invalid value: "": the bootstrap token is invalid');
  const caHashes = given?.caCertHashes ?? flags.list('discovery-token-ca-cert-hash');
  if (caHashes.length === 0 && !flags.on('discovery-token-unsafe-skip-ca-verification', given?.unsafeSkipCAVerification))
    throw new CommandError(
      'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  return { endpoint, token, credentials: { token: bootstrapToken }, caHashes };
}

/** Reads the discovery settings from a discovery file: a kubeconfig with the cluster's address and CA, and optionally credentials. */
function fileTargetOf({ files, crypto, cwd }: Process, flags: Flags, given: string, { discovery }: JoinSettings): JoinTarget {
  if (discovery?.bootstrapToken || flags.text('discovery-token'))
    throw new CommandError('discovery: Invalid value: "": bootstrapToken and file cannot both be set');
  if (given.includes('://')) throw new CommandError('a URL as the discovery file is not simulated: download the file first');
  const path = resolvePath(cwd, given);
  if (!files.stat(path))
    throw new CommandError(`discovery.file.kubeConfigPath: Invalid value: "${given}": not a valid HTTPS URL or a file on disk`);
  const config = restConfigOf(parseKubeconfig(files.readText(path), given), files, resolvePath(path, '..'), crypto);
  const token = flags.text('tls-bootstrap-token') || flags.text('token') || discovery?.tlsBootstrapToken || config.token?.();
  const credentials = token ? { token } : config.identity;
  if (!config.rootCas?.length)
    throw new CommandError(`couldn't validate the identity of the API Server: ${given} names no certificate authority`);
  if (!credentials)
    throw new CommandError(
      "couldn't find authentication credentials for the TLS bootstrap process. Please use Token discovery, a discovery file with embedded authentication credentials or a discovery file without authentication credentials and the TLSBootstrapToken flag",
    );
  return {
    endpoint: config.server.replace('https://', ''),
    token: '',
    caHashes: [],
    credentials,
    caPem: crypto.certificatesToPem(config.rootCas),
  };
}

/** Validates a JoinConfiguration without contacting the cluster. Throws CommandError. */
export function validateJoinDocument(document: object): void {
  const settings: JoinSettings = document;
  const { discovery, controlPlane } = settings;
  if (!discovery?.file) targetOf(parseFlags([], []), discovery?.bootstrapToken?.apiServerEndpoint, settings);
  requireValid(validateCertificateKey('controlPlane.certificateKey', controlPlane?.certificateKey));
}

/** Reads the flags and the configuration file. Throws CommandError for a conflict or an invalid value. */
export function planJoin({ process, flags, args, units, packages, waiter }: Invocation, isWhole: boolean): JoinRun {
  const settings = configDocument<JoinSettings>(process, flags, 'JoinConfiguration');
  const { controlPlane, discovery, nodeRegistration } = settings;
  requireFixed('cert-dir', settings.caCertPath?.replace(/\/ca\.crt$/, ''), 'caCertPath');
  const endpoint = discovery?.bootstrapToken?.apiServerEndpoint ?? args[0];
  const file = flags.text('discovery-file') || discovery?.file?.kubeConfigPath;
  const target = (): JoinTarget => (file ? fileTargetOf(process, flags, file, settings) : targetOf(flags, endpoint, settings));
  const hasTarget = Boolean(file) || endpoint !== undefined;
  if (isWhole || hasTarget) target();
  const certificateKey = flags.text('certificate-key') || controlPlane?.certificateKey;
  requireValid(validateCertificateKey('controlPlane.certificateKey', certificateKey));
  let found: Promise<Discovered> | undefined;
  const discovered = (): Promise<Discovered> => (found ??= discover(waiter, target()));
  return {
    process,
    units,
    packages,
    isWhole,
    waiter,
    patches: patchesOf(process, flags, settings),
    changes: changesOf(waiter, flags.on('dry-run', settings.dryRun)),
    node: nodeOf(process, flags, { nodeRegistration, localAPIEndpoint: controlPlane?.localAPIEndpoint }),
    isControlPlane: flags.on('control-plane', Boolean(controlPlane)),
    certificateKey,
    ignoredChecks: ignoredChecksOf(flags, nodeRegistration?.ignorePreflightErrors),
    skipPhases: settings.skipPhases ?? [],
    target,
    discovered,
    cluster: async () =>
      !hasTarget && process.files.stat(ADMIN_CONF)
        ? withContext(FETCH_FAILURE, awaitConfiguration(waiter, clientAt(process, ADMIN_CONF)))
        : (await discovered()).cluster,
  };
}
