/**
 * Describes the cgroups of pods and containers and their files, in the layout that the kubelet and runc use with systemd. The simulated
 * kernel enforces their limits.
 */
import type { cri } from '#contracts';
import { CPU_LIMIT_MIN_MILLIS, CPU_PERIOD_MS, TEXT_LENGTH_MAX, type GroupSettings, type GroupUsage, type Kernel } from '#host';
import type { CreateTaskRequest, PodGroup } from './task.ts';

/** The memory that runc's init process needs. It joins the cgroup before the container's program starts, so it counts toward the limit. */
const RUNC_INIT_BYTES = 4 * 1024 ** 2;
/**
 * The memory limit above which a container gets an explanation (CAP_NOTICE) when one of the lab's own size limits kills it. With that much
 * memory, its program might have survived on a real node.
 */
const ROOMY_LIMIT_BYTES = 2 * TEXT_LENGTH_MAX;
const CAP_NOTICE = "A program reached the lab's own cap on memory, which counts as exceeding any memory limit.";
const PAGE_BYTES = 4096;
const SANDBOX_OOM_SCORE_ADJ = -998;

/** Returns runc's error if it can't start any process under a memory limit. A limit of 0 means none. */
export const initFailure = (memoryLimitBytes: number): string | undefined =>
  memoryLimitBytes > 0 && memoryLimitBytes < RUNC_INIT_BYTES
    ? 'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown'
    : undefined;

const sharesOf = (millis: number): number => Math.floor((millis * 1024) / 1000);

export const groupNameOf = (containerId: string): string => `cri-containerd-${containerId}.scope`;

export const podGroupOf = ({ metadata, qosClass, sharedLimits, sharedCpuRequestMillis }: cri.PodSandboxConfig): PodGroup => ({
  ...(qosClass && { qosClass, podUid: metadata.uid }),
  ...(sharedLimits && { podCpuLimitMillis: sharedLimits.cpuLimitMillis, podMemoryLimitBytes: sharedLimits.memoryLimitBytes }),
  ...(sharedCpuRequestMillis && { podCpuRequestMillis: sharedCpuRequestMillis }),
});

function podSettings({ facts }: Kernel, request: CreateTaskRequest): GroupSettings {
  const { qosClass = 'Burstable', podUid = request.sandboxId, podCpuRequestMillis } = request;
  const allPods: GroupSettings = { name: 'kubepods.slice', cpuShares: sharesOf(facts.cpus * 1000) };
  const parent = qosClass === 'Guaranteed' ? allPods : { name: `kubepods-${qosClass.toLowerCase()}.slice`, parent: allPods };
  return {
    name: parent.name.replace('.', `-pod${podUid.replaceAll('-', '_')}.`),
    parent,
    cpuShares: podCpuRequestMillis && sharesOf(podCpuRequestMillis),
    cpuLimitMillis: request.podCpuLimitMillis,
    memoryLimitBytes: request.podMemoryLimitBytes,
  };
}

/**
 * Builds a container's cgroup settings. `onOutOfMemory` is called on an OOM kill, with a notice if a real container might have survived.
 */
export const groupSettings = (kernel: Kernel, request: CreateTaskRequest, onOutOfMemory: (notice?: string) => void): GroupSettings => ({
  name: groupNameOf(request.containerId),
  parent: podSettings(kernel, request),
  cpuShares: sharesOf(request.cpuRequestMillis ?? 0),
  cpuLimitMillis: request.cpuLimitMillis,
  memoryLimitBytes: request.memoryLimitBytes,
  oomScoreAdj: request.oomScoreAdj ?? (request.containerId === request.sandboxId ? SANDBOX_OOM_SCORE_ADJ : 0),
  onOutOfMemory: (neededBytes) =>
    onOutOfMemory(neededBytes === Infinity && request.memoryLimitBytes > ROOMY_LIMIT_BYTES ? CAP_NOTICE : undefined),
});

/**
 * Computes a cgroup's CPU throttling statistics. Short bursts take no simulated time, so `activeMs` alone would give too few periods.
 * `periods` is therefore at least the number of periods that it takes to use `cpuMs` at the limit.
 */
export const throttlingOf = ({ cpuMs, activeMs, limitedMs, throttledMs }: GroupUsage, limitMillis: number): cri.CpuThrottling => ({
  periods: limitMillis && Math.ceil(Math.max(activeMs, (cpuMs * 1000) / Math.max(CPU_LIMIT_MIN_MILLIS, limitMillis)) / CPU_PERIOD_MS),
  throttledPeriods: Math.ceil(limitedMs / CPU_PERIOD_MS),
  throttledSeconds: throttledMs / 1000,
});

/** Returns the values of a group's files in /sys/fs/cgroup, by name. */
export function groupFiles(
  kernel: Kernel,
  { name, cpuLimitMillis = 0, memoryLimitBytes = 0 }: GroupSettings,
): Record<string, string | number> {
  const usage = kernel.usage.readGroup(name);
  if (!usage) return {};
  const { periods, throttledPeriods, throttledSeconds } = throttlingOf(usage, cpuLimitMillis);
  const micros = Math.round(usage.cpuMs * 1000);
  return {
    'cgroup.controllers': 'cpu memory pids',
    'cpu.max': `${cpuLimitMillis ? Math.max(CPU_LIMIT_MIN_MILLIS, cpuLimitMillis) * CPU_PERIOD_MS : 'max'} ${CPU_PERIOD_MS * 1000}`,
    'cpu.stat': `usage_usec ${micros}\nuser_usec ${micros}\nsystem_usec 0\nnr_periods ${periods}\nnr_throttled ${throttledPeriods}\nthrottled_usec ${Math.round(throttledSeconds * 1e6)}`,
    'cpu.weight': usage.cpuWeight,
    'memory.current': usage.memoryBytes,
    // The counters are always zero. The lab can't reclaim memory, so the first memory event kills the whole cgroup, and no process is left
    // to read a higher value.
    'memory.events': 'low 0\nhigh 0\nmax 0\noom 0\noom_kill 0\noom_group_kill 0',
    'memory.max': memoryLimitBytes - (memoryLimitBytes % PAGE_BYTES) || 'max',
    'memory.oom.group': 1,
    'memory.swap.max': 0,
    'pids.current': usage.pids.length,
  };
}
