/** Sprig's functions for dates and durations. The lab's machines are in UTC, and they have no database of other time zones. */
import { formatDuration, parseDuration, quoteGo, tryParseDuration } from '#stdlib';
import { fail, goFunction, isWhole, kindOf, newMap, typed, typeName, typeOf, type GoFunction, type GoFunctions } from '#stdlib/template';
import { int64 } from '../data.ts';
import { parseDecimal, toInteger } from './numbers.ts';
import { DAY_MS, dayOfYear, formatTime, localDate, parseTime, type Time } from './time-layout.ts';

const TIME = 'time.Time';
const RFC_3339 = '2006-01-02T15:04:05.999999999Z07:00';
const DAY_LAYOUT = '2006-01-02';
/** Go's zero time, January 1 of the year 1. */
const ZERO_TIME: Time = { ms: -62_135_596_800_000, offsetMinutes: 0 };
const UNITS = [
  ['y', 365 * DAY_MS],
  ['mo', 30 * DAY_MS],
  ['d', DAY_MS],
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1_000],
] as const;

const utc = (ms: number): Time => ({ ms, offsetMinutes: 0 });

/** Parses a template's `time.Time` value from its JSON form, which survives when the value is copied. */
function timeOf(value: unknown): Time {
  const time = parseTime(RFC_3339, typeOf(value)!.json as string);
  return typeof time === 'string' ? fail(time) : time;
}

function timeValue(time: Time): unknown {
  const date = localDate(time);
  const text = formatTime('2006-01-02 15:04:05.999999999 -0700 MST', time);
  const getter = (value: unknown): GoFunction => goFunction([], () => value);
  const methods: GoFunctions = {
    String: getter(text),
    Format: goFunction(['string'], (layout) => formatTime(layout, time)),
    Unix: getter(Math.floor(time.ms / 1_000)),
    UnixMilli: getter(Math.floor(time.ms)),
    UnixNano: getter(int64(BigInt(Math.floor(time.ms)) * 1_000_000n)),
    Year: getter(BigInt(date.getUTCFullYear())),
    Month: getter(formatTime('January', time)),
    Weekday: getter(formatTime('Monday', time)),
    YearDay: getter(BigInt(dayOfYear(date))),
    Day: getter(BigInt(date.getUTCDate())),
    Hour: getter(BigInt(date.getUTCHours())),
    Minute: getter(BigInt(date.getUTCMinutes())),
    Second: getter(BigInt(date.getUTCSeconds())),
    IsZero: getter(time.ms === ZERO_TIME.ms),
    UTC: goFunction([], () => timeValue(utc(time.ms))),
    Local: goFunction([], () => timeValue(utc(time.ms))),
    Before: goFunction([TIME], (other) => time.ms < timeOf(other).ms),
    After: goFunction([TIME], (other) => time.ms > timeOf(other).ms),
    Equal: goFunction([TIME], (other) => time.ms === timeOf(other).ms),
    Add: goFunction(['any'], (nanoseconds) => timeValue({ ...time, ms: time.ms + Number(toInteger(nanoseconds)) / 1e6 })),
    AddDate: goFunction(['int', 'int', 'int'], (years, months, days) => {
      const moved = new Date(date).setUTCFullYear(date.getUTCFullYear() + years, date.getUTCMonth() + months, date.getUTCDate() + days);
      return timeValue({ ...time, ms: time.ms + moved - date.getTime() });
    }),
  };
  return typed(newMap(), { name: TIME, kind: 'struct', text, json: formatTime(RFC_3339, time), methods });
}

const modifying = (parse: (text: string) => number | undefined): GoFunction =>
  goFunction(['string', TIME], (duration, value) => {
    const time = timeOf(value);
    return timeValue({ ...time, ms: time.ms + (parse(duration) ?? 0) });
  });

const parsing = (otherwise: (message: string) => Time): GoFunction =>
  goFunction(['string', 'string'], (layout, text) => {
    const time = parseTime(layout, text);
    return timeValue(typeof time === 'string' ? otherwise(time) : time);
  });

export function dateFunctions(nowMs: number): GoFunctions {
  /** Converts a time or Unix seconds to milliseconds. As in Sprig, any other value means the current time. */
  const msOf = (value: unknown): number => (typeName(value) === TIME ? timeOf(value).ms : isWhole(value) ? Number(value) * 1_000 : nowMs);
  const format = (layout: string, value: unknown, zone = 'UTC'): string =>
    /^(?:|Local|(?:Etc\/)?(?:UTC|GMT))$/.test(zone)
      ? formatTime(layout, utc(msOf(value)))
      : fail(`the lab has no time zone database, so it can't use ${quoteGo(zone)}; use "UTC"`);
  const durationMsOf = (value: unknown): number => {
    if (typeof value === 'string') return tryParseDuration(value) ?? 0;
    return kindOf(value) === 'int64' ? Number(value) / 1e6 : typeName(value) === TIME ? nowMs - msOf(value) : 0;
  };
  const dateInZone = goFunction(['string', 'any', 'string'], format);
  const [dateModify, mustDateModify] = [modifying(tryParseDuration), modifying(parseDuration)];
  return {
    now: goFunction([], () => timeValue(utc(nowMs))),
    date: goFunction(['string', 'any'], format),
    ...{ dateInZone, dateModify, mustDateModify },
    ...{ date_in_zone: dateInZone, date_modify: dateModify, must_date_modify: mustDateModify },
    htmlDate: goFunction(['any'], (value) => format(DAY_LAYOUT, value)),
    htmlDateInZone: goFunction(['any', 'string'], (value, zone) => format(DAY_LAYOUT, value, zone)),
    toDate: parsing(() => ZERO_TIME),
    mustToDate: parsing(fail),
    unixEpoch: goFunction([TIME], (value) => String(Math.floor(timeOf(value).ms / 1_000))),
    ago: goFunction(['any'], (value) => formatDuration(Math.round((nowMs - msOf(value)) / 1_000) * 1_000)),
    duration: goFunction(['any'], (seconds) =>
      formatDuration(1_000 * Number(typeof seconds === 'string' ? parseDecimal(seconds) : kindOf(seconds) === 'int64' ? seconds : 0)),
    ),
    durationRound: goFunction(['any'], (value) => {
      const ms = Math.abs(durationMsOf(value));
      const [unit, size] = UNITS.find(([, one]) => ms > one) ?? ['s', Infinity];
      return `${Math.floor(ms / size)}${unit}`;
    }),
  };
}
