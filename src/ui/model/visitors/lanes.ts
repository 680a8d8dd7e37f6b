/** Turns the visitors' record into the lanes of the availability strip: its window, each lane's segments and its verdict. Pure. */
import { CHANCE_SUCCESS_MS } from '#facts';
import type { AvailabilityPeriod, AvailabilityRecord } from '#lab';
import { visitorTexts } from '#texts/en/visitors.ts';
import { failureText } from './targets.ts';

export const MINUTE_MS = 60_000;
const WINDOW_MINUTES = [2, 3, 5, 8, 10, 15, 20, 30];
/** Trouble that ended less than this before later trouble stays in the window with it. */
const CALM_MS = 2 * MINUTE_MS;
/** The window shows this much of the time before the trouble. */
const LEAD_MS = 10_000;
/** Results arrive late, because attempts can time out. A period that ended longer ago than this no longer describes the present. */
const LAG_MS = 15_000;
/** Success for less than this, as between two elections, doesn't end an outage. */
const STEADY_MS = 5_000;
/** A generous width for one character of the strip's text. */
export const LETTER_PX = 6.6;
const SEGMENT_PADDING_PX = 16;

export type LaneKind = 'visits' | 'changes';

export interface TimeWindow {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Verdict {
  readonly kind: 'waiting' | 'unmeasured' | 'ok' | 'okSinceGap' | 'partial' | 'down' | 'back' | 'wasPartial';
  /** It counts only time that was measured. */
  readonly durationMs: number;
  /** Whether the trouble may be longer, because it borders on unmeasured time. */
  readonly isAtLeast?: boolean;
}

export interface Segment {
  readonly state: AvailabilityPeriod['state'] | 'unmeasured';
  /** Its start and length, as shares of the window. */
  readonly start: number;
  readonly length: number;
  /** The longest text that fits. It can be empty. */
  readonly label: string;
  readonly description: string;
}

interface Happenings extends Pick<AvailabilityRecord, 'visits' | 'changes'> {
  readonly marks: readonly { readonly wallMs: number }[];
}

/** The shortest window that shows the latest trouble whole, and reaches back to `earliestMs` if it can. */
export function windowOf({ visits, changes, marks }: Happenings, nowMs: number, earliestMs = Infinity): TimeWindow {
  const periods = [...visits.flatMap((each) => each.periods), ...changes];
  const moments = marks.map(({ wallMs }) => ({ fromMs: wallMs, toMs: wallMs }));
  const toMs = Math.max(nowMs, ...[...periods, ...moments].map((each) => each.toMs));
  const troubles = [...periods.filter(({ state }) => state !== 'ok'), ...moments].sort((a, b) => b.toMs - a.toMs);
  let sinceMs = troubles[0]?.fromMs ?? toMs;
  for (const trouble of troubles) if (trouble.toMs > sinceMs - CALM_MS) sinceMs = Math.min(sinceMs, trouble.fromMs);
  const minutes =
    WINDOW_MINUTES.find((each) => each * MINUTE_MS >= toMs - Math.min(sinceMs, earliestMs) + LEAD_MS) ?? WINDOW_MINUTES.at(-1)!;
  return { fromMs: toMs - minutes * MINUTE_MS, toMs };
}

/** The period that describes the present, if any. */
export function currentPeriod(periods: readonly AvailabilityPeriod[], nowMs: number): AvailabilityPeriod | undefined {
  const last = periods.at(-1);
  return last && !last.isBeforeGap && nowMs - last.toMs <= LAG_MS ? last : undefined;
}

/** How long consecutive periods lasted, without the unmeasured time between them. */
const lengthOf = (periods: readonly AvailabilityPeriod[]): Omit<Verdict, 'kind'> => ({
  durationMs: periods.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0),
  isAtLeast: periods.some(({ isAfterGap, isBeforeGap }) => isAfterGap || isBeforeGap),
});

/**
 * Judges a lane by its present state or, if that's fine, by its latest trouble in the window. An attempt takes seconds to time out, so
 * while every attempt is bound to fail (`mustFail`), a better result is out of date.
 */
export function verdictOf(all: readonly AvailabilityPeriod[], { fromMs, toMs }: TimeWindow, mustFail = false): Verdict {
  const current = currentPeriod(all, toMs);
  if (!current) return { kind: all.length === 0 ? 'waiting' : 'unmeasured', durationMs: 0 };
  if (mustFail && current.state !== 'failing') return { kind: 'waiting', durationMs: 0 };
  if (current.state !== 'ok') {
    const start = all.findLastIndex(({ state }) => state !== current.state) + 1;
    return { kind: current.state === 'failing' ? 'down' : 'partial', ...lengthOf(all.slice(start)) };
  }
  const end = all.findLastIndex((period) => period.state !== 'ok' && period.toMs > fromMs) + 1;
  if (end === 0) {
    const showsGap = current.isAfterGap && current.fromMs > fromMs;
    return showsGap ? { kind: 'okSinceGap', durationMs: current.toMs - current.fromMs } : { kind: 'ok', durationMs: 0 };
  }
  const lastSteady = all.slice(0, end).findLastIndex((period) => period.state === 'ok' && period.toMs - period.fromMs >= STEADY_MS);
  const trouble = all.slice(lastSteady + 1, end);
  const hasOutage = trouble.some(({ state }) => state === 'failing');
  const isCounted = ({ state }: AvailabilityPeriod): boolean => state === (hasOutage ? 'failing' : 'partial');
  const counted = trouble.slice(trouble.findIndex(isCounted), trouble.findLastIndex(isCounted) + 1);
  if (hasOutage) return { kind: 'back', ...lengthOf(counted) };
  // The first successes may be chance, so it's too early to say that the trouble is over.
  if (current.toMs - current.fromMs < CHANCE_SUCCESS_MS) return { kind: 'waiting', durationMs: 0 };
  return { kind: 'wasPartial', ...lengthOf(counted) };
}

/** Formats a duration as `45 s` or `6 min 5 s`. A failure never lasts `0 s`. */
export function durationText(ms: number): string {
  const seconds = Math.max(1, Math.round(ms / 1_000));
  if (seconds < 120) return `${seconds} s`;
  const minutes = `${Math.floor(seconds / 60)} min`;
  return seconds % 60 === 0 ? minutes : `${minutes} ${seconds % 60} s`;
}

export const verdictText = ({ kind, durationMs, isAtLeast }: Verdict): string =>
  visitorTexts().verdicts[kind](`${isAtLeast ? '≥ ' : ''}${durationText(durationMs)}`);

const countText = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, visitorTexts().digitSeparator);

/** The texts for a period, longest first. */
function labelsOf(period: AvailabilityPeriod, kind: LaneKind, hidesCause: boolean): string[] {
  const { periods: texts } = visitorTexts();
  const { state, attempts, failures, error } = period;
  const counts = texts[kind === 'visits' ? 'served' : 'accepted'](countText(attempts - failures), countText(attempts));
  if (state === 'ok') return [counts, texts.ok[kind]];
  const cause = error === undefined || hidesCause ? texts[state] : `${texts[state]}: ${failureText(error)}`;
  const middle = state === 'partial' ? `${texts.partial} · ${counts}` : cause;
  return [`${cause} · ${counts}`, middle, texts[state], durationText(period.toMs - period.fromMs)];
}

interface LaneLook {
  readonly kind: LaneKind;
  readonly widthPx: number;
  /** Whether to leave out the errors, because the learner is meant to find the cause. */
  readonly hidesCause: boolean;
}

/** Returns the periods in the window and the unmeasured time around them, oldest first. The time whose results are pending stays empty. */
export function segmentsOf(periods: readonly AvailabilityPeriod[], shown: TimeWindow, { kind, widthPx, hidesCause }: LaneLook): Segment[] {
  const texts = visitorTexts();
  const shareAt = (ms: number): number => Math.max(0, (ms - shown.fromMs) / (shown.toMs - shown.fromMs));
  const segmentOf = (state: Segment['state'], time: TimeWindow, labels: readonly string[]): Segment => {
    const start = shareAt(time.fromMs);
    const length = shareAt(time.toMs) - start;
    const label = labels.find((text) => text.length * LETTER_PX + SEGMENT_PADDING_PX <= length * widthPx) ?? '';
    return { state, start, length, label, description: texts.strip.lasted(durationText(time.toMs - time.fromMs), labels[0]!) };
  };
  const gapOf = (fromMs: number, toMs: number): Segment => segmentOf('unmeasured', { fromMs, toMs }, [texts.periods.unmeasured]);
  const segments: Segment[] = [];
  let measuredUntilMs = shown.fromMs;
  for (const period of periods.filter(({ toMs }) => toMs > shown.fromMs)) {
    if (period.fromMs > measuredUntilMs) segments.push(gapOf(measuredUntilMs, period.fromMs));
    segments.push(segmentOf(period.state, period, labelsOf(period, kind, hidesCause)));
    measuredUntilMs = period.toMs;
  }
  if (!currentPeriod(periods, shown.toMs)) segments.push(gapOf(measuredUntilMs, shown.toMs));
  return segments;
}
