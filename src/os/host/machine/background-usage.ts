/** Accounts for a server's background CPU time and data-dependent memory, batching its many small changes. */
import type { Process } from './process.ts';

/** The part of a process through which it uses CPU and memory. */
export type Capacity = Pick<Process, 'spendCpu' | 'holdMemory'>;

const BATCH_MS = 5;
const MEMORY_STEP_BYTES = 1 << 20;

export class BackgroundUsage {
  private owedMs = 0;
  private isWorking = false;
  private heldBytes = 0;
  private release: (() => void) | undefined;

  constructor(private readonly capacity: Capacity) {}

  /** Adds CPU time to the next batch. Only one batch runs at a time, so background work never uses more than one CPU. */
  spend(ms: number): void {
    this.owedMs += ms;
    if (this.owedMs < BATCH_MS || this.isWorking) return;
    const work = this.capacity.spendCpu(this.owedMs);
    this.owedMs = 0;
    this.isWorking = work !== undefined;
    void work?.then(() => {
      this.isWorking = false;
      this.spend(0);
    });
  }

  setMemory(bytes: number): void {
    if (Math.abs(bytes - this.heldBytes) < MEMORY_STEP_BYTES) return;
    this.heldBytes = bytes;
    this.release?.();
    this.release = this.capacity.holdMemory(bytes);
  }
}
