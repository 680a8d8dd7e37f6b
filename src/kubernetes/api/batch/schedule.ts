// The schedules that a CronJob accepts: five fields, names of months and days, shorthands such as @daily, and @every.
import { parseDuration, type TimeZone } from '#stdlib';

/** The values that a cron field allows. `isStar` is true if it was written as * or ?. */
interface Field {
  readonly values: ReadonlySet<number>;
  readonly isStar: boolean;
}

/** Either five cron fields or an @every interval. */
export interface Schedule {
  readonly fields?: readonly [minute: Field, hour: Field, day: Field, month: Field, weekday: Field];
  readonly everyMs?: number;
}

const monthNames = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const dayNames = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const shorthands: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

class ScheduleError extends Error {}

const digitsOf = (word: string): number => (/^\d+$/.test(word) ? Number(word) : NaN);
const notANumber = (word = ''): string => `failed to parse int from ${word}: strconv.Atoi: parsing ${JSON.stringify(word)}: invalid syntax`;

/** Splits a cron item into `FROM[-TO][/STEP]`. It matches any text: extra hyphens end up in TO, and extra slashes in STEP. */
const ITEM = /^([^-/]*)(?:-([^/]*))?(?:\/(.*))?$/;

/** Parses a comma-separated cron field, skipping empty items. `names` are aliases for the values from `min` up, such as jan for 1. */
function readField(text: string, min: number, max: number, names: readonly string[] = []): Field {
  const valueOf = (word: string): number => (names.includes(word.toLowerCase()) ? min + names.indexOf(word.toLowerCase()) : digitsOf(word));
  const items = (text.match(/[^,]+/g) ?? []).map((item) => {
    const [, from = '', to, every] = ITEM.exec(item)!;
    const isWildcard = from === '*' || from === '?';
    const [first, last] = isWildcard ? [min, max] : [valueOf(from), to === undefined && every !== undefined ? max : valueOf(to ?? from)];
    const step = digitsOf(every ?? '1');
    // If an item has several errors, the API server reports only the first in this list.
    const fault = [
      Number.isNaN(first) && notANumber(from),
      !isWildcard && to?.includes('-') && `too many hyphens: ${item}`,
      Number.isNaN(last) && notANumber(to),
      every?.includes('/') && `too many slashes: ${item}`,
      Number.isNaN(step) && notANumber(every),
      first < min && `beginning of range (${first}) below minimum (${min}): ${item}`,
      last > max && `end of range (${last}) above maximum (${max}): ${item}`,
      first > last && `beginning of range (${first}) beyond end of range (${last}): ${item}`,
      step === 0 && `step of range should be a positive number: ${item}`,
    ].find(Boolean);
    if (fault) throw new ScheduleError(fault);
    const span = Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
    return { values: span.filter((_, offset) => offset % step === 0), isStar: isWildcard && step === 1 };
  });
  return { values: new Set(items.flatMap(({ values }) => values)), isStar: items.some(({ isStar }) => isStar) };
}

/** Returns an @every interval in milliseconds. It's a whole number of seconds, and at least one. */
function periodOf(duration: string, text: string): number {
  try {
    return Math.max(1_000, Math.floor(parseDuration(duration) / 1_000) * 1_000);
  } catch (error) {
    throw new ScheduleError(`failed to parse duration ${text}: ${(error as Error).message}`);
  }
}

function parse(text: string): Schedule {
  if (text.startsWith('@every ')) {
    return { everyMs: periodOf(text.slice('@every '.length), text) };
  }
  if (text.startsWith('@') && !shorthands[text]) throw new ScheduleError(`unrecognized descriptor: ${text}`);
  const fields = (shorthands[text] ?? text).trim().split(/\s+/);
  if (fields.length !== 5) throw new ScheduleError(`expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`);
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields;
  return {
    fields: [
      readField(minute, 0, 59),
      readField(hour, 0, 23),
      readField(day, 1, 31),
      readField(month, 1, 12, monthNames),
      readField(weekday, 0, 6, dayNames),
    ],
  };
}

/** Returns the parsed schedule, or the error message of Kubernetes' cron parser. */
export function parseSchedule(text: string): { readonly schedule?: Schedule; readonly error?: string } {
  try {
    return { schedule: parse(text) };
  } catch (error) {
    if (error instanceof ScheduleError) return { error: error.message };
    throw error;
  }
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** The search gives up after this many days, because a schedule such as February 31 never fires. */
const SEARCH_DAYS = 5 * 366;

const utc: TimeZone = () => 0;

/**
 * Whether the schedule fires on a day, given as local days since 1970. If both day of month and day of week are restricted, either one is
 * enough.
 */
function isOnDay([, , day, month, weekday]: NonNullable<Schedule['fields']>, days: number): boolean {
  const date = new Date(days * DAY_MS);
  if (!month.values.has(date.getUTCMonth() + 1)) return false;
  const [fitsDay, fitsWeekday] = [day.values.has(date.getUTCDate()), weekday.values.has(date.getUTCDay())];
  return day.isStar || weekday.isStar ? fitsDay && fitsWeekday : fitsDay || fitsWeekday;
}

/**
 * Returns the first scheduled time after `afterMs` (epoch milliseconds), or undefined if there is none within five years. At a daylight
 * saving change, a skipped local time doesn't fire and a repeated one fires twice.
 */
export function nextTime({ fields, everyMs }: Schedule, afterMs: number, zone: TimeZone = utc): number | undefined {
  if (everyMs !== undefined) return Math.floor(afterMs / 1_000) * 1_000 + everyMs;
  if (!fields) return undefined;
  const [minute, hour] = fields;
  if (minute.values.size === 0 || hour.values.size === 0) return undefined;
  const dayOf = (ms: number): number => Math.floor((ms + zone(ms)) / DAY_MS);
  let at = Math.floor(afterMs / MINUTE_MS) * MINUTE_MS + MINUTE_MS;
  for (const lastDay = dayOf(at) + SEARCH_DAYS; dayOf(at) < lastDay;) {
    const today = dayOf(at);
    if (!isOnDay(fields, today)) {
      // Jump to an hour before midnight, so that a daylight saving change can't cause an overshoot.
      at = Math.max(at + MINUTE_MS, (today + 1) * DAY_MS - zone(at) - HOUR_MS);
      while (dayOf(at) === today) at += MINUTE_MS;
      continue;
    }
    for (; dayOf(at) === today; at += MINUTE_MS) {
      const ofDay = at + zone(at) - today * DAY_MS;
      if (hour.values.has(Math.floor(ofDay / HOUR_MS)) && minute.values.has(Math.floor((ofDay % HOUR_MS) / MINUTE_MS))) return at;
    }
  }
  return undefined;
}
