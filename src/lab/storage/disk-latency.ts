/** The default and the limit for the write latency of a slow disk. */

/** The default latency of a `slow` disk. */
export const SLOW_DISK_MS = 400;
export const DISK_LATENCY_MAX_MS = 60_000;

export const isDiskLatency = (ms: unknown): boolean => typeof ms === 'number' && ms >= 0 && ms <= DISK_LATENCY_MAX_MS;
