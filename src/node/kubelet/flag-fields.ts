/** The kubelet's flags that set a field of its configuration. As on a real kubelet, a flag overrides the file. */
import type { Flags } from '#stdlib';

/** A KubeletConfiguration whose fields have been checked for their types. */
export type ConfigurationFile = Record<string, unknown> & {
  authentication?: { x509?: { clientCAFile?: string }; anonymous?: { enabled?: boolean }; webhook?: { enabled?: boolean } };
  crashLoopBackOff?: { maxContainerRestartPeriod?: string | number } | null;
  authorization?: { mode?: string };
};

type FlagReader = (flags: Flags, name: string) => unknown;

const text: FlagReader = (flags, name) => flags.get(name);
const bool: FlagReader = (flags, name) => flags.on(name);
const number: FlagReader = (flags, name) => flags.number(name);
const list: FlagReader = (flags, name) => flags.list(name);
const pairs =
  (separator: string): FlagReader =>
  (flags, name) =>
    Object.fromEntries(
      flags.list(name).map((pair) => {
        const [key = '', value] = pair.split(separator);
        if (value !== undefined) return [key.trim(), value.trim()];
        throw new Error(
          `failed to parse kubelet flag: invalid argument "${flags.text(name)}" for "--${name}" flag: malformed pair, expect string${separator}string`,
        );
      }),
    );
const TAINT_EFFECTS: readonly string[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const taints: FlagReader = (flags, name) =>
  flags.list(name).map((taint) => {
    const [pair = '', effect = ''] = taint.split(/:(?=[^:]*$)/);
    const [key = '', value] = pair.split('=');
    if (!TAINT_EFFECTS.includes(effect)) {
      const reason = taint.includes(':') ? `invalid taint effect: ${effect}, unsupported taint effect` : `invalid taint spec: ${taint}`;
      throw new Error(`failed to parse kubelet flag: invalid argument "${flags.text(name)}" for "--${name}" flag: ${reason}`);
    }
    return { key, ...(value && { value }), effect };
  });

/** Each flag that has an effect, with the path of its field. */
export const FLAG_FIELDS: Readonly<Record<string, readonly [string, FlagReader]>> = Object.freeze({
  address: ['address', text],
  'allowed-unsafe-sysctls': ['allowedUnsafeSysctls', list],
  'anonymous-auth': ['authentication.anonymous.enabled', bool],
  'authentication-token-webhook': ['authentication.webhook.enabled', bool],
  'authorization-mode': ['authorization.mode', text],
  'cgroup-driver': ['cgroupDriver', text],
  'client-ca-file': ['authentication.x509.clientCAFile', text],
  'cluster-dns': ['clusterDNS', list],
  'cluster-domain': ['clusterDomain', text],
  'container-runtime-endpoint': ['containerRuntimeEndpoint', text],
  'enable-server': ['enableServer', bool],
  'eviction-hard': ['evictionHard', pairs('<')],
  'eviction-pressure-transition-period': ['evictionPressureTransitionPeriod', text],
  'eviction-soft': ['evictionSoft', pairs('<')],
  'eviction-soft-grace-period': ['evictionSoftGracePeriod', pairs('=')],
  'fail-swap-on': ['failSwapOn', bool],
  'file-check-frequency': ['fileCheckFrequency', text],
  'healthz-bind-address': ['healthzBindAddress', text],
  'healthz-port': ['healthzPort', number],
  'http-check-frequency': ['httpCheckFrequency', text],
  'kube-reserved': ['kubeReserved', pairs('=')],
  'manifest-url': ['staticPodURL', text],
  'kube-api-burst': ['kubeAPIBurst', number],
  'kube-api-qps': ['kubeAPIQPS', number],
  'max-pods': ['maxPods', number],
  'node-status-update-frequency': ['nodeStatusUpdateFrequency', text],
  'pod-manifest-path': ['staticPodPath', text],
  'pods-per-core': ['podsPerCore', number],
  port: ['port', number],
  'provider-id': ['providerID', text],
  'read-only-port': ['readOnlyPort', number],
  'register-node': ['registerNode', bool],
  'register-with-taints': ['registerWithTaints', taints],
  'resolv-conf': ['resolvConf', text],
  'rotate-certificates': ['rotateCertificates', bool],
  'rotate-server-certificates': ['serverTLSBootstrap', bool],
  'sync-frequency': ['syncFrequency', text],
  'system-reserved': ['systemReserved', pairs('=')],
  'tls-cert-file': ['tlsCertFile', text],
  'tls-private-key-file': ['tlsPrivateKeyFile', text],
});

function withValue(object: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const fields = (object ?? {}) as Record<string, unknown>;
  return { ...fields, [key]: withValue(fields[key], rest, value) };
}

/** Returns the configuration with the flags' values in it. Throws an Error with the kubelet's text. */
export function withFlagValues(file: ConfigurationFile, flags: Flags): ConfigurationFile {
  return flags.names.reduce((merged, name) => {
    const [path, read] = FLAG_FIELDS[name] ?? [];
    return path && read ? (withValue(merged, path.split('.'), read(flags, name)) as ConfigurationFile) : merged;
  }, file);
}
