/** Builds the response of /configz: the configuration that the kubelet started with, including its flags and the defaults. */
import { formatDuration, tryParseDuration } from '#stdlib';
import { unknownFields } from '../configuration-fields.ts';
import type { KubeletSettings } from '../configuration.ts';

type Fields = Readonly<Record<string, unknown>>;

const EVICTION_HARD = {
  'imagefs.available': '15%',
  'imagefs.inodesFree': '5%',
  'memory.available': '100Mi',
  'nodefs.available': '10%',
  'nodefs.inodesFree': '5%',
};

const DEFAULTS: Fields = {
  enableServer: true,
  podLogsDir: '/var/log/pods',
  syncFrequency: '1m0s',
  fileCheckFrequency: '20s',
  httpCheckFrequency: '20s',
  address: '0.0.0.0',
  port: 10250,
  authentication: { x509: {}, webhook: { enabled: true, cacheTTL: '2m0s' }, anonymous: { enabled: false } },
  authorization: { mode: 'Webhook', webhook: { cacheAuthorizedTTL: '5m0s', cacheUnauthorizedTTL: '30s' } },
  registryPullQPS: 5,
  registryBurst: 10,
  eventRecordQPS: 50,
  eventBurst: 100,
  enableDebuggingHandlers: true,
  healthzPort: 10248,
  healthzBindAddress: '127.0.0.1',
  oomScoreAdj: -999,
  streamingConnectionIdleTimeout: '4h0m0s',
  nodeStatusUpdateFrequency: '10s',
  nodeStatusReportFrequency: '5m0s',
  nodeLeaseDurationSeconds: 40,
  imageMinimumGCAge: '2m0s',
  imageMaximumGCAge: '0s',
  imageGCHighThresholdPercent: 85,
  imageGCLowThresholdPercent: 80,
  volumeStatsAggPeriod: '1m0s',
  cgroupsPerQOS: true,
  cpuManagerPolicy: 'none',
  cpuManagerReconcilePeriod: '10s',
  memoryManagerPolicy: 'None',
  topologyManagerPolicy: 'none',
  topologyManagerScope: 'container',
  runtimeRequestTimeout: '2m0s',
  hairpinMode: 'promiscuous-bridge',
  maxPods: 110,
  podPidsLimit: -1,
  resolvConf: '/etc/resolv.conf',
  cpuCFSQuota: true,
  cpuCFSQuotaPeriod: '100ms',
  nodeStatusMaxImages: 50,
  maxOpenFiles: 1_000_000,
  kubeAPIQPS: 50,
  kubeAPIBurst: 100,
  serializeImagePulls: true,
  evictionPressureTransitionPeriod: '5m0s',
  mergeDefaultEvictionSettings: false,
  enableControllerAttachDetach: true,
  makeIPTablesUtilChains: true,
  iptablesMasqueradeBit: 14,
  iptablesDropBit: 15,
  failSwapOn: true,
  memorySwap: {},
  containerLogMaxSize: '10Mi',
  containerLogMaxFiles: 5,
  configMapAndSecretChangeDetectionStrategy: 'Watch',
  enforceNodeAllocatable: ['pods'],
  volumePluginDir: '/usr/libexec/kubernetes/kubelet-plugins/volume/exec/',
  logging: { format: 'text', flushFrequency: '5s', verbosity: 0 },
  enableSystemLogHandler: true,
  enableSystemLogQuery: false,
  shutdownGracePeriod: '0s',
  shutdownGracePeriodCriticalPods: '0s',
  enableProfilingHandler: true,
  enableDebugFlagsHandler: true,
  seccompDefault: false,
  memoryThrottlingFactor: 0.9,
  registerNode: true,
  localStorageCapacityIsolation: true,
};

/** Matches the fields in which 0 or '' is a real value, because they're pointers in Go. In any other field, it means the default. */
const KEEPS_ZERO = /QPS$|Percent$|Bit$|^(healthzPort|oomScoreAdj|podPidsLimit|resolvConf|nodeStatusMaxImages)$/;

function withDefault(value: unknown, fallback: unknown, name = ''): unknown {
  if (value === undefined || value === null || ([0, '', '0s'].includes(value as string) && !KEEPS_ZERO.test(name))) return fallback;
  if (typeof fallback === 'object' && !Array.isArray(fallback)) {
    const [given, defaults] = [value as Fields, fallback as Fields];
    return Object.fromEntries(Object.keys({ ...defaults, ...given }).map((key) => [key, withDefault(given[key], defaults[key], key)]));
  }
  const ms = typeof value === 'string' && typeof fallback === 'string' ? tryParseDuration(value) : undefined;
  return ms === undefined ? value : formatDuration(ms);
}

export function configz(settings: KubeletSettings): { kubeletconfig: unknown } {
  const file = settings.configuration;
  const hidden = ['apiVersion', 'kind', ...unknownFields(file)];
  const given = {
    ...Object.fromEntries(Object.entries(file).filter(([name]) => !hidden.includes(name))),
    ...(!settings.requestsServingCertificate && { tlsCertFile: settings.certificatePath, tlsPrivateKeyFile: settings.keyPath }),
    nodeStatusReportFrequency: formatDuration(settings.nodeStatusReportFrequencyMs),
    cgroupDriver: settings.cgroupDriver,
    containerRuntimeEndpoint: settings.runtimeEndpoint,
    evictionHard: {
      ...(file['evictionHard'] && !file['mergeDefaultEvictionSettings'] ? {} : EVICTION_HARD),
      ...(file['evictionHard'] as Fields),
    },
  };
  return { kubeletconfig: withDefault(given, DEFAULTS) };
}
