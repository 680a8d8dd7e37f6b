/** A token bucket that always admits work, and returns how long the caller should wait afterward. */

/** Takes `cost` tokens at `nowMs`, and returns how many milliseconds the caller should wait. That's 0 if the bucket had enough. */
export type RateLimit = (cost: number, nowMs: number) => number;

/** A limit that allows `burst` at once and `perSecond` from then on. */
export function createRateLimit(burst: number, perSecond: number): RateLimit {
  const burstMs = (burst * 1000) / perSecond;
  let paidUntilMs = -Infinity;
  return (cost, nowMs) => {
    paidUntilMs = Math.max(paidUntilMs, nowMs - burstMs) + (cost * 1000) / perSecond;
    return Math.max(0, Math.ceil(paidUntilMs - nowMs));
  };
}
