/** Durations in Go's syntax (`1h2m3.5s`) and time spans in systemd's (`1min 30s`). Both are held as milliseconds. */
import { quoteGo } from './quote.ts';

/** The text isn't a duration. The message is the one that Go or systemd prints. */
export class DurationError extends Error {
  override readonly name = 'DurationError';
}

const SECOND_MS = 1_000;
const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The longest Go duration. Go counts nanoseconds in 64 bits, which is about 292 years. */
const DURATION_MAX_MS = 2 ** 63 / 1e6;

type Units = readonly (readonly [ms: number, ...names: string[]])[];

const GO_UNITS: Units = [
  [SECOND_MS, 's'],
  [MINUTE_MS, 'm'],
  [HOUR_MS, 'h'],
  [1, 'ms'],
  [1e-3, 'us', 'µs', 'μs'],
  [1e-6, 'ns'],
];

const SYSTEMD_UNITS: Units = [
  [SECOND_MS, '', 's', 'sec', 'second', 'seconds'],
  [MINUTE_MS, 'm', 'min', 'minute', 'minutes'],
  [HOUR_MS, 'h', 'hr', 'hour', 'hours'],
  [DAY_MS, 'd', 'day', 'days'],
  [7 * DAY_MS, 'w', 'week', 'weeks'],
  [30.4375 * DAY_MS, 'M', 'month', 'months'],
  [365.25 * DAY_MS, 'y', 'year', 'years'],
  [1, 'ms', 'msec'],
  [1e-3, 'us', 'usec', 'µs', 'μs'],
];

const unitMs = (units: Units, name: string): number | undefined => units.find((unit) => unit.includes(name))?.[0];

/** Parses a Go duration into milliseconds, keeping fractions. Throws a DurationError with the text of `time.ParseDuration`. */
export function parseDuration(text: string): number {
  const invalid = (): DurationError => new DurationError(`time: invalid duration ${quoteGo(text)}`);
  const unsigned = text.replace(/^[+-]/, '');
  if (unsigned === '0') return 0;
  const part = /(\d+(?:\.\d*)?|\.\d+)([^\d.]*)/y;
  let totalMs = 0;
  do {
    const [, amount, unit = ''] = part.exec(unsigned) ?? [];
    if (amount === undefined) throw invalid();
    if (unit === '') throw new DurationError(`time: missing unit in duration ${quoteGo(text)}`);
    const factor = unitMs(GO_UNITS, unit);
    if (factor === undefined) throw new DurationError(`time: unknown unit ${quoteGo(unit)} in duration ${quoteGo(text)}`);
    totalMs += Number(amount) * factor;
    if (totalMs > DURATION_MAX_MS) throw invalid();
  } while (part.lastIndex < unsigned.length);
  return text.startsWith('-') ? -totalMs : totalMs;
}

/** Works like `parseDuration`, but returns undefined if the text isn't a duration. */
export function tryParseDuration(text: string): number | undefined {
  try {
    return parseDuration(text);
  } catch (error) {
    if (error instanceof DurationError) return undefined;
    throw error;
  }
}

/** Formats milliseconds as Go does, to the nanosecond: `1m30s`, `0s`, `1.5s`, `100ms`. */
export function formatDuration(ms: number): string {
  if (ms < 0) return `-${formatDuration(-ms)}`;
  const ns = Math.round(ms * 1e6);
  if (ns === 0) return '0s';
  if (ns < 1e3) return `${ns}ns`;
  if (ns < 1e6) return `${ns / 1e3}µs`;
  if (ns < 1e9) return `${ns / 1e6}ms`;
  const nsOfMinute = Math.round((ms % MINUTE_MS) * 1e6);
  const allMinutes = Math.floor(ms / MINUTE_MS) + Math.floor(nsOfMinute / 60e9);
  const seconds = `${((nsOfMinute % 60e9) / 1e9).toFixed(9).replace(/\.?0+$/, '')}s`;
  if (allMinutes >= 60) return `${Math.floor(allMinutes / 60)}h${allMinutes % 60}m${seconds}`;
  return allMinutes > 0 ? `${allMinutes}m${seconds}` : seconds;
}

/** Parses a systemd time span (`10`, `5min`, `1h 30s`, `2 days`) into milliseconds. Returns undefined if the text isn't one. */
export function parseTimeSpan(text: string): number | undefined {
  const span = text.trim();
  const part = /(\d+(?:\.\d+)?|\.\d+)\s*([a-zA-Zµμ]*)\s*/y;
  let totalMs = 0;
  do {
    const [, amount, unit = ''] = part.exec(span) ?? [];
    const factor = unitMs(SYSTEMD_UNITS, unit);
    if (amount === undefined || factor === undefined) return undefined;
    totalMs += Number(amount) * factor;
  } while (part.lastIndex < span.length);
  return Number.isFinite(totalMs) ? totalMs : undefined;
}
