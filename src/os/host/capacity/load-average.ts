/** Linux's load averages: how many threads run or wait for a CPU, averaged with exponential decay. Waiting for a disk doesn't count here. */

const SPANS_MS: readonly number[] = [60_000, 300_000, 900_000];
const SAMPLE_MS = 5_000;

/** The three load averages. They're updated whenever the load changes, so no timer is needed. */
export class LoadAverage {
  #threads = 0;
  #threadMs = 0;
  #changedMs: number;

  constructor(
    private sampledMs: number,
    private averages: readonly number[] = [0, 0, 0],
  ) {
    this.#changedMs = sampledMs;
  }

  at(nowMs: number): readonly number[] {
    const passedMs = nowMs - this.sampledMs;
    if (passedMs === 0) return this.averages;
    const mean = (this.#threadMs + this.#threads * (nowMs - this.#changedMs)) / passedMs;
    return this.averages.map((average, index) => mean + (average - mean) * Math.exp(-passedMs / SPANS_MS[index]!));
  }

  /** Records how many threads are runnable from now on. `burstMs` is CPU time that was spent instantly, without waiting. */
  note(nowMs: number, threads: number, burstMs = 0): void {
    this.#threadMs += this.#threads * (nowMs - this.#changedMs);
    this.#changedMs = nowMs;
    this.#threads = threads;
    if (nowMs - this.sampledMs >= SAMPLE_MS) [this.averages, this.sampledMs, this.#threadMs] = [this.at(nowMs), nowMs, 0];
    this.#threadMs += burstMs;
  }
}
