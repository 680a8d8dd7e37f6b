/** What the Monitoring page last heard from Prometheus, and where its one cursor stands. */
import type { Lab } from '#lab';
import { clockOf } from './curves.ts';
import { read, type Reading } from './prometheus.ts';

/** Lab milliseconds after which an answer is given up: a dead machine says nothing. */
const PATIENCE_MS = 10_000;

/** A fault or an election, drawn through all charts. */
export interface Mark {
  readonly wallMs: number;
  readonly label: string;
  readonly isFault: boolean;
}

/** The state of one Monitoring page. */
export class Monitor {
  /** Stays when a later one cannot be had. */
  reading = $state.raw<Reading>();
  /** Why the last one could not; without an error, nothing came at all. */
  failure = $state.raw<{ readonly error?: unknown }>();
  /** The time under the pointer. */
  pointedMs = $state<number>();
  /** The time that was clicked, or moved to by keys; undefined: now. */
  chosenMs = $state<number>();
  readonly #fetch: Lab['fetch'];
  #underWay: { readonly sinceMs: number; readonly queryKey: string; readonly controller: AbortController } | undefined;

  constructor(fetch: Lab['fetch']) {
    this.#fetch = fetch;
  }

  /** Where the cursor stands in the charts, if it does. */
  get cursorMs(): number | undefined {
    const atMs = this.pointedMs ?? this.chosenMs;
    const clock = this.reading?.clock;
    return atMs === undefined || !clock || atMs < clock.fromMs ? undefined : Math.min(atMs, clock.toMs);
  }

  /** Reads anew, unless the same was asked a moment ago and may still come. */
  async refresh(nowMs: number, minutes: number, own: string): Promise<void> {
    const queryKey = `${minutes} ${own}`;
    if (this.#underWay?.queryKey === queryKey) {
      if (nowMs - this.#underWay.sinceMs < PATIENCE_MS) return;
      this.failure = {};
    }
    this.stop();
    const controller = new AbortController();
    const { signal } = controller;
    this.#underWay = { sinceMs: nowMs, queryKey, controller };
    try {
      const reading = await read((path) => this.#fetch(path, { signal }), clockOf(nowMs, minutes), own);
      if (signal.aborted) return;
      this.reading = reading;
      this.failure = undefined;
    } catch (error) {
      if (signal.aborted) return;
      this.failure = { error };
    }
    this.stop();
  }

  /** Gives up what is under way. */
  stop(): void {
    this.#underWay?.controller.abort();
    this.#underWay = undefined;
  }
}
