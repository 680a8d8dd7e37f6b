/** How often the page draws: less often while the machines need the processor, and seldom where nobody can see it. Real milliseconds. */
import { SHOWN_EVERY_MS } from './beat.ts';

/** How often the figures that move by themselves are looked at. */
export const CLOCK_PERIOD_MS = 4 * SHOWN_EVERY_MS;
/** Among so many pods, with so many changes between two looks, no eye follows the single one. */
const CROWD = { pods: 60, changes: 10, everyMs: 2 * CLOCK_PERIOD_MS };
/** Scrolled out of sight, one in so many of the clock's seconds is shown: the page around may still ask what this one knows. */
const UNSEEN_SECONDS = 10;

/** The pace of one page. */
export class Pace {
  /** False while all of the page is scrolled out of the one around it. */
  isInSight = true;
  #isCrowded = false;
  #changes = 0;
  #seconds = 0;

  /** At each look: how many pods there are, and how many changes of them there have ever been. */
  look(pods: number, changes: number): void {
    this.#isCrowded = pods >= CROWD.pods && changes - this.#changes >= CROWD.changes;
    this.#changes = changes;
  }

  /** How often to show now what is usually shown every `usualMs`. */
  every(usualMs: number, isBooting: boolean): number {
    if (this.#isCrowded) return CROWD.everyMs;
    return isBooting ? CLOCK_PERIOD_MS : usualMs;
  }

  /** A second of the clock has passed; gives whether to show it. */
  passSecond(): boolean {
    return this.isInSight || ++this.#seconds % UNSEEN_SECONDS === 0;
  }
}
