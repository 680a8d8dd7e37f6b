/** Declares the flags that Kubernetes' components share, with the types that their real `--help` shows, and parses a command line. */
import { availableIn, type Availability, type Release } from '#releases';
import { declareFlags, FlagError, parseFlags, quoteGo, type FlagNames, type Flags, type FlagSpec } from '#stdlib';

export const COMPONENT_FLAGS: FlagNames = Object.freeze({
  bool: 'help,h log-json-split-stream log-text-split-stream version',
  level: 'v,v',
  duration: 'log-flush-frequency',
  array: 'feature-gates',
  string: 'log-json-info-buffer-size log-text-info-buffer-size logging-format vmodule',
});

/** The flags of the control plane's components, which all serve HTTPS. */
export const SERVING_FLAGS: FlagNames = Object.freeze({
  bool: 'contention-profiling disable-http2-serving permit-address-sharing permit-port-sharing profiling',
  int: 'http2-max-streams-per-connection secure-port',
  duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl`,
  ip: 'bind-address',
  list: `disabled-metrics emulated-version requestheader-allowed-names requestheader-extra-headers-prefix
    requestheader-group-headers requestheader-uid-headers requestheader-username-headers tls-cipher-suites`,
  string: `allow-metric-labels allow-metric-labels-manifest cert-dir client-ca-file requestheader-client-ca-file
    show-hidden-metrics-for-version tls-cert-file tls-min-version tls-private-key-file tls-sni-cert-key`,
});

/** The flags of the components that elect a leader. */
export const LEADER_FLAGS: FlagNames = Object.freeze({
  bool: 'authentication-skip-lookup authentication-tolerate-lookup-failure leader-elect',
  int32: 'kube-api-burst',
  float: 'kube-api-qps',
  duration: 'leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period',
  list: 'authorization-always-allow-paths',
  string: `authentication-kubeconfig authorization-kubeconfig kube-api-content-type kubeconfig leader-elect-resource-lock
    leader-elect-resource-name leader-elect-resource-namespace master`,
});

/** The flags that only some releases have. The components' own flag tables leave them out. */
const CHANGED_FLAGS: readonly (Availability & { readonly components: readonly string[]; readonly flags: FlagNames })[] = [
  { components: ['kubelet'], until: 'kubeletLegacyFlagsRemoved', flags: { bool: 'register-schedulable', string: 'cloud-config' } },
  { components: ['kubelet'], until: 'podInfraImageFlagRemoved', flags: { string: 'pod-infra-container-image' } },
  {
    components: ['kube-apiserver'],
    since: 'coordinatedLeadershipFlags',
    flags: { duration: 'coordinated-leadership-lease-duration coordinated-leadership-renew-deadline coordinated-leadership-retry-period' },
  },
  {
    components: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
    since: 'minCompatibilityVersionFlag',
    flags: { list: 'min-compatibility-version' },
  },
  { components: ['kube-controller-manager'], since: 'resourceClaimSyncsFlag', flags: { int32: 'concurrent-resourceclaim-syncs' } },
  {
    components: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
    since: 'tlsCurvesFlag',
    flags: { list: 'tls-curve-preferences' },
  },
  { components: ['kube-controller-manager'], since: 'disruptionSyncsFlag', flags: { int32: 'concurrent-disruption-syncs' } },
  { components: ['kube-controller-manager'], until: 'serviceSyncsFlagRemoved', flags: { int32: 'concurrent-service-syncs' } },
  {
    components: ['kubelet'],
    until: 'cadvisorFlagsRemoved',
    flags: {
      bool: 'enable-load-reader log-cadvisor-usage storage-driver-secure',
      int: 'application-metrics-count-limit',
      duration: 'global-housekeeping-interval storage-driver-buffer-duration',
      string: `boot-id-file container-hints containerd containerd-namespace event-storage-age-limit event-storage-event-limit
        machine-id-file storage-driver-db storage-driver-host storage-driver-password storage-driver-table
        storage-driver-user`,
    },
  },
];

const changedFlagsOf = (component: string, release: Release): FlagSpec[] =>
  availableIn(release, CHANGED_FLAGS).flatMap(({ components, flags }) => (components.includes(component) ? declareFlags(flags) : []));

/** Returns every flag that a component accepts in a release. */
export const componentFlagSpecs = (component: string, release: Release, tables: readonly FlagNames[]): FlagSpec[] => [
  ...[COMPONENT_FLAGS, ...tables].flatMap(declareFlags),
  ...changedFlagsOf(component, release),
];

/**
 * Drops the program's own name if it's the first argument. Manifests may start `args` with it, because the real images run whatever comes
 * first.
 */
export const withoutProgramName = (name: string, argv: readonly string[]): readonly string[] =>
  argv[0]?.split('/').at(-1) === name ? argv.slice(1) : argv;

/** Reads the command line of a component that has the flags of `tables` and takes no arguments. Throws FlagError. */
export function parseComponentFlags(name: string, release: Release, argv: readonly string[], tables: readonly FlagNames[]): Flags {
  const specs = componentFlagSpecs(name, release, tables);
  const flags = parseFlags(withoutProgramName(name, argv), specs, { normalizesUnderscores: true });
  if (flags.args.some((arg) => arg !== ''))
    throw new FlagError(`"${name}" does not take any arguments, got [${flags.args.map(quoteGo).join(' ')}]`);
  return flags;
}

/** Returns the warning about the flags that a component hasn't used. Call it once the component has read its settings. */
export function unusedFlagsWarning(flags: Flags): string | undefined {
  const names = flags.unread().map((name) => `--${name}`);
  return names.length > 0 ? `These flags have no effect in this lab: ${names.join(', ')}` : undefined;
}

/** Whether the command line has `--help` or `--version`. Returns false if it can't be parsed, so that the component reports the error. */
export function hasFlag(flag: 'help' | 'version', argv: readonly string[]): boolean {
  if (!argv.some((arg) => /^-(?:h|-help|-version)/.test(arg))) return false;
  const args = argv.map((arg) => (arg === '--version=raw' ? '--version' : arg));
  try {
    return parseFlags(args, declareFlags({ bool: 'help,h version' }), { keepsUnknown: true }).on(flag);
  } catch (error) {
    if (error instanceof FlagError) return false;
    throw error;
  }
}
