/**
 * Prometheus's node exporter, with the cpu, loadavg, meminfo, filesystem, stat and time collectors. A container's /proc has the whole
 * machine's values.
 */
import { diskSpace, familyText, type MetricSample, type Process, type Program } from '#host';
import { serverProgram, listenAt, metricsHandler } from '../../base/server.ts';

/** The CPU modes, in the order of the columns in /proc/stat. */
const MODES = ['user', 'nice', 'system', 'idle', 'iowait'] as const;
const ROOT = { device: '/dev/vda1', fstype: 'ext4', mountpoint: '/' } as const;

async function collect({ files, disk, clock }: Process): Promise<string> {
  const stat = files.readText('/proc/stat');
  const times = [...stat.matchAll(/^cpu(\d+) (.*)$/gm)].flatMap(([, cpu, ticks = '']) =>
    MODES.map((mode, at): MetricSample => [Number(ticks.split(' ')[at]) / 100, { cpu, mode }]),
  );
  const memory = [...files.readText('/proc/meminfo').matchAll(/^(\w+): +(\d+)/gm)].map(([, field, kibibytes]) =>
    familyText(`node_memory_${field}_bytes`, `${field} from /proc/meminfo.`, [[Number(kibibytes) * 1024]]),
  );
  const sizeBytes = Number(/(\d+) vda1/.exec(files.readText('/proc/partitions'))?.[1]) * 1024;
  const { availableBytes, isReadOnly } = await diskSpace(disk, sizeBytes);
  const loads = files.readText('/proc/loadavg').split(' ');
  return [
    familyText('node_boot_time_seconds', 'When the node started, as a Unix time.', [[Number(/^btime (\d+)/m.exec(stat)?.[1])]]),
    familyText('node_cpu_seconds_total', 'CPU time so far, by what it was used for.', times),
    familyText('node_filesystem_avail_bytes', 'Disk space that any user can still fill.', [[availableBytes, ROOT]]),
    familyText('node_filesystem_free_bytes', 'Disk space that root can still fill.', [[availableBytes, ROOT]]),
    familyText('node_filesystem_readonly', '1 if the disk refuses writes.', [[isReadOnly, ROOT]]),
    familyText('node_filesystem_size_bytes', 'Disk space in total.', [[sizeBytes, ROOT]]),
    ...[1, 5, 15].map((minutes, at) => familyText(`node_load${minutes}`, `The ${minutes}-minute load average.`, [[Number(loads[at])]])),
    ...memory,
    familyText('node_time_seconds', 'What the clock shows, as a Unix time.', [[clock.wallMs() / 1000]]),
  ].join('');
}

export const nodeExporter: Program = serverProgram({ string: 'web.listen-address web.telemetry-path' }, (process, flags) =>
  listenAt(
    process,
    flags.get('web.listen-address') ?? ':9100',
    metricsHandler(() => collect(process), flags.get('web.telemetry-path')),
  ),
);
