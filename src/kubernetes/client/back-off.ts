/** Exponential back-off with jitter, as client-go's wait.Backoff and flowcontrol.Backoff use it. */
import type { Random } from '#host';

export interface BackOffOptions {
  readonly initialMs: number;
  readonly maxMs: number;
  /** The multiplier from one delay to the next. Defaults to 2. */
  readonly factor?: number;
  /** Each delay is multiplied by a random factor from 1 to 1 + jitter. Defaults to 0. */
  readonly jitter?: number;
}

export interface BackOff {
  /** The delay before the next try, in milliseconds. */
  next(): number;
  /** Returns to the initial delay. Call it after a success. */
  reset(): void;
}

export function backOff(options: BackOffOptions, random: Random): BackOff {
  const { initialMs, maxMs, factor = 2, jitter = 0 } = options;
  let delayMs = initialMs;
  return {
    next() {
      const base = delayMs;
      delayMs = Math.min(delayMs * factor, maxMs);
      return base * (1 + random.next() * jitter);
    },
    reset() {
      delayMs = initialMs;
    },
  };
}

/** A bucket of tokens that fills at a steady rate (golang.org/x/time/rate). */
export interface TokenBucket {
  /** Takes a token if there is one. */
  maybeTake(nowMs: number): boolean;
  /** Takes a token even if the bucket is empty, and returns the milliseconds to wait until it's available. */
  reserve(nowMs: number): number;
}

/** A full bucket of `burst` tokens, refilled with `perSecond` a second. */
export function tokenBucket(perSecond: number, burst: number): TokenBucket {
  let tokens = burst;
  let lastMs: number | undefined;
  const refill = (nowMs: number): void => {
    if (lastMs !== undefined) tokens = Math.min(burst, tokens + ((nowMs - lastMs) / 1000) * perSecond);
    lastMs = nowMs;
  };
  return {
    maybeTake(nowMs) {
      refill(nowMs);
      if (tokens < 1) return false;
      tokens -= 1;
      return true;
    },
    reserve(nowMs) {
      refill(nowMs);
      tokens -= 1;
      return tokens >= 0 ? 0 : (-tokens / perSecond) * 1000;
    },
  };
}
