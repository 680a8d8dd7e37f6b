/** journalctl's filter options. An entry must match all the different options, but only one value of a repeated option such as -u. */
import type { Process } from '#host';
import { UsageError, type GivenOptions } from '#shell';
import { compileGlob, loadRegexps, parseTimeSpan, PatternError } from '#stdlib';
import type { Journal, JournalEntry } from '#systemd';
import { fieldsOf } from './journal-formats.ts';

type Filter = (entry: JournalEntry) => boolean;

const DAY_MS = 86_400_000;
const DAYS: readonly string[] = ['yesterday', 'today', 'tomorrow'];
const PRIORITIES: readonly string[] = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

/** Parses a --since or --until time: `2026-01-05 09:00:00`, `09:00`, `-5m`, `5 min ago`, `today`, `@1767603600`. */
function timeOf(text: string, nowMs: number): number {
  const midnightMs = nowMs - (nowMs % DAY_MS);
  if (text === 'now') return nowMs;
  if (DAYS.includes(text)) return midnightMs + (DAYS.indexOf(text) - 1) * DAY_MS;
  if (/^@\d+$/.test(text)) return Number(text.slice(1)) * 1_000;
  const span = /^[+-]/.test(text) ? text.slice(1) : /^(.*) ago$/.exec(text)?.[1];
  const [whole, date, time] = /^(\d{4}-\d\d-\d\d)?[ T]?(\d\d:\d\d(?::\d\d(?:\.\d+)?)?)?(?:Z| UTC)?$/.exec(text) ?? [];
  let wallMs = NaN;
  if (span !== undefined) wallMs = nowMs + (text.startsWith('+') ? 1 : -1) * (parseTimeSpan(span) ?? NaN);
  else if (whole) wallMs = Date.parse(`${date ?? new Date(nowMs).toISOString().slice(0, 10)}T${time ?? '00:00'}Z`);
  if (Number.isNaN(wallMs)) throw new UsageError(`Failed to parse timestamp: ${text}`);
  return wallMs;
}

function timeFilter(options: GivenOptions, nowMs: number): Filter {
  const since = options.has('S') ? timeOf(options.value('S')!, nowMs) : -Infinity;
  const until = options.has('U') ? timeOf(options.value('U')!, nowMs) : Infinity;
  if (since > until) throw new UsageError('--since= must be before --until=.');
  return ({ wallMs }) => wallMs >= since && wallMs <= until;
}

/** Returns the filter for -p. A single level also includes all more urgent levels. */
function priorityFilter(text = 'debug'): Filter {
  const ends = text.split('..').map((name) => (/^[0-7]$/.test(name) ? Number(name) : PRIORITIES.indexOf(name)));
  if (ends.includes(-1) || ends.length > 2)
    throw new UsageError(ends.length > 1 ? `Failed to parse log level range ${text}` : `Unknown log level ${text}`);
  const [low, high] = [ends.length > 1 ? Math.min(...ends) : 0, Math.max(...ends)];
  return ({ priority }) => priority >= low && priority <= high;
}

/** Returns the filter for --grep. By default, a pattern without capital letters ignores case. */
async function patternFilter(process: Process, options: GivenOptions): Promise<Filter> {
  const source = options.value('g');
  if (source === undefined) return () => true;
  const sensitivity = options.value('case-sensitive');
  const ignoreCase = sensitivity === undefined ? !/[A-Z]/.test(source) : /^(0|no?|f|false|off)$/.test(sensitivity);
  try {
    const pattern = (await process.load(loadRegexps)).compile(source, { dialect: 'pcre', ignoreCase });
    return ({ message }) => pattern.test(message);
  } catch (error) {
    throw error instanceof PatternError ? new UsageError(`Bad pattern "${source}": ${error.message}`) : error;
  }
}

/** Returns the filter for the operands: `FIELD=value`, a program's path, and `+` between alternatives. */
function matchFilter(hostname: string, operands: readonly string[]): Filter {
  if (operands.length === 0) return () => true;
  const groups: (readonly [field: string, value: string])[][] = [[]];
  for (const operand of operands) {
    const [, field, value = ''] = /^([A-Z_][A-Z\d_]*)=([^]*)$/.exec(operand.replace(/^\/.*\//, '_COMM=')) ?? [];
    if (operand === '+') groups.push([]);
    else if (field === undefined) throw new UsageError(`Failed to add match '${operand}': Invalid argument`);
    else groups.at(-1)!.push([field, value]);
  }
  if (groups.some((group) => group.length === 0)) throw new UsageError('"+" can only be used between terms');
  return (entry) => {
    const fields = fieldsOf(hostname, entry);
    return groups.some((group) => group.every(([field]) => group.some(([other, value]) => other === field && fields[field] === value)));
  };
}

/** Returns the filter for -u. A unit's entries include systemd's own lines about that unit. */
function unitFilter(patterns: readonly string[]): Filter {
  const globs = patterns.map((pattern) => compileGlob(pattern));
  return ({ unit }) => globs.length === 0 || globs.some((glob) => glob.matches(unit) || glob.matches(`${unit}.service`));
}

/** Returns a function that reads the chosen entries. Rejects with UsageError. */
export async function chooseEntries(process: Process, options: GivenOptions, journal: Journal): Promise<() => JournalEntry[]> {
  const identifiers = options.values('t');
  const filters: readonly Filter[] = [
    timeFilter(options, process.clock.wallMs()),
    priorityFilter(options.value('p')),
    matchFilter(process.hostname, options.operands),
    unitFilter(options.values('u')),
    ({ identifier }) => (identifiers.length === 0 || identifiers.includes(identifier)) && (!options.has('k') || identifier === 'kernel'),
    await patternFilter(process, options),
  ];
  return () => journal.entries().filter((entry) => filters.every((filter) => filter(entry)));
}
