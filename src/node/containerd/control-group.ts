/** The control group of a container (cgroup v2 with memory.oom.group, as the kubelet sets it): what its processes say they use, and the end of all of them beyond the memory limit. */
import type { cri } from '#contracts';
import { TEXT_LENGTH_MAX, type Accounting, type ResourceUsage } from '#host';

/** runc's init process joins the group before the container's program starts, and it needs about this much. */
const RUNC_INIT_BYTES = 4 * 1024 ** 2;
/** A real program that holds as much as the lab's smallest cap allows may still fit in a limit above this. */
const ROOMY_LIMIT_BYTES = 2 * TEXT_LENGTH_MAX;
const CAP_NOTICE = "A program reached the lab's own cap on memory, which counts as exceeding any memory limit.";
const PAGE_BYTES = 4096;
const CPU_PERIOD_MICROS = 100_000;
const CPU_QUOTA_MIN_MICROS = 1_000;

/** Returns runc's error if it can't start any process under a memory limit. A limit of 0 means none. */
export const initFailure = (memoryLimitBytes: number): string | undefined =>
  memoryLimitBytes > 0 && memoryLimitBytes < RUNC_INIT_BYTES
    ? 'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown'
    : undefined;

/** What a group is made of. */
export interface ControlGroupOptions {
  /** A limit of 0 means none. */
  readonly limits: cri.Limits;
  /** What the container's image is taken to use beside what its processes say. */
  readonly baseMemoryBytes: number;
  /** The sum has changed. */
  readonly onUsage: (usage: ResourceUsage) => void;
  /** The group needs another amount of memory, within its own limit. */
  readonly onMemory: () => void;
  /** The group has gone beyond its limit; called once. It gets a notice if a real container might have survived. */
  readonly onOutOfMemory: (notice?: string) => void;
}

/** A group whose limit may change while it lives. */
export interface ControlGroup extends Accounting {
  setLimits(limits: cri.Limits): void;
  /** Returns the values of its files in /sys/fs/cgroup, by name. */
  files(): Record<string, string | number>;
  /** Returns the memory that its processes have declared, with the image's. It's 0 if they have declared none, or have been killed. */
  neededBytes(): number;
  killForMemory(): void;
  /** The processes that run in it, by their ids on the machine. */
  readonly members: ReadonlySet<number>;
}

/** Makes the group of one container. */
export function createControlGroup({ limits, baseMemoryBytes, onUsage, onMemory, onOutOfMemory }: ControlGroupOptions): ControlGroup {
  let { cpuLimitMillis, memoryLimitBytes } = limits;
  const byProcess = new Map<number, ResourceUsage>();
  const members = new Set<number>();
  let isOver = false;
  let hasUsage = false;
  let neededBytes = 0;
  const killForMemory = (): void => {
    isOver = true;
    onOutOfMemory(neededBytes === Infinity && memoryLimitBytes > ROOMY_LIMIT_BYTES ? CAP_NOTICE : undefined);
  };
  return {
    members,
    killForMemory,
    neededBytes: () => (isOver ? 0 : neededBytes),
    entered: (pid) => void members.add(pid),
    setLimits(changed) {
      ({ cpuLimitMillis, memoryLimitBytes } = changed);
    },
    files: () => ({
      'cgroup.controllers': 'cpu memory pids',
      'cpu.max': `${cpuLimitMillis ? Math.max(CPU_QUOTA_MIN_MICROS, (cpuLimitMillis * CPU_PERIOD_MICROS) / 1000) : 'max'} ${CPU_PERIOD_MICROS}`,
      'memory.current': Math.round([...byProcess.values()].reduce((sum, { memoryBytes }) => sum + memoryBytes, baseMemoryBytes)),
      'memory.max': memoryLimitBytes - (memoryLimitBytes % PAGE_BYTES) || 'max',
      'memory.oom.group': 1,
      'memory.swap.max': 0,
      'pids.current': members.size,
    }),
    used(pid, usage) {
      if (!usage) members.delete(pid);
      if (!usage && !byProcess.has(pid)) return;
      if (usage) byProcess.set(pid, usage);
      else byProcess.delete(pid);
      const sum = { cpuMillis: 0, memoryBytes: 0 };
      for (const { cpuMillis, memoryBytes } of byProcess.values()) {
        sum.cpuMillis += cpuMillis;
        sum.memoryBytes += memoryBytes;
      }
      hasUsage ||= sum.cpuMillis + sum.memoryBytes > 0;
      if (hasUsage) onUsage(sum);
      neededBytes = Math.max(usage?.minimumMemoryBytes ?? 0, sum.memoryBytes === 0 ? 0 : sum.memoryBytes + baseMemoryBytes);
      if (isOver) return;
      if (memoryLimitBytes > 0 && neededBytes > memoryLimitBytes) killForMemory();
      else onMemory();
    },
  };
}

/** If a pod's containers together exceed its memory limit, the kernel kills the largest one. */
export function enforcePodLimit(groups: readonly ControlGroup[], limitBytes: number): void {
  if (groups.reduce((sum, group) => sum + group.neededBytes(), 0) <= limitBytes) return;
  groups.reduce((largest, group) => (group.neededBytes() > largest.neededBytes() ? group : largest)).killForMemory();
}
