// Times of the API: RFC 3339 with seconds (Time) or microseconds (MicroTime), always UTC.
import { humanDuration, isoSeconds, quoteGo } from '#stdlib';

/** Formats epoch milliseconds as 2006-01-02T15:04:05Z. */
export function formatTime(ms: number): string {
  return isoSeconds(ms);
}

/** Formats epoch milliseconds as 2006-01-02T15:04:05.000000Z, keeping fractions of a millisecond. */
export function formatMicroTime(ms: number): string {
  const micros = Math.floor((ms - Math.floor(ms / 1000) * 1000) * 1000);
  return `${new Date(ms).toISOString().slice(0, 19)}.${String(micros).padStart(6, '0')}Z`;
}

const rfc3339 = /^(\d{4}-\d\d-\d\dT(?:[01]\d|2[0-3]):\d\d:\d\d)([.,]\d+)?(Z|[+-]\d\d:\d\d)$/;

/** The parts of Go's layout 2006-01-02T15:04:05Z07:00, each with its pattern, maximum value and name in errors. */
const parts: readonly (readonly [string, RegExp, number?, string?])[] = [
  ['2006', /^\d{4}/],
  ['-', /^-/],
  ['01', /^\d\d/, 12, 'month'],
  ['-', /^-/],
  ['02', /^\d\d/, 31, 'day'],
  ['T', /^T/],
  ['15', /^\d\d/, 23, 'hour'],
  [':', /^:/],
  ['04', /^\d\d/, 59, 'minute'],
  [':', /^:/],
  ['05', /^\d\d/, 59, 'second'],
];
const microseconds = /^[.,]\d{6}/;

/** Returns the error that Go's time.Parse gives for an invalid time. */
function timeParseMessage(text: string, isMicro: boolean): string {
  const layout = `2006-01-02T15:04:05${isMicro ? '.000000' : ''}Z07:00`;
  const refusal = (detail: string): string => `parsing time ${quoteGo(text)}${detail}`;
  const cannot = (rest: string, part: string): string =>
    refusal(` as ${quoteGo(layout)}: cannot parse ${quoteGo(rest)} as ${quoteGo(part)}`);
  let rest = text;
  for (const [part, pattern, most, name] of parts) {
    const found = pattern.exec(rest)?.[0];
    if (found === undefined) return cannot(rest, part);
    const isLow = Number(found) === 0 && (name === 'month' || name === 'day');
    if (most !== undefined && (isLow || Number(found) > most)) return refusal(`: ${name} out of range`);
    rest = rest.slice(found.length);
  }
  const fraction = (isMicro ? microseconds : /^[.,]\d+/).exec(rest)?.[0] ?? '';
  if (isMicro && !fraction) return cannot(rest, '.000000');
  rest = rest.slice(fraction.length);
  const zone = /^(?:Z|[+-]\d\d:\d\d)/.exec(rest)?.[0];
  if (zone === undefined) return cannot(rest, 'Z07:00');
  return refusal(rest.length > zone.length ? `: extra text: ${quoteGo(rest.slice(zone.length))}` : ': day out of range');
}

/** Parses an RFC 3339 time into epoch milliseconds. Throws with Go's message. */
export function parseTime(text: string): number {
  const ms = maybeParseTime(text);
  if (ms === undefined) throw new Error(timeParseMessage(text, false));
  return ms;
}

/** Fast path for times that are already canonical and valid. February 29 and 30, and every 31st, need a calendar check. */
const plainTime = /^\d{4}-(?!02-(?:29|30))(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|30)T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\dZ$/;

/** A time as the API writes it: UTC, whole seconds. Throws an Error with Go's text. */
export function canonicalTime(text: string): string {
  return plainTime.test(text) ? text : formatTime(parseTime(text));
}

/** Normalizes a MicroTime, which must have six fractional digits. Throws with Go's message. */
export function canonicalMicroTime(text: string): string {
  const fraction = rfc3339.exec(text)?.[2] ?? '';
  const ms = maybeParseTime(text);
  if (ms === undefined || !microseconds.test(fraction)) throw new Error(timeParseMessage(text, true));
  return `${formatTime(ms).slice(0, -1)}.${fraction.slice(1, 7)}Z`;
}

/** Whether this day exists in every month, so that no calendar check is needed. */
const isInEveryMonth = (day: string): boolean => Number(day.slice(8)) <= 28;

/** Like parseTime, but returns undefined for missing or invalid input. */
export function maybeParseTime(text: string | undefined | null): number | undefined {
  if (!text) return undefined;
  const match = rfc3339.exec(text);
  if (!match) return undefined;
  const [, local = '', , zone = ''] = match;
  const whole = Date.parse(local + zone);
  if (Number.isNaN(whole)) return undefined;
  // Check that the day exists, because JavaScript rolls February 30 over into March instead of rejecting it.
  const day = local.slice(0, 10);
  if (!isInEveryMonth(day) && new Date(`${day}T00:00:00Z`).toISOString().slice(0, 10) !== day) return undefined;
  return whole + (match[2] ? Number(match[2].replace(',', '.')) * 1000 : 0);
}

/** Age of a timestamp as kubectl prints it; "<unknown>" without one. */
export function ageOf(timestamp: string | undefined | null, nowMs: number): string {
  const then = maybeParseTime(timestamp);
  return then === undefined ? '<unknown>' : humanDuration(nowMs - then);
}
