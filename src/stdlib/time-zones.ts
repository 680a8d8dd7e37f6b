/**
 * Time zones from the IANA Time Zone Database. Each has a standard offset and possibly a daylight saving period. Only the current rules are
 * included, not historical ones.
 */
import rules from './time-zones.json' with { type: 'json' };

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

/** Returns the offset from UTC at a given time, in milliseconds. */
export type TimeZone = (utcMs: number) => number;

/** A daylight saving transition in POSIX form: month, week (5 is the last), weekday, and minute of the local day. */
interface ChangeDay {
  readonly month: number;
  readonly week: number;
  readonly weekday: number;
  readonly minute: number;
}

function changeDay(text: string): ChangeDay {
  const [month = 0, week = 0, weekday = 0, minute = 0] = text.split(/[./]/).map(Number);
  return { month, week, weekday, minute };
}

/** Returns a year's transition in epoch milliseconds, as if the local time were UTC. */
function changeOf(year: number, { month, week, weekday, minute }: ChangeDay): number {
  const first = Date.UTC(year, month - 1, 1);
  const days = Date.UTC(year, month, 1) / DAY_MS - first / DAY_MS;
  const firstWeekday = (first / DAY_MS + 4) % 7;
  let day = ((weekday - firstWeekday + 7) % 7) + (week - 1) * 7;
  if (day >= days) day -= 7;
  return first + day * DAY_MS + minute * MINUTE_MS;
}

function zoneOf(rule: string): TimeZone {
  const [standard = '0', summer, begin = '', end = ''] = rule.split(' ');
  const standardMs = Number(standard) * MINUTE_MS;
  if (summer === undefined) return () => standardMs;
  const summerMs = Number(summer) * MINUTE_MS;
  const [from, to] = [changeDay(begin), changeDay(end)];
  return (utcMs) => {
    const year = new Date(utcMs + standardMs).getUTCFullYear();
    const [begins, ends] = [changeOf(year, from) - standardMs, changeOf(year, to) - summerMs];
    // South of the equator summer spans the new year.
    const isSummer = begins < ends ? utcMs >= begins && utcMs < ends : utcMs >= begins || utcMs < ends;
    return isSummer ? summerMs : standardMs;
  };
}

/** Looks up a zone by its IANA name. Returns undefined for an unknown name. */
export function timeZoneNamed(name: string): TimeZone | undefined {
  const found = Object.entries(rules).find(([, names]) => names.split(' ').includes(name));
  return found && zoneOf(found[0]);
}
