/** Formats lab time. It avoids Intl so that the output is always UTC and doesn't depend on the user's locale. */
import { humanDuration } from '#stdlib';

const two = (value: number): string => String(value).padStart(2, '0');

/** Formats a time as `10:43:21`, in UTC. */
export function clockText(wallMs: number): string {
  const time = new Date(wallMs);
  return `${two(time.getUTCHours())}:${two(time.getUTCMinutes())}:${two(time.getUTCSeconds())}`;
}

/** Formats a date and time as `2026-11-21 10:43:21 UTC`. */
export function dateText(wallMs: number): string {
  return `${new Date(wallMs).toISOString().slice(0, 10)} ${clockText(wallMs)} UTC`;
}

/** Formats an age as kubectl does. A time that is still ahead, as on a machine with a skewed clock, is shown as `0s`. */
export const ageText = (ms: number): string => humanDuration(Math.max(0, ms));

/** Formats a clock rate, such as `0.1×` or `58×`. */
export function rateText(rate: number): string {
  const rounded = rate >= 10 ? Math.round(rate) : Math.round(rate * 100) / 100;
  return `${rounded}×`;
}

/** Large numbers in groups of three, with narrow spaces. */
export function groupedNumber(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, '\u202f');
}
