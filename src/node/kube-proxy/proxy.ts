/**
 * kube-proxy watches Services and EndpointSlices, and keeps the kernel's Service rules in sync with them. It models the iptables, ipvs and
 * nftables modes. Conntrack cleanup and nodePortAddresses aren't simulated.
 */
import type { Node } from '#api';
import {
  configuredRelease,
  flagzText,
  statuszPage,
  inClusterConfig,
  informerFactory,
  klogTelemetry,
  readKubeconfig,
  parseComponentFlags,
  resources,
  restClient,
  seriesEventRecorder,
  serveComponent,
  unusedFlagsWarning,
  throttling,
  userAgentOf,
  withRelativePaths,
  type Informer,
  type InformerFactory,
  type RestClient,
  type RestConfig,
} from '#client';
import { releaseOf, type Release } from '#releases';
import { exposeProcessMetrics, type HttpAnswer, type Process, type Program, type ServiceRule, type Telemetry } from '#host';
import { errorMessage } from '#stdlib';
import { configurationOfFlags, parseProxyConfiguration, splitHostPort, type ProxyConfiguration } from './configuration.ts';
import { ENDPOINT_LOG_LEVEL, endpointLog } from './endpoint-log.ts';
import { filterRulesOf, removeFilterRules } from './filter-rules.ts';
import { PROXY_FLAGS } from './flag-types.ts';
import { planServiceRules } from './rules.ts';
import { planHealthChecks, serveHealthChecks } from './service-health.ts';
import { syncRunner } from './sync-runner.ts';

const OWNER = 'kube-proxy';
const DEFAULT_MODE_WARNING =
  "No kube-proxy mode specified: defaulting to 'iptables'. Note that in Kubernetes 1.40 the default mode will switch to 'nftables'. If you wish to continue using 'iptables' mode, you must explicitly specify 'mode: iptables' in the kube-proxy config file, or '--proxy-mode iptables' on the kube-proxy command line.";
const IPVS_DEPRECATION = "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead.";
const SCHEDULERS: readonly string[] = ['rr', 'wrr', 'sh', 'mh'];
const zoneOf = (node: Node | undefined): string | undefined => node?.metadata.labels?.['topology.kubernetes.io/zone'];
const NOT_HEADLESS = '!service.kubernetes.io/headless,!service.kubernetes.io/service-proxy-name';
const SECONDS_BUCKETS: readonly number[] = [
  0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.024, 2.048, 4.096, 8.192, 16.384,
];

interface Health {
  lastUpdatedMs: number | undefined;
  lastQueuedMs: number | undefined;
  nodeEligible: boolean;
}

function restConfigOf(process: Process, { kubeconfig }: ProxyConfiguration, server: string | undefined): RestConfig {
  if (kubeconfig) return readKubeconfig(process, kubeconfig, { server });
  return server ? { server, namespace: 'default' } : inClusterConfig(process.files, process.env, process.crypto);
}

/** Builds the health check response. kube-proxy is healthy unless a change has waited more than two sync periods for its rules. */
function healthAnswer(process: Process, health: Health, syncPeriodMs: number, withEligibility: boolean): HttpAnswer {
  const { lastUpdatedMs, lastQueuedMs, nodeEligible } = health;
  const isCurrent = lastUpdatedMs !== undefined && (lastQueuedMs === undefined || process.clock.wallMs() - lastQueuedMs < 2 * syncPeriodMs);
  const now = new Date(process.clock.wallMs()).toISOString();
  const updated = isCurrent ? now : lastUpdatedMs === undefined ? '' : new Date(lastUpdatedMs).toISOString();
  const body = JSON.stringify({ lastUpdated: updated, currentTime: now, nodeEligible });
  return {
    status: isCurrent && (nodeEligible || !withEligibility) ? 200 : 503,
    headers: [
      ['content-type', 'application/json'],
      ['x-content-type-options', 'nosniff'],
    ],
    body,
  };
}

function modeWarningOf({ mode, isModeDefaulted }: ProxyConfiguration, release: Release): { reason: string; message: string } | undefined {
  if (mode === 'ipvs' && release.has('ipvsDeprecated')) return { reason: 'IPVSDeprecation', message: IPVS_DEPRECATION };
  return isModeDefaulted && release.has('warnsOfDefaultProxyMode')
    ? { reason: 'KubeProxyDefaultMode', message: DEFAULT_MODE_WARNING }
    : undefined;
}

async function serve(
  process: Process,
  configuration: ProxyConfiguration,
  health: Health,
  telemetry: Telemetry,
  release: Release,
  flagz?: string,
): Promise<void> {
  const { network } = process;
  const answer = (withEligibility: boolean) => (): Promise<HttpAnswer> =>
    Promise.resolve(healthAnswer(process, health, configuration.syncPeriodMs, withEligibility));
  const { address: healthzAddress, port: healthzPort } = splitHostPort(configuration.healthzBindAddress);
  await serveComponent({
    network,
    telemetry,
    port: healthzPort,
    address: healthzAddress,
    handlers: { '/healthz': answer(true), '/livez': answer(false) },
  });
  const { address, port } = splitHostPort(configuration.metricsBindAddress);
  const mode = (): Promise<HttpAnswer> =>
    Promise.resolve({ status: 200, headers: [['content-type', 'text/plain; charset=utf-8']], body: configuration.mode });
  const statusz = statuszPage('kube-proxy', release, process, ['/healthz', '/metrics', '/proxyMode']);
  await serveComponent({ network, telemetry, port, address, release, flagz, statusz, handlers: { '/proxyMode': mode } });
}

function syncMetrics(telemetry: Telemetry) {
  const duration = telemetry.metrics.histogram(
    'kubeproxy_sync_proxy_rules_duration_seconds',
    "Seconds to rewrite the node's Service rules.",
    SECONDS_BUCKETS,
    ['ip_family'],
  );
  const count = telemetry.metrics.gauge('kubeproxy_sync_proxy_rules_iptables_total', 'Rules that kube-proxy has written to iptables.', [
    'table',
    'ip_family',
  ]);
  const queued = telemetry.metrics.gauge(
    'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds',
    'When a change last called for new rules.',
    ['ip_family'],
  );
  const updated = telemetry.metrics.gauge(
    'kubeproxy_sync_proxy_rules_last_timestamp_seconds',
    'When the rules were last brought up to date.',
    ['ip_family'],
  );
  return { duration, count, queued, updated };
}

function startRuleSync(
  process: Process,
  release: Release,
  configuration: ProxyConfiguration & { readonly onSync?: (rules: readonly ServiceRule[]) => void },
  nodeName: string,
  informers: InformerFactory,
  health: Health,
  telemetry: Telemetry,
  signal: AbortSignal,
): () => void {
  const { clock } = process;
  const kernel = process.kernel!;
  if (configuration.mode === 'nftables') removeFilterRules(kernel.firewall);
  const nodes = watchOwnNode(informers, nodeName, health);
  const services = informers.informer(resources.services, { labelSelector: NOT_HEADLESS });
  const slices = informers.informer(resources.endpointslices, { labelSelector: NOT_HEADLESS });
  slices.addIndex('service', (slice) => [
    `${slice.metadata.namespace ?? ''}/${slice.metadata.labels?.['kubernetes.io/service-name'] ?? ''}`,
  ]);
  const { duration, count, queued, updated } = syncMetrics(telemetry);
  const slicesOf = (key: string) => slices.lister.byIndex('service', key);
  const isHealthy = (): boolean => healthAnswer(process, health, configuration.syncPeriodMs, false).status === 200;
  const setHealthChecks = serveHealthChecks(process.network, telemetry, isHealthy);
  const runner = syncRunner(clock, { minMs: configuration.minSyncPeriodMs, maxMs: configuration.syncPeriodMs }, () => {
    const startedMs = clock.monotonicMs();
    const rules = planServiceRules(services.lister.list(), slicesOf, nodeName, {
      ...configuration,
      zone: zoneOf(nodes.lister.get(nodeName)),
      followsNodeHints: release.has('PreferSameTrafficDistribution'),
    });
    kernel.setServiceRules(OWNER, rules);
    kernel.firewall.ensure(filterRulesOf(configuration.mode), 'first');
    configuration.onSync?.(rules);
    setHealthChecks(planHealthChecks(services.lister.list(), slicesOf, nodeName));
    health.lastUpdatedMs = clock.wallMs();
    health.lastQueuedMs = undefined;
    duration.observe((clock.monotonicMs() - startedMs) / 1000, 'IPv4');
    if (configuration.mode === 'iptables') count.set(rules.length, 'nat', 'IPv4');
    updated.set(health.lastUpdatedMs / 1000, 'IPv4');
  });
  // Don't sync until both informers have their first list, because incomplete rules would cut off working Services.
  const request = (): void => {
    if (!services.hasSynced || !slices.hasSynced) return;
    health.lastQueuedMs ??= clock.wallMs();
    queued.set(clock.wallMs() / 1000, 'IPv4');
    runner.request();
  };
  const changed = { added: request, updated: request, deleted: request };
  services.addHandler(changed);
  slices.addHandler(changed);
  nodes.addHandler({ updated: (node, old) => (zoneOf(node) === zoneOf(old) ? undefined : request()) });
  signal.addEventListener('abort', () => runner.stop(), { once: true });
  return request;
}

function watchOwnNode(informers: InformerFactory, nodeName: string, health: Health): Informer<Node> {
  const onNodeChange = (node: Node): void => {
    health.nodeEligible =
      !node.metadata.deletionTimestamp && !node.spec?.taints?.some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler');
  };
  const nodes = informers.informer(resources.nodes, { fieldSelector: `metadata.name=${nodeName}` });
  nodes.addHandler({ added: onNodeChange, updated: onNodeChange, deleted: () => (health.nodeEligible = false) });
  return nodes;
}

/** Keeps the node's Service rules in sync until the process ends, for a network plugin that replaces kube-proxy. */
export function proxyServices(process: Process, client: RestClient, telemetry: Telemetry, nodeName: string, clusterCidr: string): void {
  const { clock, random, checkpoint } = process;
  const { signal } = new AbortController();
  const configuration = { ...parseProxyConfiguration('kind: KubeProxyConfiguration'), clusterCidr };
  const health: Health = { lastUpdatedMs: undefined, lastQueuedMs: undefined, nodeEligible: true };
  const informers = informerFactory({ client, clock, random, telemetry, checkpoint });
  const request = startRuleSync(process, releaseOf(process), configuration, nodeName, informers, health, telemetry, signal);
  informers.start(signal);
  void informers.synced().then(request);
}

/**
 * The kube-proxy program. It takes its settings from `--config` or else from flags, and must be privileged. It serves /healthz and /livez
 * on port 10256, and /metrics, /healthz and /proxyMode on 10249. It exits with 0 after SIGTERM, leaving its rules in place, and with 1 if
 * it can't start.
 */
export const kubeProxy: Program = async (started) => {
  const process = withRelativePaths(started);
  const telemetry = klogTelemetry(process);
  const flags = parseComponentFlags('kube-proxy', releaseOf(process), process.argv, [PROXY_FLAGS]);
  const terminating = new AbortController();
  const terminated = new Promise<void>((resolve) => terminating.signal.addEventListener('abort', () => resolve(), { once: true }));
  for (const signal of ['TERM', 'INT'] as const) process.onSignal(signal, () => terminating.abort(new Error(`received ${signal}`)));
  try {
    if (!process.kernel) throw new Error('can only be run by root: operation not permitted');
    if (flags.on('cleanup')) {
      process.kernel.setServiceRules(OWNER, []);
      removeFilterRules(process.kernel.firewall);
      return 0;
    }
    const file = flags.get('config');
    const configuration = file ? parseProxyConfiguration(process.files.readText(file)) : configurationOfFlags(flags);
    const warn = (message: string): void => telemetry.log('warning', message);
    const release = configuredRelease(releaseOf(process), flags, warn, configuration.featureGates);
    const nodeName = flags.get('hostname-override') ?? (configuration.hostnameOverride || process.kernel.facts.hostname);
    const { network, clock, files, random } = process;
    const config = restConfigOf(process, configuration, flags.get('master'));
    exposeProcessMetrics(process);
    const throttled = throttling(configuration.rateLimit, clock, telemetry);
    const client = throttled(restClient({ network, clock, files, config, userAgent: userAgentOf('kube-proxy', release) }));
    telemetry.log('info', `Server info version="${release.version}"`);
    telemetry.log('info', `Using ${configuration.mode} Proxier`);
    const notice = modeWarningOf(configuration, release);
    if (notice && !process.checkpoint.isResumed) {
      telemetry.log('error', `"${notice.message}"`);
      const events = seriesEventRecorder({ client, clock, telemetry, component: 'kube-proxy', host: nodeName });
      const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: nodeName, uid: nodeName } };
      events.event(node, undefined, 'Warning', notice.reason, 'StartKubeProxy', notice.message);
    }
    const onSync = Number(flags.get('v')) >= ENDPOINT_LOG_LEVEL ? endpointLog(telemetry) : undefined;
    const warning = unusedFlagsWarning(flags);
    if (warning) telemetry.log('warning', warning);
    for (const field of configuration.ignored) telemetry.log('warning', `"${field}" in ${file} has no effect in this lab`);
    if (configuration.mode === 'ipvs' && !SCHEDULERS.includes(configuration.scheduler))
      telemetry.log('warning', `The lab's IPVS has the schedulers ${SCHEDULERS.join(', ')}: "${configuration.scheduler}" works as rr`);
    const health: Health = { lastUpdatedMs: undefined, lastQueuedMs: undefined, nodeEligible: true };
    Object.assign(
      health,
      process.checkpoint.keep('health', () => health),
    );
    await serve(process, configuration, health, telemetry, release, flagzText('kube-proxy', release, flags));
    const informers = informerFactory({ client, clock, random, telemetry, checkpoint: process.checkpoint });
    const request = startRuleSync(
      process,
      release,
      { ...configuration, onSync },
      nodeName,
      informers,
      health,
      telemetry,
      terminating.signal,
    );
    informers.start(terminating.signal);
    void informers.synced().then(request);
    await terminated;
    return 0;
  } catch (error) {
    telemetry.log('error', `"Error running ProxyServer" err=${JSON.stringify(errorMessage(error))}`);
    return 1;
  }
};
