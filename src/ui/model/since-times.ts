/** Tracks since when each machine (`name`) and component (`name/component`) has been in its state, also across a reload or Undo. */

/** How long after a resume a part may take to return to its earlier state, in lab time. */
const RETURNS_WITHIN_MS = 15_000;

export interface StateSince {
  readonly part: string;
  readonly state: string;
  readonly sinceMs: number;
}

export class SinceTimes {
  readonly #current = new Map<string, StateSince>();
  /** The states from before a resume. It restarts every program, which isn't a change of the cluster. */
  #earlier = new Map<string, StateSince>();
  #earlierUntilMs = Infinity;

  continueFrom(earlier: readonly StateSince[]): void {
    this.#current.clear();
    this.#earlier = new Map(earlier.map((each) => [each.part, each]));
    this.#earlierUntilMs = Infinity;
  }

  /** Call it before `note`, with the time of the changes. */
  advance(nowMs: number, isResuming: boolean): void {
    if (isResuming) return;
    this.#earlierUntilMs = Math.min(this.#earlierUntilMs, nowMs + RETURNS_WITHIN_MS);
    // A part that is back in its earlier state has resumed, so its next change is a real one.
    for (const [part, earlier] of this.#earlier)
      if (nowMs > this.#earlierUntilMs || this.#current.get(part) === earlier) this.#earlier.delete(part);
  }

  /** Records that a part has entered a state, and returns since when it counts as being in it. */
  note(part: string, state: string, nowMs: number): number {
    const earlier = this.#earlier.get(part);
    const entry = earlier?.state === state ? earlier : { part, state, sinceMs: nowMs };
    this.#current.set(part, entry);
    return entry.sinceMs;
  }

  /** Call it if machines had to boot instead of resuming, so that their states are really new. */
  forgetEarlier(): void {
    this.#earlier.clear();
  }

  list(): StateSince[] {
    return [...new Map([...this.#current, ...this.#earlier]).values()];
  }
}
