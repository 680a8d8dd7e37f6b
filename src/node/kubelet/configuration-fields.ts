/** The fields of KubeletConfiguration (kubelet.config.k8s.io/v1beta1) and their types, as Go's decoder checks them. */
import { tryParseDuration } from '#stdlib';
import type { Release } from '#releases';
import { FLAG_FIELDS } from './flag-fields.ts';

type FieldType = 'string' | 'bool' | 'int32' | 'int64' | 'float64' | 'duration' | 'list' | 'map';

const named = (type: FieldType, names: string): Record<string, FieldType> =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, type]));

const FIELDS: Readonly<Record<string, FieldType>> = {
  ...named(
    'string',
    `apiVersion kind address cgroupDriver cgroupRoot clusterDomain containerLogMaxSize containerRuntimeEndpoint cpuManagerPolicy
    hairpinMode healthzBindAddress imagePullCredentialsVerificationPolicy imageServiceEndpoint kubeReservedCgroup kubeletCgroups memoryManagerPolicy
    podCIDR podLogsDir providerID reservedSystemCPUs resolvConf showHiddenMetricsForVersion staticPodPath staticPodURL systemCgroups
    systemReservedCgroup tlsCertFile tlsMinVersion tlsPrivateKeyFile topologyManagerPolicy topologyManagerScope volumePluginDir`,
  ),
  ...named(
    'bool',
    `cgroupsPerQOS cpuCFSQuota enableContentionProfiling enableControllerAttachDetach
    enableDebugFlagsHandler enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler enableSystemLogQuery failCgroupV1
    failSwapOn localStorageCapacityIsolation makeIPTablesUtilChains mergeDefaultEvictionSettings
    protectKernelDefaults registerNode rotateCertificates runOnce seccompDefault
    serializeImagePulls serverTLSBootstrap singleProcessOOMKill`,
  ),
  ...named(
    'int32',
    `containerLogMaxFiles containerLogMaxWorkers eventBurst eventRecordQPS evictionMaxPodGracePeriod healthzPort imageGCHighThresholdPercent
    imageGCLowThresholdPercent iptablesDropBit iptablesMasqueradeBit kubeAPIBurst kubeAPIQPS maxParallelImagePulls maxPods nodeLeaseDurationSeconds
    nodeStatusMaxImages oomScoreAdj podsPerCore port readOnlyPort registryBurst registryPullQPS`,
  ),
  ...named('int64', 'maxOpenFiles podPidsLimit'),
  ...named('float64', 'memoryThrottlingFactor'),
  ...named(
    'duration',
    `containerLogMonitorInterval cpuCFSQuotaPeriod cpuManagerReconcilePeriod evictionPressureTransitionPeriod fileCheckFrequency
    httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency nodeStatusUpdateFrequency runtimeRequestTimeout
    shutdownGracePeriod shutdownGracePeriodCriticalPods streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod`,
  ),
  ...named(
    'list',
    `allowedUnsafeSysctls clusterDNS enforceNodeAllocatable preloadedImagesVerificationAllowlist registerWithTaints reservedMemory
    shutdownGracePeriodByPodPriority tlsCipherSuites`,
  ),
  ...named(
    'map',
    `authentication authorization cpuManagerPolicyOptions crashLoopBackOff evictionHard evictionMinimumReclaim evictionSoft evictionSoftGracePeriod
    featureGates kubeReserved logging memorySwap qosReserved staticPodURLHeader systemReserved topologyManagerPolicyOptions tracing userNamespaces`,
  ),
  configMapAndSecretChangeDetectionStrategy: 'string',
};

/** The type names in Go's errors, where they differ from FieldType. */
const GO_TYPES: Partial<Record<FieldType, string>> = { list: '[]string', map: 'map[string]string' };

const jsonType = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value === 'object' ? 'object' : typeof value;

function fits(type: FieldType, value: unknown): boolean {
  switch (type) {
    case 'string':
    case 'duration':
      return typeof value === 'string';
    case 'bool':
      return typeof value === 'boolean';
    case 'int32':
    case 'int64':
      return Number.isInteger(value);
    case 'float64':
      return typeof value === 'number';
    case 'list':
      return Array.isArray(value);
    case 'map':
      return typeof value === 'object' && !Array.isArray(value);
  }
}

/** The types of the fields inside `authentication` and `authorization`. Their cache TTLs are accepted, but have no effect in the lab. */
const NESTED_TYPES: Readonly<Record<string, FieldType>> = {
  ...named('map', 'authentication.anonymous authentication.webhook authentication.x509 authorization.webhook'),
  ...named('bool', 'authentication.anonymous.enabled authentication.webhook.enabled'),
  ...named('string', 'authentication.x509.clientCAFile authorization.mode'),
  ...named(
    'duration',
    'authentication.webhook.cacheTTL authorization.webhook.cacheAuthorizedTTL authorization.webhook.cacheUnauthorizedTTL',
  ),
};
const TYPES: ReadonlyMap<string, FieldType> = new Map(Object.entries({ ...FIELDS, ...NESTED_TYPES }));

/** Lists a file's fields as pairs of dotted path and value. It only descends into `authentication` and `authorization`. */
const entriesOf = (fields: object, prefix = ''): (readonly [string, unknown])[] =>
  Object.entries(fields).flatMap(([name, value]: [string, unknown]) => {
    const path = prefix + name;
    const isNested = /^auth/.test(path) && TYPES.get(path) === 'map' && value !== null && fits('map', value);
    return [[path, value] as const, ...(isNested ? entriesOf(value as object, `${path}.`) : [])];
  });

/** Returns the paths of unknown fields, which the kubelet ignores. */
export const unknownFields = (file: Readonly<Record<string, unknown>>): string[] =>
  entriesOf(file).flatMap(([path]) => (TYPES.has(path) ? [] : [path]));

/** The fields that the lab supports besides those that a flag can set, which FLAG_FIELDS lists. */
const FILE_ONLY_FIELDS =
  'apiVersion kind featureGates mergeDefaultEvictionSettings nodeLeaseDurationSeconds nodeStatusReportFrequency'.split(' ');
const STRING_MAPS = 'evictionHard evictionSoft evictionSoftGracePeriod kubeReserved systemReserved'.split(' ');

/** Whether a value means "use the default", like the zero values that kubeadm writes. */
const isUnset = (value: unknown): boolean =>
  typeof value === 'object' ? Object.values(value ?? {}).every(isUnset) : [0, '', '0', '0s'].includes(value as string);

/** The real fields that the file sets and the lab doesn't act on. */
export function ignoredFields(file: Readonly<Record<string, unknown>>, release: Release): string[] {
  const effective = new Set([...FILE_ONLY_FIELDS, ...Object.values(FLAG_FIELDS).map(([path]) => path.split('.')[0])]);
  if (release.has('KubeletCrashLoopBackOffMax')) effective.add('crashLoopBackOff');
  return Object.entries(file)
    .filter(([name, value]) => Object.hasOwn(FIELDS, name) && !effective.has(name) && !isUnset(value))
    .map(([name]) => name)
    .concat(entriesOf(file).flatMap(([path, value]) => (NESTED_TYPES[path] === 'duration' && !isUnset(value) ? [path] : [])));
}

/** Validates the content of a value that has the right type. */
function contentProblem(name: string, type: FieldType, value: unknown): string | undefined {
  if (type === 'duration' && tryParseDuration(value as string) === undefined) return `time: invalid duration "${value as string}"`;
  const other = STRING_MAPS.includes(name) ? Object.values(value as object).find((each) => typeof each !== 'string') : undefined;
  return other === undefined
    ? undefined
    : `json: cannot unmarshal ${jsonType(other)} into Go struct field KubeletConfiguration.${name} of type string`;
}

/** Returns the Go decoder's error for the first invalid field, if any. */
export function typeProblem(file: Readonly<Record<string, unknown>>): string | undefined {
  for (const [name, value] of entriesOf(file)) {
    const type = TYPES.get(name);
    if (!type || value === null) continue;
    if (fits(type, value)) {
      const problem = contentProblem(name, type, value);
      if (problem) return problem;
      continue;
    }
    const given = typeof value === 'number' && !Number.isInteger(value) ? `number ${value}` : jsonType(value);
    if (type === 'duration') return `json: cannot unmarshal ${given} into Go value of type string`;
    return `json: cannot unmarshal ${given} into Go struct field KubeletConfiguration.${name} of type ${GO_TYPES[type] ?? type}`;
  }
  return undefined;
}
