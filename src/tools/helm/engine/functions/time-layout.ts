/**
 * Formats and parses times with Go's layouts. A layout is the reference time, `Mon Jan 2 15:04:05 MST 2006`, written in the desired format.
 */
import { quoteGo } from '#stdlib';

/** A point in time, and the offset from UTC in which it's shown. */
export interface Time {
  readonly ms: number;
  readonly offsetMinutes: number;
}

const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
export const DAY_MS = 86_400_000;
const ELEMENT =
  /(January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|002|0[1-6]|15|__2|_2(?!006)|[1-5]|PM|pm|[-Z]07(?::00:00|0000|:00|00)?|[.,](?:0+|9+)(?!\d))/;

const pad = (value: number, width = 2, filler = '0'): string => String(value).padStart(width, filler);

/** Returns a Date shifted by the time's offset, so that its `getUTC…` methods give the local time. */
export const localDate = ({ ms, offsetMinutes }: Time): Date => new Date(ms + offsetMinutes * 60_000);

export const dayOfYear = (date: Date): number => Math.round((date.getTime() - new Date(date).setUTCMonth(0, 1)) / DAY_MS) + 1;

function offsetText(element: string, minutes: number): string {
  if (element.startsWith('Z') && minutes === 0) return 'Z';
  const digits = [pad(Math.floor(Math.abs(minutes) / 60)), pad(Math.abs(minutes) % 60), '00'];
  const count = element.replaceAll(':', '').length >> 1;
  return (minutes < 0 ? '-' : '+') + digits.slice(0, count).join(element.includes(':') ? ':' : '');
}

export function formatTime(layout: string, time: Time): string {
  const date = localDate(time);
  const [month, day, hour] = [date.getUTCMonth(), date.getUTCDate(), date.getUTCHours()];
  const numbers = [month + 1, day, hour % 12 || 12, date.getUTCMinutes(), date.getUTCSeconds(), date.getUTCFullYear() % 100];
  const named: Readonly<Record<string, string>> = {
    January: MONTHS[month]!,
    Jan: MONTHS[month]!.slice(0, 3),
    Monday: WEEKDAYS[date.getUTCDay()]!,
    Mon: WEEKDAYS[date.getUTCDay()]!.slice(0, 3),
    MST: time.offsetMinutes === 0 ? 'UTC' : offsetText('-0700', time.offsetMinutes),
    '2006': pad(date.getUTCFullYear(), 4),
    '002': pad(dayOfYear(date), 3),
    __2: pad(dayOfYear(date), 3, ' '),
    _2: pad(day, 2, ' '),
    '15': pad(hour),
    PM: hour < 12 ? 'AM' : 'PM',
    pm: hour < 12 ? 'am' : 'pm',
  };
  const text = (element: string): string => {
    if (element in named) return named[element]!;
    if (/^\d/.test(element)) return pad(numbers[Number(element) - 1]!, element.length);
    if (/^[-Z]/.test(element)) return offsetText(element, time.offsetMinutes);
    const fraction = (element[0]! + pad(date.getUTCMilliseconds(), 3).padEnd(9, '0')).slice(0, element.length);
    return element[1] === '0' ? fraction : fraction.replace(/[.,]?0*$/, '');
  };
  return layout
    .split(ELEMENT)
    .map((part, at) => (at % 2 === 0 ? part : text(part)))
    .join('');
}

type Field = 'year' | 'month' | 'day' | 'hour' | 'minute' | 'second' | 'offset' | 'afternoon' | 'other';
/** How to parse one element of a layout: the pattern to match, the field to set, and a converter if the text isn't just a number. */
type Reader = readonly [pattern: RegExp, field: Field, value?: (text: string) => number];

const monthNumber = (text: string): number => MONTHS.findIndex((month) => month.toLowerCase().startsWith(text.toLowerCase())) + 1;

function offsetOf(text: string): number {
  const digits = text.replace(/\D/g, '');
  return (text.startsWith('-') ? -1 : 1) * (Number(digits.slice(0, 2)) * 60 + Number(digits.slice(2, 4)));
}

function readerOf(element: string): Reader {
  if (element === '2006') return [/^\d{4}/, 'year'];
  if (element === '06') return [/^\d\d/, 'year', (text) => Number(text) + (Number(text) < 69 ? 2000 : 1900)];
  if (element === '15') return [/^\d\d?/, 'hour'];
  if (element.endsWith('_2') || element === '002') return [element === '_2' ? /^ ?\d\d?/ : /^ {0,2}\d{1,3}/, 'day'];
  if (element.startsWith('Jan')) return [element === 'Jan' ? /^[a-z]{3}/i : /^[a-z]{3,9}/i, 'month', monthNumber];
  if (element.startsWith('M')) return [element === 'Mon' ? /^[a-z]{3}/i : /^[a-z]{3,9}/i, 'other'];
  if (/^pm$/i.test(element)) return [/^[ap]m/i, 'afternoon', (text) => Number(/p/i.test(text))];
  if (/^[-Z]/.test(element)) return [/^(?:Z|[-+]\d\d(?::?\d\d){0,2})/, 'offset', offsetOf];
  // Match nothing for a fractional-seconds element, because the reader for seconds has already consumed the fraction.
  if (/^[.,]/.test(element)) return [/^/, 'other'];
  if (Number(element) === 5) return [/^\d\d?(?:[.,]\d+)?/, 'second', (text) => Number(text.replace(',', '.'))];
  return [element.length === 2 ? /^\d\d/ : /^\d\d?/, (['month', 'day', 'hour', 'minute'] as const)[Number(element) - 1]!];
}

/** Returns the time, or Go's message if the text doesn't fit the layout. */
export function parseTime(layout: string, text: string): Time | string {
  const fields: Partial<Record<Field, number>> = {};
  let rest = text;
  for (const [at, part] of layout.split(ELEMENT).entries()) {
    const [pattern, field, value = Number] = at % 2 === 0 ? [] : readerOf(part);
    const found = pattern ? pattern.exec(rest)?.[0] : rest.startsWith(part) ? part : undefined;
    if (found === undefined)
      return `parsing time ${quoteGo(text)} as ${quoteGo(layout)}: cannot parse ${quoteGo(rest)} as ${quoteGo(part)}`;
    if (field) fields[field] = value(found);
    rest = rest.slice(found.length);
  }
  const refusal = (reason: string): string => `parsing time ${quoteGo(text)}: ${reason}`;
  if (rest !== '') return refusal(`extra text: ${quoteGo(rest)}`);
  const { year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0, offset = 0, afternoon } = fields;
  const midnight = new Date(0).setUTCFullYear(year, month - 1, day);
  const isDayValid = /002|__2/.test(layout) || new Date(midnight).getUTCDate() === day;
  const ranges = { month: month >= 1 && month <= 12, hour: hour < 24, minute: minute < 60, second: second < 60, day: isDayValid };
  const wrong = Object.entries(ranges).find(([, isValid]) => !isValid);
  if (wrong) return refusal(`${wrong[0]} out of range`);
  const hours = afternoon === undefined ? hour : (hour % 12) + 12 * afternoon;
  return { ms: midnight + (hours * 60 + minute - offset) * 60_000 + Math.round(second * 1_000), offsetMinutes: offset };
}
