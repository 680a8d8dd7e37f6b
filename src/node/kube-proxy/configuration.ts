/** Reads the fields of KubeProxyConfiguration (kubeproxy.config.k8s.io/v1alpha1) that the lab supports. */
import { rateLimitOf, type RateLimit } from '#client';
import { parseDuration, type Flags } from '#stdlib';
import { readYaml } from '#stdlib/yaml';

const MODES = ['iptables', 'ipvs', 'nftables'] as const;
type ProxyMode = (typeof MODES)[number];

export interface ProxyConfiguration {
  /** The path of the kubeconfig. If it's empty, kube-proxy uses its pod's service account. */
  readonly kubeconfig: string;
  readonly rateLimit: RateLimit | undefined;
  readonly mode: ProxyMode;
  /** Whether the configuration names no mode. */
  readonly isModeDefaulted: boolean;
  /** The IPVS scheduler. */
  readonly scheduler: string;
  /** The pod CIDR, or empty if it isn't configured. */
  readonly clusterCidr: string;
  readonly masqueradeAll: boolean;
  readonly hostnameOverride: string;
  readonly healthzBindAddress: string;
  readonly metricsBindAddress: string;
  /** The minimum time between rule syncs. */
  readonly minSyncPeriodMs: number;
  /** The maximum time between rule syncs. */
  readonly syncPeriodMs: number;
  readonly featureGates: object;
  /** The fields that the file sets and the lab doesn't act on. */
  readonly ignored: readonly string[];
}

interface ModeSection {
  minSyncPeriod?: string | null;
  syncPeriod?: string | null;
  masqueradeAll?: boolean;
  scheduler?: string;
}

interface ConfigurationFile extends Partial<Record<ProxyMode, ModeSection | null>> {
  kind?: string;
  mode?: string;
  hostnameOverride?: string;
  healthzBindAddress?: string;
  metricsBindAddress?: string;
  clientConnection?: { kubeconfig?: string; qps?: unknown; burst?: unknown } | null;
  clusterCIDR?: string;
  featureGates?: object | null;
}

/** Parses a duration, and uses `fallback` if it's missing or zero. kubeadm writes `0s` to mean the default. */
const durationOr = (text: string | null | undefined, fallback: string): number =>
  parseDuration(text && text !== '0s' && text !== '0' ? text : fallback);

const EFFECTIVE_FIELD =
  /^(apiVersion|kind|mode|featureGates\.\w+|clusterCIDR|hostnameOverride|(healthz|metrics)BindAddress|clientConnection\.(kubeconfig|qps|burst)|ipvs\.scheduler|\w+\.(minSyncPeriod|syncPeriod|masqueradeAll))$/;
/** The zero values that kubeadm writes to mean "use the default". */
const DEFAULT_VALUES: readonly unknown[] = [null, false, 0, '', '0', '0s', '0.0.0.0'];

/** Returns the paths of the fields that aren't left at their default. */
const setFields = (section: object, prefix = ''): string[] =>
  Object.entries(section).flatMap(([name, value]: [string, unknown]) => {
    if (DEFAULT_VALUES.includes(value)) return [];
    if (Array.isArray(value)) return value.length > 0 ? prefix + name : [];
    return typeof value === 'object' ? setFields(value!, `${prefix}${name}.`) : prefix + name;
  });

/** Reads the configuration. Throws an Error for another kind of file or a mode that does not exist. */
export function parseProxyConfiguration(text: string): ProxyConfiguration {
  const file = (readYaml(text) ?? {}) as ConfigurationFile;
  if (file.kind !== 'KubeProxyConfiguration')
    throw new Error(`no kind "${file.kind ?? ''}" is registered for version "kubeproxy.config.k8s.io/v1alpha1"`);
  return configurationOf(file);
}

/** Builds the configuration from flags, for a kube-proxy without `--config`. */
export function configurationOfFlags(flags: Flags): ProxyConfiguration {
  const periods = (mode: string): ModeSection => ({
    syncPeriod: flags.get(`${mode}-sync-period`),
    minSyncPeriod: flags.get(`${mode}-min-sync-period`),
  });
  const withPort = (name: string, port: number): string | undefined => flags.get(name)?.replace(/^[^:]+$/, `$&:${port}`);
  const iptables = { ...periods('iptables'), masqueradeAll: flags.on('masquerade-all') };
  return configurationOf({
    mode: flags.get('proxy-mode'),
    clientConnection: {
      kubeconfig: flags.get('kubeconfig'),
      qps: flags.number('kube-api-qps', 0),
      burst: flags.number('kube-api-burst', 0),
    },
    clusterCIDR: flags.get('cluster-cidr'),
    healthzBindAddress: withPort('healthz-bind-address', 10_256),
    metricsBindAddress: withPort('metrics-bind-address', 10_249),
    iptables,
    nftables: iptables,
    ipvs: { ...periods('ipvs'), scheduler: flags.get('ipvs-scheduler') },
  });
}

function configurationOf(file: ConfigurationFile): ProxyConfiguration {
  const mode = MODES.find((each) => each === (file.mode || 'iptables'));
  if (!mode)
    throw new Error(
      `KubeProxyConfiguration.mode: Invalid value: "${file.mode}": must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])`,
    );
  return {
    kubeconfig: file.clientConnection?.kubeconfig ?? '',
    rateLimit: rateLimitOf(file.clientConnection?.qps, file.clientConnection?.burst, { qps: 5, burst: 10 }),
    mode,
    isModeDefaulted: !file.mode,
    scheduler: file.ipvs?.scheduler || 'rr',
    clusterCidr: file.clusterCIDR ?? '',
    masqueradeAll: file[mode === 'nftables' ? mode : 'iptables']?.masqueradeAll === true,
    hostnameOverride: file.hostnameOverride ?? '',
    healthzBindAddress: file.healthzBindAddress || '0.0.0.0:10256',
    metricsBindAddress: file.metricsBindAddress || '127.0.0.1:10249',
    minSyncPeriodMs: durationOr(file[mode]?.minSyncPeriod, '1s'),
    syncPeriodMs: durationOr(file[mode]?.syncPeriod, '30s'),
    featureGates: file.featureGates ?? {},
    ignored: setFields(file).filter((field) => !EFFECTIVE_FIELD.test(field)),
  };
}

/** Splits a bind address. Throws Go's error if the port is missing. */
export function splitHostPort(text: string): { address: string; port: number } {
  const colon = text.lastIndexOf(':');
  const port = Number(text.slice(colon + 1));
  if (colon < 0 || !Number.isInteger(port)) throw new Error(`address ${text}: missing port in address`);
  return { address: text.slice(0, colon) || '0.0.0.0', port };
}
