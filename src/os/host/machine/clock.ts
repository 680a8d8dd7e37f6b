/** Time as a process sees it: a monotonic clock for ticks, leases and back-off, and a wall clock for timestamps and certificates. */

/** Cancels a timer or subscription. Calling it again does nothing. */
export type Stop = () => void;

/** Options that let a periodic timer share wake-ups with other timers. Both functions are called again before each wait. */
export interface TickOptions {
  /**
   * How long the next tick may be delayed so that it runs together with another timer. The default is a quarter of the period, up to 125
   * ms.
   */
  readonly slackMs?: () => number;
  /** While this returns true, each tick is delayed to a whole second of the wall clock, so that all machines wake up together. */
  readonly isAligned?: () => boolean;
}

/**
 * Returns the time from `wallMs` to the next whole second. Less than 1 ms past a second counts as 0, so a rounding error never adds a full
 * second.
 */
export function untilWholeSecondMs(wallMs: number): number {
  const pastMs = wallMs % 1_000;
  return pastMs < 1 ? 0 : 1_000 - pastMs;
}

/** The clock of one process. All times are lab time in milliseconds. */
export interface Clock {
  /** Milliseconds since the machine's power-on; never jumps, never runs backwards. */
  monotonicMs(): number;
  /** Milliseconds since the Unix epoch, according to this machine. Clock skew affects this value but not `monotonicMs`. */
  wallMs(): number;
  /** Resolves after `ms`. Rejects with the signal's reason if `signal` aborts first. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
  /** Calls `callback` once after `ms`. */
  after(ms: number, callback: () => void): Stop;
  /** Calls `tick` every `ms`. A late tick doesn't delay the next one. Ticks missed during a freeze are merged into one. */
  every(ms: number, tick: () => void, options?: TickOptions): Stop;
}
