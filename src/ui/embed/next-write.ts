/** Measures what a client sees of a failover: how long it takes until a write succeeds. */
import type { Lab } from '#lab';

/** What one may guess. */
export const GUESSES = ['under', 'seconds', 'over'] as const;
/** One of them. */
export type Guess = (typeof GUESSES)[number];

/** Five tries a second, for ten seconds at most. None waits for another: one that went to the dead machine hangs. */
const TRIES = `began=$(date +%s.%3N); echo $began; : > /tmp/next-write
for n in $(seq 50); do
  [ -s /tmp/next-write ] && break
  kubectl annotate namespace default write=$began-$n --overwrite --request-timeout=10s >/dev/null 2>&1 && date +%s.%3N >> /tmp/next-write &
  sleep 0.2
done
head -n 1 /tmp/next-write`;

/** Lab milliseconds from now; Infinity where none succeeded in ten seconds. */
export async function timeNextWrite(lab: Lab): Promise<number> {
  const { stdout, stderr, exitCode } = await lab.run(TRIES, { session: 'next-write' });
  if (exitCode !== 0) throw new Error(stderr);
  const [began = 0, stored = Infinity] = stdout.trim().split('\n').map(Number);
  return Math.round((stored - began) * 10) * 100;
}

/** Between three and ten seconds no guess is. */
export const isRight = (guess: Guess, tookMs: number): boolean =>
  ({ under: tookMs < 1_000, seconds: tookMs >= 1_000 && tookMs <= 3_000, over: tookMs > 10_000 })[guess];
