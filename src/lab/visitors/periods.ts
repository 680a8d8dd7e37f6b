/** Turns rounds of attempts into periods of availability. Pure. */
import type { visits } from '#contracts';
import { CHANCE_SUCCESS_MS } from '#facts';
import type { AvailabilityPeriod } from '../api/visitors.ts';

/** How much of the past the record keeps. */
export const KEPT_MS = 30 * 60_000;
const STRETCHES_MAX = 500;
const ERRORS_MAX = 8;
/** Rounds that are further apart have unmeasured time between them, as when the workstation was off. */
const GAP_MS = 10_000;
/** Between uncertain failures, a run of successes or of failures that is shorter than this counts as chance. */
const CHANCE_MS = { ok: CHANCE_SUCCESS_MS, partial: Infinity, failing: 5_000 } as const;

/** Consecutive rounds with the same state. */
export interface Stretch extends Omit<AvailabilityPeriod, 'error' | 'isBeforeGap'> {
  readonly errors: ReadonlyMap<string, number>;
  /** Whether every failure was uncertain. */
  readonly isUncertain: boolean;
}

function countErrors(counts: Iterable<readonly [string, number]>): Map<string, number> {
  const errors = new Map<string, number>();
  for (const [error, count] of counts)
    if (errors.has(error) || errors.size < ERRORS_MAX) errors.set(error, (errors.get(error) ?? 0) + count);
  return errors;
}

const join = (first: Stretch, second: Stretch): Stretch => ({
  fromMs: first.fromMs,
  toMs: second.toMs,
  state: first.state === second.state ? first.state : 'partial',
  attempts: first.attempts + second.attempts,
  failures: first.failures + second.failures,
  errors: countErrors([...first.errors, ...second.errors]),
  isUncertain: first.isUncertain && second.isUncertain,
  ...(first.isAfterGap && { isAfterGap: true }),
});

/** A round tries every backend, so its state follows from its own results. */
function stretchOf({ wallMs, attempts }: visits.Round): Stretch {
  const failed = attempts.filter(({ error }) => error !== undefined);
  const stateIfFailed = failed.length === attempts.length ? 'failing' : 'partial';
  return {
    fromMs: wallMs,
    toMs: wallMs,
    state: failed.length === 0 ? 'ok' : stateIfFailed,
    attempts: attempts.length,
    failures: failed.length,
    errors: countErrors(failed.map(({ error }) => [error!, 1])),
    isUncertain: failed.every(({ isUncertain }) => isUncertain),
  };
}

/** Adds a round. Its state lasts until the next round, unless measuring was interrupted in between. */
export function withRound(stretches: readonly Stretch[], round: visits.Round, isInterrupted = false): Stretch[] {
  const last = stretches.at(-1);
  const next = stretchOf({ wallMs: Math.max(round.wallMs, last?.toMs ?? 0), attempts: round.attempts });
  const kept = stretches.slice(-STRETCHES_MAX + 1).filter(({ toMs }) => toMs > next.toMs - KEPT_MS);
  const isLate = last !== undefined && next.fromMs - last.toMs > GAP_MS;
  if (isInterrupted || isLate) return [...kept, { ...next, isAfterGap: true }];
  if (!last) return [next];
  const ending = last.state === next.state ? [join(last, next)] : [{ ...last, toMs: next.fromMs }, next];
  return [...kept.slice(0, -1), ...ending];
}

const mayBeChance = ({ state, isUncertain, fromMs, toMs }: Stretch): boolean => isUncertain && toMs - fromMs < CHANCE_MS[state];

/**
 * Returns the periods. Visitors can't steer what lies behind a backend, such as a pod's calls to another Service or HAProxy's choice of an
 * API server. Such failures come and go by chance, so they're joined into one `partial` period.
 */
export function periodsOf(stretches: readonly Stretch[], isInterrupted = false): AvailabilityPeriod[] {
  const joined: Stretch[] = [];
  for (const [at, stretch] of stretches.entries()) {
    const last = joined.at(-1);
    const following = stretches[at + 1];
    const isAdjacent = !stretch.isAfterGap;
    const failsAgain = stretch.state !== 'ok' || (following !== undefined && !following.isAfterGap && mayBeChance(following));
    const isChance = last && last.state !== 'ok' && mayBeChance(last) && mayBeChance(stretch) && failsAgain;
    if (last && isAdjacent && (isChance || last.state === stretch.state)) joined[joined.length - 1] = join(last, stretch);
    else joined.push(stretch);
  }
  return joined.map(({ fromMs, toMs, state, attempts, failures, errors, isAfterGap }, at) => {
    const [error] = [...errors].sort(([, a], [, b]) => b - a)[0] ?? [];
    const isBeforeGap = at === joined.length - 1 ? isInterrupted : joined[at + 1]!.isAfterGap;
    const gaps = { ...(isAfterGap && { isAfterGap }), ...(isBeforeGap && { isBeforeGap }) };
    return { fromMs, toMs, state, attempts, failures, ...(error !== undefined && { error }), ...gaps };
  });
}
