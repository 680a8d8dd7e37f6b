/** Measures what a client sees of a failover: how long it takes until a write succeeds. */
import type { Lab } from '#lab';
import tries from './next-write.txt?raw';

export const GUESSES = ['under', 'seconds', 'over'] as const;
export type Guess = (typeof GUESSES)[number];

/** Returns how many simulated milliseconds pass until a write to the API succeeds, or Infinity if none does within ten seconds. */
export async function timeNextWrite(lab: Lab): Promise<number> {
  const { stdout, stderr, exitCode } = await lab.run(tries, { session: 'next-write' });
  if (exitCode !== 0) throw new Error(stderr);
  const [began = 0, stored = Infinity] = stdout.trim().split('\n').map(Number);
  return Math.round((stored - began) * 10) * 100;
}

/** Whether the learner's guess matches the measured time. Between three and ten seconds, every guess is wrong. */
export const isRight = (guess: Guess, tookMs: number): boolean =>
  ({ under: tookMs < 1_000, seconds: tookMs >= 1_000 && tookMs <= 3_000, over: tookMs > 10_000 })[guess];
