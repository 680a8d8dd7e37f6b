/** The Retry-After of one priority level. It doubles while rejections keep coming, and shrinks by a second at a time once they're rare. */

const SECONDS_MAX = 32;
/** Rates in rejections per second. The delay shrinks below RARE_RATE, and doubles at FREQUENT_RATE or above. */
const [RARE_RATE, FREQUENT_RATE] = [1, 3];

export class RetryAfter {
  private seconds = 1;
  private sinceMs = 0;
  private count = 0;

  /**
   * Counts a rejection and returns its Retry-After delay in seconds. A new delay is kept for at least its own length, so that the
   * rejected clients have retried before it's adjusted again.
   */
  next(nowMs: number): number {
    const elapsedSeconds = (nowMs - this.sinceMs) / 1000;
    if (elapsedSeconds >= this.seconds) {
      const rate = this.count / elapsedSeconds;
      const isOngoing = elapsedSeconds < 2 * this.seconds;
      if (isOngoing && rate >= FREQUENT_RATE) this.seconds = Math.min(SECONDS_MAX, 2 * this.seconds);
      else if (!isOngoing || rate < RARE_RATE) this.seconds = Math.max(1, this.seconds - Math.floor(elapsedSeconds / this.seconds));
      this.sinceMs = nowMs;
      this.count = 0;
    }
    this.count++;
    return this.seconds;
  }
}
