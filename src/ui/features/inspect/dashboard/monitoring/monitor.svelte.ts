/** The Monitoring page's state: the latest data from Prometheus, and the cursor that all charts share. */
import type { Lab } from '#lab';
import { timeAxisOf } from './curves.ts';
import { read, type Reading } from './prometheus.ts';

/** The request timeout, in lab time. A dead machine never responds. */
const TIMEOUT_MS = 10_000;

/** A fault or an election, drawn as a vertical line in every chart. */
export interface Mark {
  readonly wallMs: number;
  readonly label: string;
  readonly isFault: boolean;
}

export class Monitor {
  /** The last successful reading, which is kept if a refresh fails. */
  reading = $state.raw<Reading>();
  /** Why the last refresh failed. `error` is undefined after a timeout. */
  failure = $state.raw<{ readonly error?: unknown }>();
  /** The time under the pointer. */
  pointedMs = $state<number>();
  /** The time selected by mouse or keyboard, or undefined for the present. */
  chosenMs = $state<number>();
  readonly #fetch: Lab['fetch'];
  #pending: { readonly sinceMs: number; readonly queryKey: string; readonly controller: AbortController } | undefined;

  constructor(fetch: Lab['fetch']) {
    this.#fetch = fetch;
  }

  /** The cursor's time, or undefined if there's no cursor in the charts' range. */
  get cursorMs(): number | undefined {
    const atMs = this.pointedMs ?? this.chosenMs;
    const clock = this.reading?.clock;
    return atMs === undefined || !clock || atMs < clock.fromMs ? undefined : Math.min(atMs, clock.toMs);
  }

  /** Reloads the data, unless the same request is still pending and hasn't timed out. */
  async refresh(nowMs: number, minutes: number, own: string): Promise<void> {
    const queryKey = `${minutes} ${own}`;
    if (this.#pending?.queryKey === queryKey) {
      if (nowMs - this.#pending.sinceMs < TIMEOUT_MS) return;
      this.failure = {};
    }
    this.stop();
    const controller = new AbortController();
    const { signal } = controller;
    this.#pending = { sinceMs: nowMs, queryKey, controller };
    try {
      const reading = await read((path) => this.#fetch(path, { signal }), timeAxisOf(nowMs, minutes), own);
      if (signal.aborted) return;
      this.reading = reading;
      this.failure = undefined;
    } catch (error) {
      if (signal.aborted) return;
      this.failure = { error };
    }
    this.stop();
  }

  stop(): void {
    this.#pending?.controller.abort();
    this.#pending = undefined;
  }
}
