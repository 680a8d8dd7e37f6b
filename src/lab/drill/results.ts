/** Turns what was measured into results. Pure. */
import { OK, type DrillResult, type Lab } from '#lab';

export type AvailabilityRecord = ReturnType<Lab['visitors']['record']>;
export type Period = Pick<AvailabilityRecord['changes'][number], 'fromMs' | 'toMs' | 'state'>;

/** Whether something failed entirely, at least for a time. */
export const isOutage = ({ outcome }: DrillResult): boolean => outcome === 'recovered' || outcome === 'down';

/** Judges the periods, oldest first, of a trial that ran from `startMs` to `endMs`. With `isSummed`, times between failures don't count. */
export function resultOf(periods: readonly Period[], startMs: number, endMs: number, isSummed = false): DrillResult {
  const bad = periods.filter(({ state, toMs }) => state !== 'ok' && toMs >= startMs);
  const [first, last] = [bad[0], bad.at(-1)];
  if (!first || !last) return OK;
  const isOngoing = last === periods.at(-1);
  const spanMs = (isOngoing ? endMs : last.toMs) - Math.max(first.fromMs, startMs);
  const betweenMs = isSummed ? bad.slice(1).reduce((sum, { fromMs }, at) => sum + fromMs - bad[at]!.toMs, 0) : 0;
  const seconds = Math.max(1, Math.round((spanMs - betweenMs) / 1_000));
  if (isOngoing && last.state === 'failing') return { outcome: 'down', seconds };
  const outcome = bad.some(({ state }) => state === 'failing') ? 'recovered' : 'degraded';
  return { outcome, seconds, ...(isOngoing && { isStillDegraded: true }) };
}

/** The times during which something didn't work. */
export class Gaps {
  readonly #closed: Period[] = [];
  #sinceMs: number | undefined;

  /** A gap of at most `graceMs` is how long the work normally takes, and doesn't count. */
  constructor(private readonly graceMs: number) {}

  get isOpen(): boolean {
    return this.#sinceMs !== undefined;
  }

  open(nowMs: number): void {
    this.#sinceMs ??= nowMs;
  }

  close(nowMs: number): void {
    if (this.#sinceMs !== undefined && nowMs - this.#sinceMs > this.graceMs)
      this.#closed.push({ fromMs: this.#sinceMs, toMs: nowMs, state: 'failing' });
    this.#sinceMs = undefined;
  }

  result(startMs: number, endMs: number, isSummed = false): DrillResult {
    const fromMs = this.#sinceMs ?? endMs;
    const state = this.isOpen && endMs - fromMs > this.graceMs ? 'failing' : 'ok';
    return resultOf([...this.#closed, { fromMs, toMs: endMs, state }], startMs, endMs, isSummed);
  }
}

export const isServed = (periods: readonly Period[]): boolean => periods.at(-1)?.state === 'ok';
