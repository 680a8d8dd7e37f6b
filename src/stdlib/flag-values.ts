/** The types that a Go flag can have, and how the text of each is read. */
import { parseDuration } from './duration.ts';
import { isIpv4, isIpv6 } from './ip.ts';
import { quoteGo } from './quote.ts';
import { parseGoBool, parseGoFloat, parseGoInteger } from './strconv.ts';

/**
 * The type of a flag. `list` may be repeated and is split at commas (pflag's stringSlice); `array` may be repeated and is not split
 * (stringArray). `int` and `uint` have 64 bits, and `level` is the verbosity of klog's `-v`.
 */
export type FlagType = 'string' | 'bool' | 'int' | 'int32' | 'uint' | 'level' | 'float' | 'duration' | 'ip' | 'list' | 'array';

/** Splits a comma-separated list as pflag's stringSlice does: an item in double quotes may hold commas. Throws encoding/csv's error. */
export function splitCsv(text: string): string[] {
  const refuse = (at: number, why: string): Error => new Error(`parse error on line 1, column ${at + 1}: ${why}`);
  const items: string[] = [];
  for (let at = 0; text !== '' && at <= text.length; at++) {
    const start = at;
    if (text[start] === '"') {
      at = text.indexOf('"', start + 1);
      while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
      if (at < 0 || (text[at + 1] ?? ',') !== ',') throw refuse(at < 0 ? text.length : at, 'extraneous or missing " in quoted-field');
      items.push(text.slice(start + 1, at++).replaceAll('""', '"'));
      continue;
    }
    for (; at < text.length && text[at] !== ','; at++) if (text[at] === '"') throw refuse(at, 'bare " in non-quoted-field');
    items.push(text.slice(start, at));
  }
  return items;
}

/**
 * Checks a flag's value and returns its plain form: `true` or `false` for a boolean, decimal digits for a whole number.
 * Throws an Error with Go's text.
 */
export function plainValue(type: FlagType, text: string): string {
  if (type === 'bool') return String(parseGoBool(text));
  if (type === 'int' || type === 'uint') return String(parseGoInteger(text, 64, type === 'int'));
  if (type === 'int32') return String(parseGoInteger(text, 32, true));
  if (type === 'level') return String(parseGoInteger(text, 31, false));
  if (type === 'float') return String(parseGoFloat(text, 64));
  if (type === 'duration') parseDuration(text);
  if (type === 'ip' && text !== '' && !isIpv4(text.trim()) && !isIpv6(text.trim())) throw new Error(`failed to parse IP: ${quoteGo(text)}`);
  if (type === 'list') splitCsv(text);
  return text;
}
