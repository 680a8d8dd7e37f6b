/** What PromQL computes from numbers: operators, aggregations, and functions over a window, by the formulas of Prometheus 3. */
import { STALE } from '../model.ts';

type Numbers = readonly number[];
type Table<T> = Readonly<Record<string, T>>;

/** A comparison gives a boolean. */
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

/** Of one value or more: across series, and as NAME_over_time. */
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

/** The samples `first` to `last` of a series, one at least, which lie in the range that ends at `endMs`. */
export interface Window {
  readonly times: Numbers;
  readonly values: Numbers;
  readonly rangeMs: number;
  readonly offsetMs: number;
  first: number;
  last: number;
  endMs: number;
}

/** The growth, stretched to the window's edges, unless the series begins or ends in it, or a counter would start below zero. */
function extrapolated({ times, values, first, last, rangeMs, endMs }: Window, isCounter: boolean, perSeconds = 1): number {
  if (first === last) return STALE;
  let growth = values[last]! - values[first]!;
  if (isCounter) for (let at = first; at < last; at++) if (values[at + 1]! < values[at]!) growth += values[at]!;
  const sampled = (times[last]! - times[first]!) / 1_000;
  const gap = sampled / (last - first);
  let toStart = (times[first]! - endMs + rangeMs) / 1_000;
  let toEnd = (endMs - times[last]!) / 1_000;
  if (toStart >= gap * 1.1) toStart = gap / 2;
  if (isCounter && growth > 0 && values[first]! >= 0) toStart = Math.min(toStart, sampled * (values[first]! / growth));
  if (toEnd >= gap * 1.1) toEnd = gap / 2;
  return growth * ((sampled + toStart + toEnd) / sampled / perSeconds);
}

/** The values in a window. */
export const valuesIn = ({ values, first, last }: Window): Numbers => values.slice(first, last + 1);

/** Least squares, with the moment of the query as zero. */
function regression(window: Window, read: (slope: number, intercept: number) => number): number {
  const ys = valuesIn(window);
  if (ys.length < 2) return STALE;
  const xs = ys.map((_, at) => (window.times[window.first + at]! - window.endMs - window.offsetMs) / 1_000);
  const [x, y] = [avg(xs), avg(ys)];
  const slope = sum(xs.map((one, at) => (one - x) * (ys[at]! - y))) / sum(xs.map((one) => (one - x) ** 2));
  return read(slope, y - slope * x);
}

/** STALE where a window has too few samples. */
export const OVER_WINDOW: Table<(window: Window, parameter: number) => number> = {
  rate: (window) => extrapolated(window, true, window.rangeMs / 1_000),
  increase: (window) => extrapolated(window, true),
  delta: (window) => extrapolated(window, false),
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

/** Functions of each sample by itself. */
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

/** The quantile of cumulative buckets in order, taking observations to be spread evenly in each. */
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
