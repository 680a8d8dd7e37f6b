/** A fixed CPU workload, which the watchdog uses to distinguish a slow device from a stuck worker. */

/** The loop count for one run, which takes about 50 ms on a laptop. That's short enough for the clock worker to keep time between runs. */
const STEPS = 25_000_000;

/** Runs the workload once. The result is returned only so that the compiler can't drop the loop. */
export function referenceWork(): number {
  let bits = 1;
  for (let step = 0; step < STEPS; step++) {
    bits ^= bits << 13;
    bits ^= bits >>> 17;
    bits ^= bits << 5;
  }
  return bits;
}
