/** Tracks the generic server's requests: their simulated CPU and memory use, a metric, and rate-limited logging. */
import type { Process } from '#host';

export const IDLE_USAGE = { cpuMillis: 2, memoryBytes: 33_554_432 } as const;

/** The CPU time of a page request, on top of the base cost that every HTTP request has, including probes. */
const REQUEST_CPU_MS = 3;
/** The simulated memory that each request holds until the end of the next accounting period. */
const REQUEST_BYTES = 262_144;
const HELD_BYTES_MAX = 67_108_864;
const PERIOD_MS = 10_000;
const SUMMARY_MS = 60_000;
const LINES_PER_PERIOD_MAX = 20;

export interface Traffic {
  /**
   * Records a request. Without a `line`, it only appears in the per-minute summary. `failing` lists the failed dependencies, and load
   * generators pass `latencyMs`.
   */
  served(line: string | undefined, failing: readonly string[], latencyMs?: number): Promise<void>;
}

function latencyText(latenciesMs: number[]): string {
  if (latenciesMs.length === 0) return '';
  latenciesMs.sort((a, b) => a - b);
  const percentile = (share: number): number => Math.round(latenciesMs[Math.ceil(share * latenciesMs.length) - 1]!);
  return `; latency p50 ${percentile(0.5)} ms, p99 ${percentile(0.99)} ms`;
}

/**
 * Creates the request tracker, which runs no timer while there are no requests. Like a garbage-collected heap, its memory use stays below
 * `memoryLimitBytes`, where 0 means no limit.
 */
export function createTraffic(process: Process, memoryLimitBytes: number, log: (line: string) => Promise<void>): Traffic {
  const { clock } = process;
  const roomBytes = Math.min(HELD_BYTES_MAX, Math.max(0, Math.floor(((memoryLimitBytes || Infinity) - IDLE_USAGE.memoryBytes) / 2)));
  const total = process.telemetry.metrics.counter('http_requests_total', 'Requests, by whether all services behind them answered.', [
    'outcome',
  ]);
  const failedServices = new Set<string>();
  let [held, requests, lines, unlogged, failed] = [0, 0, 0, 0, 0];
  const latenciesMs: number[] = [];
  const startNextPeriod = (): void => {
    [held, requests, lines] = [requests, 0, 0];
    process.declareUsage({ cpuMillis: 0, memoryBytes: Math.min(roomBytes, held * REQUEST_BYTES) });
    if (held > 0) clock.after(PERIOD_MS, startNextPeriod);
  };
  const summarize = (): void => {
    void log(
      `${failed ? 'WARN' : 'INFO'} requests in the last minute: ${unlogged}${failed ? `, ${failed} without ${[...failedServices].join(', ')}` : ''}${latencyText(latenciesMs.splice(0))}`,
    );
    [unlogged, failed] = [0, 0];
    failedServices.clear();
  };
  return {
    async served(line, failing, latencyMs) {
      await process.spendCpu(REQUEST_CPU_MS);
      total.add(1, failing.length ? 'degraded' : 'ok');
      if (held + requests++ === 0) clock.after(PERIOD_MS, startNextPeriod);
      if (line !== undefined && lines++ < LINES_PER_PERIOD_MAX) return process.stdout.write(`${line}\n`);
      if (unlogged++ === 0) clock.after(SUMMARY_MS, summarize);
      if (latencyMs !== undefined) latenciesMs.push(latencyMs);
      if (failing.length) failed++;
      for (const service of failing) failedServices.add(service);
    },
  };
}
