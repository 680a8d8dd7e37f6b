/**
 * Schedules the page's updates at multiples of their intervals. Updates that are due together run in one task, and therefore in one
 * frame. Each extra frame would lay out, paint and composite the page again.
 */

/** The shortest time between two updates, in real milliseconds. Longer intervals are multiples of it. */
export const UPDATE_INTERVAL_MS = 125;

/** The time budget of one task. Remaining updates move to the next task, so that they don't block the page. */
const TASK_MS = 8;

interface Due {
  readonly atMs: number;
  readonly act: () => void;
}

// eslint-disable-next-line no-restricted-globals -- the user's clock, not the lab's
const nowMs = (): number => performance.now();

export class UpdateScheduler {
  /** Sorted by due time, and then by the order of the requests. */
  readonly #due: Due[] = [];
  #timer: { readonly handle: number; readonly atMs: number } | undefined;

  /** Calls `act` once, at the next multiple of `everyMs` in real time. Returns a function that cancels it. */
  at(everyMs: number, act: () => void): () => void {
    // A timer can fire slightly early, so a multiple within 1 ms counts as past.
    const entry: Due = { atMs: (Math.floor((nowMs() + 1) / everyMs) + 1) * everyMs, act };
    const later = this.#due.findIndex(({ atMs }) => atMs > entry.atMs);
    this.#due.splice(later < 0 ? this.#due.length : later, 0, entry);
    this.#arm();
    return () => {
      const place = this.#due.indexOf(entry);
      if (place >= 0) this.#due.splice(place, 1);
      this.#arm();
    };
  }

  /** Sets the timer for the earliest update, or clears it if there is none. */
  #arm(): void {
    const [first] = this.#due;
    if (first && this.#timer && this.#timer.atMs <= first.atMs) return;
    // eslint-disable-next-line no-restricted-globals -- the user's clock, not the lab's
    if (this.#timer) clearTimeout(this.#timer.handle);
    this.#timer = undefined;
    if (!first) return;
    const restMs = Math.max(0, first.atMs - nowMs());
    // eslint-disable-next-line no-restricted-globals -- the user's clock, not the lab's
    this.#timer = { handle: setTimeout(() => this.#pass(), restMs) as unknown as number, atMs: first.atMs };
  }

  #pass(): void {
    this.#timer = undefined;
    const startedMs = nowMs();
    const isDue = (): boolean => this.#due[0] !== undefined && this.#due[0].atMs <= startedMs + 1;
    try {
      while (isDue() && nowMs() - startedMs < TASK_MS) this.#due.shift()!.act();
    } finally {
      this.#arm();
    }
  }
}
