/** Measures what a client sees of a failover: how long it takes until a write succeeds. */
import type { Lab } from '#lab';
import tries from './next-write.txt?raw';

export const GUESSES = ['under', 'seconds', 'over'] as const;
export type Guess = (typeof GUESSES)[number];

/** Returns the lab's time at which the next write to the API succeeds, or Infinity if none does within ten seconds. */
export async function awaitNextWrite(lab: Lab): Promise<number> {
  const { stdout, stderr, exitCode } = await lab.run(tries, { session: 'next-write' });
  if (exitCode !== 0) throw new Error(stderr);
  return stdout.trim() === '' ? Infinity : Number(stdout) * 1_000;
}

/** Rounds to the tenth of a second that the task shows, so that its verdict agrees with that number. */
export const shownMs = (ms: number): number => Math.round(ms / 100) * 100;

/** Whether the learner's guess matches the measured time. Between three and ten seconds, every guess is wrong. */
export const isRight = (guess: Guess, tookMs: number): boolean =>
  ({ under: tookMs < 1_000, seconds: tookMs >= 1_000 && tookMs <= 3_000, over: tookMs > 10_000 })[guess];
