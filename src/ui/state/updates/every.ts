/** Repeats work at an interval in real time. */
/* eslint-disable no-restricted-globals -- the reader's clock, not the lab's */

/** Calls `work` every `intervalMs`, and returns a function that stops it. */
export function every(intervalMs: number, work: () => void): () => void {
  const timer = setInterval(work, intervalMs);
  return () => clearInterval(timer);
}
