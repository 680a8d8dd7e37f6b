/** CoreDNS's main metrics. */
import { exposeProcessMetrics, familyText, type Metrics, type Process } from '#host';
import type { ServerBlock } from './corefile.ts';

const IDLE_GOROUTINES = 40;

export type DnsMetrics = ReturnType<typeof createDnsMetrics>;

export const labelsOf = ({ port, zone }: ServerBlock): { server: string; zone: string } => ({
  server: `dns://:${port}`,
  zone: zone.replace(/\.?$/, '.'),
});

export function createDnsMetrics(metrics: Metrics) {
  const buckets = Array.from({ length: 16 }, (_, at) => 0.00025 * 2 ** at);
  const counter = (name: string, help: string, labels?: string) => metrics.counter(`coredns_${name}_total`, help, labels?.split(' '));
  const duration = (name: string, help: string, labels: string) =>
    metrics.histogram(`coredns_${name}_request_duration_seconds`, help, buckets, labels.split(' '));
  return {
    requests: counter('dns_requests', 'Queries received.', 'family proto server type view zone'),
    responses: counter('dns_responses', 'Responses sent, by result.', 'plugin rcode server view zone'),
    duration: duration('dns', 'Seconds from a query to its response.', 'server view zone'),
    cacheEntries: metrics.gauge('coredns_cache_entries', 'Responses in the cache.', ['server', 'type', 'view', 'zones']),
    cacheRequests: counter('cache_requests', 'Queries looked up in the cache.', 'server view zones'),
    cacheHits: counter('cache_hits', 'Queries found in the cache.', 'server type view zones'),
    cacheMisses: counter('cache_misses', 'Queries not found in the cache.', 'server view zones'),
    forwardRejects: counter('forward_max_concurrent_rejects', 'Queries refused at max_concurrent.'),
    upstreamDuration: duration('proxy', 'Seconds that an upstream took to respond.', 'proxy_name rcode to'),
  };
}

/** Adds the metrics of the process. Each query in flight has a goroutine. */
export function exposeRuntimeMetrics(process: Process, inFlight: () => number): void {
  process.telemetry.metrics.collect(() => familyText('go_goroutines', 'Goroutines that exist.', [[IDLE_GOROUTINES + inFlight()]]));
  exposeProcessMetrics(process);
}
