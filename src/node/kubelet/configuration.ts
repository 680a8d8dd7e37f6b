/**
 * Reads the kubelet's flags and its KubeletConfiguration file (kubelet.config.k8s.io/v1beta1). A parse error prevents startup, but an
 * unknown field only logs a warning.
 */
import { isQualifiedName, isValidLabelValue } from '#apimachinery';
import { componentFlagSpecs, configuredRelease, flagzText, rateLimitOf, type RateLimit } from '#client';
import { releaseNamed, type Release } from '#releases';
import type { cri } from '#contracts';
import type { Files, MachineFacts } from '#host';
import { errorMessage, isIpv4, isIpv6, parseDuration, parseFlags, type Flags } from '#stdlib';
import { readYaml } from '#stdlib/yaml';
import { allocatableOf, thresholdsOf } from './allocatable.ts';
import { DEFAULTS } from './configuration-defaults.ts';
import { ignoredFields, typeProblem, unknownFields } from './configuration-fields.ts';
import type { Threshold } from './eviction/thresholds.ts';
import type { NodeFacts } from './field-values.ts';
import { FLAG_FIELDS, withFlagValues, type ConfigurationFile } from './flag-fields.ts';
import { KUBELET_FLAGS } from './flag-types.ts';

/** Settings of one kubelet, with Kubernetes' defaults filled in. */
export interface KubeletSettings {
  readonly nodeName: string;
  readonly nodeIp: string;
  /** The path of the kubeconfig. It's empty in standalone mode, where the kubelet has no API server. */
  readonly kubeconfigPath: string;
  readonly release: Release;
  readonly flagz?: string | undefined;
  readonly bootstrapKubeconfigPath: string;
  readonly staticPodPath: string;
  readonly staticPodUrl: string;
  readonly httpCheckFrequencyMs: number;
  /** The configuration file with the flags applied, but without defaults. */
  readonly configuration: ConfigurationFile;
  readonly clusterDns: readonly string[];
  readonly clusterDomain: string;
  /** The container runtime's socket, such as `unix:///run/containerd/containerd.sock`. */
  readonly runtimeEndpoint: string;
  readonly criPort: number;
  readonly port: number;
  /** The port of /healthz, or 0 to turn it off. */
  readonly healthzPort: number;
  /** The port that serves pods, statistics and metrics without TLS or authentication, or 0 to turn it off. */
  readonly readOnlyPort: number;
  readonly clientCaPath: string;
  readonly certificatePath: string;
  readonly keyPath: string;
  readonly rateLimit: RateLimit | undefined;
  readonly maxPods: number;
  /** The longest CrashLoopBackOff delay. */
  readonly maxRestartDelayMs: number;
  /** Sysctls that pods may set in addition to the safe ones. A trailing `*` is a wildcard. */
  readonly allowedUnsafeSysctls: readonly string[];
  readonly nodeStatusUpdateFrequencyMs: number;
  readonly nodeStatusReportFrequencyMs: number;
  readonly leaseDurationSeconds: number;
  readonly syncFrequencyMs: number;
  readonly fileCheckFrequencyMs: number;
  readonly nodeLabels: Readonly<Record<string, string>>;
  readonly taints: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  readonly providerId: string;
  /** `--cloud-provider=external`. The Node is tainted until a cloud-controller-manager initializes it. */
  readonly hasCloudProvider: boolean;
  readonly registersNode: boolean;
  readonly rotatesCertificates: boolean;
  /** Whether the kubelet requests its serving certificate from the cluster instead of signing one itself (`serverTLSBootstrap`). */
  readonly requestsServingCertificate: boolean;
  /** Whether `tlsCertFile` or `tlsPrivateKeyFile` is set. */
  readonly hasGivenCertificate: boolean;
  /** The container runtime's driver replaces the configured one when the kubelet starts. */
  cgroupDriver: string;
  readonly failsWithSwap: boolean;
  /** The resolver file that pods inherit. If it is empty, they inherit nothing. */
  readonly resolvConfPath: string;
  readonly hasServer: boolean;
  readonly address: string;
  readonly healthzAddress: string;
  readonly allowsAnonymous: boolean;
  readonly acceptsTokens: boolean;
  /** `Webhook` or `AlwaysAllow`. */
  readonly authorizationMode: string;
  readonly thresholds: readonly Threshold[];
  /** How long a pressure condition stays after the shortage is over. */
  readonly pressureTransitionMs: number;
  readonly allocatable: NodeFacts['allocatable'];
}

const API_VERSION = 'kubelet.config.k8s.io/v1beta1';
const CRI_PORT: cri.Port = 10010;
/**
 * The flags that aren't in FLAG_FIELDS but shouldn't be reported as ignored. This file reads them all, except for
 * pod-infra-container-image, which a real kubelet ignores too.
 */
const EFFECTIVE_FLAGS =
  'bootstrap-kubeconfig cloud-provider config feature-gates hostname-override kubeconfig node-ip node-labels pod-infra-container-image';
/** The defaults for a kubelet without a configuration file. As in Kubernetes, they're older and less secure than the file's defaults. */
const FLAG_DEFAULTS: ConfigurationFile = Object.freeze({
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
  readOnlyPort: 10255,
});
/** The labels in the kubernetes.io and k8s.io domains that a kubelet may set on its own Node. */
const OWN_LABELS =
  /^(([^/]+\.)?(kubelet|node)\.kubernetes\.io\/.*|kubernetes\.io\/(hostname|os|arch)|beta\.kubernetes\.io\/(os|arch|instance-type)|(topology|failure-domain\.beta)\.kubernetes\.io\/(zone|region))$/;
/** The socket of containerd. */
const DEFAULT_RUNTIME_ENDPOINT = 'unix:///run/containerd/containerd.sock';

/** Reads the configuration file. Throws the kubelet's errors, and reports unknown fields to `warn`. */
function readConfiguration(files: Files, path: string, warn: (message: string) => void): ConfigurationFile {
  const failure = (reason: string): Error =>
    new Error(`failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error ${reason}`);
  if (!files.stat(path)) throw failure(`failed to read kubelet config file "${path}", error: open ${path}: no such file or directory`);
  if (files.stat(path)!.kind !== 'file') throw failure(`failed to read kubelet config file "${path}", error: read ${path}: is a directory`);
  if (files.readText(path) === '') throw failure(`kubelet config file "${path}" was empty`);
  let file: ConfigurationFile;
  try {
    file = (readYaml(files.readText(path)) ?? {}) as ConfigurationFile;
  } catch (error) {
    throw failure(`failed to decode: ${errorMessage(error)}`);
  }
  const problem =
    typeof file === 'object' ? typeProblem(file) : 'json: cannot unmarshal string into Go value of type map[string]interface {}';
  if (problem) throw failure(`failed to decode: ${problem}`);
  const { kind, apiVersion } = file as { kind?: string; apiVersion?: string };
  if (!kind || !apiVersion)
    throw failure(`failed to decode: Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${files.readText(path)}'`);
  if (kind !== 'KubeletConfiguration' || apiVersion !== API_VERSION)
    throw failure(
      `failed to decode: no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`,
    );
  const unknown = unknownFields(file).map((name) => `unknown field "${name}"`);
  if (unknown.length)
    warn(`"Using lenient decoding as strict decoding failed" err=${JSON.stringify(`strict decoding error: ${unknown.join(', ')}`)}`);
  return withAbsolutePaths(file, path.slice(0, path.lastIndexOf('/') + 1));
}

/** Resolves the relative paths in a configuration file against the file's own directory. */
function withAbsolutePaths(file: ConfigurationFile, directory: string): ConfigurationFile {
  const resolve = (holder: Record<string, unknown> | undefined, field: string): void => {
    const path = holder?.[field];
    if (holder && typeof path === 'string' && /^[^/]/.test(path)) holder[field] = directory + path;
  };
  for (const field of ['staticPodPath', 'tlsCertFile', 'tlsPrivateKeyFile', 'resolvConf']) resolve(file, field);
  resolve(file.authentication?.x509, 'clientCAFile');
  return file;
}

function maxRestartDelayOf({ crashLoopBackOff }: ConfigurationFile, release: Release): number {
  const period = release.has('KubeletCrashLoopBackOffMax') ? crashLoopBackOff?.maxContainerRestartPeriod : undefined;
  return parseDuration(String(period ?? '5m'));
}

/**
 * Returns the Kubernetes release with the configured feature gates applied. Throws the kubelet's error for a gate that the release lacks.
 */
function gatedRelease(release: Release, flags: Flags, file: ConfigurationFile, warn: (message: string) => void): Release {
  try {
    return configuredRelease(release, flags, warn, file['featureGates'] ?? {});
  } catch (error) {
    throw new Error(`failed to set feature gates from initial flags-based config: ${errorMessage(error)}`, { cause: error });
  }
}

/** Throws the kubelet's validation error for out-of-range values. */
function checkValues(file: ConfigurationFile, release: Release): void {
  const problems: string[] = [];
  const port = (name: string, flag: string): void => {
    const value = file[name];
    if (typeof value === 'number' && (value < 0 || value > 65_535))
      problems.push(`invalid configuration: ${name} (--${flag}) ${value} must be between 1 and 65535, inclusive`);
  };
  port('healthzPort', 'healthz-port');
  port('port', 'port');
  port('readOnlyPort', 'read-only-port');
  const counts = { kubeAPIBurst: 'kube-api-burst', kubeAPIQPS: 'kube-api-qps', maxPods: 'max-pods', podsPerCore: 'pods-per-core' };
  for (const [name, flag] of Object.entries(counts))
    if (numberOf(file[name], 0) < 0)
      problems.push(`invalid configuration: ${name} (--${flag}) ${numberOf(file[name], 0)} must not be a negative number`);
  if (numberOf(file['nodeLeaseDurationSeconds'], 0) < 0)
    problems.push('invalid configuration: nodeLeaseDurationSeconds must be greater than 0');
  const restartSeconds = maxRestartDelayOf(file, release) / 1000;
  if (restartSeconds < 1 || restartSeconds > 300)
    problems.push(
      `invalid configuration: CrashLoopBackOff.MaxContainerRestartPeriod (got: ${restartSeconds} seconds) must be set between 1s and 300s`,
    );
  if (problems.length)
    throw new Error(
      `failed to validate kubelet configuration, error: ${problems.length > 1 ? `[${problems.join(', ')}]` : problems[0]}, path: &TypeMeta{Kind:,APIVersion:,}`,
    );
}

/**
 * The minimum for any configured period. Each round of a kubelet's loops calls the API server, so a shorter one would use up the browser's
 * CPU.
 */
const PERIOD_MIN_MS = 100;

/** Reads a duration field. As in the real kubelet, zero means the default. */
function durationMs(value: unknown, fallbackMs: number): number {
  const ms = typeof value === 'string' ? parseDuration(value) : 0;
  return ms > 0 ? Math.max(ms, PERIOD_MIN_MS) : fallbackMs;
}

type Period = Extract<keyof typeof DEFAULTS, `${string}${'Frequency' | 'Period'}`>;
const periodMs = (file: ConfigurationFile, name: Period): number => durationMs(file[name], parseDuration(DEFAULTS[name]));

/** It defaults to the update frequency that is `written` in the file. The flag doesn't count, because flags are applied after the defaults. */
function reportFrequencyMs(file: ConfigurationFile, written: ConfigurationFile): number {
  const defaultMs = durationMs(written['nodeStatusUpdateFrequency'], parseDuration(DEFAULTS.nodeStatusReportFrequency));
  return durationMs(file['nodeStatusReportFrequency'], defaultMs);
}

const textOf = (value: unknown, fallback: string): string => (typeof value === 'string' && value !== '' ? value : fallback);
const numberOf = (value: unknown, fallback: number): number => (typeof value === 'number' && value !== 0 ? value : fallback);

/** Reads the command line. Throws an Error with the kubelet's text. */
function readFlags(argv: readonly string[], release: Release, warn: (message: string) => void): Flags {
  let flags: Flags;
  try {
    flags = parseFlags(argv, componentFlagSpecs('kubelet', release, [KUBELET_FLAGS]), { normalizesUnderscores: true });
  } catch (error) {
    throw new Error(`failed to parse kubelet flag: ${errorMessage(error)}`, { cause: error });
  }
  if (flags.args.length > 0) throw new Error(`unknown command ${flags.args[0]}`);
  const provider = flags.text('cloud-provider');
  if (provider && provider !== 'external')
    throw new Error(
      `failed to run Kubelet: cloud provider "${provider}" was specified, but built-in cloud providers are disabled. Please set --cloud-provider=external and migrate to an external cloud provider`,
    );
  const effective = EFFECTIVE_FLAGS.split(/\s+/);
  for (const name of flags.names) if (!effective.includes(name) && !FLAG_FIELDS[name]) warn(`Flag --${name} has no effect in this lab`);
  return flags;
}

/** The labels of `--node-labels`. Throws an Error with the kubelet's text. */
function nodeLabelsOf(flags: Flags): Record<string, string> {
  const labels = flags.list('node-labels').map((pair) => pair.split('=') as [string, string?]);
  const refused = labels.map(([key]) => key).filter((key) => /^([^/]+\.)?(kubernetes|k8s)\.io\//.test(key) && !OWN_LABELS.test(key));
  if (refused.length)
    throw new Error(
      `failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${refused.sort().join(' ')}]`,
    );
  const invalid = labels.flatMap(([key, value = '']) => [
    ...isQualifiedName(key).map((reason) => `'${key}' - ${reason}`),
    ...isValidLabelValue(value).map((reason) => `'${value}' - ${reason}`),
  ]);
  if (invalid.length) throw new Error(`failed to validate kubelet flags: invalid node labels: ${invalid.join('; ')}`);
  return Object.fromEntries(labels.map(([key, value]) => [key, value ?? '']));
}

function clusterDnsOf(file: ConfigurationFile, warn: (message: string) => void): string[] {
  return ((file['clusterDNS'] as unknown[] | undefined) ?? []).map(String).filter((address) => {
    if (isIpv4(address) || isIpv6(address)) return true;
    warn(`"Invalid clusterDNS IP" IP="${address}"`);
    return false;
  });
}

/** Returns the node's IP address. A `--node-ip` that isn't one of the machine's addresses is ignored with a warning. */
function nodeIpOf(flags: Flags, addresses: readonly string[], warn: (message: string) => void): string {
  const wanted = flags.text('node-ip').split(',');
  for (const given of wanted.filter((each) => !['', '0.0.0.0', '::', ...addresses].includes(each)))
    warn(
      isIpv4(given) || isIpv6(given)
        ? `"Failed to set some node status fields" err="failed to validate nodeIP: node IP: \\"${given}\\" not found in the host's network interfaces"`
        : `"Could not parse some node IP(s), ignoring them" IPs=["${given}"]`,
    );
  return wanted.find((each) => addresses.includes(each)) ?? addresses[0]!;
}

interface KubeletMachine extends Pick<MachineFacts, 'hostname' | 'address' | 'cpus' | 'memoryBytes' | 'storageBytes'> {
  readonly release?: Release;
  readonly extraAddresses?: readonly string[];
}

/** Builds the settings from `argv` (without the program's name), the configuration file and the machine. Throws the kubelet's errors. */
export function readSettings(
  argv: readonly string[],
  files: Files,
  machine: KubeletMachine,
  warn: (message: string) => void = () => undefined,
): KubeletSettings {
  const { release: installed = releaseNamed() } = machine;
  const flags = readFlags(argv, installed, warn);
  const configPath = flags.get('config');
  const written = configPath ? readConfiguration(files, configPath, warn) : FLAG_DEFAULTS;
  const release = gatedRelease(installed, flags, written, warn);
  for (const name of ignoredFields(written, release)) warn(`"${name}" in ${configPath} has no effect in this lab`);
  const file = withFlagValues(written, flags);
  checkValues(file, release);
  const cgroupDriver = textOf(file['cgroupDriver'], 'systemd');
  if (!['systemd', 'cgroupfs'].includes(cgroupDriver)) warn(`The cgroup driver "${cgroupDriver}" has no effect in this lab`);
  const thresholds = thresholdsOf(file, machine, warn);
  return {
    nodeName: (flags.get('hostname-override') || machine.hostname).toLowerCase(),
    nodeIp: nodeIpOf(flags, [machine.address, ...(machine.extraAddresses ?? [])], warn),
    release,
    flagz: flagzText('kubelet', release, flags),
    maxRestartDelayMs: maxRestartDelayOf(file, release),
    kubeconfigPath: flags.get('kubeconfig') ?? '',
    bootstrapKubeconfigPath: flags.get('bootstrap-kubeconfig') ?? '',
    staticPodPath: textOf(file['staticPodPath'], ''),
    staticPodUrl: textOf(file['staticPodURL'], ''),
    httpCheckFrequencyMs: periodMs(file, 'httpCheckFrequency'),
    configuration: file,
    clusterDns: clusterDnsOf(file, warn),
    clusterDomain: textOf(file['clusterDomain'], ''),
    runtimeEndpoint: textOf(file['containerRuntimeEndpoint'], DEFAULT_RUNTIME_ENDPOINT),
    criPort: CRI_PORT,
    port: numberOf(file['port'], DEFAULTS.port),
    healthzPort: file['healthzPort'] === 0 ? 0 : numberOf(file['healthzPort'], DEFAULTS.healthzPort),
    readOnlyPort: numberOf(file['readOnlyPort'], 0),
    clientCaPath: textOf(file.authentication?.x509?.clientCAFile, ''),
    certificatePath: textOf(file['tlsCertFile'], '/var/lib/kubelet/pki/kubelet.crt'),
    keyPath: textOf(file['tlsPrivateKeyFile'], '/var/lib/kubelet/pki/kubelet.key'),
    allowedUnsafeSysctls: (file['allowedUnsafeSysctls'] as string[] | undefined) ?? [],
    rateLimit: rateLimitOf(file['kubeAPIQPS'], file['kubeAPIBurst'], { qps: DEFAULTS.kubeAPIQPS, burst: DEFAULTS.kubeAPIBurst }),
    maxPods: Math.min(numberOf(file['maxPods'], DEFAULTS.maxPods), numberOf(file['podsPerCore'], Infinity) * machine.cpus),
    nodeStatusUpdateFrequencyMs: periodMs(file, 'nodeStatusUpdateFrequency'),
    nodeStatusReportFrequencyMs: reportFrequencyMs(file, written),
    leaseDurationSeconds: numberOf(file['nodeLeaseDurationSeconds'], DEFAULTS.nodeLeaseDurationSeconds),
    syncFrequencyMs: periodMs(file, 'syncFrequency'),
    fileCheckFrequencyMs: periodMs(file, 'fileCheckFrequency'),
    nodeLabels: nodeLabelsOf(flags),
    taints: (file['registerWithTaints'] as KubeletSettings['taints'] | undefined) ?? [],
    hasCloudProvider: flags.get('cloud-provider') === 'external',
    providerId: textOf(file['providerID'], ''),
    registersNode: file['registerNode'] !== false,
    rotatesCertificates: file['rotateCertificates'] === true,
    requestsServingCertificate: file['serverTLSBootstrap'] === true,
    hasGivenCertificate: Boolean(file['tlsCertFile'] || file['tlsPrivateKeyFile']),
    cgroupDriver,
    failsWithSwap: file['failSwapOn'] !== false,
    resolvConfPath: (file['resolvConf'] as string | undefined) ?? DEFAULTS.resolvConf,
    hasServer: file['enableServer'] !== false,
    address: textOf(file['address'], DEFAULTS.address).replace(/^::$/, '0.0.0.0'),
    healthzAddress: textOf(file['healthzBindAddress'], DEFAULTS.healthzBindAddress),
    allowsAnonymous: file.authentication?.anonymous?.enabled === true,
    acceptsTokens: file.authentication?.webhook?.enabled !== false,
    authorizationMode: textOf(file.authorization?.mode, DEFAULTS.authorization.mode),
    thresholds,
    pressureTransitionMs: periodMs(file, 'evictionPressureTransitionPeriod'),
    allocatable: allocatableOf(file, machine, thresholds, warn),
  };
}
