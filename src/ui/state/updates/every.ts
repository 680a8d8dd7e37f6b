/** Repeats work at an interval in real time. */
/* eslint-disable no-restricted-globals -- the user's clock, not the lab's */

export function every(intervalMs: number, work: () => void): () => void {
  const timer = setInterval(work, intervalMs);
  return () => clearInterval(timer);
}
