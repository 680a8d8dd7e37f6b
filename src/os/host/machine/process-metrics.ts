/** The metrics that Prometheus' Go client reports about its own process. */
import { familyText } from './metrics.ts';
import type { Process } from './process.ts';

export function exposeProcessMetrics({ telemetry, usage }: Process): void {
  telemetry.metrics.collect(() => {
    const { cpuMs, memoryBytes } = usage();
    return (
      familyText('process_cpu_seconds_total', 'CPU time that this process has used.', [[Math.round(cpuMs / 10) / 100]]) +
      familyText('process_resident_memory_bytes', 'Memory that this process holds.', [[Math.round(memoryBytes)]])
    );
  });
}
