/** What a container is taken to use: what its image costs and what its processes say beside it; the limits cap both. No processor is measured. */
import type { ResourceUsage } from '#host';
import type { ContainerStats } from './cri-types.ts';
import type { ImageService } from './image-service.ts';
import type { ContainerRecord } from './records.ts';

const DEFAULT_USAGE = { cpuMillis: 1, memoryBytes: 8 * 1024 * 1024 } as const;

interface Declared {
  readonly usage: ResourceUsage | undefined;
  /** The pod's CPU limit leaves the container this fraction of what it would use. */
  readonly share?: number;
  readonly sinceMs: number;
  /** Processor time up to `sinceMs`. */
  readonly nanoseconds: number;
}

/** Usage of running containers over time. */
export interface Usages {
  /** Takes what the processes of a container say they use from now on. */
  declared(record: ContainerRecord, usage: ResourceUsage, nowMs: number): void;
  /** Divides a pod's CPU limit among its running containers, in proportion to what they would use. */
  throttle(records: readonly ContainerRecord[], limitMillis: number, nowMs: number): void;
  forget(id: string): void;
  /** What a container uses at this moment. */
  current(record: ContainerRecord): ResourceUsage;
  stats(record: ContainerRecord, nowMs: number): ContainerStats;
}

/** Makes the usages of one containerd. */
export function createUsages(images: ImageService, writtenBytes: (containerId: string) => number): Usages {
  const byContainer = new Map<string, Declared>();
  const ofImages = new Map<string, ResourceUsage>();
  const usageOfImage = (record: ContainerRecord): ResourceUsage => {
    if (!ofImages.has(record.id)) ofImages.set(record.id, images.require(record.image).resolved.image.usage ?? DEFAULT_USAGE);
    return ofImages.get(record.id)!;
  };
  const wantedMillisOf = (record: ContainerRecord): number => {
    const millis = usageOfImage(record).cpuMillis + (byContainer.get(record.id)?.usage?.cpuMillis ?? 0);
    const { cpuLimitMillis } = record.config;
    // More than the quota does not run: the container is throttled.
    return cpuLimitMillis > 0 ? Math.min(millis, cpuLimitMillis) : millis;
  };
  const cpuMillisOf = (record: ContainerRecord): number => wantedMillisOf(record) * (byContainer.get(record.id)?.share ?? 1);
  // millis of a CPU × milliseconds = microseconds of CPU time
  const nanosecondsAt = (record: ContainerRecord, nowMs: number): number => {
    const known = byContainer.get(record.id);
    const sinceMs = known?.sinceMs ?? record.startedAt;
    return (known?.nanoseconds ?? 0) + Math.round(cpuMillisOf(record) * Math.max(0, nowMs - sinceMs) * 1000);
  };
  const current = (record: ContainerRecord): ResourceUsage => {
    const declared = byContainer.get(record.id)?.usage;
    const memoryBytes = usageOfImage(record).memoryBytes + (declared?.memoryBytes ?? 0);
    return { cpuMillis: cpuMillisOf(record), memoryBytes: Math.min(memoryBytes, record.config.memoryLimitBytes || Infinity) };
  };
  return {
    current,
    declared(record, usage, nowMs) {
      byContainer.set(record.id, { usage, sinceMs: nowMs, nanoseconds: nanosecondsAt(record, nowMs) });
    },
    throttle(records, limitMillis, nowMs) {
      const share = Math.min(1, limitMillis / records.reduce((sum, record) => sum + wantedMillisOf(record), 0));
      for (const record of records) {
        const usage = byContainer.get(record.id)?.usage;
        byContainer.set(record.id, { usage, share, sinceMs: nowMs, nanoseconds: nanosecondsAt(record, nowMs) });
      }
    },
    forget(id) {
      byContainer.delete(id);
      ofImages.delete(id);
    },
    stats(record, nowMs) {
      return {
        id: record.id,
        metadata: record.config.metadata,
        labels: record.config.labels,
        timestampMs: nowMs,
        cpuUsageNanoseconds: record.state === 'CONTAINER_RUNNING' ? nanosecondsAt(record, nowMs) : 0,
        memoryWorkingSetBytes: current(record).memoryBytes,
        rootFsUsedBytes: 24_576 + writtenBytes(record.id),
      };
    },
  };
}
