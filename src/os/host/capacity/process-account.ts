/**
 * Tracks a process's steady CPU demand, memory and pending CPU work. All pending work items advance at the same speed, so one counter
 * tracks their progress. An item is done when the counter reaches the item's `markMs`.
 */
import type { ProcessScope } from '../machine/process-scope.ts';
import type { ControlGroup } from './control-group.ts';
import type { CpuWork, ProcessUsage, ResourceUsage } from './usage.ts';

/** The limit on pending work items. Further work is merged into the longest item, and finishes or is canceled with it. */
const WORK_ITEMS_MAX = 10_000;
/** Work that would finish within this time counts as done. Otherwise rounding errors could set timers that never advance the clock. */
const TOLERANCE_MS = 1e-3;
const NO_USAGE: ResourceUsage = { cpuMillis: 0, memoryBytes: 0 };
const AMOUNT_MAX = 2 ** 48;

/** Rounds and clamps an amount, because it can come from a user's arguments and sums have to stay exact. */
const wholeAmount = (amount: number): number => (amount > 0 ? Math.min(AMOUNT_MAX, Math.round(amount)) : 0);

export interface AccountOwner {
  readonly scope: ProcessScope;
  readonly baseUsage: ResourceUsage | undefined;
  info(): { readonly pid: number; readonly name: string; readonly uid: number };
  kill(signal: 'KILL'): void;
}

export interface AccountHost {
  readonly cpus: number;
  readonly timers: { readonly nowMs: number };
  /** The accounts that have work waiting. */
  readonly waiting: Set<ProcessAccount>;
  noteBurst(ms: number): void;
  reschedule(): void;
  checkMemory(account: ProcessAccount, minimumBytes: number): void;
  release(account: ProcessAccount): void;
}

interface WorkItem {
  markMs: number;
  readonly work: CpuWork;
  readonly resolve: () => void;
}

export class ProcessAccount {
  isClosed = false;
  #declared = NO_USAGE;
  #heldBytes = 0;
  /** The pending work items, sorted so that the next to finish is last. */
  #workItems: WorkItem[] = [];
  #progressMs = 0;
  #waitedMs = 0;
  #advancedMs = 0;

  constructor(
    private readonly host: AccountHost,
    readonly leaf: ControlGroup,
    readonly owner: AccountOwner,
  ) {
    leaf.onRateChange = () => this.#advance();
    owner.scope.onFreeze(() => this.#updateDemand());
  }

  /** The memory that the process uses beyond its image's baseline. */
  get ownBytes(): number {
    return wholeAmount(this.#declared.memoryBytes) + this.#heldBytes;
  }

  /** When the next pending work item finishes. */
  get dueMs(): number {
    const speed = this.#speed();
    return speed > 0 ? this.#advancedMs + (this.#workItems.at(-1)!.markMs - this.#progressMs) / speed : Infinity;
  }

  declare(usage: ResourceUsage = NO_USAGE): void {
    this.#declared = usage;
    this.#updateDemand();
    this.#updateMemory(usage.minimumMemoryBytes);
  }

  hold(bytes: number): () => void {
    let held = wholeAmount(bytes);
    this.#heldBytes += held;
    this.#updateMemory();
    return () => {
      this.#heldBytes -= held;
      held = 0;
      this.#updateMemory();
    };
  }

  spend(ms: number): CpuWork | undefined {
    if (this.isClosed || !(ms > 0)) return undefined;
    const paidMs = this.leaf.spendCredit(ms, this.host.timers.nowMs);
    this.host.noteBurst(paidMs);
    return paidMs < ms ? this.#enqueue(ms - paidMs) : undefined;
  }

  finishDueWork(): void {
    this.#advance();
    const reachedMs = this.#progressMs + this.#speed() * TOLERANCE_MS;
    while (this.#workItems.length > 0 && this.#workItems.at(-1)!.markMs <= reachedMs) this.#workItems.pop()!.resolve();
    this.#updateDemand();
  }

  read(): ProcessUsage {
    const { nowMs } = this.host.timers;
    return {
      cpuMs: this.leaf.timesAt(nowMs).cpuMs,
      cpuWaitMs: this.#waitedMs + (this.#workItems.length > 0 ? nowMs - this.#advancedMs : 0),
      busyCpus: Math.min(this.host.cpus, this.leaf.busyCpusAt(nowMs)),
      memoryBytes: this.leaf.memoryBytes,
    };
  }

  /** Releases the process's CPU and memory. Pending work never resolves, like every other promise of an ended process. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.#workItems = [];
    this.#updateDemand();
    this.leaf.addMemory(-this.leaf.memoryBytes);
    this.host.release(this);
  }

  #enqueue(ms: number): CpuWork {
    const items = this.#workItems;
    if (items.length >= WORK_ITEMS_MAX) {
      items[0]!.markMs += ms;
      return items[0]!.work;
    }
    this.#advance();
    let resolve!: () => void;
    const done = this.owner.scope.guard(new Promise<void>((settle) => (resolve = settle)));
    const item: WorkItem = { markMs: this.#progressMs + ms, work: Object.assign(done, { cancel: () => this.#cancel(item) }), resolve };
    const index = items.findIndex(({ markMs }) => markMs <= item.markMs);
    items.splice(index < 0 ? items.length : index, 0, item);
    this.#updateDemand();
    return item.work;
  }

  #cancel(item: WorkItem): void {
    const index = this.#workItems.indexOf(item);
    if (index < 0) return;
    this.#advance();
    this.#workItems.splice(index, 1);
    this.#updateDemand();
    item.resolve();
  }

  /** The number of threads doing pending work. As in a Go program, there's at most one per CPU. */
  #threads(): number {
    return Math.min(this.#workItems.length, this.host.cpus);
  }

  /** The share of a CPU that each pending work item gets. */
  #speed(): number {
    const { rate, wanted } = this.leaf;
    return wanted && ((rate / wanted) * this.#threads()) / this.#workItems.length;
  }

  /** Updates the work's progress to the present. Call it before anything changes the speed. */
  #advance(): void {
    const passedMs = this.host.timers.nowMs - this.#advancedMs;
    this.#advancedMs = this.host.timers.nowMs;
    if (this.#workItems.length === 0) return void (this.#progressMs = 0);
    this.#progressMs += this.#speed() * passedMs;
    this.#waitedMs += passedMs;
  }

  #updateDemand(): void {
    const { host, leaf, owner } = this;
    this.#advance();
    const steady = wholeAmount(this.#declared.cpuMillis) + wholeAmount(owner.baseUsage?.cpuMillis ?? 0);
    const wanted = this.isClosed || owner.scope.state !== 'running' ? 0 : steady + this.#threads() * 1000;
    if (this.#workItems.length > 0) host.waiting.add(this);
    else if (!host.waiting.delete(this) && wanted === leaf.wanted) return;
    if (wanted !== leaf.wanted) leaf.addDemand(wanted - leaf.wanted, host.timers.nowMs);
    host.reschedule();
  }

  #updateMemory(minimumBytes = 0): void {
    if (this.isClosed) return;
    const growth = this.ownBytes + (this.owner.baseUsage?.memoryBytes ?? 0) - this.leaf.memoryBytes;
    this.leaf.addMemory(growth);
    if (growth > 0 || minimumBytes > 0) this.host.checkMemory(this, minimumBytes);
  }
}
