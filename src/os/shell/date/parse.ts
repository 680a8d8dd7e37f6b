/** Reads the dates of `date -d`, `touch -d` and `find -newermt`: a day, a time, a zone and offsets such as "2 hours ago", in any order. */
import { UsageError } from '../options.ts';
import { DAY_MS, DAYS, MONTHS } from './format.ts';

const DATE_LENGTH_MAX = 1_000;
const HOUR_MS = 3_600_000;
const UNIT_SECONDS: Readonly<Record<string, number>> = { sec: 1, min: 60, hou: 3_600, day: 86_400, wee: 604_800, for: 1_209_600 };
const COUNTS: Readonly<Record<string, number>> = { last: -1, this: 0, next: 1, yesterday: -1, today: 0, now: 0, tomorrow: 1 };
const ZONE_HOURS: Readonly<Record<string, number>> = {
  z: 0,
  ut: 0,
  utc: 0,
  gmt: 0,
  bst: 1,
  cet: 1,
  cest: 2,
  eet: 2,
  eest: 3,
  ist: 5.5,
  jst: 9,
  est: -5,
  edt: -4,
  cst: -6,
  cdt: -5,
  mst: -7,
  mdt: -6,
  pst: -8,
  pdt: -7,
};

/** The parsed parts of a date. Only the offsets may be given twice. */
interface Parts {
  year?: number;
  day?: readonly [month: number, day: number];
  timeMs?: number;
  zoneMs?: number;
  weekday?: readonly [day: number, direction: number];
  offsetMs?: number;
  offsetMonths?: number;
}

const indexIn = (names: readonly string[], word = ''): number =>
  names.findIndex((name) => [name, name.slice(0, 3)].some((form) => form.toLowerCase() === word));

function dayOf(year: string | undefined, month: number, day = ''): Parts | undefined {
  const century = year?.length !== 2 ? 0 : Number(year) < 69 ? 2000 : 1900;
  return month < 1 || month > 12 ? undefined : { day: [month - 1, Number(day)], ...(year && { year: century + Number(year) }) };
}

const zoneMsOf = (sign: string, hours: string, minutes: string): number =>
  Number(`${sign}1`) * (Number(hours) * HOUR_MS + Number(minutes) * 60_000);

function timeOf([hours, minutes = '0', seconds = '0', half, sign, zoneHours, zoneMinutes = '0']: readonly (string | undefined)[]):
  Parts | undefined {
  const [hour, minute, second] = [Number(hours), Number(minutes), Number(seconds.replace(',', '.'))];
  if (hour > (half ? 12 : 23) || minute > 59 || second >= 60 || Number(zoneHours) > 24) return undefined;
  const timeMs = (half ? (hour % 12) + (half === 'p' ? 12 : 0) : hour) * HOUR_MS + minute * 60_000 + Math.floor(second * 1000 + 1e-7);
  return { timeMs, ...(sign && { zoneMs: zoneMsOf(sign, zoneHours!, zoneMinutes) }) };
}

/** Reads a zone such as `CET` or `GMT+0100`. */
function zoneOf([name = '', sign = '+', hours = '0', minutes = '0']: readonly (string | undefined)[]): Parts | undefined {
  return name in ZONE_HOURS ? { zoneMs: ZONE_HOURS[name]! * HOUR_MS + zoneMsOf(sign, hours, minutes) } : undefined;
}

function offsetOf([number = '1', unit = '', ago]: readonly (string | undefined)[]): Parts {
  const count = (COUNTS[number] ?? Number(number.replace(' ', ''))) * (ago ? -1 : 1);
  const seconds = UNIT_SECONDS[unit.slice(0, 3)];
  return seconds ? { offsetMs: count * seconds * 1000 } : { offsetMonths: unit === 'year' ? 12 * count : count };
}

/**
 * The patterns for the parts of a date. The first one that matches and gives a valid value is used. As in GNU date, a signed number right
 * after a time is its zone.
 */
const FORMS: readonly (readonly [RegExp, (groups: readonly (string | undefined)[], known: Parts) => Parts | undefined])[] = [
  [/^(\d+)-(\d\d?)-(\d+)(?:t(?=\d))?/, ([year, month, day]) => dayOf(year, Number(month), day)],
  [/^(\d{4})\/(\d\d?)\/(\d+)/, ([year, month, day]) => dayOf(year, Number(month), day)],
  [/^(\d\d?)\/(\d\d?)(?:\/(\d+))?/, ([month, day, year]) => dayOf(year, Number(month), day)],
  [/^(\d\d?)(?=:\d| ?[ap]m\b)(?::(\d\d?))?(?::(\d\d?(?:[.,]\d+)?))?(?: ?([ap])m\b| ?([-+]) ?(\d\d?)(?::?(\d\d))?(?!\d))?/, timeOf],
  [/^([-+]? ?\d+|last|this|next)? ?(second|sec|minute|min|hour|day|week|fortnight|month|year)s?\b( ago)?/, offsetOf],
  [/^(yesterday|today|now|tomorrow)\b/, ([word]) => offsetOf([word, 'day'])],
  [/^(\d\d?)[- ]?([a-z]+)(?:[- ]?(\d+)(?![\d:]))?/, ([day, month, year]) => dayOf(year, indexIn(MONTHS, month) + 1, day)],
  [/^([a-z]+)\.? ?(\d\d?)\b(?:, ?(\d+))?/, ([month, day, year]) => dayOf(year, indexIn(MONTHS, month) + 1, day)],
  [
    /^(?:(last|this|next) )?([a-z]+),?/,
    ([count = 'this', name]) => (indexIn(DAYS, name) < 0 ? undefined : { weekday: [indexIn(DAYS, name), COUNTS[count]!] }),
  ],
  [/^([a-z]{1,4})\b(?:([-+])(\d\d?)(?::?(\d\d))?$)?/, zoneOf],
  [/^(\d{4})\b/, ([year], known) => (known.day && known.year === undefined ? { year: Number(year) } : undefined)],
  [/^(\d{1,6})(\d\d)(\d\d)\b/, ([year, month, day]) => dayOf(year, Number(month), day)],
  [/^(\d\d?)(\d\d)?\b/, timeOf],
];

/** Parses the first part of a date into `parts`, and returns the remaining text. Returns undefined if the part is invalid or repeated. */
function readItem(text: string, parts: Parts): string | undefined {
  for (const [form, read] of FORMS) {
    const found = form.exec(text);
    const item = found && read(found.slice(1), parts);
    if (!item) continue;
    const { offsetMs = 0, offsetMonths = 0, ...fixed } = item;
    if (Object.keys(fixed).some((key) => key in parts)) return undefined;
    Object.assign(parts, fixed);
    if (Object.keys(fixed).length === 0)
      [parts.offsetMs, parts.offsetMonths] = [(parts.offsetMs ?? 0) + offsetMs, (parts.offsetMonths ?? 0) + offsetMonths];
    return text.slice(found[0].length).trimStart();
  }
  return undefined;
}

function parseDate(text: string, nowMs: number): number {
  if (/^@-?\d+(\.\d+)?$/.test(text)) return Number(`${text.slice(1)}e3`);
  const parts: Parts = {};
  for (let rest: string | undefined = text; rest !== ''; rest = readItem(rest, parts)) if (rest === undefined) return NaN;
  const { year, day, weekday, timeMs, zoneMs = 0, offsetMs, offsetMonths = 0 } = parts;
  const date = new Date(nowMs);
  if (day || weekday || timeMs !== undefined || offsetMs === undefined) date.setUTCHours(0, 0, 0, timeMs ?? 0);
  if (day) {
    date.setUTCFullYear(year ?? date.getUTCFullYear(), ...day);
    if (date.getUTCDate() !== day[1]) return NaN;
  } else if (weekday) {
    const ahead = (weekday[0] - date.getUTCDay() + 7) % 7;
    date.setTime(date.getTime() + DAY_MS * (weekday[1] < 0 ? ahead - 7 : ahead || 7 * weekday[1]));
  }
  return date.setUTCMonth(date.getUTCMonth() + offsetMonths) + (offsetMs ?? 0) - zoneMs;
}

/** Lowercases a date, collapses its whitespace and removes comments, which are in parentheses. */
const simplified = (text: string): string =>
  text
    .toLowerCase()
    .replace(/(?:\s|\([^()]*\))+/g, ' ')
    .replace(/\bsept\b/, 'sep')
    .trim();

/** Returns the time in milliseconds. Throws UsageError, also for a time that a Date can't hold. */
export function readDate(text: string, nowMs: number): number {
  const ms = text.length > DATE_LENGTH_MAX ? NaN : parseDate(simplified(text), nowMs);
  if (Number.isNaN(new Date(ms).getTime())) throw new UsageError(`invalid date '${text}'`);
  return ms;
}
