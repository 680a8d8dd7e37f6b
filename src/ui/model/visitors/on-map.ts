/** What the map says about the visitors: their rate, which pods serve them, and the headline. Pure. */
import type { AvailabilityRecord, VisitRecord } from '#lab';
import { visitorTexts } from '#texts/en/visitors.ts';
import { podTone, type PodObject } from '#diagnoses';
import { currentPeriod } from './lanes.ts';
import { isPolicyError, targetName } from './targets.ts';

/** The rate is an average over the periods that reach into this much of the past. */
const RATE_MS = 10_000;
const SEVERITY = { ok: 0, partial: 1, failing: 2 };

export type Serving = 'serving' | 'failing';

/** The target that is doing worst, or else the first one. */
export function worstVisit(visits: readonly VisitRecord[]): VisitRecord | undefined {
  const severity = ({ periods }: VisitRecord): number => SEVERITY[periods.at(-1)?.state ?? 'ok'];
  return visits.toSorted((a, b) => severity(b) - severity(a))[0];
}

/** The visits per second to all targets. It's 0 until there's enough to tell. */
export function visitRate(visits: readonly VisitRecord[], nowMs: number): number {
  const rates = visits.map(({ periods }) => {
    const recent = periods.filter(({ toMs }) => toMs > nowMs - RATE_MS);
    const seconds = recent.reduce((sum, { fromMs, toMs }) => sum + (toMs - fromMs) / 1_000, 0);
    return seconds < 2 ? 0 : recent.reduce((sum, { attempts }) => sum + attempts, 0) / seconds;
  });
  return Math.round(rates.reduce((sum, rate) => sum + rate, 0));
}

/**
 * How these pods are doing with the visits of the last few seconds, or undefined if they got none. Pods on a machine that has
 * just gone down aren't serving, although its last visits succeeded.
 */
export function servingOf(visits: readonly VisitRecord[], pods: readonly PodObject[], isMachineUp: boolean): Serving | undefined {
  // The headline and the lane follow the latest round, so a failure that has ended doesn't count here either.
  const backends = visits.flatMap(({ backends, periods }) => {
    const hasRecovered = periods.at(-1)?.state === 'ok';
    return backends.flatMap(({ address, served, failed }) =>
      hasRecovered && served === 0 ? [] : { address, fails: !hasRecovered && failed > 0 },
    );
  });
  if (backends.length === 0) return undefined;
  // A finished pod's IP address may have been reused, and all pods on a host's network share one.
  const addresses = new Set(pods.filter((pod) => podTone(pod) !== 'done' && !pod.spec.hostNetwork).map(({ status }) => status?.podIP));
  const visited = backends.filter(({ address }) => addresses.has(address));
  if (visited.length === 0) return undefined;
  if (visited.some(({ fails }) => fails)) return 'failing';
  return isMachineUp ? 'serving' : undefined;
}

/** Says what an outage costs. It's undefined while visitors are served and changes are accepted. */
export function visitorsHeadline({ visits, changes }: AvailabilityRecord, nowMs: number, hidesCause: boolean): string | undefined {
  const { headline } = visitorTexts();
  const visit = worstVisit(visits);
  const period = visit && currentPeriod(visit.periods, nowMs);
  if (!visit || !period) return undefined;
  const name = targetName(visit.target);
  const isFrozen = currentPeriod(changes, nowMs)?.state === 'failing';
  if (period.state === 'ok') return isFrozen ? headline.onlyServes(name) : undefined;
  const trouble = headline[isPolicyError(period.error) && !hidesCause ? 'blocked' : period.state](name);
  return isFrozen ? headline.noChanges(trouble) : trouble;
}
