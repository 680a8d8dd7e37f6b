/** C's strftime with the additions of GNU date, in UTC and in the C locale. */
import { checkTextLength } from '../input.ts';

export const DAYS: readonly string[] = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
export const MONTHS: readonly string[] = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];
export const DAY_MS = 86_400_000;

const SHORTHANDS: Readonly<Record<string, string>> = {
  c: '%a %b %e %T %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  h: '%b',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%D',
  X: '%T',
};

/** The value of one conversion: text, or a number with its default width and padding character. */
type Field = string | undefined | readonly [value: number, width: number, filler?: string];

const dayOfYear = (date: Date): number => Math.round((date.getTime() - new Date(date).setUTCMonth(0, 1)) / DAY_MS);

function fieldsOf(ms: number): Readonly<Record<string, Field>> {
  const date = new Date(Math.floor(ms));
  const [year, month, weekday, hour] = [date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDay(), date.getUTCHours()];
  // An ISO week belongs to the year of its Thursday.
  const thursday = new Date(date.getTime() + (4 - (weekday || 7)) * DAY_MS);
  return {
    a: DAYS[weekday]?.slice(0, 3),
    A: DAYS[weekday],
    b: MONTHS[month]?.slice(0, 3),
    B: MONTHS[month],
    C: [Math.floor(year / 100), 2],
    d: [date.getUTCDate(), 2],
    e: [date.getUTCDate(), 2, ' '],
    g: [thursday.getUTCFullYear() % 100, 2],
    G: [thursday.getUTCFullYear(), 4],
    H: [hour, 2],
    I: [hour % 12 || 12, 2],
    j: [dayOfYear(date) + 1, 3],
    k: [hour, 2, ' '],
    l: [hour % 12 || 12, 2, ' '],
    m: [month + 1, 2],
    M: [date.getUTCMinutes(), 2],
    n: '\n',
    N: `${String(date.getUTCMilliseconds()).padStart(3, '0')}000000`,
    p: hour < 12 ? 'AM' : 'PM',
    P: hour < 12 ? 'am' : 'pm',
    q: [Math.floor(month / 3) + 1, 1],
    s: [Math.floor(ms / 1000), 1],
    S: [date.getUTCSeconds(), 2],
    t: '\t',
    u: [weekday || 7, 1],
    U: [Math.floor((dayOfYear(date) + 7 - weekday) / 7), 2],
    V: [Math.floor(dayOfYear(thursday) / 7) + 1, 2],
    w: [weekday, 1],
    W: [Math.floor((dayOfYear(date) + 8 - (weekday || 7)) / 7), 2],
    y: [year % 100, 2],
    Y: [year, 4],
    z: '+0000',
    ':z': '+00:00',
    '::z': '+00:00:00',
    ':::z': '+00',
    Z: 'UTC',
    '%': '%',
  };
}

/** Formats a time like strftime. An unknown conversion is printed unchanged. */
export function formatDate(ms: number, format: string): string {
  const fields = fieldsOf(ms);
  let length = 0;
  return format.replace(/%([-_0^#]{0,8})(\d{0,9})[EO]?(:{1,3}z|.)/g, (all, flags: string, width: string, letter: string) => {
    const field = SHORTHANDS[letter] ? formatDate(ms, SHORTHANDS[letter]) : fields[letter];
    if (field === undefined) return all;
    checkTextLength((length += Number(width)));
    const [value, usualWidth, usualFiller = '0'] = typeof field === 'string' ? [field, 0, ' '] : field;
    let text = String(value);
    if (letter === 'N') return text.padEnd(Number(width), '0').slice(0, Number(width || 9));
    if (/[#^]/.test(flags)) text = flags.includes('#') && 'pZ'.includes(letter) ? text.toLowerCase() : text.toUpperCase();
    if (flags.includes('-')) return text;
    return text.padStart(Number(width || usualWidth), flags.includes('_') ? ' ' : flags.includes('0') ? '0' : usualFiller);
  });
}
