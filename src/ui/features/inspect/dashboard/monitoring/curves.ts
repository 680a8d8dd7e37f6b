/** Turns Prometheus samples into charts: the time axis, scale, SVG paths and formatted values. */

/** The add-on's scrape interval, in lab time. Polling more often would show nothing new. */
export const SCRAPE_MS = 15_000;
const STEPS_MAX = 120;

/** The time axis that all charts share. */
export interface TimeAxis {
  readonly fromMs: number;
  readonly toMs: number;
  readonly stepMs: number;
}

/** A series with one value per step of the time axis. Missing samples are undefined. */
export interface Curve {
  readonly labels: Readonly<Record<string, string>>;
  readonly values: readonly (number | undefined)[];
}

export interface Scale {
  readonly bottom: number;
  readonly top: number;
}

/** A chart's unit. `leads` is 1 for the etcd leader, and 0 otherwise. */
export type Unit = 'leads' | 'seconds' | 'share' | 'plain';

/** Returns the time axis for the last `minutes`. It's aligned to the step size, so that a curve keeps its shape as it moves. */
export function timeAxisOf(nowMs: number, minutes: number): TimeAxis {
  const stepMs = Math.max(SCRAPE_MS, (minutes * 60_000) / STEPS_MAX);
  const toMs = Math.floor(nowMs / stepMs) * stepMs;
  return { fromMs: toMs - minutes * 60_000, toMs, stepMs };
}

/** Returns the index of the time axis step that is nearest to `atMs`. */
export const stepAt = ({ fromMs, stepMs }: TimeAxis, atMs: number): number => Math.round((atMs - fromMs) / stepMs);

/** Converts Prometheus' [seconds, value] pairs to one value per step. NaN and infinities become gaps. */
export function valuesOf(clock: TimeAxis, samples: readonly (readonly [number, string])[]): Curve['values'] {
  const values = new Array<number | undefined>(stepAt(clock, clock.toMs) + 1).fill(undefined);
  for (const [seconds, text] of samples) if (Number.isFinite(Number(text))) values[stepAt(clock, seconds * 1_000)] = Number(text);
  return values;
}

function roundUp(value: number): number {
  if (value <= 0) return 0;
  const power = 10 ** Math.floor(Math.log10(value));
  return ([1, 2, 3, 5, 6].find((factor) => factor * power >= value) ?? 10) * power;
}

/** Returns a shared, rounded scale that includes zero. It reaches at least `topMin`, so that noise looks flat. */
export function scaleOf(curves: readonly Curve[], topMin: number): Scale {
  const all = curves.flatMap(({ values }) => values.map((value) => value ?? 0));
  const bottom = 0 - roundUp(-Math.min(0, ...all));
  return { bottom, top: roundUp(Math.max(topMin, ...all)) || (bottom === 0 ? 1 : 0) };
}

/** Returns an SVG path in a 100 by 100 box. The line breaks at each gap, and an isolated sample becomes a dot. */
export function pathOf(values: Curve['values'], { bottom, top }: Scale): string {
  const percent = (share: number): number => Math.round(share * 1_000) / 10;
  return values
    .map((value, step) => {
      if (value === undefined) return '';
      const point = `${percent(step / (values.length - 1))} ${percent((top - value) / (top - bottom))}`;
      return values[step - 1] === undefined ? `M${point}h0` : `L${point}`;
    })
    .join('');
}

/** Formats a rounded value with its unit. `decimal` is the language's decimal separator. */
export function formatWithUnit(value: number, unit: Unit, decimal: string): string {
  const short = (each: number): string =>
    String(Math.abs(each) >= 10 ? Math.round(each) : Number(each.toPrecision(2))).replace('.', decimal);
  if (unit === 'share') return `${short(value * 100)} %`;
  if (unit === 'seconds') return value < 1 ? `${short(value * 1_000)} ms` : `${short(value)} s`;
  return short(value);
}

/** Formats a series name in PromQL syntax. */
export function seriesName({ __name__: name = '', ...labels }: Curve['labels']): string {
  const pairs = Object.entries(labels).map(([label, value]) => `${label}=${JSON.stringify(value)}`);
  return `${name}{${pairs.join(', ')}}`;
}
