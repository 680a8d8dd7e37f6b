/** PromQL's operators, aggregations and range functions, with the formulas of Prometheus 3. */
import { STALE } from '../model.ts';

type Numbers = readonly number[];
type Table<T> = Readonly<Record<string, T>>;

/** The binary operators. Comparisons return a boolean. */
export const OPERATORS: Table<(a: number, b: number) => number | boolean> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '^': (a, b) => a ** b,
  atan2: Math.atan2,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

const sum = (values: Numbers): number => values.reduce((a, b) => a + b, 0);
const avg = (values: Numbers): number => sum(values) / values.length;
function stdvar(values: Numbers): number {
  const mean = avg(values);
  return avg(values.map((value) => (value - mean) ** 2));
}
const outOfRange = (share: number): number | undefined => (share >= 0 && share <= 1 ? undefined : share * Infinity);

/** The aggregation functions, used both across series and for NAME_over_time. Each needs at least one value. */
export const AGGREGATIONS: Table<(values: Numbers, parameter: number) => number> = {
  sum,
  avg,
  stdvar,
  stddev: (values) => Math.sqrt(stdvar(values)),
  min: (values) => values.reduce((a, b) => (b < a || Number.isNaN(a) ? b : a)),
  max: (values) => values.reduce((a, b) => (b > a || Number.isNaN(a) ? b : a)),
  count: (values) => values.length,
  group: () => 1,
  quantile(values, share) {
    const sorted = Float64Array.from(values).sort();
    const rank = share * (values.length - 1);
    return outOfRange(share) ?? sorted[Math.floor(rank)]! * (1 - (rank % 1)) + sorted[Math.ceil(rank)]! * (rank % 1);
  },
};

/** The part of a series that's in the time range ending at `endMs`: the samples from index `first` to `last`. There's at least one. */
export interface Window {
  readonly times: Numbers;
  readonly values: Numbers;
  readonly rangeMs: number;
  readonly offsetMs: number;
  first: number;
  last: number;
  endMs: number;
}

export const valuesIn = ({ values, first, last }: Window): Numbers => values.slice(first, last + 1);

/** A least-squares linear regression, with the evaluation time as x = 0. */
function regression(window: Window, read: (slope: number, intercept: number) => number): number {
  const ys = valuesIn(window);
  if (ys.length < 2) return STALE;
  const xs = ys.map((_, at) => (window.times[window.first + at]! - window.endMs - window.offsetMs) / 1_000);
  const [x, y] = [avg(xs), avg(ys)];
  const slope = sum(xs.map((one, at) => (one - x) * (ys[at]! - y))) / sum(xs.map((one) => (one - x) ** 2));
  return read(slope, y - slope * x);
}

const spanSeconds = ({ times, first, last }: Window): number => (times[last]! - times[first]!) / 1_000;

/** Estimates how long a series existed in the range. It began at most `leadMax` seconds before its first sample. */
function lifetimeSeconds(window: Window, leadMax: number): number {
  const { times, first, last, endMs, rangeMs } = window;
  const span = spanSeconds(window);
  const interval = span / (last - first);
  // If the gap to the range's edge could hold another sample, the series began or ended within it, so count only half an interval.
  const covered = (gapMs: number): number => (gapMs / 1_000 < interval * 1.1 ? gapMs / 1_000 : interval / 2);
  return Math.min(covered(times[first]! - endMs + rangeMs), leadMax) + span + covered(endMs - times[last]!);
}

/**
 * Extrapolates the change between a window's first and last samples to the series' lifetime. The order of operations matches Prometheus's
 * rounding.
 */
const changeOverRange = (window: Window, change: number, perSeconds = 1, leadMax = Infinity): number =>
  window.first === window.last ? STALE : change * (lifetimeSeconds(window, leadMax) / spanSeconds(window) / perSeconds);

/** Computes a counter's increase over a window. A drop in the value counts as a reset to 0. */
function counterGrowth(window: Window, perSeconds = 1): number {
  const { values, first, last } = window;
  const initial = values[first]!;
  let growth = values[last]! - initial;
  for (let at = first; at < last; at++) if (values[at]! > values[at + 1]!) growth += values[at]!;
  return changeOverRange(window, growth, perSeconds, growth > 0 && initial >= 0 ? (initial / growth) * spanSeconds(window) : Infinity);
}

/** Range functions. They return STALE if a window has too few samples. */
export const OVER_WINDOW: Table<(window: Window, parameter: number) => number> = {
  delta: (window) => changeOverRange(window, window.values[window.last]! - window.values[window.first]!),
  increase: (window) => counterGrowth(window),
  rate: (window) => counterGrowth(window, window.rangeMs / 1_000),
  irate({ times, values, first, last }) {
    if (first === last) return STALE;
    const [before, now] = [values[last - 1]!, values[last]!];
    return (now < before ? now : now - before) / ((times[last]! - times[last - 1]!) / 1_000);
  },
  idelta: ({ values, first, last }) => (first === last ? STALE : values[last]! - values[last - 1]!),
  changes: (window) => valuesIn(window).filter((value, at, all) => at > 0 && !Object.is(value, all[at - 1])).length,
  resets: (window) => valuesIn(window).filter((value, at, all) => at > 0 && value < all[at - 1]!).length,
  deriv: (window) => regression(window, (slope) => slope),
  predict_linear: (window, seconds) => regression(window, (slope, intercept) => slope * seconds + intercept),
  last_over_time: ({ values, last }) => values[last]!,
  present_over_time: () => 1,
  absent_over_time: () => 1,
};

/** Functions that apply to each sample separately. */
export const OF_SAMPLE: Table<(value: number, ...parameters: number[]) => number> = {
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  exp: Math.exp,
  sqrt: Math.sqrt,
  ln: Math.log,
  log2: Math.log2,
  log10: Math.log10,
  sgn: Math.sign,
  round: (value, nearest = 1) => Math.floor(value * (1 / nearest) + 0.5) / (1 / nearest),
  clamp: (value, least, most) => (most < least ? STALE : Math.max(least, Math.min(most, value))),
  clamp_min: Math.max,
  clamp_max: Math.min,
};

/** Estimates a quantile from sorted cumulative histogram buckets, assuming that observations are spread evenly within each bucket. */
export function bucketQuantile(share: number, bounds: Numbers, cumulative: Numbers): number {
  const beyond = outOfRange(share);
  if (beyond !== undefined) return beyond;
  let total = 0;
  const counts = cumulative.map((count) => (total = Math.max(total, count)));
  if (bounds.length < 2 || bounds.at(-1) !== Infinity || !total) return NaN;
  const at = counts.findIndex((count) => count >= share * total);
  if (at === bounds.length - 1) return bounds[at - 1]!;
  if (at === 0 && bounds[0]! <= 0) return bounds[0]!;
  const [start, below] = [bounds[at - 1] ?? 0, counts[at - 1] ?? 0];
  return start + (bounds[at]! - start) * ((share * total - below) / (counts[at]! - below));
}
