/**
 * Models a machine's CPUs and memory, with a tree of control groups and a usage account for each process. A single timer completes pending
 * CPU work, and is set only while there is some.
 */
import type { Stop } from '../machine/clock.ts';
import type { Recorder } from '../machine/recorder.ts';
import type { RunQueue } from '../machine/run-queue.ts';
import type { TimerHeap } from '../machine/timers.ts';
import { ControlGroup } from './control-group.ts';
import { MovingAverage, type Averaging } from './moving-average.ts';
import { enforceMemoryLimits, type OomHost } from './oom-killer.ts';
import { ProcessAccount, type AccountHost, type AccountOwner } from './process-account.ts';
import { Stalls, type SavedStalls } from './stalls.ts';
import type {
  CpuTimes,
  GroupSettings,
  GroupUsage,
  KernelUsage,
  MachineUsage,
  OomVictim,
  ResourceUsage,
  Stall,
  StallKind,
} from './usage.ts';

/** The combined usage of the kernel, containerd and the kubelet. */
const SYSTEM_USAGE: ResourceUsage = { cpuMillis: 30, memoryBytes: 384 * 1024 ** 2 };
/** The CPU shares that correspond to systemd's default weight of 100. */
const DEFAULT_SHARES = 2_600;
const SYSTEM_SLICE: GroupSettings = { name: 'system.slice', cpuShares: DEFAULT_SHARES };
const USER_SLICE: GroupSettings = { name: 'user.slice', cpuShares: DEFAULT_SHARES };
const INIT_SCOPE: GroupSettings = { name: 'init.scope', cpuShares: DEFAULT_SHARES };
/** For this long after a resume, snapshots keep the saved CPU times of control groups that haven't been recreated yet. */
const RESUME_MS = 60_000;
/** Linux's load averages count the threads that run, wait for a CPU or wait for the disk. */
const LOAD: Averaging = { spansMs: [60_000, 300_000, 900_000], sampleMs: 5_000 };

/** Returns the group of a process outside containers. */
export function defaultGroup(unit: string | undefined, isSystem: boolean): GroupSettings {
  if (unit !== undefined) return { name: `${unit}.service`, parent: SYSTEM_SLICE, cpuShares: DEFAULT_SHARES };
  return isSystem ? INIT_SCOPE : USER_SLICE;
}

/** The usage that's saved in a snapshot. It has only counters, because resumed programs declare their usage again. */
export interface SavedUsage {
  readonly userSeconds: number;
  readonly idleSeconds: number;
  readonly loadAverages?: readonly number[];
  readonly stalls?: SavedStalls;
  readonly oomKills?: number;
  readonly times?: readonly (readonly [name: string, times: Partial<CpuTimes>])[];
}

export class Capacity implements KernelUsage, AccountHost, OomHost {
  readonly cpus: number;
  readonly timers: TimerHeap;
  readonly waiting = new Set<ProcessAccount>();
  readonly oomListeners = new Set<(victim: OomVictim) => void>();
  oomKills: number;
  readonly #root: ControlGroup;
  readonly #groups = new Map<string, ControlGroup>();
  readonly #accounts = new Map<ControlGroup, ProcessAccount>();
  readonly #load: MovingAverage;
  readonly #stalls: Stalls;
  readonly #savedTimes: Map<string, Partial<CpuTimes>>;
  readonly #startedMs: number;
  #idleSeconds: number;
  #blockedThreads = 0;
  #dueMs = Infinity;
  #stopTimer: Stop | undefined;

  constructor(
    { cpus, memoryBytes }: { readonly cpus: number; readonly memoryBytes: number },
    private readonly parts: { readonly timers: TimerHeap; readonly queue: RunQueue; readonly recorder: Recorder },
    saved?: SavedUsage,
  ) {
    const { nowMs } = parts.timers;
    this.cpus = cpus;
    this.timers = parts.timers;
    this.#startedMs = nowMs;
    this.#savedTimes = new Map(saved?.times);
    this.#idleSeconds = saved?.idleSeconds ?? 0;
    this.#load = new MovingAverage(LOAD, nowMs, saved?.loadAverages);
    this.#stalls = new Stalls(cpus, nowMs, saved?.stalls);
    this.oomKills = saved?.oomKills ?? 0;
    const cpuMs = (saved?.userSeconds ?? 0) * 1000 + (SYSTEM_USAGE.cpuMillis * nowMs) / 1000;
    this.#root = new ControlGroup({ name: '', cpuLimitMillis: cpus * 1000, memoryLimitBytes: memoryBytes }, undefined, nowMs, { cpuMs });
    const system = new ControlGroup({ name: 'kernel', cpuShares: DEFAULT_SHARES }, this.#root, nowMs);
    system.addMemory(SYSTEM_USAGE.memoryBytes);
    system.addDemand(SYSTEM_USAGE.cpuMillis, nowMs);
    this.reschedule();
  }

  /** Opens the account of a new process, and creates its groups if they don't exist. */
  open(settings: GroupSettings, owner: AccountOwner): ProcessAccount {
    const leaf = this.#create({ name: String(owner.scope.owner.pid) }, this.#groupFor(settings));
    const account = new ProcessAccount(this, leaf, owner);
    this.#accounts.set(leaf, account);
    return account;
  }

  release({ leaf }: ProcessAccount): void {
    this.#accounts.delete(leaf);
    for (let group = leaf; group.parent && group.children.size === 0; group = group.parent) {
      group.remove();
      this.#groups.delete(group.settings.name);
    }
  }

  configure(settings: GroupSettings): void {
    this.#groups.get(settings.name)?.configure(settings, this.timers.nowMs);
    if (settings.parent) this.configure(settings.parent);
    else this.reschedule();
  }

  readGroup(name: string): GroupUsage | undefined {
    const group = this.#groups.get(name);
    if (!group) return undefined;
    const memoryBytes = Math.min(group.memoryBytes, group.settings.memoryLimitBytes || Infinity);
    const pids = this.accountsIn(group).map(({ owner }) => owner.scope.owner.pid);
    const { nowMs } = this.timers;
    return { ...group.timesAt(nowMs), cpuWeight: group.weight, busyCpus: group.busyCpusAt(nowMs), memoryBytes, pids };
  }

  read(): MachineUsage {
    const { nowMs } = this.timers;
    const busySeconds = this.#root.timesAt(nowMs).cpuMs / 1000;
    const systemSeconds = (SYSTEM_USAGE.cpuMillis * nowMs) / 1e6;
    const waits = this.readStall('ioWait');
    const ioWaitSeconds = (this.cpus * waits.totalMs) / 1000;
    const busy = Math.min(1, this.#root.busyCpusAt(nowMs) / this.cpus);
    const system = Math.min(busy, SYSTEM_USAGE.cpuMillis / 1000 / this.cpus);
    const ioWait = Math.min(1 - busy, waits.averages[0]!);
    // Never let the idle counter decrease. A CPU burst takes no lab time, so it's charged to time that was already counted as idle.
    this.#idleSeconds = Math.max(this.#idleSeconds, (this.cpus * nowMs) / 1000 - busySeconds - ioWaitSeconds);
    return {
      systemSeconds,
      userSeconds: Math.max(0, Math.round((busySeconds - systemSeconds) * 1e6) / 1e6),
      idleSeconds: this.#idleSeconds,
      ioWaitSeconds,
      recentShares: { user: busy - system, system, ioWait, idle: 1 - busy - ioWait },
      runnableThreads: Math.round(this.#root.wanted / 1000),
      blockedThreads: this.#blockedThreads,
      oomKills: this.oomKills,
      loadAverages: this.#load.at(nowMs),
      memoryBytes: this.#root.memoryBytes,
    };
  }

  readStall(kind: StallKind): Stall {
    return this.#stalls.read(kind, this.timers.nowMs);
  }

  save(): SavedUsage {
    const { nowMs } = this.timers;
    if (nowMs - this.#startedMs > RESUME_MS) this.#savedTimes.clear();
    const times = new Map(this.#savedTimes);
    for (const leaf of this.#accounts.keys()) {
      const [{ cpuMs }, ofGroup] = [leaf.timesAt(nowMs), leaf.parent!.timesAt(nowMs)];
      if (cpuMs > 0) times.set(leaf.settings.name, { cpuMs });
      if (ofGroup.cpuMs > 0) times.set(leaf.parent!.settings.name, ofGroup);
    }
    const { userSeconds, idleSeconds, loadAverages, oomKills } = this.read();
    return { userSeconds, idleSeconds, loadAverages, stalls: this.#stalls.save(nowMs), oomKills, times: [...times] };
  }

  noteBurst(ms: number): void {
    this.#load.note(this.timers.nowMs, this.#root.wanted / 1000 + this.#blockedThreads, ms);
  }

  /** Sets the number of threads that wait for the disk. */
  setBlockedThreads(count: number): void {
    this.#blockedThreads = count;
    this.#noteThreads(this.timers.nowMs);
  }

  #noteThreads(nowMs: number): void {
    const runnable = this.#root.wanted / 1000;
    this.#load.note(nowMs, runnable + this.#blockedThreads);
    this.#stalls.note(nowMs, runnable, this.#blockedThreads);
  }

  /** Redistributes CPU among the control groups, and sets the timer for the work item that finishes next. */
  reschedule(): void {
    const { nowMs } = this.timers;
    this.#root.distribute(this.#root.demand, nowMs);
    this.#noteThreads(nowMs);
    let dueMs = Infinity;
    for (const account of this.waiting) dueMs = Math.min(dueMs, account.dueMs);
    if (dueMs === this.#dueMs) return;
    this.#dueMs = dueMs;
    this.#stopTimer?.();
    if (dueMs < Infinity) this.#stopTimer = this.timers.set(dueMs - nowMs, () => this.parts.queue.enqueue(() => this.#finishWork(dueMs)));
  }

  #finishWork(dueMs: number): void {
    this.#dueMs = NaN;
    for (const account of [...this.waiting].filter((each) => each.dueMs <= dueMs)) account.finishDueWork();
    this.reschedule();
  }

  checkMemory(account: ProcessAccount, minimumBytes: number): void {
    enforceMemoryLimits(this, account, minimumBytes);
  }

  accountsIn(group: ControlGroup): ProcessAccount[] {
    return [...group.children].flatMap((child) => this.#accounts.get(child) ?? this.accountsIn(child));
  }

  log(level: 'info' | 'warning' | 'error', message: string): void {
    this.parts.recorder.log({ component: 'kernel', level, atMs: this.timers.nowMs, message });
  }

  reportSystemOom(victim: OomVictim): void {
    for (const listener of this.oomListeners) this.parts.queue.enqueue(() => listener(victim));
  }

  #groupFor(settings: GroupSettings | undefined): ControlGroup {
    if (!settings) return this.#root;
    const group = this.#groups.get(settings.name) ?? this.#create(settings, this.#groupFor(settings.parent));
    this.#groups.set(settings.name, group);
    return group;
  }

  #create(settings: GroupSettings, parent: ControlGroup): ControlGroup {
    const saved = this.#savedTimes.get(settings.name);
    this.#savedTimes.delete(settings.name);
    return new ControlGroup(settings, parent, this.timers.nowMs, saved);
  }
}
