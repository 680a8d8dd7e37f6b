/**
 * A node in a machine's tree of control groups (cgroup v2). The root is the machine, and each leaf is a process.
 *
 * CPU is used at constant rates between two changes, so no periodic timer is needed. Demand adds up toward the root, capped by each limit
 * on the way, and each group divides the CPU that it gets among its children by weight. A group with a limit also saves unused CPU as
 * credit, which lets a short burst finish instantly. Reading usage changes nothing, so inspecting a machine can't alter a replay.
 */
import type { CpuTimes, GroupSettings } from './usage.ts';

/** The period of a CPU quota. A group can save up at most one period's quota for bursts. */
export const CPU_PERIOD_MS = 100;
/** The smallest CPU limit in millicores, because the kernel's smallest quota is 1 ms per period. */
export const CPU_LIMIT_MIN_MILLIS = 10;
const MACHINE_BURST_MS = 1_000;
const RECENT_MS = 1_000;
const SHARES = { min: 2, max: 262_144 } as const;
const WEIGHT_MAX = 10_000;
const NO_CHILDREN: ReadonlySet<ControlGroup> = new Set();

/** One control group. Rates and demands are in millicores, and demands are whole numbers so that their sums don't drift. */
export class ControlGroup {
  readonly times: CpuTimes = { cpuMs: 0, activeMs: 0, limitedMs: 0, throttledMs: 0 };
  memoryBytes = 0;
  /** The CPU demand before this group's own limit is applied. */
  wanted = 0;
  rate = 0;
  /** Set only on a process's leaf group, and called before the rate changes. */
  onRateChange: (() => void) | undefined;
  #children: Set<ControlGroup> | undefined;
  #limit = Infinity;
  #shares = 0;
  #childShares = 0;
  #creditMs = Infinity;
  #isChanged = false;
  #settledMs: number;
  #mark: { readonly atMs: number; readonly cpuMs: number };
  #previousMark: { readonly atMs: number; readonly cpuMs: number };

  constructor(
    public settings: GroupSettings,
    readonly parent: ControlGroup | undefined,
    nowMs: number,
    saved?: Partial<CpuTimes>,
  ) {
    Object.assign(this.times, saved);
    this.#settledMs = nowMs;
    this.#mark = this.#previousMark = { atMs: nowMs, cpuMs: this.times.cpuMs };
    if (parent) (parent.#children ??= new Set()).add(this);
    this.configure(settings, nowMs);
  }

  get children(): ReadonlySet<ControlGroup> {
    return this.#children ?? NO_CHILDREN;
  }

  get path(): string {
    return this.parent ? `${this.parent.path}/${this.settings.name}` : '';
  }

  get demand(): number {
    return Math.min(this.wanted, this.#limit);
  }

  /**
   * The group's weight among its siblings. As in runc 1.3.0, CPU shares map linearly onto cpu.weight. A process's weight is its CPU demand.
   */
  get weight(): number {
    if (this.onRateChange) return this.wanted;
    return 1 + Math.floor((Math.max(0, this.#shares - SHARES.min) * (WEIGHT_MAX - 1)) / (SHARES.max - SHARES.min));
  }

  configure(settings: GroupSettings, nowMs: number): void {
    this.#settle(nowMs);
    const before = this.demand;
    this.settings = settings;
    this.#limit = settings.cpuLimitMillis ? Math.max(CPU_LIMIT_MIN_MILLIS, settings.cpuLimitMillis) : Infinity;
    this.#addShares(0);
    if (before > 0) this.parent?.addDemand(this.demand - before, nowMs);
  }

  /** Takes a group that no longer uses anything out of the tree. */
  remove(): void {
    this.parent!.#children!.delete(this);
    this.parent!.#addShares(-this.#shares);
  }

  #addShares(ofChildren: number): void {
    const before = this.#shares;
    this.#childShares += ofChildren;
    this.#shares = this.settings.cpuShares ?? this.#childShares;
    if (this.parent && this.#shares !== before) this.parent.#addShares(this.#shares - before);
  }

  addMemory(bytes: number): void {
    this.memoryBytes += bytes;
    this.parent?.addMemory(bytes);
  }

  /** Adds CPU demand. The groups' rates are stale until `distribute` is next called on the root. */
  addDemand(millis: number, nowMs: number): void {
    this.#settle(nowMs);
    const before = this.demand;
    this.wanted += millis;
    this.#isChanged = true;
    this.parent?.addDemand(this.demand - before, nowMs);
  }

  /** Sets the group's CPU rate and divides it among its children. Whatever a child doesn't need of its share goes to its siblings. */
  distribute(rate: number, nowMs: number): void {
    if (rate === this.rate && !this.#isChanged) return;
    this.#settle(nowMs);
    this.onRateChange?.();
    this.rate = rate;
    this.#isChanged = false;
    const perWeight = rate < this.wanted ? this.#ratePerWeight() : Infinity;
    for (const child of this.children) child.distribute(child.demand && Math.min(child.demand, child.weight * perWeight), nowMs);
  }

  /**
   * Returns the CPU rate per unit of weight for the children that want more than their share. The loop ends, because each round satisfies
   * at least one more child or returns.
   */
  #ratePerWeight(): number {
    for (let level = 0; ;) {
      let rest = this.rate;
      let weights = 0;
      for (const { demand, weight } of this.children) {
        if (demand <= weight * level) rest -= demand;
        else weights += weight;
      }
      if (weights === 0 || rest / weights <= level) return level;
      level = rest / weights;
    }
  }

  /**
   * Spends saved CPU credit on up to `ms` of work, as far as this group and all its ancestors have credit. Returns the milliseconds
   * covered.
   */
  spendCredit(ms: number, nowMs: number): number {
    this.#settle(nowMs);
    const allowedMs = Math.min(ms, this.#creditMs);
    const paidMs = this.parent ? this.parent.spendCredit(allowedMs, nowMs) : allowedMs;
    this.#creditMs -= paidMs;
    this.times.cpuMs += paidMs;
    return paidMs;
  }

  timesAt(nowMs: number): CpuTimes {
    const times = { ...this.times };
    this.#addTime(times, nowMs - this.#settledMs);
    return times;
  }

  busyCpusAt(nowMs: number): number {
    if (nowMs - this.#settledMs >= RECENT_MS) return this.rate / 1000;
    const { atMs, cpuMs } = this.#previousMark;
    return (this.timesAt(nowMs).cpuMs - cpuMs) / Math.max(RECENT_MS, nowMs - atMs);
  }

  #addTime(times: CpuTimes, passedMs: number): void {
    times.cpuMs += (this.rate * passedMs) / 1000;
    if (this.wanted > 0) times.activeMs += passedMs;
    if (this.wanted <= this.#limit || this.rate < this.#limit) return;
    times.limitedMs += passedMs;
    times.throttledMs += ((this.wanted - this.#limit) * passedMs) / 1000;
  }

  #settle(nowMs: number): void {
    const passedMs = nowMs - this.#settledMs;
    this.#settledMs = nowMs;
    this.#addTime(this.times, passedMs);
    const spareCpus = Math.max(0, this.#limit - this.rate) / 1000;
    const burstMs = this.parent ? CPU_PERIOD_MS : MACHINE_BURST_MS;
    this.#creditMs = spareCpus === Infinity ? Infinity : Math.min(this.#creditMs + spareCpus * passedMs, spareCpus * burstMs);
    if (nowMs - this.#mark.atMs < RECENT_MS) return;
    this.#previousMark = this.#mark;
    this.#mark = { atMs: nowMs, cpuMs: this.times.cpuMs };
  }
}
