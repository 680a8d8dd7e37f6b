/**
 * Formats the timestamps of a release record. Each keeps the time zone in which it was written, and an empty string means Go's zero time.
 */
import { formatTime, type Time } from '../engine/functions/time-layout.ts';

/** A time as a record stores it: RFC 3339 without trailing zeros in the fraction. */
export const storedTime = (wallMs: number): string => new Date(wallMs).toISOString().replace(/\.?0*Z$/, 'Z');

function timeOf(stored: string): Time {
  const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d):(\d\d)$/.exec(stored) ?? [];
  const offsetMinutes = (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
  return { ms: Date.parse(stored || '0001-01-01T00:00:00Z'), offsetMinutes };
}

/** `Mon Jan  2 15:04:05 2006`, as `helm status` and `helm history` print a time. */
export const ansicTime = (stored = ''): string => formatTime('Mon Jan _2 15:04:05 2006', timeOf(stored));

/** A time as `helm list` prints it. */
export const listedTime = (stored: string, layout: string): string =>
  formatTime(layout || '2006-01-02 15:04:05.999999999 -0700 MST', timeOf(stored));

/** The time without the fraction of its second. */
export const wholeSeconds = (stored: string): string => stored.replace(/\.\d+/, '');
