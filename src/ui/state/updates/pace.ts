/** How often the page draws: less often while the machines need the processor, and seldom where nobody can see it. Real milliseconds. */
import { UPDATE_INTERVAL_MS } from './update-scheduler.ts';

/** The period at which values that advance by themselves, such as the clock, are sampled. */
export const CLOCK_PERIOD_MS = 4 * UPDATE_INTERVAL_MS;
/** With this many pods, and this many changes between two samples, nobody can follow a single pod. */
const CROWD = { pods: 60, changes: 10, everyMs: 2 * CLOCK_PERIOD_MS };
/** Drawing a crowd would delay the echo of a key. While the user types, it waits for the first 8 of every 10 samples. */
const TYPING = { waits: 8, samples: 10 };
/** Scrolled out of sight, one in so many of the clock's seconds is shown: the page around may still ask what this one knows. */
const UNSEEN_SECONDS = 10;

/** The pace of one page. */
export class Pace {
  /** False while all of the page is scrolled out of the one around it. */
  isInView = true;
  /** Whether too many pods are changing to follow a single one. */
  isCrowded = false;
  #changes = 0;
  #seconds = 0;
  #hasTyped = false;
  /** How many samples in a row have found the user typing beside a crowd. */
  #typingSamples = 0;

  /** Whether an update that is due should wait for its next turn. */
  get isYielding(): boolean {
    return this.#typingSamples > 0 && (this.#typingSamples - 1) % TYPING.samples < TYPING.waits;
  }

  /** Any key that doesn't edit text ends the typing. After Enter, for example, the user wants to see the effect. */
  noteKey(key: string): void {
    this.#hasTyped = key.length === 1 || key === 'Backspace';
  }

  /** Call it on each tick with the number of pods and the total number of their changes. */
  sample(pods: number, changes: number): void {
    this.isCrowded = pods >= CROWD.pods && changes - this.#changes >= CROWD.changes;
    this.#changes = changes;
    this.#typingSamples = this.isCrowded && this.#hasTyped ? this.#typingSamples + 1 : 0;
    this.#hasTyped = false;
  }

  /** How often to show now what is usually shown every `usualMs`. */
  every(usualMs: number, isBooting: boolean): number {
    if (this.isCrowded) return CROWD.everyMs;
    return isBooting ? CLOCK_PERIOD_MS : usualMs;
  }

  /** A second of the clock has passed; gives whether to show it. */
  passSecond(): boolean {
    return this.isInView || ++this.#seconds % UNSEEN_SECONDS === 0;
  }
}
