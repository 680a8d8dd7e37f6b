/** The metrics that Prometheus' Go client reports about its own process. */
import { familyText } from './metrics.ts';
import type { Process } from './process.ts';

/** Returns the process's start time. It comes from the process table, so resuming a snapshot doesn't look like a restart. */
export function startTimeMs({ peers, kernel, pid, clock }: Process): number | undefined {
  const own = peers ? peers.processes().find((info) => info.pid === pid) : kernel?.process(pid);
  return own && clock.wallMs() - clock.monotonicMs() + own.startedMs;
}

export function startTimeMetric(process: Process): string {
  const startedMs = startTimeMs(process);
  const startedSeconds = startedMs && Math.round(startedMs / 10) / 100;
  return familyText('process_start_time_seconds', 'When this process started, as a Unix time.', [[startedSeconds]]);
}

export function exposeProcessMetrics(process: Process): void {
  process.telemetry.metrics.collect(() => {
    const { cpuMs, memoryBytes } = process.usage();
    return (
      familyText('process_cpu_seconds_total', 'CPU time that this process has used.', [[Math.round(cpuMs / 10) / 100]]) +
      familyText('process_resident_memory_bytes', 'Memory that this process holds.', [[Math.round(memoryBytes)]]) +
      startTimeMetric(process)
    );
  });
}
