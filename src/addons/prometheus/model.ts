/** Shared helpers for labels, durations and numbers, like Prometheus's `model` package. */

/** The labels of a series. `__name__` holds the metric name, and an empty value is the same as a missing label. */
export type Labels = Readonly<Record<string, string>>;

/** Marks a missing sample. NaN can't be used, because it's a valid value. */
export const STALE = -1.7976931348623155e308;

/** Thrown for a real Prometheus feature that the lab doesn't support. */
export class Unsupported extends Error {
  constructor(what: string) {
    super(`${what} is not known to this lab's Prometheus`);
  }
}

/** Lets an expression throw, as in `value ?? fail('…')`. */
export function fail(message: string): never {
  throw new Error(message);
}

/** Looks up an own property, because a user-supplied name could be `constructor`. */
export const ownValue = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined;

/** Returns the nonempty labels that `keeps` accepts, sorted by name. */
export function pick(labels: Labels, keeps: (name: string) => boolean = () => true): Labels {
  const kept: Record<string, string> = {};
  for (const name of Object.keys(labels).filter(keeps).sort()) if (labels[name]) kept[name] = labels[name];
  return kept;
}

/** The labels without the metric's name. */
export function withoutMetricName(labels: Labels): Labels {
  const { __name__: name, ...rest } = labels;
  return name ? rest : labels;
}

/** Formats labels as `{a="b", c="d"}`, for error messages. */
export const showLabels = (labels: Labels): string =>
  `{${Object.entries(labels)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(', ')}}`;

/** Returns a map's value, creating it if it's missing. */
export function entryOf<K, V>(map: Map<K, V>, key: K, make: () => V): V {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = make()));
  return value;
}

const UNITS_MS = [31_536_000_000, 604_800_000, 86_400_000, 3_600_000, 60_000, 1_000, 1] as const;

/** Parses a duration such as `1h30m`. Unlike Go's durations, Prometheus's allow days but not fractions. */
export function durationMs(text: string): number {
  const parts =
    /^(?:0|(?=.)(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?)$/.exec(text) ?? fail(`not a valid duration string: "${text}"`);
  const ms = UNITS_MS.reduce<number>((sum, unit, at) => sum + unit * parseInt(parts[at + 1] ?? '0'), 0);
  return ms > 2 ** 63 / 1e6 ? fail('duration out of range') : ms;
}

/** Parses a number, including `+Inf` and `-Inf`. */
export const readNumber = (text: string): number => Number(text.replace(/inf$/i, 'Infinity'));

/** Formats a number, with `+Inf` and `-Inf` for the infinities. */
export const showNumber = (value: number): string => (value === Infinity ? '+Inf' : value === -Infinity ? '-Inf' : String(value));

/** Writes a line to the server's log. */
export type Log = (level: 'INFO' | 'WARN' | 'ERROR', message: string, fields?: Readonly<Record<string, string | number>>) => void;

/** The shortest scrape and rule evaluation interval, regardless of the configuration. */
export const INTERVAL_MIN_MS = 1_000;

/** Formats a time for the API. Undefined becomes Go's zero time. */
export const showTime = (ms?: number): string => (ms === undefined ? '0001-01-01T00:00:00Z' : new Date(ms).toISOString());
