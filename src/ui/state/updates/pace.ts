/**
 * Decides how often the page redraws. It slows down while the machines need the CPU or the page is out of view. Times are real
 * milliseconds.
 */
import { UPDATE_INTERVAL_MS } from './update-scheduler.ts';

/** The period at which values that advance by themselves, such as the clock, are sampled. */
export const CLOCK_PERIOD_MS = 4 * UPDATE_INTERVAL_MS;
/** The thresholds for a "crowd": too many pods, and too many changes per sample, for the user to follow a single pod. */
const CROWD = { pods: 60, changes: 10, everyMs: 2 * CLOCK_PERIOD_MS };
/** From this many pods on, a crowd is redrawn half as often, because drawing takes long enough to slow their start. */
const LARGE_CROWD_PODS = 200;
/** Changes arrive in waves, so a burst ends only after this many quiet samples. */
const QUIET_SAMPLES = 3;
/** The update interval while the iframe is out of view. Updates don't stop entirely, because the host page may query the lab's state. */
const UNSEEN_SECONDS = 10;

export class Pace {
  /** False while the frame is scrolled completely out of view in its host page. */
  isInView = true;
  #pods = 0;
  #changes = 0;
  #quietSamples = QUIET_SAMPLES;
  #seconds = 0;
  #hasTyped = false;
  /** Whether the user typed between the last two samples. */
  #wasTyping = false;

  /** Whether a burst of changes is in progress, however many pods there are. */
  get isBusy(): boolean {
    return this.#quietSamples < QUIET_SAMPLES;
  }

  /** Whether too many pods are changing to follow a single one. */
  get isCrowded(): boolean {
    return this.isBusy && this.#pods >= CROWD.pods;
  }

  /** Whether to postpone updates because the user is typing while many pods change. Drawing them would delay the echo of each key. */
  get isYielding(): boolean {
    return this.isCrowded && (this.#hasTyped || this.#wasTyping);
  }

  /**
   * Records a key press. Only keys that edit text count as typing, because after any other key, such as Enter, the user wants to see the
   * effect.
   */
  noteKey(key: string): void {
    this.#hasTyped = key.length === 1 || key === 'Backspace';
  }

  /** Call it on each tick with the number of pods and the total number of their changes. */
  sample(pods: number, changes: number): void {
    this.#quietSamples = changes - this.#changes >= CROWD.changes ? 0 : this.#quietSamples + 1;
    this.#pods = pods;
    this.#changes = changes;
    this.#wasTyping = this.#hasTyped;
    this.#hasTyped = false;
  }

  /** Returns the current interval for an update that normally runs every `usualMs`. */
  every(usualMs: number, isBooting: boolean): number {
    if (this.isCrowded) return CROWD.everyMs * (this.#pods < LARGE_CROWD_PODS ? 1 : 2);
    return isBooting ? CLOCK_PERIOD_MS : usualMs;
  }

  /** Counts a second, and returns whether to redraw for it. */
  passSecond(): boolean {
    return this.isInView || ++this.#seconds % UNSEEN_SECONDS === 0;
  }
}
